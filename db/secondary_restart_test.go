package db

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"juno"
	"juno/db/internal/store"
)

// The index of open pending entries is written once for each block of entries. A start within a
// block must count again what the earlier entries of that block did, from the first to the last.
func TestSecondaryIndexesDoNotDependOnRestarts(t *testing.T) {
	const block = store.TimeBlock
	w := holdBooks(1, 0)
	// Every entry opens or ends a pending entry, so that none can be missed without a trace.
	for n := 0; w.log.LastIndex() <= 2*block; n++ {
		if n%3 == 2 {
			w.text(`Void "%d"`, n/6*3+n/3%2)
		} else {
			w.text(`Post ref "%d" pending debit "ann" 5 USD, credit "shop" 5 USD`, n)
		}
	}
	want := secondaryRecords(t, applyAll(t, mustOpen(t, w.options(t.TempDir()))))
	for _, stop := range []juno.Index{block - 1, block, block + 1, 2*block - 2} {
		l := mustOpen(t, w.options(t.TempDir()))
		mustApply(t, l, w.log.entries[:stop]...)
		if got := secondaryRecords(t, applyAll(t, restart(t, l, false))); !sameRecords(got, want) {
			t.Errorf("after a restart at entry %d, the indexes have other records", stop)
		}
	}
}

// The power fails when the build has written its records, and before they are synced. The disk may
// then have any part of what the build wrote, and the next start must complete the indexes.
func TestBuildingSecondaryIndexesSurvivesPowerLoss(t *testing.T) {
	w := holdBooks(4, 600)
	old := applyAll(t, mustOpen(t, w.options(t.TempDir())))
	want := secondaryRecords(t, old)
	closeUnindexed(t, old, 0)
	synced := old.options.Dir
	written := buildUntilSync(t, w, synced)
	copyOf := func(dir string) string {
		copied := t.TempDir()
		copyFiles(t, dir, copied)
		return copied
	}
	checkNextStart := func(loss, dir string) {
		t.Helper()
		if got := secondaryRecords(t, mustOpen(t, w.options(dir))); !sameRecords(got, want) {
			t.Errorf("%s: %d records, want %d others", loss, len(got), len(want))
		}
	}

	dir := copyOf(written)
	losePages(t, rand.New(rand.NewSource(1)), synced, dir)
	checkNextStart("some pages are lost", dir)

	// A large build fills several memtables, and the disk may keep a later one without an earlier
	// one. So a record can be lost although records after it are kept.
	unsynced := indexRecordsIn(t, written)
	if len(unsynced) < len(want) {
		t.Fatalf("the build has written %d records of %d", len(unsynced), len(want))
	}
	half := len(want) / 2
	for _, lost := range [][2]int{{0, 0}, {0, half}, {half, len(want)}} {
		dir := copyOf(synced)
		writeRecords(t, dir, slices.Delete(slices.Clone(unsynced), lost[0], lost[1]))
		checkNextStart(fmt.Sprintf("the records in [%d, %d) are lost", lost[0], lost[1]), dir)
	}
}

// buildUntilSync builds the secondary indexes in a copy of a store, and lets no sync succeed. It
// returns a directory with everything that was written, of which nothing new is durable.
//
// Badger maps its files into memory, so it cannot run on the crashing file system of package vfs.
// A sync opens every memtable file, so a link to itself under such a name makes the sync fail.
func buildUntilSync(t *testing.T, w *writer, synced string) (written string) {
	t.Helper()
	o := w.options(t.TempDir())
	copyFiles(t, synced, o.Dir)
	loop := filepath.Join(o.Dir, "99999"+store.MemTableSuffix)
	o.Migrating = func(int, int) {
		if err := os.Symlink(loop, loop); err != nil && !errors.Is(err, fs.ErrExist) {
			t.Error(err)
		}
	}
	if l, err := Open(o); err == nil {
		t.Error("the start has succeeded, although the indexes could not be synced")
		defer l.Close()
	}
	// A store marks itself after a failed sync. A power failure leaves no such mark.
	err := errors.Join(os.Remove(loop), os.RemoveAll(filepath.Join(o.Dir, "FAILED")))
	if err != nil {
		t.Fatal(err)
	}
	written = t.TempDir()
	copyDir(t, o.Dir, written)
	return written
}

// indexRecordsIn returns the records of the secondary indexes in a store. The record that calls
// them complete comes last, if there is one.
func indexRecordsIn(t *testing.T, dir string) (all []store.Record) {
	t.Helper()
	withStore(t, dir, func(s *store.Store) (err error) {
		var prefixes [][]byte
		for _, index := range secondaryIndexes {
			prefixes = append(prefixes, store.IndexPrefix(index))
		}
		for _, prefix := range append(prefixes, store.KeyComplete) {
			changes := s.NewChanges(prefix)
			for changes.Next() {
				all = append(all, store.RecordAt(changes.Key, changes.Value, changes.Index))
			}
			err = errors.Join(err, changes.Err)
			changes.Close()
		}
		return err
	})
	return all
}

func writeRecords(t *testing.T, dir string, records []store.Record) {
	t.Helper()
	withStore(t, dir, func(s *store.Store) error { return s.Write(records) })
}

// withStore opens a store without a ledger, which would build the indexes.
func withStore(t *testing.T, dir string, use func(*store.Store) error) {
	t.Helper()
	s, err := store.Open(dir, newWriter().options(dir).memTableBytes, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(use(s), s.Close()); err != nil {
		t.Fatal(err)
	}
}
