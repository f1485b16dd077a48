package db

import (
	"context"
	"fmt"
	"testing"

	"juno"
	"juno/db/internal/books"
	"juno/internal/test/testenv"
)

// cardBooks has holds at one shop, all captured but five. Ten are of the wallet ann, whose account
// is changed once.
func cardBooks(holds int) *writer {
	w := newWriter()
	w.genesis.Open, w.genesis.Contracts = false, juno.RulesVersion()
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	w.text("CreateCurrency USD 2")
	w.text(`Group { Open "ann" floor none; Open "all" floor none; Open "shop" }`)
	for i := range holds {
		payer := "all"
		if i%(holds/10) == 0 {
			payer = "ann"
		}
		w.text(`Post ref "h%d" pending for 7 days debit %q 5 USD, credit "shop" 5 USD`, i, payer)
		if i%(holds/5) != 0 {
			w.text(`Capture "h%d"`, i)
		}
		if i == holds/2 {
			w.text(`SetAccount "ann" kind asset`)
		}
	}
	return w
}

// stepContext counts the calls of Err, of which a scan makes one for each record of an index.
type stepContext struct {
	context.Context
	steps int64
}

func (c *stepContext) Err() error {
	c.steps++
	return c.Context.Err()
}

// firstCallCosts returns what each call reads as the first one of a reader: the entries of the log,
// or the pending entries and the records of their index.
func firstCallCosts(t *testing.T, holds int) map[string]int64 {
	w, costs := cardBooks(holds), map[string]int64{}
	o := w.options(t.TempDir())
	writer := mustOpen(t, o)
	mustApply(t, writer, w.log.entries...)
	if err := writer.Close(); err != nil {
		t.Fatal(err)
	}
	log := &readLog{memoryLog: w.log}
	o.Log, o.noColumns = log, true
	for _, text := range []string{
		"SELECT * FROM pending_changes WHERE account = 'ann'",
		"SELECT * FROM pending_changes WHERE account = 'shop' ORDER BY log_index DESC LIMIT 20",
		"SELECT * FROM account_changes WHERE account = 'ann'",
		"SELECT * FROM account_changes ORDER BY log_index DESC LIMIT 1",
	} {
		before := log.read.Load()
		entriesRead(t, mustEngine(t, mustOpen(t, asReader(t, o))), log, text, false)
		costs[text] = log.read.Load() - before
	}
	rows := 0
	page := &books.PendingPage{Descending: true, Enough: func() bool { return rows >= 20 }}
	for name, scan := range map[string]books.PendingScan{
		"the holds of a wallet": {Account: "ann"}, "its open holds": {Account: "ann", Open: true},
		"those of the shop": {Account: "shop", Open: true}, "all open holds": {Open: true},
		"the last holds": {Page: page}, "the shop's last holds": {Account: "shop", Page: page},
		"those of some entries": {Placed: books.Range{From: 50, To: 90}},
	} {
		l := mustOpen(t, asReader(t, o))
		for moment, at := range []juno.Index{l.Applied(), 100, l.Applied() / 2} {
			ctx := &stepContext{Context: t.Context()}
			v := l.views.NewView(ctx, at)
			all, err := v.PendingEntries(scan)
			if err != nil {
				t.Fatal(err)
			}
			var p *books.Pending
			for rows = 0; rows == 0 || p != nil; rows++ {
				if p, err = all.Next(); err != nil {
					t.Fatal(err)
				}
			}
			all.Close()
			v.Close()
			costs[fmt.Sprint(name, " at moment ", moment)] = ctx.steps + int64(rows)
		}
	}
	return costs
}

// Both ledgers end with the same part of a block, which a start and a scan of open holds read.
func TestFirstCallsDoNotGrow(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	young := firstCallCosts(t, 1300)
	for call, old := range firstCallCosts(t, 1300+10*1280) {
		t.Logf("%d, and %d: %s", young[call], old, call)
		if old > 2*young[call] {
			t.Errorf("ten times the history takes over twice the work: %s", call)
		}
	}
}

// Open entries that are close together are found by a walk that passes over the ended ones.
func TestDenseOpenEntriesAreWalked(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const holds, openEvery = 3000, 3
	w := cardBooks(0)
	for i := range holds {
		w.text(`Post ref "h%d" pending debit "all" 5 USD, credit "shop" 5 USD`, i)
		if i%openEvery != 0 {
			w.text([]string{`Capture "h%d"`, `Void "h%d"`}[i%2], i)
		}
	}
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries...)
	if err := l.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	ctx := &stepContext{Context: t.Context()}
	v := l.views.NewView(ctx, l.Applied())
	defer v.Close()
	all, err := v.PendingEntries(books.PendingScan{Open: true})
	rows := int64(0)
	err = books.ForEach(all, err, func(*books.Pending) error {
		rows++
		return nil
	})
	if err != nil || rows != holds/openEvery || ctx.steps > rows+rows/2 {
		t.Errorf("%d rows in %d steps, %v", rows, ctx.steps, err)
	}
}

// A join that changes from lookups to a hash table of its range keeps the rows at both ends.
func TestJoinWithARangeOfPendingEntries(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	e := engineOf(t, cardBooks(3000))
	const text = "SELECT count(*), count(h.state), min(h.reference), max(h.reference) " +
		"FROM commands c LEFT JOIN pending_entries h ON h.log_index = c.log_index " +
		"WHERE c.log_index BETWEEN 402 AND 602"
	checkQueries(t, e, []queryCase{{text, "201|101|h200|h300"}})
}

// The greatest name is found from the end of the table, where the conditions may drop rows.
func TestGreatestNameOfManyAccounts(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	w := cardBooks(0)
	for i := range 3000 {
		w.text(`Open "z:%04d" kind %s`, i, []string{"asset", "income"}[min(i/2500, 1)])
	}
	checkQueries(t, engineOf(t, w), []queryCase{
		{"SELECT max(name) FROM accounts", "z:2999"},
		{"SELECT max(name) FROM accounts AS OF 2902", "z:2899"},
		{"SELECT max(name) FROM accounts WHERE kind = 'asset'", "z:2499"},
		{"SELECT max(name) FROM accounts WHERE name < 'z:2700'", "z:2699"},
		{"SELECT max(name) FROM accounts WHERE kind = 'equity'", "NULL"},
		{`SET STATEMENT scope = '"ann"' FOR SELECT max(name) FROM accounts`, "ann"},
	})
}
