package db

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"juno"
	"juno/db/effects"
	"juno/db/internal/columns"
	"juno/db/internal/store"
	"juno/db/sql"
	sqlquery "juno/internal/query"
	"juno/internal/sys/vfs"
)

// paidLedger returns a ledger with blocks of 16 entries, in which hot pays many accounts.
func paidLedger(t *testing.T, change func(*Options)) (*writer, *Ledger, *readLog) {
	w := newWriter()
	w.admin("CreateAccount hot")
	w.admin("AdjustAccount hot 1000%%1")
	for i := range 10 {
		w.admin("CreateAccount a%d", i)
	}
	for i := range 90 {
		w.transfer("hot", fmt.Sprint("a", i%10), 1+i%3)
	}
	log := &readLog{memoryLog: w.log}
	o := w.smallBlocks(t.TempDir(), 16)
	o.Log = log
	change(&o)
	l := mustOpen(t, o)
	mustApply(t, l, w.log.entries...)
	if err := l.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	return w, l, log
}

// entriesRead returns how many entries of the log a query reads.
func entriesRead(t *testing.T, e *sql.Engine, log *readLog, text string, fromLog bool) int64 {
	t.Helper()
	before := log.read.Load()
	r := sqlquery.Request{Query: juno.Query{Text: text}, FromLog: fromLog}
	rows, err := e.Query(t.Context(), r.Encode())
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	n := 0
	for _, ok := rows.Next(); ok; _, ok = rows.Next() {
		n++
	}
	if n == 0 || rows.Err() != nil {
		t.Fatalf("%s: %d rows, %v", text, n, rows.Err())
	}
	return log.read.Load() - before
}

func TestScansReadBlocksAndVerificationTheLog(t *testing.T) {
	_, l, log := paidLedger(t, func(*Options) {})
	e := mustEngine(t, l)
	for _, text := range []string{
		"SELECT * FROM transfers WHERE log_index >= 5 AND log_index < 103", // as a dataset does
		"SELECT * FROM postings WHERE log_index >= 5 AND log_index < 103",
		"SELECT * FROM postings WHERE account = 'hot' ORDER BY log_index DESC",
		"SELECT source, sum(amount) FROM transfers GROUP BY source",
	} {
		if n := entriesRead(t, e, log, text, false); n != 0 {
			t.Errorf("%s: %d entries of the log were read", text, n)
		}
		if n := entriesRead(t, e, log, text, true); n < 90 {
			t.Errorf("%s, for a verification: %d entries of the log were read", text, n)
		}
	}
	request := sql.VerifyRequest{Kind: sql.VerifyBalances, From: 1, To: l.Applied() + 1}
	l.columns.stop()
	l.columns.Store = nil // any use panics
	if _, err := l.Audit(t.Context(), request, nil); err != nil {
		t.Error(err)
	}
}

// Neither from the log nor from blocks is a balance looked up that nobody asked for.
func TestPostingsReadOnlyTheBalancesAskedFor(t *testing.T) {
	_, l, _ := paidLedger(t, func(*Options) {})
	r := sql.Range{From: 1, To: l.Applied() + 1}
	for _, c := range []struct {
		scan sql.PostingScan
		want int
	}{
		{sql.PostingScan{Range: r, NoBalance: true}, 0},
		{sql.PostingScan{Range: r, Account: "hot", NoBalance: true}, 0},
		{sql.PostingScan{Range: r, Account: "hot"}, 1},
		{sql.PostingScan{Range: r}, 12},
	} {
		log, blocks, err := l.views.BalancesLookedUp(t.Context(), &c.scan)
		if err != nil || log != c.want || blocks != c.want {
			t.Errorf("%+v: %d balances for the log and %d for blocks, %v; want %d", c.scan, log,
				blocks, err, c.want)
		}
	}
}

// blockFiles returns the contents of the files of column blocks in a directory.
func blockFiles(t *testing.T, dir string) (contents []string) {
	t.Helper()
	names, err := vfs.OS{}.List(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range columns.Files(names) {
		b, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		contents = append(contents, string(b))
	}
	return contents
}

// A ledger of an earlier release gets the same blocks from the log as execution gives, unasked.
func TestBlocksAreBuiltInTheBackground(t *testing.T) {
	w := randomMovements(1, 150)
	fed := mustOpen(t, w.smallBlocks(t.TempDir(), 16))
	mustApply(t, fed, w.log.entries...)
	checkAllColumns(t, fed)
	want := blockFiles(t, fed.options.Dir)

	o := w.smallBlocks(t.TempDir(), 16)
	o.noColumns = true
	l := mustOpen(t, o)
	mustApply(t, l, w.log.entries...)
	if err := l.Close(); err != nil || len(blockFiles(t, o.Dir)) != 0 {
		t.Fatal(err)
	}
	o.noColumns = false
	l = mustOpen(t, o)
	for range 2 { // the second fits once the first round has ended
		l.columns.nudge <- struct{}{}
	}
	if got := blockFiles(t, o.Dir); len(got) != 2 || !strings.HasPrefix(want[0], got[0]) ||
		len(got[0]) < len(want[0])*3/4 {
		t.Error("the blocks from the log differ")
	}
	copied := filepath.Join(t.TempDir(), "state")
	if err := CopyTables(fed.options.Dir, copied); err != nil ||
		!slices.Equal(blockFiles(t, copied), want) {
		t.Errorf("a reader's copy lacks the blocks: %v", err)
	}
}

func TestBlocksOfAPartOfTheLog(t *testing.T) {
	defer columns.SetBlockEntries(16)()
	w := randomMovements(2, 100)
	checkAllColumns(t, restored(t, w, 41))
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries...)
	checkAllColumns(t, l)
	l = restart(t, l, true)
	checkAllColumns(t, l) // the files reach further than the state
	if err := l.Replay(t.Context(), w.log.LastIndex(), nil); err != nil {
		t.Fatal(err)
	}
	checkAllColumns(t, l)
}

