package gateway

import (
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// inner returns a call as an argument of with_options, dry_run, apply_all or apply_each.
func inner(method string, args ...any) []any {
	if options, ok := args[len(args)-1].(named); ok {
		return []any{method, args[:len(args)-1], options}
	}
	return []any{method, args, named{}}
}

// everyCall leaves bob 5 USD richer.
var everyCall = []any{
	inner("command", "CreateCurrency EUR 2"),
	inner("command", "AdjustAccount alice 1 EUR"),
	inner("call", "Group ref ? { Open ? }", "g", "card"),
	inner("set_account", "card", named{"status": "blocked"}),
	inner("post", pay("card", "bob", "1"), named{"id": "p", "force": true}),
	inner("post_pending", pay("alice", "bob", "5"), named{"reference": "a"}),
	inner("post_pending", pay("alice", "bob", "5"), named{"reference": "b"}),
	inner("adjust", "a", usd("6", nil)),
	inner("capture", "a", usd("7", named{"reference": "c", "force": true})),
	inner("void", "b"),
	inner("refund", "c", usd("2", named{"of": "alice"})),
	inner("reverse", named{"payment_id": "p"}),
}

func TestClientsMixedBatches(t *testing.T) {
	dear := []any{inner("post", pay("alice", "bob", "900"))}
	key := []any{named{"idempotency_key": strings.Repeat("k", 200)}}
	eachLibrary(t, func(t *testing.T, d *driver) {
		for _, signs := range []bool{true, false} {
			s := signingSite(t)
			l := d.open(s, s, signs)
			l.returns(`{*"code":"E-FUNDS",*"entry":12,*}`, "apply_all",
				slices.Concat(everyCall, dear)...)
			l.once("apply_all", slices.Concat(everyCall, key)...)
			if signs {
				l.returns(`[{*"code":"E-IDEMPOTENCY"*}]`, "apply_each", slices.Concat(dear, key)...)
			}
			s.wantCell("17.5", bobBalance)
			l.returns(`[{*"force":true,*"life":[{*"event":"placed",*"event":"adjusted",*`+
				`"event":"captured",*"event":"reversed",*"side":"debit"*}]`, "lookup", "c")
			for _, form := range []named{{}, {"journal": "all"}, {"pending": "all"}} {
				l.get(new([]any), "follow", 1, s.count(logLength), form)
			}
			l.fails("Invalid", "apply_all", inner("void", "b", named{"idempotency_key": "k"}))

			s = signingSite(t)
			l = d.open(s, &loser{s, []int{0}}, signs)
			for range 2 {
				var got []told
				l.get(&got, "apply_each", slices.Concat(dear, everyCall, key)...)
				refused := func(o told) bool { return o.Status != statusApplied }
				if len(got) != 13 || !refused(got[0]) || slices.ContainsFunc(got[1:], refused) {
					t.Errorf("outcomes %+v", got)
				}
			}
			s.wantCell("17.5", bobBalance)
			l.get(new([]any), "follow", 1, s.count(logLength), named{"pending": "all"})
		}
	})
}

func TestClientsRefuseAlteredChanges(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := signingSite(t)
		d.open(s, s, false).applied("apply_all", everyCall...)
		for from, to := range map[string]string{
			`,"force":true`:       "",
			`"delta":"5"`:         `"delta":"4"`,
			`"event":"captured"`:  `"event":"voided"`,
			`"pending_changes":[`: `"other":[`,
			`"reverses":"c"`:      `"reverses":"c","reverses_actor":"bob"`,
		} {
			l := d.open(s, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				r.URL.RawQuery = strings.Replace(r.URL.RawQuery, "&follow=1", "", 1)
				answer := httptest.NewRecorder()
				s.ServeHTTP(answer, r)
				maps.Copy(w.Header(), answer.Header())
				_, _ = io.WriteString(w, strings.Replace(answer.Body.String(), from, to, 1))
			}), false)
			l.fails("Refused: the content", "follow", 1, s.count(logLength),
				named{"pending": "all"})
		}
	})
}

