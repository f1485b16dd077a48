package restore

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/db/sql"
	"juno/internal/directory/interim"
	"juno/internal/node"
	"juno/internal/query"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/snapshot"
	"juno/verify/files"
)

// exportWithSnapshot returns an export of the whole history with a snapshot of its last entry.
func (b *books) exportWithSnapshot() string {
	path := filepath.Join(b.t.TempDir(), "export")
	request := node.ExportRequest{Whole: true, WithSnapshot: true}
	must(b.Internal().Export(b.t.Context(), path, request))
	return path
}

// snapshotNow returns a snapshot of the present state, which only the node has signed.
func (b *books) snapshotNow() *snapshot.Snapshot {
	must(b.Snapshot(b.t.Context(), nil))
	listed := must(snapshot.List(b.Directory().SnapshotsPath(), nil))
	s := must(snapshot.Open(b.t.Context(), listed[len(listed)-1], nil))
	b.t.Cleanup(func() { _ = s.Close() })
	return s
}

// attach appends a snapshot to an export.
func (b *books) attach(export string, s *snapshot.Snapshot) string {
	file := bytes.NewBuffer(must(os.ReadFile(export)))
	must(0, snapshot.Attach(b.t.Context(), file, b.Directory().Genesis, s))
	must(0, os.WriteFile(export, file.Bytes(), 0o600))
	return export
}

// withKeys returns the options of a restore with the keys of the books.
func (b *books) withKeys(source string) Options {
	o := from(source, 0)
	o.Import.Keys = b.path
	return o
}

// restoreWithKeys restores a source, and requires that the copy begins with the given snapshot.
func (b *books) restoreWithKeys(source string, unexecuted juno.Index) (path, warnings string) {
	b.t.Helper()
	path, o := filepath.Join(b.t.TempDir(), "copy"), b.withKeys(source)
	o.Warn = func(text string) { warnings += text + "\n" }
	got := must(Run(b.t.Context(), path, o))
	if got.Unexecuted != unexecuted || interim.IsSet(vfs.OS{}, path) != (unexecuted > 0) {
		b.t.Fatalf("the copy begins with %d, want %d: %s", got.Unexecuted, unexecuted, warnings)
	}
	return path, warnings
}

// variedBooks returns books with a row in most tables.
func variedBooks(t *testing.T) *books {
	b := newBooks(t)
	b.mustSend("CreateCurrency USD 2", "CreateCurrency EUR 2", `Open "cash" kind asset floor none`,
		`Open "sales" kind income floor none`, `Open "idle"`, `Open "c"`,
		`Post ref "once" date 2026-01-05 memo "m" debit "cash" 5 USD, credit "idle" 5 USD`,
		`Post ref "sale" date 2026-01-06 debit "cash" 9 USD, credit "sales" 9 USD`,
		`Post ref "open" pending for 9 days debit "cash" 3 USD, credit "sales" 3 USD`,
		`Post ref "late" pending for 9 days debit "cash" 3 USD, credit "sales" 3 USD`,
		`Post ref "done" pending debit "cash" 4 USD, credit "sales" 4 USD`,
		`Capture "done" ref "d"`, `Tag "once" "project" "x"`,
		`Reverse "sale" ref "back" amount 1 USD`,
		`Price 2026-01-01 EUR 1.1 USD`, `Assert "idle" 5 USD on 2026-01-31`,
		"CloseBooks 2026-01-31", "(module m always (defpub f () Int 1))")
	b.post(2)
	return b
}

func (b *books) mustSend(texts ...string) {
	b.t.Helper()
	outcomes := must(must(b.Client("operator")).SubmitEach(b.t.Context(), texts, juno.Batch, nil))
	for i, o := range outcomes {
		if o.Result.Status != juno.StatusOK {
			b.t.Errorf("%s: %s", texts[i], o.Result.Message)
		}
	}
}

// everyQuery returns queries of each column of each table that is the same on every copy, and some
// others. first is the first entry after the snapshot.
func everyQuery(first juno.Index) []string {
	all := []string{
		"SELECT name, balance FROM accounts AS OF 9",
		"SELECT log_index FROM postings ORDER BY log_index DESC LIMIT 100",
		"SELECT * FROM balance_sheet('2026-01-31')", "SELECT * FROM balances('2099-01-01')",
		"SELECT * FROM statement('cash')", "SELECT \"check\", items FROM verify_chain()",
		"SELECT e.reference, j.memo FROM entry_references e JOIN journal j USING (log_index)",
	}
	for _, table := range sql.Tables() {
		ofOneNode := []string{"nodes", "snapshots", "proofs", "evidence", "denied"}
		if table.Function || slices.Contains(ofOneNode, table.Name) {
			continue
		}
		selected := []string{"count(*)"}
		for _, c := range table.Columns {
			selected = append(selected, `"`+c.Name+`"`)
		}
		for _, column := range selected {
			text := fmt.Sprintf("SELECT %s FROM %s", column, table.Name)
			all = append(all, text)
			if slices.Contains(selected, `"log_index"`) {
				all = append(all, fmt.Sprintf("%s WHERE log_index >= %d", text, first))
			}
		}
	}
	return all
}

