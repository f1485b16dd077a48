package db

import (
	"context"
	"errors"
	"fmt"
	"math/rand"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"juno"
	"juno/db/sql"
	"juno/internal/access/scope"
	"juno/internal/bench/audit"
	sqlquery "juno/internal/query"
	"juno/internal/sql/schema"
	"juno/internal/test/testenv"
)

// These tests compare an engine that keeps the cells of history tables with one that has no disk,
// and so computes them each time.

var keptTables = strings.Fields(`account_changes accounts_history commands diffs events log
	operations pending_changes`)

// failingDisk counts its open files and their bytes, and has the fault that is set.
type failingDisk struct {
	folderDisk
	fault         atomic.Value // a string
	open, written atomic.Int64
}

type failingFile struct {
	sql.DiskFile
	disk *failingDisk
}

var errDisk = errors.New("the disk has failed")

func (d *failingDisk) FreeBytes() (int64, error) {
	if d.fault.Load() == "full" {
		return 0, nil
	}
	return d.folderDisk.FreeBytes()
}

func (d *failingDisk) Create() (sql.DiskFile, error) {
	if d.fault.Load() == "create" {
		return nil, errDisk
	}
	f, err := d.folderDisk.Create()
	d.open.Add(1)
	return failingFile{f, d}, err
}

func (f failingFile) WriteAt(b []byte, at int64) (int, error) {
	if f.disk.fault.Load() == "write" {
		n, _ := f.DiskFile.WriteAt(b[:len(b)/2], at)
		return n, errDisk
	}
	f.disk.written.Add(int64(len(b)))
	return f.DiskFile.WriteAt(b, at)
}

func (f failingFile) ReadAt(b []byte, at int64) (int, error) {
	n, err := f.DiskFile.ReadAt(b, at)
	switch f.disk.fault.Load() {
	case "read":
		return 0, errDisk
	case "flip":
		b[len(b)/2] ^= 1
	}
	return n, err
}

func (f failingFile) Close() error {
	f.disk.open.Add(-1)
	return f.DiskFile.Close()
}

// keptEngines are the two engines over a ledger. A kept block has eight entries.
type keptEngines struct {
	keeping, plain *sql.Engine
	disk           *failingDisk
}

func newKeptEngines(t *testing.T, l *Ledger, diskBytesMax int64) keptEngines {
	disk, source := &failingDisk{folderDisk: folderDisk(t.TempDir())}, tunedLedger{l, eagerLimits}
	e, err := sql.New(source, sql.Options{Disk: disk, DiskBytesMax: diskBytesMax})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := e.Close(); err != nil || disk.open.Load() != 0 {
			t.Errorf("%d files are open after Close: %v", disk.open.Load(), err)
		}
	})
	return keptEngines{e, mustEngine(t, source), disk}
}

// check runs a query several times, and compares its rows, their order, and its error.
func (e keptEngines) check(ctx context.Context, t *testing.T, q juno.Query, runs int) error {
	t.Helper()
	want, err := outcome(ctx, e.plain, q)
	for run := range runs {
		if got, _ := outcome(ctx, e.keeping, q); got != want {
			a, b, at := strings.Split(got, "\n"), strings.Split(want, "\n"), 0
			for at < min(len(a), len(b))-1 && a[at] == b[at] {
				at++
			}
			t.Errorf("%s\nline %d of run %d is\n%s, want\n%s", q.Text, at, run, a[at], b[at])
		}
	}
	return err
}

// keptColumns returns the columns of a table, also the hidden ones, that can be kept.
func keptColumns(table string) (names []string) {
	for _, c := range schema.Ledger(table).Columns {
		if !slices.Contains([]string{"balance_minor", "body", "payload"}, c.Name) {
			names = append(names, `"`+c.Name+`"`)
		}
	}
	return names
}

func wholeScan(table string) juno.Query {
	return juno.Query{Text: "SELECT " + strings.Join(keptColumns(table), ", ") + " FROM " + table}
}

