package gateway

import (
	"testing"

	"juno"
	"juno/internal/test/oldrules"
	"juno/internal/write/typed"
)

const (
	// Nothing is in fees, so that posting is left out.
	fillJSON = `"postings":[{"account":"fees","debit":"fill","currency":"USD"},` +
		`{"account":"alice","debit":"rest","currency":"USD"},` +
		`{"account":"bob","credit":"5","currency":"USD"}]`
	fillText = `Post ref "f" debit "fees" fill USD, debit "alice" rest USD, credit "bob" 5 USD`
)

var fillLines = [][]any{
	{"debit", "fees", "fill", "USD"},
	{"debit", "alice", "rest", "USD"},
	{"credit", "bob", "5", "USD"},
}

func TestFills(t *testing.T) {
	s := newSite(t, Options{})
	s.newGateway()
	s.expect("POST /v1/accounts", `{"name":"fees"}`, 200, isApplied)
	const value = `"value":"fill 0.00 USD, rest 5.00 USD"`
	s.expect("POST /v1/pending", `{"reference":"p",`+fillJSON+`}`, 200, value)
	s.expect("POST /v1/journal", `{"reference":"j",`+fillJSON+`}`, 200, value)
	s.expect("POST /v1/commands", asJSON(named{"sql": "CALL " + fillText}), 200, isApplied)
	s.wantCell("alice 5.00, bob 5.00", `SELECT group_concat(account || ' ' || `+
		`fixed(amount, currency), ', ') FROM pending_changes`)
	s.wantCell("j alice, j bob, f alice, f bob", `SELECT string_agg(reference || ' ' || `+
		`account, ', ' ORDER BY log_index, op) FROM postings WHERE reference IN ('j', 'f')`)
}

func TestFillsNeedRules8(t *testing.T) {
	s := newSiteUnder(t, juno.RulesShares, Options{})
	s.newGateway()
	s.expect("POST /v1/accounts", `{"name":"fees"}`, 200, isApplied)
	before, both := s.ledger.Head(), "Group { "+sweepText+"; "+fillText+" }"
	for _, w := range [][]string{
		{"POST /v1/journal", `{` + fillJSON + `}`},
		{"POST /v1/pending", `{"reference":"p",` + fillJSON + `}`, "Idempotency-Key: k"},
		{"POST /v1/commands", asJSON(named{"text": both})},
		{"POST /v1/commands", asJSON(named{"sql": "CALL " + fillText})},
		{batchRoute, batchOf(`{`+sweepJSON+`}`, `{`+fillJSON+`}`)},
		{eachRoute, batchOf(`{`+sweepJSON+`}`, `{`+fillJSON+`}`), "Idempotency-Key: each"},
	} {
		s.expect(w[0], w[1], 422, `version 8: an administrator runs juno upgrade","code":"E-LANG"`,
			w[2:]...)
	}
	if got := s.ledger.Head(); got != before {
		t.Errorf("the log went from entry %d to %d", before.Index, got.Index)
	}
	s.expect("POST /v1/journal", `{"memo":"fill",`+sweepJSON+`}`, 200, isApplied)
	must(t, oldrules.Upgrade(t.Context(), s.ledger))
	s.expect("POST /v1/commands", asJSON(named{
		"text": `Post debit "bob" fill USD, credit "alice" 1 USD`,
	}), 200, isApplied)
}

func TestClientsFill(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		for _, signs := range []bool{true, false} {
			s := signingSite(t)
			l := d.open(s, s, signs)
			l.applied("open_account", "fees")
			l.once("post_pending", fillLines, named{"reference": "p"})
			l.once("post", fillLines, named{"reference": "j"})
			// The stated debit must not be taken for the computed one, which is left out.
			l.applied("command", `Post debit "fees" all USD, debit "fees" 0 USD, `+
				`debit "alice" rest USD, credit "bob" 1 USD`)
			s.wantCell("2", "SELECT count(*) FROM postings WHERE reference = 'j'")
			l.get(new([]map[string]any), "follow", 1, int(s.ledger.Head().Index),
				named{"journal": "all", "pending": "all"})
			if signs {
				e := juno.JournalEntry{Reference: "f", Postings: []juno.Posting{
					{Account: "fees", Side: juno.Debit, Fill: true, Currency: "USD"},
					{Account: "alice", Side: juno.Debit, Rest: true, Currency: "USD"},
					{Account: "bob", Side: juno.Credit, Amount: juno.NewAmount(5), Currency: "USD"},
				}}
				l.signs(typed.Post(e).Command().Text, "post", fillLines, named{"reference": "f"})
			}
		}
	})
}

func TestClientsFillsNeedRules8(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSiteUnder(t, juno.RulesShares, Options{})
		l, before := d.open(s, s, true), s.ledger.Head()
		for _, c := range [][]any{
			{"post", fillLines},
			{"command", fillText},
			{"send", `Post debit "alice" rest USD, credit "bob" all USD`},
			{"call", "Post debit ? 1 USD, credit ? rest USD", "alice", "bob"},
		} {
			l.fails("Declined: E-LANG this use of all, fill or rest needs rules version 8: run "+
				"juno upgrade", c[0].(string), c[1:]...)
		}
		if got := s.ledger.Head(); got != before {
			t.Errorf("the log went from entry %d to %d", before.Index, got.Index)
		}
		l.applied("command", `Group { Post credit "bob" rest USD, debit "alice" all USD; `+
			`Post memo " fill" debit "bob" all USD, credit "alice" rest USD }`)
	})
}
