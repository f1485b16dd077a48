package gateway

import (
	"math/rand/v2"
	"strings"
	"testing"

	"juno"
	"juno/client/api"
)

// expecting returns options with one condition on alice's dollars.
func expecting(field string, value any, options named) named {
	options["expect"] = []named{{"account": "alice", "currency": "USD", field: value}}
	return options
}

// A payment may be retried through another library or the gateway, which must write the same text.
func TestClientsFormatConditionsAsGoDoes(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		l, r := d.open(s, s, true), rand.New(rand.NewPCG(5, 7))
		amount, err := juno.ParseAmount("-1.5")
		must(t, err)
		for range 8 {
			name := hostileText(r, true)
			want, err := api.Void("h", juno.Amendment{}).Expect(
				api.Version(name, "USD", 7), api.BalanceMin(name, "USD", amount),
				api.BalanceMax(name, "EUR", amount), api.AvailableMin(name, "USD", amount)).Text()
			must(t, err)
			l.signs(want, "void", "h", named{"expect": []named{
				{"account": name, "currency": "USD", "version": 7},
				{"account": name, "currency": "USD", "balance_min": "-1.50"},
				{"account": name, "currency": "EUR", "balance_max": "-3%2"},
				{"account": name, "currency": "USD", "available_min": "-1.5"},
			}})
		}
	})
}

func TestClientsPayOnConditions(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		for _, signs := range []bool{true, false} {
			s := signingSite(t)
			l, dollar := d.open(s, s, signs), pay("alice", "bob", "1")
			for _, w := range []struct {
				method    string
				first     any
				options   named
				available string
			}{
				{"post", dollar, named{"reference": "p"}, "86.5"},
				{"post_pending", dollar, named{"reference": "h"}, "85.5"},
				{"adjust", "h", usd("2", named{"reference": "a"}), "84.5"},
				{"capture", "h", usd("0.5", named{"reference": "c", "keep": true}), "84.5"},
				{"void", "h", named{"reference": "v"}, "86.0"},
				{"refund", "p", usd("0.5", named{"reference": "f"}), "86.5"},
				{"reverse", "p", named{"reference": "r"}, "87.0"},
			} {
				var alone, inBatch told
				l.get(&alone, w.method, w.first, expecting("version", 99, w.options))
				tooMuch := expecting("available_min", w.available+"1", w.options)
				l.get(&inBatch, "apply_all", []any{w.method, []any{w.first}, tooMuch})
				if alone.Code != "E-CONFLICT" || inBatch.Code != "E-REQUIRE" {
					t.Errorf("%s: %+v, and in a batch %+v", w.method, alone, inBatch)
				}
				options := expecting("available_min", w.available, w.options)
				first := l.applied(w.method, w.first, options)
				options["idempotency_key"] = w.method
				if again := l.applied(w.method, w.first, options); again.Index != first.Index {
					t.Errorf("%s: entry %d, and then %d", w.method, first.Index, again.Index)
				}
			}
			var b struct{ Version int }
			l.get(&b, "balance", "alice", "USD")
			var o told
			l.get(&o, "post_all", []named{
				expecting("version", b.Version, named{"postings": dollar}),
				expecting("version", b.Version, named{"postings": dollar}),
			})
			if o.Code != "E-CONFLICT" {
				t.Errorf("two entries with one version: %+v", o)
			}
			l.applied("post_all", []named{
				expecting("version", b.Version, named{"postings": dollar}),
				expecting("balance_min", "85", named{"postings": dollar}),
			})
			var all []any
			l.get(&all, "follow", 1, s.ledger.Head().Index, named{"pending": "all"})
		}
	})
}

func TestClientsRefuseMalformedConditions(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSiteUnder(t, juno.RulesJournal, Options{})
		l, dollar, head := d.open(s, s, true), pay("alice", "bob", "1"), s.ledger.Head()
		for field, values := range map[string][]any{
			"version":     {nil, "2", -1, 2.5, true},
			"balance_min": {nil, "", "1) (now", 1.5},
			"currency":    {"USD", "usd"},
			"balance":     {"1"},
		} {
			for _, value := range values {
				l.fails("Invalid", "post", dollar, expecting(field, value, named{}))
			}
		}
		l.fails("Invalid", "open_account", "c", expecting("version", 2, named{}))
		_, got := l.try("post", dollar, expecting("available_min", "1", named{}))
		if !strings.Contains(got, "available_min needs rules version 4") {
			t.Errorf("under rules version 3: %s", got)
		}
		if got := s.ledger.Head(); got != head {
			t.Errorf("the log has grown to %v", got)
		}
	})
}
