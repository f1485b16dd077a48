package gateway

import (
	"testing"

	"juno"
	"juno/client/api"
	"juno/internal/test/oldrules"
)

// intoTree pays an amount from alice to an account below cust.
func intoTree(amount string) string {
	return `"postings":[{"account":"alice","debit":"` + amount + `","currency":"USD"},` +
		`{"account":"cust:main","credit":"` + amount + `","currency":"USD"}]`
}

func TestTreesOfAccounts(t *testing.T) {
	s := signingSite(t)
	s.expect("POST /v1/accounts", `{"name":"cust","kind":"liability","max":{"USD":"10"}}`, 200,
		isApplied)
	s.expect("POST /v1/accounts", `{"name":"cust:main"}`, 200, isApplied)
	s.expect("GET /v1/balances?account=cust", "", 200,
		`"version":0}],"next":null,"total":{"USD":"0"}}`)
	s.expect("POST /v1/journal", `{"date":"2020-01-02",`+intoTree("6")+`}`, 200, isApplied)
	s.expect("POST /v1/journal", `{`+intoTree("5")+`}`, 422, `"code":"E-CEILING"`)
	const expect = `,"expect":[{"account":"cust","currency":"USD",`
	s.expect("POST /v1/journal", `{`+intoTree("2")+expect+`"max":"7"}]}`, 422,
		`cust would hold 8.00 USD with the accounts below it, above the expected max of 7.00`)
	s.expect("POST /v1/journal", `{`+intoTree("2")+expect+`"balance_max":"7"}]}`, 422,
		`use the condition max`)
	for range 2 {
		s.expect("POST /v1/journal",
			`{"reference":"r",`+intoTree("2")+expect+`"min":"8","max":"8"}]}`, 200, isApplied)
	}
	s.expect("GET /v1/balances?account=cust", "", 200, `"total":{"USD":"8"}`)
	s.expect("GET /v1/balances?account=cust&date=2020-01-02", "", 200, `"total":{"USD":"6"}`)
	s.expect("GET /v1/balances?account=cus", "", 200, `"next":null}`)
	s.expect("PATCH /v1/accounts/cust", `{"max":"none"}`, 200, isApplied)
	s.expect("POST /v1/journal", `{`+intoTree("5")+`}`, 200, isApplied)

	s.expect("POST /v1/accounts", `{"name":"d","max":null}`, 400, "max")
	s.expect("PATCH /v1/accounts/cust", `{"min":"0"}`, 400, "min: want none, or amounts")
}

func TestBoundsNeedRules8(t *testing.T) {
	s := newSiteUnder(t, juno.RulesShares, Options{})
	s.newGateway()
	before := s.ledger.Head()
	const open = `{"name":"c","kind":"income","max":{"USD":"1"}}`
	for _, w := range [][2]string{
		{"POST /v1/accounts", open},
		{"PATCH /v1/accounts/alice", `{"min":"none"}`},
		{
			"POST /v1/journal",
			`{` + oneDollar + `,"expect":[{"account":"alice","currency":"USD","min":"1"}]}`,
		},
		{"POST /v1/commands", asJSON(named{"text": `SetAccount "alice" max none`})},
		{
			"POST /v1/commands",
			asJSON(named{"sql": "INSERT INTO accounts (name, max) VALUES ('c', 'none')"}),
		},
	} {
		s.expect(w[0], w[1], 422, `version 8: an administrator runs juno upgrade`)
	}
	if got := s.ledger.Head(); got != before {
		t.Errorf("the log went from entry %d to %d", before.Index, got.Index)
	}
	must(t, oldrules.Upgrade(t.Context(), s.ledger))
	s.expect("POST /v1/accounts", open, 200, isApplied)
}

func TestClientsUseTrees(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		l, five := d.open(s, s, true), juno.NewAmount(5)
		want, err := api.Void("h", juno.Amendment{}).Expect(api.Max("a", "USD", five),
			api.Version("a", "USD", 7), api.Min("b", "EUR", five.Neg())).Text()
		must(t, err)
		l.signs(want, "void", "h", named{"expect": []named{
			{"account": "a", "currency": "USD", "max": "5.0", "version": 7},
			{"account": "b", "currency": "EUR", "min": "-5"},
		}})
		const settings = `SetAccount "a" kind asset min none max 5 USD`
		l.signs(settings, "set_account", "a",
			named{"kind": "asset", "min": "none", "max": named{"USD": "5"}})
		l.signs(settings, "call", "SetAccount ? kind asset min ? max ? ?", "a", "none", "5", "USD")

		s = signingSite(t)
		l = d.open(s, s, false)
		l.returns("*", "open_account", "cust", named{"kind": "liability", "max": named{"USD": "1"}})
		l.returns("*", "open_account", "cust:main")
		l.returns(`"0"`, "total", "cust", "USD")
		l.returns("*", "post", pay("alice", "cust:main", "1"))
		l.returns(`"1"`, "total", "cust", "USD")
		l.fails("Declined: E-CEILING", "post", pay("alice", "cust:main", "1"))
		l.fails("Problem", "total", "cus", "USD")
		l.fails("Problem", "total", "cust", "GBP")

		s = newSiteUnder(t, juno.RulesShares, Options{})
		l, before := d.open(s, s, true), s.ledger.Head()
		for _, c := range [][]any{
			{"set_account", "alice", named{"max": "none"}},
			{"command", settings},
			{"post", pay("alice", "bob", "1"), expecting("min", "1", named{})},
		} {
			l.fails("Declined: E-LANG min or max needs rules version 8: run juno upgrade",
				c[0].(string), c[1:]...)
		}
		for _, text := range []string{`Open plain "a"`, `Open by "ann" within "a" "a"`} {
			l.fails("Declined: E-LANG plain or within needs rules version 8: run juno upgrade",
				"command", text)
		}
		if got := s.ledger.Head(); got != before {
			t.Errorf("the log went from entry %d to %d", before.Index, got.Index)
		}
	})
}
