package gateway

import (
	"net/http"
	"regexp"
	"testing"

	"juno"
	"juno/internal/test/oldrules"
	"juno/internal/write/typed"
)

const (
	sweepJSON = `"postings":[{"account":"alice","debit":"all","currency":"USD"},` +
		`{"account":"fees","credit":"0.5","currency":"USD"},` +
		`{"account":"bob","credit":"rest","currency":"USD"}]`
	sweepText = `Post ref "s" debit "alice" all USD, credit "bob" rest USD`
)

var sweepLines = [][]any{
	{"debit", "alice", "all", "USD"},
	{"credit", "fees", "0.5", "USD"},
	{"credit", "shop", "rest", "USD"},
}

func TestComputedAmounts(t *testing.T) {
	s := signingSite(t)
	s.expect("POST /v1/accounts", `{"name":"fees"}`, 200, isApplied)
	s.expect("POST /v1/pending", `{"reference":"p",`+sweepJSON+`}`, 200,
		`"value":"all 87.50 USD, rest 87.00 USD"`)
	s.expect("GET /v1/pending?reference=p", "", 200, `"currency":"USD","amount":"87",`)
	s.expect("POST /v1/journal", `{`+sweepJSON+`}`, 422, `"code":"E-FUNDS"`)
	const shared = `"currency":"USD","prorata":true}`
	s.expect("POST /v1/pending/adjustments", `{"entry":"p","amount":"35",`+shared, 200, isApplied)
	s.expect("POST /v1/pending/captures", `{"entry":"p","reference":"c","amount":"17.5",`+shared,
		200, isApplied)
	s.wantCell("placed 87.50 0.50 87.00, adjusted 35.00 0.20 34.80, captured 17.50 0.10 17.40",
		`SELECT group_concat(event || ' ' || amounts, ', ') FROM (SELECT log_index, event, `+
			`group_concat(fixed(amount + captured, currency), ' ') AS amounts `+
			`FROM pending_changes GROUP BY 1, 2 ORDER BY 1)`)
	s.expect(batchRoute, batchOf(`{"reference":"s",`+sweepJSON+`}`), 200, isApplied)
	s.expect("GET /v1/journal?reference=s", "", 200, `{"account":"bob","credit":"69.5"`)
	s.expect("GET /v1/entries?from=7", "", 200, `"account":"bob","side":"credit","amount":"69.5"`)
	s.expect("POST /v1/journal/refunds", `{"entry":"c","amount":"18",`+shared, 422,
		"a credit of 18.00 USD to alice is more than the 17.50 left")
}

func TestMistakesWithComputedAmountsAreNotSigned(t *testing.T) {
	s := signingSite(t)
	before := s.ledger.Head()
	pair := func(debit, credit string) string {
		return `"postings":[{"account":"alice","debit":"` + debit + `","currency":"USD"},` +
			`{"account":"bob","credit":"` + credit + `","currency":"USD"}]}`
	}
	for _, c := range [][3]string{
		{"/v1/journal", `{` + pair("all", "all"), "all needs a fill or a rest in USD"},
		{"/v1/journal", `{` + pair("all", "1"), "all needs a fill or a rest in USD"},
		{"/v1/journal", `{` + pair("fill", "rest"), "fill and rest are on both sides"},
		{"/v1/journal/refunds", `{"entry":"s",` + pair("all", "rest"), "only a Post takes all"},
		{"/v1/journal/refunds", `{"entry":"s","prorata":true,` + pair("1", "1"), "prorata needs"},
		{"/v1/pending/captures", `{"entry":"s","prorata":true}`, "prorata needs the amount"},
		{"/v1/pending/captures", `{"entry":"s","amount":"all","currency":"USD"}`, "amount:"},
	} {
		s.expect("POST "+c[0], c[1], 400, c[2])
	}
	if got := s.ledger.Head(); got != before {
		t.Errorf("the log went from entry %d to %d", before.Index, got.Index)
	}
}

func TestComputedAmountsNeedRules7(t *testing.T) {
	s := newSiteUnder(t, juno.RulesParties, Options{})
	s.newGateway()
	s.expect("POST /v1/accounts", `{"name":"fees"}`, 200, isApplied)
	before := s.ledger.Head()
	for _, w := range [][]string{
		{"POST /v1/journal", `{` + sweepJSON + `}`},
		{"POST /v1/pending", `{"reference":"p",` + sweepJSON + `}`, "Idempotency-Key: k"},
		{"POST /v1/journal/refunds", `{"entry":"s","amount":"1","currency":"USD","prorata":true}`},
		{"POST /v1/commands", asJSON(named{"text": sweepText})},
		{"POST /v1/commands", asJSON(named{"sql": "CALL " + sweepText})},
		{batchRoute, batchOf(`{` + sweepJSON + `}`)},
		{eachRoute, batchOf(`{` + sweepJSON + `}`), "Idempotency-Key: each"},
	} {
		s.expect(w[0], w[1], 422, `version 7: an administrator runs juno upgrade","code":"E-LANG"`,
			w[2:]...)
	}
	if got := s.ledger.Head(); got != before {
		t.Errorf("the log went from entry %d to %d", before.Index, got.Index)
	}
	s.expect("POST /v1/journal", `{"memo":"all the rest, prorata",`+oneDollar+`}`, 200, isApplied)
	must(t, oldrules.Upgrade(t.Context(), s.ledger))
	s.expect("POST /v1/journal", `{`+sweepJSON+`}`, 200, isApplied)
}