// keptShapes has each kind of fragment, and row filters. @1 and @2 are columns of the table @t.
var keptShapes = []string{
	"SELECT @1, @2 FROM @t",
	"SELECT @1, count(*), count(DISTINCT @2), min(@2), max(@2) FROM @t GROUP BY 1",
	"SELECT count(*), count(@1), sum(length(@2 || '')) FROM @t",
	"SELECT @1, sum(@2), avg(@2) FROM @t GROUP BY 1",
	"SELECT @1, @2, count(*) FROM @t GROUP BY ROLLUP (@1, @2)",
	"SELECT DISTINCT @1, @2 FROM @t",
	"SELECT @1, @2 FROM @t ORDER BY @1 DESC LIMIT 7",
	"SELECT @1, log_index FROM @t ORDER BY @2, log_index DESC LIMIT 3",
	"SELECT log_index, @1 FROM @t AND (@2 || '' LIKE '%1%' OR @1 IS NULL)",
	"SELECT @1, count(*) FROM @t AND 1 / (log_index - 100) < 1 AND @2 IS NOT NULL GROUP BY 1",
	"SELECT @1, max(@2) FROM @t AND currency = 'USD' GROUP BY 1",
	"SELECT @1, @2 FROM @t AND client = 'alice'",
}

// someScan returns a scan of a kept table, with some of its columns, a moment and a range.
func someScan(rng *rand.Rand, head int) juno.Query {
	table := keptTables[rng.Intn(len(keptTables))]
	q, shape := juno.Query{Text: table}, keptShapes[rng.Intn(len(keptShapes))]
	if rng.Intn(8) == 0 {
		shape = strings.TrimSuffix(wholeScan(table).Text, table) + "@t"
	}
	all := schema.Ledger(table).Columns
	column := func() string { return `"` + all[rng.Intn(len(all))].Name + `"` }
	switch at := 1 + rng.Intn(head); rng.Intn(5) {
	case 0:
		q.Text += fmt.Sprint(" AS OF ", at)
	case 1:
		q.At = juno.Index(at)
	}
	q.Text += " WHERE true"
	if from := rng.Intn(head); rng.Intn(2) == 0 {
		q.Text += fmt.Sprintf(" AND log_index BETWEEN %d AND %d", from, from+rng.Intn(head))
	}
	q.Text = strings.NewReplacer("@1", column(), "@2", column(), "@t", q.Text).Replace(shape)
	if rng.Intn(2) == 0 {
		q.Text = sqlquery.Settings{Dialect: juno.DialectPostgres}.Prefix() + q.Text
	}
	return q
}

// keptLogs returns logs with holds, changes of accounts, programs and verbs.
func keptLogs(seed int64) []*writer {
	company := newBookWriter()
	company.genesis.Contracts = juno.RulesVersion()
	company.log = newMemoryLog(juno.Pos{Hash: company.genesis.ID()})
	books := audit.Books{Seed: uint64(seed), Entries: 150, Holds: true, Changes: true}
	for _, text := range books.Commands() {
		company.text("%s", text)
	}
	// The settings of an account change after its first rows.
	company.text(`SetAccount "assets:bank:0" tag "risk" "high"`)
	company.text(`SetAccount "assets:bank:0" status frozen`)
	return []*writer{company, randomMovements(3*seed, 200), randomMovements(3*seed+1, 150)}
}

func TestKeptCellsChangeNoAnswer(t *testing.T) {
	for seed := range int64(testenv.Size(t, 1, 4)) {
		for _, w := range keptLogs(seed + 1) {
			rng, l := rand.New(rand.NewSource(seed)), mustOpen(t, w.smallBlocks(t.TempDir(), 23))
			e := newKeptEngines(t, l, 0)
			// Cells that were kept early must still be right after further entries.
			for entries := range slices.Chunk(w.log.entries, len(w.log.entries)/3+1) {
				mustApply(t, l, entries...)
				for _, table := range keptTables {
					if err := e.check(t.Context(), t, wholeScan(table), 3); err != nil {
						t.Fatal(err)
					}
				}
				for range 120 {
					ctx, writes := someReader(t.Context(), rng)
					q := someScan(rng, int(l.Applied()))
					if writes != "" {
						q = attach(q, "alice", writes)
					}
					_ = e.check(ctx, t, q, 2+rng.Intn(2)) // an error is compared too
				}
			}
			if e.disk.written.Load() == 0 {
				t.Error("nothing was kept")
			}
		}
	}
}