func TestARestoredLedgerAnswersLikeItsOriginal(t *testing.T) {
	testenv.Slow(t)
	b := variedBooks(t)
	s := b.snapshotNow()
	at := s.Manifest.Pos.Index
	b.mustSend(`Capture "late" ref "l"`, `Reverse "sale" ref "more" amount 2 USD`,
		`Tag "sale" "project" "y"`, `Post ref "new" debit "cash" 1 USD, credit "c" 1 USD`)
	path, _ := b.restoreWithKeys(b.attach(b.export(true), s), at)
	verified(t, path)
	present := must(node.OpenPresent(path, node.Options{}))
	defer present.Close()
	whole := must(node.OpenReader(path, node.Options{}))
	defer whole.Close()
	var atOnce []string
	for _, text := range everyQuery(at + 1) {
		q := juno.Query{Text: text}
		want := rowsOf(t, b.Ledger, q)
		if got := rowsOf(t, whole, q); got != want {
			t.Errorf("a reader: %s: got %s, want %s", text, got, want)
		}
		// The interim state gives the same rows, or asks for the history before it gives any.
		rows, err := present.Query(t.Context(), q)
		if query.IsMissing(err, query.MissingEntriesYet) {
			continue
		} else if err == nil {
			must(0, rows.Close())
		}
		if got := rowsOf(t, present, q); got != want {
			t.Errorf("the interim state: %s: got %s, want %s", text, got, want)
		}
		atOnce = append(atOnce, text)
	}
	for _, text := range []string{
		`SELECT "balance" FROM accounts`, `SELECT "state" FROM pending_entries`,
		`SELECT "reference" FROM entry_references`,
		fmt.Sprintf(`SELECT "amount" FROM postings WHERE log_index >= %d`, at+1),
	} {
		if !slices.Contains(atOnce, text) {
			t.Errorf("%s waits for the history", text)
		}
	}
}

// Each read is the first one of a new copy, whose backfill has only just begun.
func TestReadsOfThePastWait(t *testing.T) {
	testenv.Slow(t)
	b := newBooks(t)
	numbered := func(l *node.Ledger) any {
		client, pay := must(l.Client("operator")), []string{"transfer(a->b, 7%1)"}
		o := must(client.SubmitEachAt(t.Context(), 100, pay, juno.Single, nil))[0]
		return []any{o.Index, o.Result}
	}
	numbered(b.Ledger)
	b.pay(500)
	export := b.exportWithSnapshot()
	for name, read := range map[string]func(*node.Ledger) any{
		"a retry": numbered,
		"a query": func(l *node.Ledger) any {
			return rowsOf(t, l, juno.Query{Text: fmt.Sprintf(balancesAsOf, 9)})
		},
		"a balance": func(l *node.Ledger) any {
			return must(l.Balance(t.Context(), "b", "XXX", 9))
		},
		"a receipt": func(l *node.Ledger) any { return must(l.Receipt(t.Context(), 9)).Entry },
		"a request": func(l *node.Ledger) any {
			e, _, found, err := l.Request(t.Context(), must(l.Client("operator")).KeyID(), 100)
			return []any{e.Index, found, err}
		},
	} {
		path, _ := b.restoreWithKeys(export, b.Head().Index)
		copied := openBooks(t, path)
		if got, want := fmt.Sprint(read(copied.Ledger)), fmt.Sprint(read(b.Ledger)); got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
		must(0, copied.Close())
		if _, err := os.Stat(filepath.Join(path, interim.StateName)); err == nil {
			t.Errorf("%s: the interim state stays", name)
		}
		verified(t, path)
	}
}