func TestClientsFormatComputedAmountsAsGoDoes(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		l := d.open(s, s, true)
		fee, err := juno.ParseAmount("0.5")
		must(t, err)
		e := juno.JournalEntry{Reference: "s", Postings: []juno.Posting{
			{Account: "alice", Side: juno.Debit, All: true, Currency: "USD"},
			{Account: "fees", Side: juno.Credit, Amount: fee, Currency: "USD"},
			{Account: "shop", Side: juno.Credit, Rest: true, Currency: "USD"},
		}}
		l.signs(typed.Post(e).Command().Text, "post", sweepLines, named{"reference": "s"})
		l.signs(sweepText, "call", "Post ref ? debit ? all ?, credit ? rest ?",
			"s", "alice", "USD", "bob", "USD")
		a := juno.Amendment{Amount: fee, Currency: "USD", Prorata: true}
		l.signs(typed.Adjust("s", a).Command().Text, "adjust", "s",
			usd("0.5", named{"prorata": true}))
		a.Force = true
		forced := usd("0.5", named{"prorata": true, "force": true})
		l.signs(typed.Refund("s", a).Command().Text, "refund", "s", forced)
		l.signs(typed.Capture("s", a).Command().Text, "capture", "s", forced)

		l.fails("Invalid", "capture", "s", named{"prorata": true})
		l.fails("Invalid", "refund", "s", usd("1", named{"prorata": "yes"}))
		l.fails("Invalid", "post", [][]any{{"debit", "alice", "most", "USD"}})
		l.fails("Invalid", "call", "Post debit 'alice' ? USD, credit 'bob' rest USD", "all")
	})
}

func TestClientsComputedAmountsNeedRules7(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSiteUnder(t, juno.RulesParties, Options{})
		l, before := d.open(s, s, true), s.ledger.Head()
		for _, c := range [][]any{
			{"all", "post", sweepLines, named{"force": true}},
			{"all", "command", sweepText},
			{"all", "send", sweepText},
			{"prorata", "refund", "s", usd("1", named{"prorata": true, "force": true})},
			{"prorata", "call", "Capture ? amount ? USD prorata", "s", "1"},
		} {
			l.fails("Declined: E-LANG "+c[0].(string)+" needs rules version 7: run juno upgrade",
				c[1].(string), c[2:]...)
		}
		if got := s.ledger.Head(); got != before {
			t.Errorf("the log went from entry %d to %d", before.Index, got.Index)
		}
		l.applied("command", `Post memo " all prorata" debit "alice" 1 USD, credit "bob" 1 USD`)
	})
}

// sweepForgeries change the feed of TestClientsFollowComputedAmounts. Its pending sweep has the
// rest 87, its other sweep takes 70 and has the rest 69.5, and its refund has the share 6.95.
var sweepForgeries = []struct{ pattern, with string }{
	{`"0\.5"(.*?)"69\.5"`, `"1"${1}"69"`},
	{`"shop"([^}]*"69\.5")`, `"bob"$1`},
	{`"69\.5"`, `"69"`},
	{`"70"(.*?)"69\.5"`, `"0"${1}"-0.5"`},
	{`"87"`, `"8"`},
	{`"shop"([^}]*"87")`, `"bob"$1`},
	{`"6\.95"`, `"7"`},
}

func TestClientsFollowComputedAmounts(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		for _, signs := range []bool{true, false} {
			s, shared := signingSite(t), named{"prorata": true, "reference": "c"}
			l := d.open(s, s, signs)
			l.applied("open_account", "fees")
			l.applied("open_account", "shop")
			l.once("post_pending", sweepLines, named{"reference": "p"})
			l.applied("adjust", "p", usd("35", named{"prorata": true}))
			l.once("capture", "p", usd("17.5", shared))
			l.once("post", sweepLines, named{"reference": "s"})
			l.applied("refund", "s", usd("7", named{"prorata": true}))
			s.wantCell("0.55", "SELECT balance FROM accounts WHERE name = 'fees'")

			f, form := &forger{s, map[string]string{}}, named{"journal": "all", "pending": "all"}
			last := int(s.ledger.Head().Index)
			var entries []map[string]any
			l.get(&entries, "follow", 1, last)
			l.get(&entries, "follow", 1, last, form)
			for _, e := range entries[6:] {
				l.get(new([]string), "prove_entry", e)
			}
			honest := s.ask("GET", "/v1/entries?payload=1&journal=all&pending=all", "")
			l = d.open(s, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				w.Header().Set("Juno-Journal", honest.Header().Get("Juno-Journal"))
				w.Header().Set("Juno-Pending", honest.Header().Get("Juno-Pending"))
				f.ServeHTTP(w, r)
			}), false)
			lines := honest.Body.String()
			f.answers["/v1/entries"] = lines
			l.get(&entries, "follow", 1, last, form)
			for _, c := range sweepForgeries {
				forged := regexp.MustCompile(c.pattern).ReplaceAllString(lines, c.with)
				if f.answers["/v1/entries"] = forged; forged == lines {
					t.Fatalf("the feed has no %s", c.pattern)
				}
				l.fails("Refused: the content of entry ", "follow", 1, last, form)
			}
		}
	})
}