func TestClientsCosignAndDryRun(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := signingSite(t)
		l, unsigned := d.open(s, s, true), d.open(s, s, false)
		by := func(name string) named {
			key := filepath.Join(s.ledger.Directory().Path, "keys", name+".key")
			return named{"cosigners": []string{key}}
		}
		l.applied("open_account", "till", named{"owner": "bob"})
		l.applied("post", pay("alice", "till", "9"))
		take, before := inner("post", pay("till", "bob", "1")), s.count(logLength)
		l.returns(`{"changes":[],"code":"E-AUTH","message":"*","status":"refused"}`,
			"dry_run", take)
		unsigned.returns(`{*"code":"E-AUTH",*alice*}`, "dry_run", take)
		l.returns(`{"changes":[*{"after":"13.5","before":"12.5","item":"bal/bob/USD"}*"applied"}`,
			"with_options", inner("dry_run", take), by("bob"))
		l.returns(`{*"value":"1\t2\n2\t3"}`, "dry_run",
			inner("command", `Group { Do "(+ 1 1)"; Do "(+ 1 2)" }`))
		l.fails("Invalid", "with_options", take, by("alice"))
		unsigned.fails("Invalid", "with_options", take, by("bob"))
		if got := s.count(logLength); got != before {
			t.Errorf("the log has grown from %d to %d entries", before, got)
		}
		l.get(new([]string), "prove", l.applied("with_options", take, by("bob")))
		l.applied("with_options", inner("apply_all", take, everyCall[0], take), by("bob"))
		l.returns(`{*"code":"E-AUTH",*}`, "apply_all", take)
		s.wantCell("15.5", bobBalance)
	})
}

// The first page of each list ends inside a command.
func TestClientsLists(t *testing.T) {
	const lines = `debit "alice" 0.01 USD, credit "shop" 0.01 USD`
	calls := []any{inner("open_account", "shop"), inner("open_account", "new")}
	for i := range 334 {
		var all []string
		for _, name := range "cba" {
			all = append(all, fmt.Sprintf(`Post ref "h%c%d" pending %s; Post ref "p%[1]c%d" %s`,
				name, i, lines))
		}
		calls = append(calls, inner("command", "Group { "+strings.Join(all, "; ")+" }"))
	}
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := signingSite(t)
		l := d.open(s, s, false)
		l.applied("apply_all", calls...)
		last := l.applied("capture", "ha0", named{"reference": "c"})
		for method, want := range map[string]int{"postings": 1003, "open_holds": 1001} {
			var rows []struct{ Reference string }
			l.get(&rows, method, "shop")
			distinct := map[string]bool{}
			for _, row := range rows {
				distinct[row.Reference] = true
			}
			if len(rows) != want || len(distinct) != want {
				t.Errorf("%s: %d rows, %d distinct, want %d", method, len(rows), len(distinct),
					want)
			}
			l.returns("[]", method, "new")
			l.fails("Problem: 404: there is no account", method, "typo")
		}
		l.returns(`[{"amount":"0.01","balance_after":"10.03","client":"alice","committed_at":"*Z",`+
			`"currency":"USD","date":"*","index":*,"memo":null,"reference":"c","side":"credit"}]`,
			"postings", "shop", named{"start": last.Index})
		l.returns(`[{"amount":"0.01","client":"alice","currency":"USD","expires_at":null,`+
			`"holder":"alice","index":*,"reference":"ha0","side":"debit"},*]`,
			"open_holds", "alice", named{"at": last.Index - 1})
		l.returns(`{"account":"new","available":"0","balance":"0",*}`, "balance", "new", "USD")
		l.fails("Problem: 404: there is no account", "balance", "typo", "USD")
		l.fails("Problem: 404: there is no currency", "balance", "shop", "EUR")
		l.returns(`[{"a":1,"b":"x"}]`, "rows", "SELECT 1 AS a, ? AS b", "x")
		l.fails("Invalid: two columns", "rows", "SELECT 1 AS a, 2 AS a")
	})
}