func TestAReaderWaitsForAnotherProcess(t *testing.T) {
	b := newBooks(t)
	b.pay(30)
	path, _ := b.restoreWithKeys(b.exportWithSnapshot(), b.Head().Index)
	marker := filepath.Join(path, interim.MarkerName)
	must(0, os.WriteFile(marker, []byte(interim.Progress(7)), 0o600))
	var warnings []string
	reader := must(node.OpenReader(path, node.Options{Warn: func(text string) {
		// The node starts only once the reader waits.
		if warnings = append(warnings, text); len(warnings) == 1 {
			openBooks(t, path)
		}
	}}))
	defer reader.Close()
	if !strings.Contains(warnings[0], "at entry 7 of") || interim.IsSet(vfs.OS{}, path) {
		t.Errorf("the reader has not waited: %q", warnings)
	}
	q := juno.Query{Text: fmt.Sprintf(balancesAsOf, 9)}
	if got, want := rowsOf(t, reader, q), rowsOf(t, b.Ledger, q); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestOnlyACopyThatCanTakeOverBeginsWithTheSnapshot(t *testing.T) {
	b := newBooks(t)
	export := b.exportWithSnapshot()
	for name, edit := range map[string]func(*Options){
		"no keys":       func(o *Options) { o.Import.Keys = "" },
		"--execute-all": func(o *Options) { o.ExecuteAll = true },
		"--trust-state": func(o *Options) { o.Import.TrustState = true },
		"--update":      func(o *Options) { o.Import.Update = true },
		"--to":          func(o *Options) { o.To.Index = b.Head().Index },
	} {
		path, o := filepath.Join(t.TempDir(), "copy"), b.withKeys(export)
		edit(&o)
		got := must(Run(t.Context(), path, o))
		if got.Unexecuted > 0 || interim.IsSet(vfs.OS{}, path) {
			t.Errorf("%s: the copy begins with %d", name, got.Unexecuted)
		}
	}
}

func TestAForgedOrDamagedSnapshotNeverServes(t *testing.T) {
	testenv.Slow(t)
	b := variedBooks(t)
	forked, _ := b.restoreWithKeys(b.export(true), 0)
	fork := openBooks(t, forked)
	fork.pay(2)
	b.pay(5)
	right := b.snapshotNow()
	// edited returns an export with the elements of a wrong state, and a changed manifest.
	edited := func(edit func(*snapshot.Manifest)) string {
		s := forgeSnapshot(b, right, withoutAccountC)
		defer s.Close()
		edit(s.Manifest)
		return b.attach(b.export(true), s)
	}
	damaged := b.attach(b.export(true), right)
	file := must(os.ReadFile(damaged))
	file[len(file)-100] ^= 1
	must(0, os.WriteFile(damaged, file, 0o600))
	q := juno.Query{Text: "SELECT name, balance FROM accounts"}
	for name, export := range map[string]string{
		"another signature": edited(func(m *snapshot.Manifest) { m.Signature[0] ^= 1 }),
		"other elements": edited(func(m *snapshot.Manifest) {
			elements := m.Elements
			*m = *right.Manifest
			m.Elements = elements
		}),
		"another history": b.attach(b.export(true), fork.snapshotNow()),
		"a flipped bit":   damaged,
	} {
		path, warnings := b.restoreWithKeys(export, 0)
		if !strings.Contains(warnings, "snapshot") {
			t.Errorf("%s: the warnings are %q", name, warnings)
		}
		l := must(node.OpenPresent(path, node.Options{}))
		if got, want := rowsOf(t, l, q), rowsOf(t, b.Ledger, q); got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
		must(0, l.Close())
		if v := must(files.Export(t.Context(), export, anyLedger)); v.Verified() {
			t.Errorf("%s: the export is verified", name)
		}
	}
}

func TestADifferingHistoryHalts(t *testing.T) {
	testenv.Slow(t)
	b := variedBooks(t)
	b.pay(1)
	right := b.snapshotNow()
	wrong := forgeSnapshot(b, right, withoutAccountC)
	defer wrong.Close()
	for name, export := range map[string]string{
		"a wrong state":      b.attach(b.export(true), wrong),
		"a wrong checkpoint": b.attach(wrongCheckpoint(b), right),
	} {
		if v := must(files.Export(t.Context(), export, anyLedger)); v.Verified() {
			t.Errorf("%s: the export is verified", name)
		}
		path, _ := b.restoreWithKeys(export, right.Manifest.Pos.Index)
		if v := must(files.Directory(t.Context(), path, anyLedgerAndState)); v.Verified() {
			t.Errorf("%s: the copy is verified", name)
		}
		reader := must(node.OpenPresent(path, node.Options{}))
		defer reader.Close()
		copied := openBooks(t, path)
		<-copied.Failed()
		_, errQuery := copied.Query(t.Context(), juno.Query{Text: "SELECT 1"})
		_, errRead := reader.Query(t.Context(), juno.Query{Text: "SELECT 1"})
		errClose := copied.Close()
		_, errOpen := node.Open(path, node.Options{})
		_, errReader := node.OpenReader(path, node.Options{})
		for i, err := range []error{errQuery, errRead, errClose, errOpen, errReader} {
			if err == nil || !strings.Contains(err.Error(), "is halted for good") {
				t.Errorf("%s: error %d is %v", name, i, err)
			}
		}
		// This is the remedy that the error names.
		again, o := filepath.Join(t.TempDir(), "again"), from(path, 0)
		o.Import.TrustState = true
		must(Run(t.Context(), again, o))
		q := juno.Query{Text: "SELECT name, balance FROM accounts"}
		rebuilt := openBooks(t, again)
		if got, want := rowsOf(t, rebuilt.Ledger, q), rowsOf(t, b.Ledger, q); got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}

func TestALostInterimStateIsRebuilt(t *testing.T) {
	b := newBooks(t)
	b.pay(30)
	path, _ := b.restoreWithKeys(b.exportWithSnapshot(), b.Head().Index)
	must(0, os.RemoveAll(filepath.Join(path, interim.StateName)))
	copied, q := openBooks(t, path), juno.Query{Text: fmt.Sprintf(balancesAsOf, 9)}
	if got, want := rowsOf(t, copied.Ledger, q), rowsOf(t, b.Ledger, q); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if interim.IsSet(vfs.OS{}, path) {
		t.Error("the marker stays")
	}
}

func TestAnUpdateBuildsTheHistoryFirst(t *testing.T) {
	b := newBooks(t)
	b.pay(30)
	path, _ := b.restoreWithKeys(b.exportWithSnapshot(), b.Head().Index)
	b.pay(3)
	got := must(update(t, b.path, path))
	if got.Tip != b.Head().Pos || interim.IsSet(vfs.OS{}, path) {
		t.Errorf("updated up to %s; the marker: %t", got.Tip, interim.IsSet(vfs.OS{}, path))
	}
	verified(t, path)
}

// The backfill cannot open state/ while that is a file, so the node runs without its history.
func TestNoEntryIsDroppedBeforeTheHistoryIsBuilt(t *testing.T) {
	testenv.Slow(t)
	b := newBooks(t)
	b.pay(30)
	path, _ := b.restoreWithKeys(b.exportWithSnapshot(), b.Head().Index)
	obstacle := filepath.Join(path, interim.WholeName)
	must(0, os.WriteFile(obstacle, nil, 0o600))
	settings := fmt.Sprintln("log_kept =", datadir.KeepUncertified)
	must(0, os.WriteFile(filepath.Join(path, "juno.conf"), []byte(settings), 0o600))
	start := func() *books {
		l := must(node.OpenFor(takeover.Promote, path, node.Options{SegmentBytes: 4 << 10}))
		t.Cleanup(func() { _ = l.Close() })
		return &books{l, t, path}
	}
	copied := start()
	for range 10 {
		copied.pay(100)
	}
	must(0, copied.Close())
	copied = start()
	q := juno.Query{Text: fmt.Sprintf(balancesAsOf, 9)}
	if _, err := copied.Query(t.Context(), q); copied.Dropped() > 0 || !query.Unavailable(err) {
		t.Fatalf("dropped up to %d; the past gives %v", copied.Dropped(), err)
	}
	must(0, os.Remove(obstacle))
	testcluster.Await(t, "the history", func() bool { return !interim.IsSet(vfs.OS{}, path) })
	must(0, copied.Close())
	copied = start()
	if got, want := rowsOf(t, copied.Ledger, q), rowsOf(t, b.Ledger, q); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if copied.Dropped() == 0 {
		t.Error("the log is never shortened")
	}
}

func TestACancelledRestoreLeavesNoInterimState(t *testing.T) {
	b := newBooks(t)
	path, o := filepath.Join(t.TempDir(), "copy"), b.withKeys(b.exportWithSnapshot())
	ctx, cancel := context.WithCancel(t.Context())
	o.Import.Resumable = true
	o.Inspect = func(*node.Ledger) error {
		cancel()
		return ctx.Err()
	}
	if _, err := Run(ctx, path, o); !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
	if _, err := os.Stat(path); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the directory stays: %v", err)
	}
}

// A recovery gives the node a new key, perhaps because the old one was stolen.
func TestASnapshotOfAnEarlierKeyNeverServes(t *testing.T) {
	testenv.Slow(t)
	b := newBooks(t)
	b.pay(30)
	s := b.snapshotNow()
	next := b.continued()
	next.pay(1)
	_, warnings := next.restoreWithKeys(b.attach(next.export(true), s), 0)
	if !strings.Contains(warnings, "the node's key has changed") {
		t.Errorf("the warnings are %q", warnings)
	}
	next.restoreWithKeys(next.exportWithSnapshot(), next.Head().Index)
}
