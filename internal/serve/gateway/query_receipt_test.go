package gateway

import (
	"context"
	"strings"
	"testing"

	"juno"
	"juno/internal/node"
	"juno/verify"
)

// provingSite is a site with query receipts.
func provingSite(t *testing.T) (s *site) {
	s = newSite(t, Options{
		QueryReceipt: func(ctx context.Context, q juno.Query) (*juno.QueryReceipt, error) {
			return s.ledger.QueryReceipt(ctx, q)
		},
	})
	return s
}

const (
	receiptPath = "/v1/query/receipt"
	balanceOf   = "SELECT balance FROM accounts WHERE name = ? AND balance > ?"
)

func (s *site) provenQuery(text string) *verify.QueryReport {
	s.t.Helper()
	r, err := juno.ParseQueryReceipt([]byte(text))
	must(s.t, err)
	report, err := verify.QueryReceipt(r, s.ledger.Genesis().ID())
	must(s.t, err)
	return report
}

func TestQueryReceipt(t *testing.T) {
	s := provingSite(t)
	for at, want := range map[string]string{"0": "87.5", "5": "100"} {
		w := s.ask("POST", receiptPath, `{"sql":"`+balanceOf+`","args":["alice",1.50],"at":`+at+`}`)
		if r := s.provenQuery(w.Body.String()); r.SQL != balanceOf || r.Rows[0][0].Text != want {
			t.Errorf("at %s: %s", at, r)
		}
	}
	const route = "POST " + receiptPath
	s.expect(route, `{"sql":"SELECT * FROM nodes"}`, 400, "differs from node to node")
	s.expect(route, `{"sql":"SELECT name FROM accounts","rows_max":1}`, 400, "only a whole result")
	s.expect(route, `{"sql":"SELECT 1","at":99}`, 400, "99")
	s.expect(route, `{"sql":"SELECT nme FROM accounts"}`, 400, `"offset":7`)
	newSite(t, Options{}).expect(route, `{"sql":"SELECT 1"}`, 501, "proves no queries")
}

// TestQueryReceiptBesideServer: a second process signs with the key of the directory.
func TestQueryReceiptBesideServer(t *testing.T) {
	s := provingSite(t)
	reader, err := node.OpenReader(s.ledger.Directory().Path, node.Options{})
	must(t, err)
	defer reader.Close()
	r, err := reader.QueryReceipt(t.Context(), juno.Query{Text: "SELECT amount FROM transfers"})
	must(t, err)
	report, err := verify.QueryReceipt(r, s.ledger.Genesis().ID())
	if err != nil || report.Head != s.ledger.Head() || len(report.Rows) == 0 {
		t.Errorf("%v, %v", report, err)
	}
}

// TestCellsKeepTheirText: the scale of an amount and the decimals of a time are the engine's.
func TestCellsKeepTheirText(t *testing.T) {
	const amount, instant = "12.50", "2026-03-31T23:59:59.000123Z"
	columns := []juno.Column{{Kind: juno.Exact}, {Kind: juno.Instant}}
	row := []juno.Value{{Kind: juno.Exact, Text: amount}, juno.TextValue(instant)}
	got := string(appendRow(nil, columns, row))
	if want := `["` + amount + `","` + instant + `"]`; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

// TestClientsProveQueries: a library returns only the receipt of the question that it was given.
func TestClientsProveQueries(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := provingSite(t)
		f := &forger{site: s}
		l := d.open(s, f, false)
		amount := func(text string) any { return map[string]any{"type": "amount", "value": text} }
		var text string
		l.get(&text, "query_receipt", balanceOf, "alice", amount("1.50"), named{"at": 5})
		if r := s.provenQuery(text); r.Rows[0][0].Text != "100" {
			t.Errorf("%s", r)
		}
		l.get(new(string), "query_receipt", " SELECT ?, ?, ?, ?", 1, 2.5, true, nil,
			named{"dialect": "juno"})
		var rows [][]string
		if l.get(&rows, "query", balanceOf, "alice", 1, named{"at": 5}); rows[0][0] != "100" {
			t.Errorf("at entry 5: %s", rows)
		}
		const exact = "SELECT 12.50, '2026-04-01 00:00:00.000123'::timestamptz"
		tokyo := named{"dialect": "postgres", "timezone": "Asia/Tokyo"}
		l.get(new(string), "query_receipt", exact, tokyo)
		l.get(&rows, "query", exact, tokyo)
		if got, want := asJSON(rows), `[["12.50","2026-03-31T15:00:00.000123Z"]]`; got != want {
			t.Errorf("%s, want %s", got, want)
		}
		l.fails("Problem: 400", "query_receipt", "SELECT 1", named{"dialect": "oracle"})
		l.fails("Problem: 400", "query_receipt", "SELECT * FROM nodes")
		l.fails("Invalid", "query_receipt", "SET STATEMENT dialect = 'postgres' FOR SELECT 1")

		// From here on the gateway answers every question with the first receipt.
		f.answers = map[string]string{receiptPath: text}
		l.get(new(string), "query_receipt", balanceOf, "alice", amount("3%2"))
		for _, c := range [][]any{
			{"is of another statement", "SELECT 1", "alice", 1.5},
			{"has other arguments", balanceOf, "bob", 1.5},
			{"has other arguments", balanceOf, "alice", "1.5"},
			{"has other arguments", balanceOf, "alice", amount("1.51")},
			{"has other arguments", balanceOf, "alice"},
			{"has other settings", balanceOf, "alice", 1.5, named{"dialect": "postgres"}},
			{"has other settings", balanceOf, "alice", 1.5, named{"timezone": "Asia/Tokyo"}},
			{"was asked at entry 5", balanceOf, "alice", 1.5, named{"at": 6}},
		} {
			l.fails("Refused: the receipt "+c[0].(string), "query_receipt", c[1:]...)
		}
		f.answers[receiptPath] = strings.Replace(text, `"100"`, `"900"`, 1)
		l.fails("Refused: node1 signed other rows", "query_receipt", balanceOf, "alice", 1.5)
		f.answers[receiptPath] = s.body("/v1/entries/5/receipt")
		l.fails("Refused", "query_receipt", balanceOf, "alice", 1.5)
	})
}
