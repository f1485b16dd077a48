package db

import (
	"errors"
	"fmt"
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

var referencePrefix = []byte{journal.ReferenceKind}

const referenceFiles = "*" + references.Suffix

// referencedLog has payments with references, some of which are repeated or reversed.
func referencedLog(n int) *writer {
	w, rng := newBookWriter(), rand.New(rand.NewSource(14))
	w.text(`CreateCurrency USD 2`)
	w.text(`Group { Open "bank" floor none; Open "shop" floor none }`)
	for i := range n {
		switch earlier := paymentReference(rng.Intn(i + 1)); rng.Intn(8) {
		case 0:
			w.text(`Reverse %q`, earlier)
		case 1:
			w.text(`Post ref %q debit "bank" 1 USD, credit "shop" 1 USD`, earlier)
		default:
			w.text(`Post ref %q debit "bank" 1 USD, credit "shop" 1 USD`, paymentReference(i))
		}
	}
	return w
}

// referenceChanges returns all changes of references.
func referenceChanges(t *testing.T, l *Ledger) []store.Record {
	t.Helper()
	return changesUnder(t, l, referencePrefix)
}

func changesUnder(t *testing.T, l *Ledger, prefix []byte) (all []store.Record) {
	t.Helper()
	if err := l.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	changes := l.store.NewChanges(prefix)
	defer changes.Close()
	for changes.Next() {
		all = append(all, store.RecordAt(changes.Key, changes.Value, changes.Index))
	}
	if changes.Err != nil {
		t.Fatal(changes.Err)
	}
	return all
}

func sameRecords(a, b []store.Record) bool { return fmt.Sprint(a) == fmt.Sprint(b) }

// Results and state hashes are those of a plain map, across restarts, crashes and copies.
func TestReferencesAgreeWithTheModel(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	w, rng := referencedLog(500), rand.New(rand.NewSource(15))
	m := newModel(t, w.genesis, false)
	m.apply(t, w.log.entries...)
	o := w.options(t.TempDir())
	o.PointEvery = 30
	l := mustOpen(t, o)
	for last := w.log.LastIndex(); l.Applied() < last; {
		from := l.Applied()
		to := min(from+juno.Index(1+rng.Intn(60)), last)
		results := mustApply(t, l, w.log.entries[from:to]...)
		if want := m.results[from+1:][:len(results)]; !slices.Equal(results, want) {
			t.Fatalf("the results after entry %d are %+v, want %+v", from, results, want)
		}
		checkHash(t, l, m)
		switch rng.Intn(4) {
		case 0:
			if err := l.Close(); err != nil {
				t.Fatal(err)
			}
		case 1:
			crash(t, t, l, &o)
		default:
			continue
		}
		l = mustOpen(t, o)
	}
	all := referenceChanges(t, l)
	for _, r := range all {
		value, changed, err := l.store.Element(r.Key, store.IndexOf(r.Version))
		if err != nil || string(value) != string(r.Value) || store.Version(changed) != r.Version {
			t.Fatalf("%q at version %d: %x of entry %d, %v", r.Key, r.Version, value, changed, err)
		}
	}
	if err := l.Check(t.Context()); err != nil || l.store.Holds(referencePrefix) ||
		!slices.ContainsFunc(all[1:], func(r store.Record) bool {
			ref, _ := journal.ParseReference(r.Value)
			return ref.ReversedBy != 0
		}) {
		t.Errorf("%v, or badger has references, or none has changed", err)
	}
	if f := compared(t, o); !f.OK {
		t.Errorf("%+v", f)
	}
}

// closedWithReferences returns the options of a closed store that has several files of them.
func closedWithReferences(t *testing.T, w *writer) Options {
	o := w.options(t.TempDir())
	l := mustOpen(t, o)
	for part := range slices.Chunk(w.log.entries, len(w.log.entries)/3+1) {
		mustApply(t, l, part...)
		if _, err := l.Checkpoint(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	if err := l.Close(); err != nil || len(baseNames(o.Dir, referenceFiles)) != 3 {
		t.Fatal(err, baseNames(o.Dir, referenceFiles))
	}
	return o
}

func TestOpenAccountsForReferences(t *testing.T) {
	t.Parallel()
	w := referencedLog(20)
	sound := closedWithReferences(t, w)
	// Another history has the same names of files, and sound checksums.
	twin := referencedLog(0)
	for i := range 20 {
		twin.text(`Post ref "%d" debit "bank" 1 USD, credit "shop" 1 USD`, i)
	}
	other := closedWithReferences(t, twin)
	for i, name := range baseNames(sound.Dir, referenceFiles) {
		foreign := readFile(t, filepath.Join(other.Dir, baseNames(other.Dir, referenceFiles)[i]))
		for _, content := range [][]byte{nil, foreign} {
			o := w.options(t.TempDir())
			copyFiles(t, sound.Dir, o.Dir)
			if err := os.Remove(filepath.Join(o.Dir, name)); err != nil {
				t.Fatal(err)
			} else if content != nil {
				writeFile(t, filepath.Join(o.Dir, name), content)
			}
			if _, err := Open(o); !errors.Is(err, ErrDamaged) ||
				!strings.Contains(err.Error(), name[:21]) {
				t.Errorf("%s, replaced by %d bytes: got %v", name, len(content), err)
			}
			if compared(t, o).OK {
				t.Errorf("%s, replaced by %d bytes: the comparison passes", name, len(content))
			}
		}
	}
}

// The state hash proves the record that says how far the files must reach.
func TestLostRecordOfReferences(t *testing.T) {
	t.Parallel()
	o := closedWithReferences(t, referencedLog(20))
	s, err := store.Open(o.Dir, o.memTableBytes, nil, nil)
	if err == nil {
		err = errors.Join(s.DropPrefixes(store.KeyReferences), s.Close(),
			os.Remove(filepath.Join(o.Dir, store.FingerprintsName)))
	}
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Open(o); !errors.Is(err, ErrDamaged) {
		t.Errorf("got %v, want ErrDamaged", err)
	}
}

// A start in doubt reads no reference, so the first to meet a damaged one is a command or a scrub.
func TestDamagedReferencesStopTheLedger(t *testing.T) {
	t.Parallel()
	w := referencedLog(20)
	sound := closedWithReferences(t, w)
	for i := range 20 {
		w.text(`Post ref %q debit "bank" 1 USD, credit "shop" 1 USD`, paymentReference(i))
	}
	for name, use := range map[string]func(*Ledger) error{
		"a retry": func(l *Ledger) error { return l.Replay(t.Context(), w.log.LastIndex(), nil) },
		"a check": func(l *Ledger) error { return l.Check(t.Context()) },
		"a scrub": func(l *Ledger) error { _, err := scrubbed(t, l, nil); return err },
	} {
		o := w.options(t.TempDir())
		copyFiles(t, sound.Dir, o.Dir)
		path := filepath.Join(o.Dir, baseNames(o.Dir, referenceFiles)[0])
		b := readFile(t, path)
		b[10] ^= 1
		writeFile(t, path, b)
		err := os.Remove(filepath.Join(o.Dir, store.FingerprintsName))
		l, errOpen := Open(o)
		if err := errors.Join(err, errOpen); err != nil {
			t.Fatal(err)
		}
		if err := use(l); !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), path) {
			t.Errorf("%s: got %v, want ErrDamaged for %s", name, err, path)
		}
		errClose := l.Close()
		if _, err := Open(o); !errors.Is(err, ErrDamaged) || !errors.Is(errClose, ErrDamaged) {
			t.Errorf("after %s: closing gives %v, and opening %v", name, errClose, err)
		}
	}
}

// A file can have right checksums and positions, and other records.
func TestCompareFindsForgedReferences(t *testing.T) {
	t.Parallel()
	w := referencedLog(20)
	sound := w.options(t.TempDir())
	l := mustOpen(t, sound)
	mustApply(t, l, w.log.entries...)
	all := referenceChanges(t, l)
	point, err := l.Checkpoint(t.Context())
	mark, _, errMark := l.store.FilesAt(store.References, point.Pos.Index)
	if err := errors.Join(err, errMark, l.Close()); err != nil {
		t.Fatal(err)
	}
	for left := range 2 {
		o := w.options(t.TempDir())
		copyFiles(t, sound.Dir, o.Dir)
		s, err := store.Open(o.Dir, o.memTableBytes, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		forged := s.NewFileWriter(store.References, o.referenceLayout, 0, mark)
		for _, r := range all[left:] {
			c := store.Change{Index: store.IndexOf(r.Version), Value: r.Value}
			err = errors.Join(err, forged.Add(r.Key, c))
		}
		_, errFinish := forged.Finish()
		if err := errors.Join(err, errFinish, s.Close()); err != nil {
			t.Fatal(err)
		}
		if f := compared(t, o); f.OK != (left == 0) {
			t.Errorf("without %d references: %+v", left, f)
		}
	}
}

// Earlier releases open a store until it has a reference, which they would not find.
func TestFirstReferenceRaisesTheVersion(t *testing.T) {
	t.Parallel()
	w := referencedLog(0)
	w.text(`Post ref "r" debit "bank" 1 USD, credit "shop" 1 USD`)
	l := mustOpen(t, w.options(t.TempDir()))
	for i, want := range []byte{5, 5, store.IdentityVersionReferences} {
		mustApply(t, l, w.log.entries[i])
		_, err := l.Checkpoint(t.Context())
		if id, errID := l.store.Identity(); errors.Join(err, errID) != nil || id.Version != want {
			t.Errorf("after entry %d: %+v, %v, %v; want version %d", i+1, id, err, errID, want)
		}
	}
}

// makeOldReferences turns a ledger into a closed store that has some of its changes of references
// in badger, as the versions before 6 do.
func makeOldReferences(t *testing.T, l *Ledger, version byte, records []store.Record) {
	t.Helper()
	replaceFiles(t, l, version, records, store.References)
}

// fileSets has the suffix of each set's files, and the key of the record that accounts for them.
var fileSets = [store.FileSets]struct {
	suffix string
	record []byte
}{
	store.References: {references.Suffix, store.KeyReferences},
	store.Pending:    {references.PendingSuffix, store.KeyPending},
	store.Books:      {references.BooksSuffix, store.KeyBooks},
	store.Tags:       {references.TagsSuffix, store.KeyTagFiles},
}

// replaceFiles closes a ledger, and replaces some sets of sorted files by records in badger.
func replaceFiles(
	t *testing.T, l *Ledger, version byte, records []store.Record, sets ...store.FileSet,
) {
	t.Helper()
	id, err := l.store.Identity()
	if err = errors.Join(err, l.Close()); err != nil {
		t.Fatal(err)
	}
	s, err := store.Open(l.options.Dir, l.options.memTableBytes, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	id.Version = version
	identity := store.RecordAt(store.KeyIdentity, store.AppendIdentity(nil, id), 0)
	dropped := [][]byte{store.KeyIdentity}
	for _, f := range sets {
		dropped = append(dropped, fileSets[f].record)
		for _, name := range baseNames(s.Dir(), "*"+fileSets[f].suffix) {
			err = errors.Join(err, os.Remove(filepath.Join(s.Dir(), name)))
		}
	}
	err = errors.Join(err, s.DropPrefixes(dropped...),
		s.Write(append(slices.Clone(records), identity)), s.Close())
	if err != nil {
		t.Fatal(err)
	}
}

// oldReferenceStore returns such a store of the first entries of a log, with what a crash leaves of
// the last ten, and all changes of references of the log.
func oldReferenceStore(t *testing.T, w *writer, version byte) (dir string, want []store.Record) {
	whole, l := mustOpen(t, w.options(t.TempDir())), mustOpen(t, w.options(t.TempDir()))
	mustApply(t, whole, w.log.entries...)
	mustApply(t, l, w.log.entries[:len(w.log.entries)-10]...)
	want = referenceChanges(t, whole)
	makeOldReferences(t, l, version, want)
	return l.options.Dir, want
}

// checkMigratedReferences opens a store whose log has lost its beginning.
func checkMigratedReferences(t *testing.T, w *writer, o Options, want []store.Record) {
	t.Helper()
	o.Log = w.log.suffix(store.TimeBlock - 1)
	l := mustOpen(t, o)
	if id, err := l.store.Identity(); err != nil || id.Version != store.IdentityVersionReferences ||
		l.store.Holds(referencePrefix) {
		t.Fatalf("identity %+v, %v, or old records are left", id, err)
	}
	if err := l.Replay(t.Context(), w.log.LastIndex(), nil); err != nil {
		t.Fatal(err)
	}
	if got := referenceChanges(t, l); !sameRecords(got, want) {
		t.Errorf("%d changes of references differ from the %d before", len(got), len(want))
	}
	if err := errors.Join(l.Check(t.Context()), l.Close()); err != nil {
		t.Fatal(err)
	}
}

const migratedEntries = store.TimeBlock + 50

func TestMigrationOfReferences(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	w := referencedLog(migratedEntries)
	for _, version := range []byte{store.IdentityVersion, store.IdentityVersionFenced} {
		dir, want := oldReferenceStore(t, w, version)
		o := w.options(dir)
		if f := compared(t, o); !f.OK {
			t.Errorf("before the migration: %+v", f)
		}
		var done, total int
		o.Migrating = func(d, t int) { done, total = d, t }
		if checkMigratedReferences(t, w, o, want); done != total || total < len(want)-10 {
			t.Errorf("the progress ends with %d of %d, for %d changes", done, total, len(want))
		}
		total = 0
		if checkMigratedReferences(t, w, o, want); total != 0 {
			t.Error("migrated twice")
		}
	}
}

// An earlier release can have lost records, and the migration must not make that look sound.
func TestMigrationRefusesLostReferences(t *testing.T) {
	t.Parallel()
	w := referencedLog(20)
	o := w.options(t.TempDir())
	l := mustOpen(t, o)
	mustApply(t, l, w.log.entries...)
	makeOldReferences(t, l, store.IdentityVersion, referenceChanges(t, l)[2:])
	for range 2 {
		if _, err := Open(o); !errors.Is(err, ErrDamaged) {
			t.Fatalf("got %v, want ErrDamaged", err)
		}
	}
}

// TestProcessMigratingReferences is TestMigratingProcess for references.
func TestProcessMigratingReferences(t *testing.T) {
	migrateInSteps(t, referencedLog(migratedEntries).options)
}

func TestMigrationOfReferencesSurvivesKill(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const process = "TestProcessMigratingReferences"
	w := referencedLog(migratedEntries)
	old, want := oldReferenceStore(t, w, store.IdentityVersion)
	for writes, opened := 0, false; !opened; writes++ {
		o := w.options(t.TempDir())
		copyFiles(t, old, o.Dir)
		opened = killMigration(t, process, o.Dir, writes, false)
		killMigration(t, process, o.Dir, max(1, writes-1), true)
		checkMigratedReferences(t, w, o, want)
		if opened && writes < 5 {
			t.Errorf("only %d writes", writes)
		}
	}
}