func TestKeptCellsChangeNoAudit(t *testing.T) {
	testenv.Slow(t)
	w := keptLogs(1)[0]
	l := mustOpen(t, w.smallBlocks(t.TempDir(), 40))
	mustApply(t, l, w.log.entries...)
	e, prefix := newKeptEngines(t, l, 0), sqlquery.Settings{Dialect: juno.DialectPostgres}.Prefix()
	books := audit.Books{Entries: 150, Holds: true, Changes: true}
	rng := rand.New(rand.NewSource(1))
	for _, q := range books.Queries(1, testenv.Size(t, 150, 600)) {
		if slices.ContainsFunc(strings.Fields(q.Text), func(word string) bool {
			return slices.Contains(keptTables, word)
		}) {
			q := juno.Query{Text: prefix + q.Text}
			_ = e.check(t.Context(), t, q, 3)
			ctx, writes := someReader(t.Context(), rng)
			if writes != "" {
				q = attach(q, "alice", writes)
			} else if rng.Intn(2) == 0 {
				q.At = l.Applied() - juno.Index(rng.Intn(50))
			}
			_ = e.check(ctx, t, q, 3)
		}
	}
	if e.disk.written.Load() == 0 {
		t.Error("nothing was kept")
	}
}

// keptBooks returns a company's ledger, and its log.
func keptBooks(t *testing.T) (*writer, *Ledger, *readLog) {
	w := keptLogs(1)[0]
	log, o := &readLog{memoryLog: w.log}, w.options(t.TempDir())
	o.Log, o.noColumns = log, true
	l := mustOpen(t, o)
	mustApply(t, l, w.log.entries...)
	return w, l, log
}

func TestOnlyRepeatedScansKeepTheirCells(t *testing.T) {
	_, l, log := keptBooks(t)
	for _, table := range keptTables {
		e := newKeptEngines(t, l, 0)
		run := func(ctx context.Context, q juno.Query) (read, written int64) {
			read, written = log.read.Load(), e.disk.written.Load()
			if _, err := outcome(ctx, e.keeping, q); err != nil {
				t.Fatal(err)
			}
			return log.read.Load() - read, e.disk.written.Load() - written
		}
		q := wholeScan(table)
		twice := juno.Query{Text: q.Text + " UNION ALL " + q.Text}
		if run(t.Context(), twice); e.disk.open.Load() != 0 {
			t.Errorf("%s: the first statement has kept cells", table)
		}
		assets, _ := scope.New([]string{"assets"})
		limited := scope.With(t.Context(), assets)
		run(limited, q)
		run(t.Context(), sqlquery.Request{Query: q, FromLog: true}.Encode())
		if e.disk.open.Load() != 0 {
			t.Errorf("%s: another reader or a verification has kept cells", table)
		}
		for _, ctx := range []context.Context{t.Context(), limited} {
			run(ctx, q)
			// Only an entry after the last small block is read, perhaps more than once.
			if read, written := run(ctx, q); read > 4 || written > 0 || e.disk.open.Load() != 1 {
				t.Errorf("%s: a third scan read %d entries, wrote %d bytes", table, read, written)
			}
		}
	}
}

func TestFragmentsReadKeptCells(t *testing.T) {
	_, l, _ := keptBooks(t)
	e := newKeptEngines(t, l, 0)
	for _, table := range keptTables {
		text := "EXPLAIN ANALYZE SELECT count(*), max(committed_at) FROM " + table
		for run := range 3 {
			plan := fmt.Sprint(query(t, e.keeping, text))
			if strings.Contains(plan, "REPEATED (actual rows=1 ") != (run > 0) {
				t.Errorf("run %d has the plan %s", run, plan)
			}
		}
	}
}

