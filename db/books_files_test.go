package db

import (
	"errors"
	"fmt"
	"maps"
	"math/rand"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/internal/references"
	"juno/db/internal/store"
	"juno/internal/command/journal"
	"juno/internal/test/testenv"
)

// This file tests the sorted files of daily sums (store.Books) and of the index of tags
// (store.Tags).

var booksPrefix, tagsPrefix = []byte{journal.BooksKind}, []byte{store.SpaceTag}

// booksEntries is the length of logOfBooks. The log ends just after its second block of tags.
const booksEntries = 2*store.TimeBlock + 5

// logOfBooks has tagged entries on a few dates, with assertions, prices and closed periods. The
// keys of its tags descend, so that a later block of the index has smaller keys.
func logOfBooks() *writer {
	w, rng := newAtomicWriter(), rand.New(rand.NewSource(9))
	w.text(`Open "cash" kind asset floor none`)
	var sums [28]int
	for i := 0; w.log.LastIndex() < booksEntries; i++ {
		switch day := rng.Intn(len(sums)); rng.Intn(10) {
		case 0:
			balance := 0
			for _, sum := range sums[:day+1] {
				balance += sum
			}
			w.text(`Assert "cash" %d USD on 2020-02-%02d`, balance, day+1)
		case 1:
			w.text(`Price 2020-02-%02d USD %d XXX`, day%3+1, i+1)
		case 2:
			w.text(`CloseBooks %d-12-31`, 1400+i)
		default:
			sums[day]++
			w.text(`Post date 2020-02-%02d tag "k%d" "%d" debit "cash" 1 USD, credit "a" 1 USD`,
				day+1, 9-store.BlockOf(w.log.LastIndex()+1), i%100)
		}
	}
	return w
}

// booksAndTags returns all changes in both sets.
func booksAndTags(t *testing.T, l *Ledger) []store.Record {
	t.Helper()
	return append(changesUnder(t, l, booksPrefix), changesUnder(t, l, tagsPrefix)...)
}

// checkBooksFiles requires that a ledger has applied logOfBooks, and has the wanted changes in
// sorted files and nothing of them in badger.
func checkBooksFiles(t *testing.T, l *Ledger, want []store.Record) {
	t.Helper()
	if got := booksAndTags(t, l); !sameRecords(got, want) {
		t.Errorf("%d changes differ from the %d wanted ones", len(got), len(want))
	}
	for _, r := range want {
		spilled := store.AppendSpillKey(nil, r.Key, store.IndexOf(r.Version))
		if l.store.Holds(r.Key) || l.store.Holds(spilled) {
			t.Fatalf("badger has a record of %q", r.Key)
		}
	}
	if err := l.Check(t.Context()); err != nil {
		t.Error(err)
	}
}

// The files have every change that the model has, and the index finds what a scan of the log finds.
func TestBooksFilesAgreeWithTheModel(t *testing.T) {
	t.Parallel()
	w := logOfBooks()
	l, m := mustOpen(t, w.options(t.TempDir())), newModel(t, w.genesis, false)
	for i, r := range mustApply(t, l, w.log.entries...) {
		if r.Status != juno.StatusOK {
			t.Fatalf("entry %d: %+v", i+1, r)
		}
	}
	l = restart(t, l, false)
	history := make(map[string][]store.Change)
	for _, e := range w.log.entries {
		m.apply(t, e)
		_ = m.Scan(booksPrefix, nil, func(key, value []byte) bool {
			all := history[string(key)]
			if len(all) == 0 || string(all[0].Value) != string(value) {
				c := store.Change{Index: e.Index, Value: slices.Clone(value)}
				history[string(key)] = slices.Insert(all, 0, c)
			}
			return true
		})
	}
	const from, to = 100, 400
	// The key of the closed period is a prefix of all other keys, and prices are overwritten.
	for key, all := range history {
		if key != journal.ClosedKey && !strings.HasPrefix(key, journal.PricePrefix) {
			continue
		}
		want := slices.DeleteFunc(all, func(c store.Change) bool {
			return c.Index < from || c.Index >= to
		})
		got, err := l.store.Versions(nil, []byte(key), from, to, nil)
		if err != nil || len(want) < 2 || fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("the versions of %q are %v, %v, want %v", key, got, err, want)
		}
	}
	checkHash(t, l, m)
	const tagged = "SELECT log_index FROM journal_tags WHERE key = 'k9' AND %s = '7'"
	e := mustEngine(t, l)
	want := query(t, e, fmt.Sprintf(tagged, "value || ''"))
	if same(t, "tagged entries", query(t, e, fmt.Sprintf(tagged, "value")), want); len(want) == 0 {
		t.Error("no entry has the tag")
	}
}

