package gateway

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/write/typed"
)

// usd returns options with an amount in USD.
func usd(amount any, more named) named {
	options := named{"amount": amount, "currency": "USD"}
	maps.Copy(options, more)
	return options
}

// signs wants a call to sign a text.
func (l library) signs(want, method string, args ...any) {
	l.t.Helper()
	var o told
	l.get(&o, method, args...)
	got, err := juno.ParseCommand(o.Command)
	must(l.t, err)
	if got.Text != want || got.Language != juno.LanguageJournal {
		l.t.Errorf("%s in language %d:\n got %s\nwant %s", method, got.Language, got.Text, want)
	}
}

func TestClientsFormatPendingAsGoDoes(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		l, r := d.open(s, s, true), rand.New(rand.NewPCG(3, 7))
		same := func(want typed.Write, method string, args ...any) {
			t.Helper()
			must(t, want.Err())
			l.signs(want.Command().Text, method, args...)
		}
		amount, err := juno.ParseAmount("1.5")
		must(t, err)
		for range 4 {
			name, memo := hostileText(r, true), hostileText(r, false)
			tags, lines := map[string]string{name: memo}, pay(name, "bob", "1.50")
			e := juno.JournalEntry{Reference: name, Memo: memo, Tags: tags}
			e.Postings = []juno.Posting{
				{Account: name, Side: juno.Debit, Amount: amount, Currency: "USD"},
				{Account: "bob", Side: juno.Credit, Amount: amount, Currency: "USD"},
			}
			same(typed.PostPending(e, juno.Hold{Holder: name, For: time.Hour, Scheduled: true}),
				"post_pending", lines, named{
					"reference": name, "memo": memo, "tags": tags, "holder": name,
					"duration": "60 minutes", "scheduled": true,
				})
			a := juno.Amendment{Of: name, Reference: name, Memo: memo}
			options := named{"of": name, "reference": name, "memo": memo}
			same(typed.Void(name, a), "void", name, options)
			same(typed.Tag(name, "k", memo, a), "tag", name, "k", memo, options)
			same(typed.Capture(name, a), "capture", name, options)
			a.Amount, a.Currency = amount, "USD"
			a.For, options["duration"] = time.Second, "1 second"
			same(typed.Adjust(name, a), "adjust", name, usd("1.50", options))
			a = juno.Amendment{ID: name, Date: "2026-01-31", Tags: tags, Postings: e.Postings}
			options = named{"id": name, "date": a.Date, "tags": tags, "postings": lines}
			same(typed.Refund(name, a), "refund", name, options)
			same(typed.RefundAll(name, juno.Amendment{Index: 7, Memo: memo, Force: true}),
				"reverse", name, named{"index": 7, "memo": memo, "force": true})
			same(typed.Void(name, juno.Amendment{Of: name, Index: 7}),
				"void", name, named{"of": name, "index": 7})
			same(typed.OpenAccount(name, juno.AccountSettings{Tags: tags, IfNotExists: true}),
				"open_account", name, named{"tags": tags, "if_not_exists": true})
			a.Of, a.Keep, options["of"], options["keep"] = name, true, name, true
			same(typed.Capture(name, a), "capture", name, options)
			same(typed.OpenAccount(name, juno.AccountSettings{Tags: tags}, "USD", "EUR"),
				"open_account", name, named{"currencies": []string{"USD", "EUR"}, "tags": tags})
			same(typed.SetAccount(name, juno.AccountSettings{Status: "blocked"}, "any"),
				"set_account", name, named{"currencies": "any", "status": "blocked"})
		}
	})
}

func TestClientsReadDeadlinesAsGoDoes(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		l := d.open(s, s, true)
		for text := range strings.SplitSeq("2027-01-08T12:00:00Z|2027-01-08 12:00:10.250+01|"+
			"2027-01-08T00:00:00.000000001-0330|2027-12-31T23:59:59.9991+00:00|2027-01-08|"+
			"2027-01-08T12:00:00|2027-02-30T12:00:00Z|2027-01-08T24:00:00Z|2027-01-08T12:00Z|"+
			"1970-01-01T00:00:00Z|1970-01-01T00:00:00.0001Z|9999-12-31T23:59:59.999Z|"+
			"9999-12-31T23:59:59-01|2027-01-08T12:00:00Z\n|٢027-01-08T12:00:00Z|", "|") {
			if at, err := journal.ParseTime(text); err != nil {
				l.fails("Invalid", "adjust", "r", named{"until": text})
			} else {
				l.signs(`Adjust "r" until "`+journal.FormatTime(at)+`"`,
					"adjust", "r", named{"until": text})
			}
		}
		l.signs(`Adjust "r" until "2027-01-08T11:00:00.5Z"`, "adjust", "r",
			named{"until": typedArgument("time", "2027-01-08T12:00:00.500+01:00")})
		for text := range strings.SplitSeq("1 day|48 hours|90 minutes|61 seconds|36500 days|"+
			"36501 days|0 seconds|-1 days|1.5 hours|7|1 week|1 days keep|", "|") {
			if millis, err := journal.ParseDuration(text); err != nil {
				l.fails("Invalid", "adjust", "r", named{"duration": text})
			} else {
				want := typed.Adjust("r", juno.Amendment{For: time.Duration(millis) * 1e6})
				l.signs(want.Command().Text, "adjust", "r", named{"duration": text})
			}
		}
	})
}