// Readers take turns, so that each would meet the cells of the others.
func TestKeptCellsStayInTheirScope(t *testing.T) {
	_, l, _ := keptBooks(t)
	e := newKeptEngines(t, l, 0)
	assets, _ := scope.New([]string{"assets"})
	income, _ := scope.New([]string{"income"})
	readers := []scope.Scope{{}, assets.For("alice"), assets, assets.Sharing("alice"), income}
	for _, table := range keptTables {
		q := wholeScan(table)
		distinct := juno.Query{
			Text: strings.NewReplacer("SELECT", "SELECT DISTINCT", `, "as_of"`, "").Replace(q.Text),
		}
		for _, reader := range slices.Repeat(readers, 2) {
			for _, q := range []juno.Query{q, distinct} {
				if err := e.check(scope.With(t.Context(), reader), t, q, 1); err != nil {
					t.Fatal(err)
				}
			}
		}
	}
}

func TestKeptCellsShowNoWritesOfATransaction(t *testing.T) {
	w, l, _ := keptBooks(t)
	e, writes := newKeptEngines(t, l, 0), sqlquery.Writes{Client: "alice"}
	const post = `Post debit "assets:bank:1" %d USD, credit "expenses:e01" %[1]d USD`
	for range 20 { // more than two blocks
		writes.Steps = append(writes.Steps, sqlquery.Step{Command: fmt.Sprintf(post, 7)})
	}
	const text = "SELECT item, after FROM diffs"
	if err := e.check(t.Context(), t, writes.Attach(juno.Query{Text: text}), 3); err != nil {
		t.Fatal(err)
	}
	// Other entries take the indexes of the writes. The transaction still sees its own.
	pinned := writes.Attach(juno.Query{Text: text, At: l.Applied()})
	for range 20 {
		w.text(post, 9)
	}
	applyRest(t, l, w)
	for _, q := range []juno.Query{{Text: text}, pinned, writes.Attach(juno.Query{Text: text})} {
		if err := e.check(t.Context(), t, q, 2); err != nil {
			t.Fatal(err)
		}
	}
}

func TestKeptCellsOnAFailingDisk(t *testing.T) {
	_, l, _ := keptBooks(t)
	for _, fault := range []string{"full", "create", "write", "read", "flip", "quota"} {
		e := newKeptEngines(t, l, map[string]int64{"quota": 16 << 10}[fault])
		// The fault is there from the start, ends, and comes back while cells are kept.
		for i, fault := range []string{fault, "", fault, ""} {
			e.disk.fault.Store(fault)
			for _, table := range []string{"operations", []string{"log", "diffs"}[i/2]} {
				if err := e.check(t.Context(), t, wholeScan(table), 3); err != nil {
					t.Fatal(err)
				}
			}
		}
		written := e.disk.written.Load()
		if written == 0 || fault == "quota" && written > 4<<10 {
			t.Errorf("%s: %d bytes were kept", fault, written)
		}
	}
}

// Scans keep cells, read them, and lose them to a failing disk, all at once.
func TestKeptCellsOfConcurrentScans(t *testing.T) {
	_, l, _ := keptBooks(t)
	e := newKeptEngines(t, l, 0)
	var group sync.WaitGroup
	for seed := range int64(4) {
		group.Go(func() {
			rng := rand.New(rand.NewSource(seed))
			for range 30 {
				e.disk.fault.Store([]string{"", "", "", "flip", "write"}[rng.Intn(5)])
				_ = e.check(t.Context(), t, someScan(rng, int(l.Applied())), 3)
			}
		})
	}
	group.Wait()
}

func TestKeptCellsShowNoDroppedEntries(t *testing.T) {
	w := keptLogs(1)[0]
	log, o := &droppingLog{memoryLog: w.log}, w.smallBlocks(t.TempDir(), 16)
	o.Log = log
	l := mustOpen(t, o)
	mustApply(t, l, w.log.entries...)
	whole, rng := newKeptEngines(t, l, 0), rand.New(rand.NewSource(1))
	for _, e := range []keptEngines{whole, whole, newKeptEngines(t, restored(t, w, 150), 0)} {
		for _, table := range keptTables {
			_ = e.check(t.Context(), t, wholeScan(table), 3)
		}
		for range 30 {
			_ = e.check(t.Context(), t, someScan(rng, int(l.Applied())), 3)
		}
		log.start.Store(new(w.log.suffix(90).Start()))
	}
}