func TestBooksFilesSurviveCrashes(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	w := logOfBooks()
	want := booksAndTags(t, applyAll(t, mustOpen(t, w.options(t.TempDir()))))
	m := newModel(t, w.genesis, false)
	m.apply(t, w.log.entries...)
	o := w.options(t.TempDir())
	o.PointEvery = 70
	l := mustOpen(t, o)
	for to := booksEntries % 50; to <= booksEntries; to += 50 {
		crash(t, t, l, &o)
		l = mustOpen(t, o)
		mustApply(t, l, w.log.entries[l.Applied():to]...)
		checkHash(t, l, m)
	}
	checkBooksFiles(t, l, want)
	if f := compared(t, o); !f.OK {
		t.Errorf("%+v", f)
	}
}

func TestDamagedBooksFilesAreFound(t *testing.T) {
	t.Parallel()
	checkDamagedFiles(t, logOfBooks(), references.BooksSuffix, references.TagsSuffix)
}

// No state hash covers the index of tags, so only the comparison with a replay finds a file that
// has right checksums and lacks a record.
func TestCompareFindsForgedTags(t *testing.T) {
	t.Parallel()
	w := logOfBooks()
	l := applyAll(t, mustOpen(t, w.options(t.TempDir())))
	all := changesUnder(t, l, tagsPrefix)
	mark, err := w.log.Pos(2*store.TimeBlock - 1)
	if err := errors.Join(err, l.Close()); err != nil {
		t.Fatal(err)
	}
	for left := range 2 {
		o := w.options(t.TempDir())
		copyFiles(t, l.options.Dir, o.Dir)
		withStore(t, o.Dir, func(s *store.Store) (err error) {
			forged := s.NewFileWriter(store.Tags, o.referenceLayout, 0, mark)
			for _, r := range all[left:] {
				c := store.Change{Index: store.IndexOf(r.Version), Value: r.Value}
				err = errors.Join(err, forged.Add(r.Key, c))
			}
			_, errFinish := forged.Finish()
			return errors.Join(err, errFinish)
		})
		if f := compared(t, o); f.OK != (left == 0) {
			t.Errorf("without %d records: %+v", left, f)
		}
	}
}

// Earlier releases open a store until it has a file of either set, which they would not read.
func TestFirstBooksFileRaisesTheVersion(t *testing.T) {
	t.Parallel()
	for _, clause := range []string{"", `tag "k" "v"`, "date 2020-01-31"} {
		w := newAtomicWriter()
		w.text(`Post %s debit "bank" 1 USD, credit "a" 1 USD`, clause)
		for w.log.LastIndex() < store.TimeBlock {
			w.text(`Post debit "bank" 1 USD, credit "a" 1 USD`)
		}
		l := restart(t, applyAll(t, mustOpen(t, w.options(t.TempDir()))), false)
		id, err := l.store.Identity()
		if err != nil || (id.Version == store.IdentityVersionBooks) != (clause != "") {
			t.Errorf("after Post %s: %+v, %v", clause, id, err)
		}
	}
}

// oldBooksStore returns a store of logOfBooks in the layout of release dc40885, with what a crash
// leaves of the last ten entries, and all changes of both sets.
func oldBooksStore(t *testing.T, w *writer) (dir string, want []store.Record) {
	old := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, old, w.log.entries[:booksEntries-10]...)
	want = booksAndTags(t, applyAll(t, mustOpen(t, w.options(t.TempDir()))))
	makeOldBooks(t, old, spillAll(want))
	return old.options.Dir, want
}

// spillAll returns the records in which badger has some changes if every element is spilled: its
// oldest change is tagged, and the later ones have keys of their own.
func spillAll(changes []store.Record) []store.Record {
	const spillTag = 0xff
	all := slices.Clone(changes)
	for i, r := range changes {
		switch oldest := i+1 == len(all) || string(changes[i+1].Key) != string(r.Key); {
		case r.Key[0] == store.SpaceTag:
		case oldest:
			all[i].Value = append([]byte{spillTag}, r.Value...)
		default:
			all[i].Key = store.AppendSpillKey(nil, r.Key, store.IndexOf(r.Version))
		}
	}
	return all
}

// makeOldBooks closes a ledger, and replaces the files of both sets by records in badger.
func makeOldBooks(t *testing.T, l *Ledger, records []store.Record) {
	t.Helper()
	replaceFiles(t, l, store.IdentityVersionParties, records, store.Books, store.Tags)
}

// checkMigratedBooks opens a store whose log has lost the first block of entries.
func checkMigratedBooks(t *testing.T, w *writer, dir string, want []store.Record) {
	t.Helper()
	o := w.options(dir)
	o.Log = w.log.suffix(store.TimeBlock - 1)
	l := mustOpen(t, o)
	if id, err := l.store.Identity(); err != nil || id.Version != store.IdentityVersionBooks {
		t.Fatalf("identity %+v, %v", id, err)
	}
	mustApply(t, l, w.log.entries[l.Applied():]...)
	checkBooksFiles(t, l, want)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
}

