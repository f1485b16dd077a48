package db

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"
	"testing"

	"juno"
	"juno/db/hopper"
	"juno/db/sql"
	"juno/internal/access/budget"
	"juno/internal/test/testenv"
)

// largeResults returns a ledger whose entries 2 to n+1 have 720 KB of effects each.
func largeResults(t *testing.T, n int) (*Ledger, *sql.Engine) {
	w := newWriter()
	o := w.options(t.TempDir())
	o.memTableBytes = 0
	l := mustOpen(t, o)
	w.admin("EnableContracts")
	for range n {
		w.request++
		c := juno.Command{
			Key: w.client.Public().ID(), Request: w.request, Language: juno.LanguageHopper,
			Gas: hopper.GasMax,
			Text: fmt.Sprintf(`(let ((s %q))
				(fold (lambda ((n Int) i) (do (emit! "e" s) n)) 0 (range 0 12)))`,
				strings.Repeat("x", 60_000)),
		}
		if w.sign {
			c.Sign(w.client, w.genesis.ID())
		}
		w.log.append(w.entry(juno.EntryCommand, c.Payload()))
	}
	mustApply(t, l, w.log.entries...)
	if err := l.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	e, err := sql.New(l, sql.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { e.Close() })
	return l, e
}

// TestScansOfLargeResults: a scan holds a few large entries, not a fixed number of them, counts
// them against its statement, and misses none.
func TestScansOfLargeResults(t *testing.T) {
	testenv.Slow(t)
	const n = 30
	_, e := largeResults(t, n)
	live := func() int64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return int64(m.HeapAlloc)
	}
	query(t, e, "SELECT count(*) FROM events") // fills the cache of the store
	for _, order := range []string{"ASC", "DESC"} {
		before := live()
		text := "SELECT log_index FROM events ORDER BY log_index " + order
		rows, err := e.Query(t.Context(), juno.Query{Text: text})
		if err != nil {
			t.Fatal(err)
		}
		if held := live() - before; held > 20<<20 {
			t.Errorf("%s: the scan holds %d MiB", order, held>>20)
		}
		count := 0
		for _, ok := rows.Next(); ok; _, ok = rows.Next() {
			count++
		}
		if count != 12*n || rows.Err() != nil {
			t.Errorf("%s: %d rows, want %d: %v", order, count, 12*n, rows.Err())
		}
		rows.Close()
	}
	_, err := e.Query(t.Context(), juno.Query{
		Text: "SELECT 1 FROM events" + strings.Repeat(", events", 30),
	})
	if err == nil || !strings.Contains(err.Error(), "needs more memory") {
		t.Errorf("31 scans at once: %v, want an error about memory", err)
	}
	// What each scan of a loop took is given back for the next one.
	const loop = "SELECT count(*) FROM generate_series(1, 15) g CROSS JOIN events " +
		"WHERE log_index = g.value + 1"
	if got := query(t, e, loop); got[0] != "180" {
		t.Errorf("%s: %v", loop, got)
	}
}

// TestIndexOfLargeResults: the entries of a block are indexed a few at a time, within the budget of
// the statement that needs them.
func TestIndexOfLargeResults(t *testing.T) {
	l, _ := largeResults(t, 4)
	for bytes, fits := range map[int64]bool{8 << 20: false, 16 << 20: true} {
		var a budget.Account
		a.Begin(nil, bytes, nil)
		_, err := l.views.IndexBlock(budget.WithAccount(t.Context(), &a), 0, l.Applied()+1)
		if fits != (err == nil) || a.Bytes() != 0 {
			t.Errorf("within %d MiB: %v, and %d bytes stay counted", bytes>>20, err, a.Bytes())
		}
		a.End()
	}
}

// TestAuditIsCounted: an audit for a client of a node is part of that client's budget.
func TestAuditIsCounted(t *testing.T) {
	l, _ := largeResults(t, 4)
	client := budget.NewClient()
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1))
	for _, c := range []struct {
		heap, bytes int64
		fits        bool
	}{{1<<30 - 1, 24 << 20, false}, {1<<30 - 1, 32 << 20, true}, {1 << 30, 24 << 20, true}} {
		debug.SetMemoryLimit(c.heap)
		bytes, fits := c.bytes, c.fits
		var a budget.Account
		a.Begin(client, bytes, nil)
		ctx := budget.WithAccount(budget.WithClient(t.Context(), client), &a)
		request := sql.VerifyRequest{Kind: sql.VerifyAll, From: 1, To: l.Applied() + 1}
		if _, err := l.Audit(ctx, request, nil); fits != (err == nil) || a.Bytes() != 0 {
			t.Errorf("within %d MiB: %v, and %d bytes stay counted", bytes>>20, err, a.Bytes())
		}
		a.End()
	}
}

// TestContractsAreReadOnce: to find the tables of contracts reads no module until one changes.
func TestContractsAreReadOnce(t *testing.T) {
	w := newWriter()
	l := mustOpen(t, w.options(t.TempDir()))
	w.admin("EnableContracts")
	applied := 0
	tables := func() int {
		mustApply(t, l, w.log.entries[applied:]...)
		applied = len(w.log.entries)
		all, err := l.Contracts(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		return len(all.Tables)
	}
	w.command(juno.LanguageHopper, holdModule)
	first := tables()
	w.admin("CreateAccount A")
	tables()
	if n := testing.AllocsPerRun(1, func() { _, _ = l.Contracts(t.Context()) }); n > 3 {
		t.Errorf("%v allocations without a change", n)
	}
	w.command(juno.LanguageHopper, strings.Replace(holdModule, "(deftable holds Hold)",
		"(deftable holds Hold) (deftable more Hold)", 1))
	if second := tables(); first != 1 || second != 2 {
		t.Errorf("%d tables, and %d after the upgrade; want 1 and 2", first, second)
	}
}