func TestBlocksLeaveTheStoreItsSpace(t *testing.T) {
	var free atomic.Int64
	free.Store(columnsFreeBytesMin - 1)
	warnings := make(chan string, 100)
	w, l, _ := paidLedger(t, func(o *Options) {
		o.FreeBytes = func(string) (int64, error) { return free.Load(), nil }
		o.Warn = func(text string) { warnings <- text }
	})
	if got := <-warnings; !strings.Contains(got, "build column blocks") {
		t.Errorf("the warning is %q", got)
	}
	mustApply(t, l, w.transfer("hot", "a1", 1))
	got := query(t, mustEngine(t, l), "SELECT count(*) FROM transfers")
	if got[0] != "92" || len(blockFiles(t, l.options.Dir)) != 0 {
		t.Errorf("%s transfers, or blocks on a disk that is almost full", got)
	}
	free.Store(columnsFreeBytesMin)
	checkAllColumns(t, l)
}

func TestFeedIsBounded(t *testing.T) {
	w, l, _ := paidLedger(t, func(o *Options) { o.blockEntries = columns.BlockEntriesMax })
	const perBatch = 5 * feedBytesMax / 4 / 60_000
	for i := range 2 * perBatch {
		text := fmt.Sprint(strings.Repeat("m", 60_000), i, "##CODEtransfer(hot->a1, 1%1)")
		w.command(juno.LanguageHoplite, text)
	}
	for entries := range slices.Chunk(w.log.entries[l.Applied():], perBatch) {
		if r := mustApply(t, l, entries...); r[0] != store.Accepted {
			t.Fatal(r[0])
		}
	}
	if err := l.Flush(t.Context()); err != nil { // the projector fills the feed
		t.Fatal(err)
	}
	if m := l.columns.feed.shared; len(m.records) > feedBytesMax || m.from == 1 {
		t.Errorf("the feed has %d bytes from entry %d on", len(m.records), m.from)
	}
	checkColumns(t, l, l.Applied(), sql.Range{From: l.Applied() - 2, To: l.Applied() + 1})
	if got := query(t, mustEngine(t, l), "SELECT count(*) FROM transfers"); got[0] !=
		fmt.Sprint(91+2*perBatch) {
		t.Errorf("%s transfers", got)
	}
}

// forgingLog adds a transfer to the first block.
type forgingLog struct{ *columnBlocks }

func (f forgingLog) Follow(ctx context.Context, b *columns.Builder, to juno.Index) error {
	if b.Next() == 1 {
		b.Add(0, "", &effects.Entry{Payments: []effects.Payment{{Source: "hot", Target: "a1"}}})
	}
	return f.Read(ctx, b, to)
}

func TestCompareFindsForgedBlocks(t *testing.T) {
	w, l, _ := paidLedger(t, func(*Options) {})
	checkAllColumns(t, l)
	o := w.options(l.options.Dir)
	if f := compared(t, o); !f.OK {
		t.Fatalf("%+v", f)
	}
	if err := os.Remove(filepath.Join(o.Dir, "COLUMNS.dict")); err != nil {
		t.Fatal(err)
	}
	forger := columns.NewStore(columns.Options{
		FS: vfs.OS{}, Dir: o.Dir, Log: forgingLog{l.columns}, BlockEntries: 16,
		Writable: func() error { return nil },
	})
	if _, err := forger.Scan(t.Context(), columns.Transfers, 1, l.Applied()+1, 1000); err != nil {
		t.Fatal(err)
	}
	// The replay's own blocks have another size, or the same.
	for _, o := range []Options{o, w.smallBlocks(o.Dir, 16)} {
		f := compared(t, o)
		if f.OK || f.FirstBad != 1 || !strings.Contains(f.Detail, "column block") {
			t.Errorf("%+v", f)
		}
	}
}
