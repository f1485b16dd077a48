package db

import (
	"fmt"
	"iter"
	"runtime/metrics"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"juno"
	"juno/db/sql"
	"juno/internal/test/reference"
)

// callLog counts the reads of a log, and their entries.
type callLog struct {
	readLog
	calls atomic.Int64
}

func (c *callLog) Entry(i juno.Index) (juno.Entry, error) {
	c.calls.Add(1)
	return c.readLog.Entry(i)
}

func (c *callLog) Entries(from, to juno.Index) iter.Seq2[juno.Entry, error] {
	c.calls.Add(1)
	return c.readLog.Entries(from, to)
}

func (c *callLog) Chain(from, to juno.Index) iter.Seq2[juno.Chained, error] {
	c.calls.Add(1)
	c.read.Add(int64(to - from))
	return c.readLog.Chain(from, to)
}

// countedLedger applies the entries of a writer to a ledger whose reads of the log are counted.
func countedLedger(t *testing.T, w *writer) (*Ledger, *sql.Engine, *callLog) {
	t.Helper()
	log := &callLog{readLog: readLog{memoryLog: w.log}}
	o := w.options(t.TempDir())
	o.Log = log
	l := mustOpen(t, o)
	mustApply(t, l, w.log.entries...)
	if err := l.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	return l, mustEngine(t, l), log
}

func goroutinesCreated() uint64 {
	sample := []metrics.Sample{{Name: "/sched/goroutines-created:goroutines"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}

func TestJoinsReadStretches(t *testing.T) {
	reference.Exempt(t)
	const entries = 1500
	w := newWriter()
	for i := range entries {
		w.transfer(fmt.Sprint("a", i%7), fmt.Sprint("b", i%5), 1)
	}
	_, engine, log := countedLedger(t, w)
	check := func(text string, rows int, callsMax, readMax int64) {
		t.Helper()
		log.calls.Store(0)
		log.read.Store(0)
		before := goroutinesCreated()
		got := query(t, engine, text)
		started := goroutinesCreated() - before
		if calls, read := log.calls.Load(), log.read.Load(); len(got) != rows || calls > callsMax ||
			read > readMax || started > 50 {
			t.Errorf("%s: %d rows, %d reads of %d entries, %d goroutines; want %d rows", text,
				len(got), calls, read, started, rows)
		}
	}
	for table, rows := range map[string]int{ // order: each by itself
		"commands": 1, "log": 1, "transfers": 1, "postings": 2, "journal": 1, "operations": 1,
	} {
		for _, order := range []string{"", " ORDER BY a.log_index DESC"} {
			check("SELECT a.hash, b.committed_at FROM log a CROSS JOIN "+table+
				" b ON b.log_index = a.log_index"+order, rows*entries, 30, 3*entries)
		}
	}
	check("SELECT b.body, c.body FROM transfers a CROSS JOIN commands b CROSS JOIN commands c "+
		"WHERE b.log_index = a.log_index AND c.log_index = 1501 - a.log_index", entries, 50,
		4*entries)
	check("SELECT 1 FROM log a WHERE EXISTS (SELECT 1 FROM commands b "+
		"WHERE b.log_index > a.log_index AND b.body <> '')", entries-1, 30, 3*entries)
	// Entries that are far apart are read one by one.
	check("SELECT body FROM generate_series(1, 30) CROSS JOIN commands "+
		"ON log_index = value * 613 % 1500 + 1", 30, 30, 60)
}

// A join finds the rows that a scan shows, in whatever order it asks for them.
func TestJoinsAgreeWithScans(t *testing.T) {
	d := randomBooks(3, 150)
	_, engine, _ := countedLedger(t, d.writer)
	last := int(d.log.LastIndex())
	for _, c := range []struct{ table, columns string }{
		{"commands", "client, request_id, status, error_code, result, cost"},
		{"commands", "body"},
		{"commands", "kind"},
		{"log", "hash, prev_hash"},
		{"postings", "account, amount, balance_after"},
		{"transfers", "source, amount, date"},
		{"journal", "reference, reversed_by"},
		{"operations", "kind, account, amount"},
	} {
		// The reference reads all columns, so that the source leaves none out.
		rows := map[string][]string{}
		for _, row := range query(t, engine, fmt.Sprintf("WITH x AS MATERIALIZED "+
			"(SELECT * FROM %s) SELECT log_index, %s FROM x", c.table, c.columns)) {
			index, _, _ := strings.Cut(row, "|")
			rows[index] = append(rows[index], row)
		}
		var indexes, want []string
		for at, step := 1, 1; len(indexes) < 400; at = (at + step + last + 2) % (last + 2) {
			if d.Intn(25) == 0 {
				step = d.Intn(9) - 4 + d.Intn(2)*d.Intn(2)*37
			}
			indexes = append(indexes, fmt.Sprint(at))
			want = append(want, rows[fmt.Sprint(at)]...)
		}
		got := query(t, engine, fmt.Sprintf("SELECT log_index, %s FROM (SELECT "+
			"CAST(value AS INTEGER) AS n FROM json_each('[%s]')) CROSS JOIN %s ON log_index = n",
			c.columns, strings.Join(indexes, ","), c.table))
		if !slices.Equal(got, want) || len(got) < 200 {
			t.Errorf("%s of %s:\n got %q\nwant %q", c.columns, c.table, got, want)
		}
	}
}

// The inner cursor of a join allocates nothing for an entry that is decoded.
func TestInnerCursorsRestart(t *testing.T) {
	reference.Exempt(t)
	w := newWriter()
	for range 20 {
		w.transfer("a", "b", 1)
	}
	_, engine, _ := countedLedger(t, w)
	const rows = 2000
	for _, table := range []string{"commands", "transfers", "postings", "journal"} {
		text := fmt.Sprintf("SELECT count(*) FROM generate_series(1, %d) CROSS JOIN %s "+
			"ON log_index = 1 + value / 200", rows, table)
		if n := testing.AllocsPerRun(1, func() { query(t, engine, text) }); n > rows/2 {
			t.Errorf("%s: %v allocations", text, n)
		}
	}
}