const pythonDeadlines = `
import base64, juno
from datetime import UTC, date, datetime, timedelta
ledger = juno.Ledger("http://127.0.0.1:7180", key="books/keys/alice.key")
for value in (timedelta(hours=36), timedelta(seconds=1.5), timedelta(days=-1), date(2027, 1, 8),
              datetime(2027, 1, 8), datetime(2027, 1, 8, microsecond=1, tzinfo=UTC)):
    try:
        ledger.adjust("r", **{"duration" if isinstance(value, timedelta) else "until": value})
    except juno.Declined as declined:
        print(juno.whole(base64.b64decode(declined.details["command"]), juno.read_command).text)
    except (TypeError, ValueError) as err:
        print(type(err).__name__)
try:
    ledger.capture("r", amount=None)
except TypeError as err:
    print(err)
[b] = ledger.balances("bob")
print(b == juno.Balance(b.account, b.kind, b.currency, b.balance, b.book_balance))
`

func TestClientsPythonDeadlines(t *testing.T) {
	needClients(t)
	s := newSite(t, Options{})
	got := runClient(t, "python", clients[0].run, serveBooks(s, s).Replace(pythonDeadlines))
	const want = "Adjust \"r\" for 36 hours\nValueError\nValueError\nTypeError\nValueError\n" +
		"Adjust \"r\" until \"2027-01-08T00:00:00.001Z\"\n" +
		"amount and postings cannot be None: leave them out\nTrue\n"
	if got != want {
		t.Errorf("it prints\n%s\nwant\n%s", got, want)
	}
}

// once wants a write to be applied, and its retry to return the same entry.
func (l library) once(method string, args ...any) told {
	l.t.Helper()
	first, again := l.applied(method, args...), l.applied(method, args...)
	if first.Replayed || !again.Replayed || again.Index != first.Index {
		l.t.Errorf("%s: %+v, then %+v", method, first, again)
	}
	return first
}

// Pending entries give the same books, whether the library signs or the gateway.
func TestClientsPendingEntries(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		for _, signs := range []bool{true, false} {
			s := signingSite(t)
			l := d.open(s, s, signs)
			placed := l.once("post_pending", pay("alice", "bob", "50"),
				named{"reference": "auth", "duration": "7 days", "holder": "alice"})
			l.returns(`[{*"available":"37.5","balance":"87.5",*"pending_credits":"0",`+
				`"pending_debits":"50","version":2}]`, "balances", "alice")
			l.fails("PendingReference", "lookup", "auth")
			l.once("adjust", "auth",
				usd("60", named{"reference": "more", "until": "2099-01-01T01:00:00+01:00"}))
			l.once("capture", "auth", usd("10", named{"reference": "c1", "keep": true}))
			l.returns(`{*"code":"E-EXCESS",*}`, "capture", "auth", usd("51", nil))
			l.once("tag", "auth", "room", "7", named{"reference": "t"})
			last := l.once("capture", "auth",
				named{"of": "alice", "postings": pay("alice", "bob", "5"), "idempotency_key": "k"})
			l.returns(`{*"code":"E-SETTLED",*}`, "void", "auth")
			l.returns(fmt.Sprintf(`[{"client":"alice","code":null,"committed_at":"*Z",`+
				`"ended_index":%d,"expires_at":"2099-01-01T00:00:00.000Z","holder":"alice",`+
				`"index":%d,"life":[{*"event":"placed",*"event":"released",*}],`+
				`"memo":null,"postings":[{"account":"alice","amount":"0",`+
				`"captured":"15","currency":"USD","released":"45","side":"debit"},{*}],`+
				`"reference":"auth","scheduled":false,"state":"captured","tags":{"room":"7"}}]`,
				last.Index, placed.Index), "lookup_pending", "auth")
			l.returns(`[{*"state":"pending","tags":{}}]`, "lookup_pending", "auth",
				named{"at": placed.Index})
			l.returns("[]", "lookup_pending", "auth", named{"client": "bob"})
			l.once("refund", "c1", usd("4", named{"reference": "r1"}))
			l.once("refund", "c1", named{"reference": "r2", "postings": pay("bob", "alice", "1")})

			l.once("post_pending", pay("alice", "bob", "1"), named{
				"reference": "rent", "until": "2099-01-01T00:00:00Z", "scheduled": true,
			})
			l.once("void", "rent", named{"reference": "v"})
			l.returns(`[{*"scheduled":true,"state":"voided",*}]`, "lookup_pending", "rent")
			l.applied("post_pending", pay("alice", "bob", "2"), named{"reference": "whole"})
			l.applied("capture", "whole")
			s.wantCell("24.5", bobBalance)

			l.applied("open_account", "c", named{"currencies": []string{"XXX"}})
			l.returns(`{*"status":"refused",*}`, "post", pay("alice", "c", "1"))
			l.applied("set_account", "c", named{"currencies": "any", "status": "blocked"})
			l.applied("post", pay("alice", "c", "1"))
			l.returns(`{*"code":"E-STATUS",*}`, "post", pay("c", "alice", "1"))
		}
	})
}

