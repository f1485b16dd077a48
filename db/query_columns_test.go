package db

import (
	"context"
	"slices"
	"testing"

	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/views"
	"juno/db/sql"
	sqlquery "juno/internal/query"
	"juno/internal/test/testenv"
)

// watchedLedger counts the scans by column of statements, or with fromLog allows none.
type watchedLedger struct {
	*Ledger
	fromLog bool
	scans   int
}

type watchedView struct {
	*views.View
	ledger *watchedLedger
}

func (l *watchedLedger) View(ctx context.Context, at juno.Index) (sql.View, error) {
	v, err := l.Ledger.View(ctx, at)
	if err != nil {
		return nil, err
	}
	return watchedView{v.(*views.View), l}, nil
}

func (v watchedView) UseBlocks() {
	if !v.ledger.fromLog {
		v.View.UseBlocks()
	}
}

func (v watchedView) Columns(t columns.Table, from, to juno.Index) (columns.Scan, error) {
	v.ledger.scans++
	return v.View.Columns(t, from, to)
}

// TestQueriesOverBlocks joins the evaluator, which package sql tests at random, to real blocks.
func TestQueriesOverBlocks(t *testing.T) {
	testenv.Slow(t)
	w := randomMovements(1, 300)
	for i := range 4000 {
		w.admin("AdjustAccount plain %d.%d USD", i%50, 1+i%7)
	}
	l := mustOpen(t, w.smallBlocks(t.TempDir(), 1500))
	mustApply(t, l, w.log.entries...)
	var engines []*sql.Engine
	blocks := &watchedLedger{Ledger: l}
	for _, source := range []sql.Source{blocks, &watchedLedger{Ledger: l, fromLog: true}} {
		e, err := sql.New(source, sql.Options{})
		if err != nil {
			t.Fatal(err)
		}
		defer e.Close()
		engines = append(engines, e)
	}
	for i, text := range []string{
		"SELECT source, currency, count(*), sum(amount), avg(amount) FROM transfers GROUP BY 1, 2",
		"SELECT account, currency, sum(CASE side WHEN 'D' THEN amount ELSE -amount END) " +
			"FROM postings AS OF 4200 GROUP BY 1, 2 ORDER BY 3 DESC",
		"SELECT * FROM postings ORDER BY amount DESC LIMIT 25",
		"SELECT date, kind, count(memo), count(DISTINCT actor), max(amount) FROM transfers " +
			"WHERE amount < 30 GROUP BY 1, 2, currency",
		"SELECT * FROM postings WHERE memo LIKE 'm%3'",
		"SELECT side, count(reference), min(committed_at) FROM postings WHERE account = 'plain' " +
			"GROUP BY side",
		"SELECT DISTINCT target, memo FROM transfers",
	} {
		dialect := []string{juno.DialectPostgres, juno.DialectJuno}[i%2]
		text, blocks.scans = sqlquery.Settings{Dialect: dialect}.Prefix()+text, 0
		got, want := query(t, engines[0], text), query(t, engines[1], text)
		if !slices.Equal(got, want) || len(want) == 0 || blocks.scans != 1 {
			t.Errorf("%s: %d scans by column\n got %q\nwant %q", text, blocks.scans, got, want)
		}
	}
	// The uncommitted entry of a transaction is in no block.
	const pay = `Post debit "plain" 70000 USD, credit "income" 70000 USD`
	q := juno.Query{Text: "SELECT (SELECT count(*) FROM postings WHERE amount = 70000), side " +
		"FROM postings WHERE currency = 'USD' ORDER BY -amount, 2 LIMIT 2"}
	if got, _ := answerOf(t, engines[0], attach(q, "alice", pay)); got != "2|C|\n2|D|\n" {
		t.Errorf("with uncommitted writes: %q", got)
	}
}
