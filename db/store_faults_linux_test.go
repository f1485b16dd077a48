//go:build amd64 || arm64

package db

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"reflect"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/db/internal/references"
	"juno/db/internal/store"
	"juno/internal/test/sysfault"
	"juno/internal/test/testenv"
)

// wrongMark begins a line with which the process reports a wrong result.
const wrongMark = "WRONG:"

// paymentsAndHolds fills all sets of sorted files. Of three holds, one is captured, one is voided,
// and one is tagged and stays open. That happens a sync point later, so it reads a file. Between
// the holds are backdated entries with a tag.
func paymentsAndHolds() *payments {
	const every, later = 10, 255 // in payments
	w := newBookWriter()
	w.genesis.Contracts = juno.RulesAtomic
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	sequels := []string{`; Capture "h%d"`, `; Void "h%d"`, `; Tag "h%d" "k" "v"`}
	return paymentsWith(w, func(i int) string {
		switch hold := i - later; {
		case i%every == 0:
			return fmt.Sprintf(`; Post ref "h%d" pending for 7 days `+
				`debit "bank" 1 USD, credit "shop" 1 USD`, i)
		case hold >= 0 && hold%every == 0:
			return fmt.Sprintf(sequels[hold%len(sequels)], hold)
		case i%every == 1:
			return fmt.Sprintf(`; Post date 2020-02-%02d tag "order" "%d" `+
				`debit "bank" 1 USD, credit "shop" 1 USD`, 1+i%28, i)
		}
		return ""
	})
}