func TestClientsRefuseBadAmendments(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := signingSite(t)
		good, before := pay("alice", "bob", "1"), s.count(logLength)
		for _, signs := range []bool{true, false} {
			l := d.open(s, s, signs)
			for _, c := range [][]any{
				{"post", good, named{"reference": "r", "duration": "1 day"}},
				{"post_pending", good},
				{"post_pending", good, named{"reference": nil}},
				{"post_pending", good, named{"reference": "r", "scheduled": true}},
				{"post_pending", good, named{"reference": "r", "holder": ""}},
				{"post_pending", good, named{"reference": "r", "date": "2026-01-31"}},
				{"capture", "r", 30},
				{"capture", "r", named{"amount": "1"}},
				{"capture", "r", named{"currency": "USD"}},
				{"capture", "r", named{"postings": [][]any{}}},
				{"capture", "r", named{"keep": true}},
				{"capture", "r", usd("1", named{"keep": "false"})},
				{"capture", "r", usd("1", named{"postings": good})},
				{"capture", "r", usd("-1", nil)},
				{"capture", "r", usd(0.5, nil)},
				{"adjust", "r", named{"memo": "m"}},
				{"adjust", "r", named{"duration": 60}},
				{"adjust", "r", named{"duration": "1 day", "until": "2099-01-01T00:00:00Z"}},
				{"void", ""},
				{"void", "r", usd("1", nil)},
				{"refund", "r", named{"reference": "x"}},
				{"reverse", "r", usd("1", nil)},
				{"tag", "r", "k", nil},
				{"open_account", "a", named{"currencies": "USD"}},
				{"open_account", "a", named{"currencies": []string{}}},
				{"open_account", "a", named{"currencies": []string{"USD", "USD"}}},
				{"open_account", "a", named{"currencies": []string{"USD floor none"}}},
			} {
				l.fails("Invalid", c[0].(string), c[1:]...)
			}
		}
		if got := s.count(logLength); got != before {
			t.Errorf("the log has %d entries, want %d", got, before)
		}
	})
}

// After "too old", which cannot be verified, only a command with its own reference is signed again.
func TestClientsSignAmendmentsAgain(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		h := &conflicts{site: newSite(t, Options{}), says: &saysTooOld, first: 1}
		l := d.open(h.site, h, true)
		for _, text := range []string{
			`Capture "r" of "bob" id "i"%s amount 1 USD keep`, `Adjust "r"%s for 1 days`,
			`Void "r" of "ref"%s`, `Tag "r" "ref" "v"%s`,
		} {
			h.seen.Store(0)
			l.fails("NumberTooOld", "send", fmt.Sprintf(text, ""))
			h.seen.Store(0)
			l.returns(`{*"code":"E-*}`, "send", fmt.Sprintf(text, ` ref "own"`))
		}
	})
}

func TestClientsPendingNeedsRules4(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSiteUnder(t, juno.RulesJournal, Options{})
		s.newGateway()
		good, before := pay("alice", "bob", "1"), s.count(logLength)
		for _, signs := range []bool{true, false} {
			l := d.open(s, s, signs)
			for what, c := range map[string][]any{
				"a pending entry":              {"post_pending", good, named{"reference": "r"}},
				"Capture":                      {"capture", "r"},
				"Tag":                          {"tag", "r", "k", "v"},
				"reversing a part of an entry": {"refund", "r", usd("1", nil)},
				"the status blocked":           {"set_account", "bob", named{"status": "blocked"}},
				"the setting currencies":       {"open_account", "c", named{"currencies": "any"}},
			} {
				l.fails("Declined: E-LANG "+what+" needs rules version 4", c[0].(string), c[1:]...)
			}
		}
		if got := s.count(logLength); got != before {
			t.Errorf("the log has %d entries, want %d", got, before)
		}
		// If the gateway does not tell the rules, the ledger refuses the command.
		silent := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/v1/query" {
				refuse(w, &problem{Status: http.StatusForbidden})
				return
			}
			s.ServeHTTP(w, r)
		})
		d.open(s, silent, true).returns(`{*"code":"E-SYNTAX",*needs rules version 4*}`,
			"post_pending", good, named{"reference": "r"})
	})
}
