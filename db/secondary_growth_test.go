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