// TestFaultyProcess starts a store that a crash has left, flushes, compacts and closes it. Until it
// is stopped by an error, it must know every reference.
func TestFaultyProcess(t *testing.T) {
	dir, err := sysfault.Attach()
	if dir == "" && err == nil {
		t.Skip("is run by TestFaultMatrix")
	}
	if err == nil {
		err = paymentsAndHolds().runFaulty(t, dir)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func (p *payments) runFaulty(t *testing.T, dir string) (err error) {
	sysfault.Phase("start")
	o := p.options(dir)
	o.Warn = func(text string) { fmt.Println(text) }
	l, err := Open(o)
	if err != nil {
		return err
	}
	defer func() {
		sysfault.Phase("close")
		err = errors.Join(err, l.Close())
	}()
	release := l.store.HoldCompactions()
	sysfault.Phase("flush")
	// Sorted files can reach beyond the last sync point, and get no new file for the entries that
	// they cover already. So the process first gets past the entry at which the crash happened.
	if err = p.payUntil(t, l, store.LevelZeroTables-1); err == nil {
		err = mergeSortedFiles(t, l)
	}
	if err == nil {
		err = p.payUntil(t, l, store.LevelZeroTables)
	}
	if err == nil {
		_, err = l.Checkpoint(t.Context()) // so that no sync point is being made meanwhile
		l.store.AwaitFiles()
	}
	sysfault.Phase("compaction")
	release()
	if err != nil {
		return err
	}
	compacted := make(chan error, 1)
	go func() { compacted <- awaitCompacted(l) }()
	for done := false; !done; {
		done = len(compacted) > 0
		if !done && !l.store.Committing() {
			<-time.After(2 * time.Millisecond) // the cores are for the moments around the commit
			continue
		}
		if i, err := p.forgotten(l, l.Applied()); err != nil {
			return err
		} else if i >= 0 {
			return fmt.Errorf("%s the reference of payment %d is unused", wrongMark, i)
		}
	}
	if err := <-compacted; err != nil {
		return err
	}
	if l.store.Restores() == 0 {
		return nil
	}
	return CopyTables(dir, dir+copySuffix)
}

// mergeSortedFiles makes the sets of elements merge, however many entries fill a table. Each sync
// point adds a file to each of them, and all but the first are of similar size.
func mergeSortedFiles(t *testing.T, l *Ledger) error {
	const syncPoints, entries = 6, 20 // so many entries have one new hold
	for range syncPoints {
		if err := l.Replay(t.Context(), l.Applied()+entries, nil); err != nil {
			return err
		}
		if _, err := l.Checkpoint(t.Context()); err != nil {
			return err
		}
	}
	return nil
}

// copySuffix names the copy that a reader makes after a repair, beside the store.
const copySuffix = "-copy"

func faultScenario(t *testing.T) *sysfault.Scenario {
	p := paymentsAndHolds()
	// The only sync point is made here, one table before the crash. A sync point in the background
	// could be incomplete in the copy, and the number of entries to replay would vary.
	o := p.options(t.TempDir())
	o.PointEvery = 10 * paymentCount
	l := mustOpen(t, o)
	err := p.payUntil(t, l, store.LevelZeroTables-4)
	if err == nil {
		_, err = l.Checkpoint(t.Context())
	}
	if err == nil {
		err = p.payUntil(t, l, store.LevelZeroTables-3)
	}
	if err != nil {
		t.Fatal(err)
	}
	l.store.AwaitFiles()
	crashed := t.TempDir()
	copyDir(t, l.store.Dir(), crashed)
	want := p.finish(t, l)
	check := func(t *testing.T, dir string, o *sysfault.Outcome) {
		if strings.Contains(o.Output, wrongMark) {
			t.Error("the process used a store that had lost records")
		}
		if strings.Contains(o.Output, "panic: ") || strings.Contains(o.Output, "Assert failed") {
			t.Error("badger ended the process, which may be that of an application")
		}
		full := o.Phase == "start" && o.Call == "open"
		if full && strings.Contains(o.Output, ErrDamaged.Error()) {
			t.Error("a full disk was taken for damage, and a rebuild can lose history")
		}
		p.checkRestart(t, dir, want)
		if _, err := os.Stat(dir + copySuffix); err == nil && o.Err == nil {
			p.checkRestart(t, dir+copySuffix, want)
		}
	}
	return &sysfault.Scenario{Test: "TestFaultyProcess", Fixture: crashed, Check: check}
}

// finalState is the state hash of a ledger, and every change of its pending entries, its daily sums
// and its index of tags.
type finalState struct {
	hash    juno.Hash
	changes []store.Record
}

// finish applies the rest of the log, which ends with retries.
func (p *payments) finish(t *testing.T, l *Ledger) finalState {
	if err := l.Replay(t.Context(), p.log.LastIndex(), nil); err != nil {
		t.Fatal(err)
	}
	_, hash, err := l.StateHash(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return finalState{hash, append(changesUnder(t, l, pendingKindPrefix), booksAndTags(t, l)...)}
}

// checkRestart requires that a store is either refused or whole.
func (p *payments) checkRestart(t *testing.T, dir string, want finalState) {
	o := p.options(dir)
	o.memTableBytes *= 8 // the store has enough tables
	l, err := Open(o)
	if errors.Is(err, ErrDamaged) {
		t.Logf("refused: %v", err)
		l, err = Rebuild(o)
	}
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	got := p.finish(t, l)
	if got.hash != want.hash {
		t.Errorf("the state hash is %s, want %s", got.hash.Short(), want.hash.Short())
	}
	if !reflect.DeepEqual(got.changes, want.changes) {
		t.Errorf("%d changes differ from the %d without a fault", len(got.changes),
			len(want.changes))
	}
	results, err := l.store.Results(p.first, p.retried)
	maps.DeleteFunc(results, func(_ juno.Index, r juno.Result) bool {
		return r.Status == juno.StatusOK // the result of a capture is stored too
	})
	if err != nil || len(results) != paymentCount {
		t.Errorf("%d refusals are stored, want %d: %v", len(results), paymentCount, err)
	}
	if err := l.Check(t.Context()); err != nil {
		t.Error(err)
	}
}

// TestCompactionLosesTable fails the creation of one table. The ledger goes on with every record.
func TestCompactionLosesTable(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := faultScenario(t)
	for i, call := range []string{"open", "msync"} {
		place := sysfault.Place{Phase: "compaction", Call: call, File: "#.sst"}
		o := s.Try(t, sysfault.Fault{Place: place, Number: 3 + 4*i})
		if o.Err != nil || !strings.Contains(o.Output, "records were restored") {
			t.Errorf("%s: %v\n%s", o.Fault, o.Err, o.Output)
		}
	}
}

// TestFaultMatrix fails each file system call of badger's, and of the code around it.
func TestFaultMatrix(t *testing.T) {
	testenv.Long(t)
	reached := faultScenario(t).Matrix(t)
	for _, place := range []sysfault.Place{
		{Phase: "start", Call: "mmap", File: "#.mem"},
		{Phase: "flush", Call: "msync", File: "#.sst"},
		{Phase: "start", Call: "open", File: "#-#.ref"},
		{Phase: "flush", Call: "open", File: "#-#.ref.tmp"},
		{Phase: "flush", Call: "write", File: "#-#.ref.tmp"},
		{Phase: "flush", Call: "fsync", File: "#-#.ref.tmp"},
		{Phase: "flush", Call: "rename", File: "#-#.ref.tmp"},
		{Phase: "flush", Call: "unlink", File: "#-#.ref"},
		{Phase: "start", Call: "open", File: "#-#.pen"},
		{Phase: "flush", Call: "open", File: "#-#.pen.tmp"},
		{Phase: "flush", Call: "write", File: "#-#.pen.tmp"},
		{Phase: "flush", Call: "fsync", File: "#-#.pen.tmp"},
		{Phase: "flush", Call: "rename", File: "#-#.pen.tmp"},
		{Phase: "flush", Call: "unlink", File: "#-#.pen"},
		{Phase: "start", Call: "open", File: "#-#.day"},
		{Phase: "flush", Call: "write", File: "#-#.day.tmp"},
		{Phase: "flush", Call: "rename", File: "#-#.day.tmp"},
		{Phase: "flush", Call: "unlink", File: "#-#.day"},
		{Phase: "flush", Call: "write", File: "#-#.tag.tmp"},
		{Phase: "flush", Call: "rename", File: "#-#.tag.tmp"},
		{Phase: "compaction", Call: "open", File: "#.sst"},
		{Phase: "compaction", Call: "truncate", File: "#.sst"},
		{Phase: "compaction", Call: "mmap", File: "#.sst"},
		{Phase: "compaction", Call: "msync", File: "#.sst"},
		{Phase: "compaction", Call: "write", File: store.ManifestName},
		{Phase: "compaction", Call: "unlink", File: "#.sst"},
	} {
		if !reached[place] {
			t.Errorf("no call failed at %v", place)
		}
	}
}

// TestFaultyMigration opens a store of release 64830f6, which moves its pending entries.
func TestFaultyMigration(t *testing.T) { migrateFaulty(t, logOfHolds) }

// TestFaultyMigrationOfBooks opens a store of release dc40885, which moves its daily sums and tags.
func TestFaultyMigrationOfBooks(t *testing.T) { migrateFaulty(t, logOfBooks) }

func migrateFaulty(t *testing.T, log func() *writer) {
	dir, err := sysfault.Attach()
	if err != nil {
		t.Fatal(err)
	}
	if dir == "" {
		t.Skip("is run by checkFaultyMigration")
	}
	// The store stays open, since TestFaultMatrix has the calls that close it.
	sysfault.Phase("migration")
	if _, err := Open(log().options(dir)); err != nil {
		t.Fatal(err)
	}
}

func TestFaultMatrixOfMigration(t *testing.T) {
	testenv.Long(t)
	w := logOfHolds()
	old, want := oldPendingStore(t, w)
	check := func(t *testing.T, dir string) { checkMigratedPending(t, w, dir, want) }
	s := sysfault.Scenario{Test: "TestFaultyMigration", Fixture: old, Kills: true}
	checkFaultyMigration(t, s, w, check, references.PendingSuffix)
}

func TestFaultMatrixOfBooksMigration(t *testing.T) {
	testenv.Long(t)
	w := logOfBooks()
	old, want := oldBooksStore(t, w)
	check := func(t *testing.T, dir string) { checkMigratedBooks(t, w, dir, want) }
	s := sysfault.Scenario{Test: "TestFaultyMigrationOfBooks", Fixture: old, Kills: true}
	checkFaultyMigration(t, s, w, check, references.BooksSuffix, references.TagsSuffix)
}

// checkFaultyMigration fails each call of a migration that writes sorted files with some suffixes.
// The next start finishes a migration that was killed, could not write its sorted file, or said to
// start again. Only another failure may need a rebuild, which loses history with a shortened log.
func checkFaultyMigration(
	t *testing.T, s sysfault.Scenario, w *writer, checkMigrated func(t *testing.T, dir string),
	suffixes ...string,
) {
	s.Check = func(t *testing.T, dir string, o *sysfault.Outcome) {
		if o.Kill && o.Injected && o.Err == nil {
			t.Error("the process was not killed")
		}
		resumes := !o.Injected || o.Kill || strings.Contains(o.Output, "start again") ||
			references.IsRun(strings.TrimSuffix(o.File, ".tmp")) && !o.Lasting
		if !resumes {
			l, err := Open(w.options(dir))
			if errors.Is(err, ErrDamaged) {
				return
			}
			if err == nil {
				err = l.Close()
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		checkMigrated(t, dir)
	}
	reached := s.Matrix(t)
	for _, call := range []string{"open", "write", "fsync", "rename"} {
		for _, suffix := range suffixes {
			place := sysfault.Place{Phase: "migration", Call: call, File: "#-#" + suffix + ".tmp"}
			if !reached[place] {
				t.Errorf("no call failed at %v", place)
			}
		}
	}
}