func TestMigrationOfBooks(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	w := logOfBooks()
	dir, want := oldBooksStore(t, w)
	o := w.options(dir)
	if f := compared(t, o); !f.OK {
		t.Errorf("before the migration: %+v", f)
	}
	checkMigratedBooks(t, w, dir, want)
	o.Migrating = func(int, int) { t.Error("migrated twice") }
	checkBooksFiles(t, mustOpen(t, o), want)
}

// The migration removes only the spilled changes of the elements that it has moved.
func TestMigrationKeepsOtherSpilledChanges(t *testing.T) {
	t.Parallel()
	w := logOfBooks()
	dir, want := oldBooksStore(t, w)
	kept := make(map[string]store.Record)
	for _, key := range []string{"a", "k", "r", "x"} {
		spilled := store.AppendSpillKey(nil, []byte(key), 1)
		kept[key] = store.RecordAt(spilled, []byte{1}, 1)
	}
	writeRecords(t, dir, slices.Collect(maps.Values(kept)))
	l := applyAll(t, mustOpen(t, w.options(dir)))
	checkBooksFiles(t, l, want)
	for key, r := range kept {
		if !l.store.Holds(r.Key) {
			t.Errorf("the spilled change of %q is gone", key)
		}
	}
}

// An earlier release can have lost records, and the migration must not make that look sound.
func TestMigrationRefusesLostDailySums(t *testing.T) {
	t.Parallel()
	w := logOfBooks()
	l := applyAll(t, mustOpen(t, w.options(t.TempDir())))
	makeOldBooks(t, l, slices.DeleteFunc(booksAndTags(t, l), func(r store.Record) bool {
		return isDailySum(r.Key) && strings.HasSuffix(string(r.Key), "2020-02-07")
	}))
	for range 2 {
		if _, err := Open(l.options); !errors.Is(err, ErrDamaged) {
			t.Fatalf("got %v, want ErrDamaged", err)
		}
	}
}

// TestProcessMigratingBooks is TestMigratingProcess for daily sums and tags.
func TestProcessMigratingBooks(t *testing.T) { migrateInSteps(t, logOfBooks().options) }

func TestMigrationOfBooksSurvivesKill(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const process = "TestProcessMigratingBooks"
	w := logOfBooks()
	old, want := oldBooksStore(t, w)
	for writes, opened := 0, false; !opened; writes++ {
		dir := t.TempDir()
		copyFiles(t, old, dir)
		opened = killMigration(t, process, dir, writes, false)
		killMigration(t, process, dir, max(1, writes-1), true)
		checkMigratedBooks(t, w, dir, want)
		if opened && writes < 8 {
			t.Errorf("only %d writes", writes)
		}
	}
}

// The power fails before each sync of the migration. The disk then has any part of what was written
// since the previous sync. Sorted files are synced before they get their names, which the crash
// test of package references checks.
func TestMigrationOfBooksSurvivesPowerLoss(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	w := logOfBooks()
	old, want := oldBooksStore(t, w)
	for writes := 1; ; writes++ {
		before, written := migrateUntilSync(t, w, old, writes)
		if written == "" {
			if writes < 8 {
				t.Errorf("only %d writes", writes)
			}
			return
		}
		checkMigratedBooks(t, w, copyOfDir(t, before), want)
		losePages(t, rand.New(rand.NewSource(int64(writes))), before, written)
		checkMigratedBooks(t, w, written, want)
	}
}

func copyOfDir(t *testing.T, dir string) string {
	copied := t.TempDir()
	copyDir(t, dir, copied)
	return copied
}

// migrateUntilSync migrates a copy of a store, and lets no sync succeed from its nth write on (see
// buildUntilSync). It returns copies from before that write and from the end, or empty names if the
// migration has fewer writes.
func migrateUntilSync(t *testing.T, w *writer, old string, n int) (before, written string) {
	o := w.options(copyOfDir(t, old))
	loop := filepath.Join(o.Dir, "99999"+store.MemTableSuffix)
	o.noColumns = true // their goroutine would ask for the free space too
	begun := false
	o.Migrating = func(int, int) { begun = true }
	o.FreeBytes = func(string) (int64, error) {
		if begun {
			n--
		}
		if n != 0 {
			return store.FreeBytesMin, nil
		}
		before = copyOfDir(t, o.Dir)
		return store.FreeBytesMin, os.Symlink(loop, loop)
	}
	if l, err := Open(o); err == nil {
		n = -1
		_ = l.Close() // its sync may fail
		return "", ""
	}
	// A store marks itself after a failed sync. A power failure leaves no such mark.
	err := errors.Join(os.Remove(loop), os.RemoveAll(filepath.Join(o.Dir, "FAILED")))
	if err != nil {
		t.Fatal(err)
	}
	return before, copyOfDir(t, o.Dir)
}
