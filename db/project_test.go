package db

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"juno/db/internal/store"
)

// A crash can end badger's log after any record. If a record of an entry has survived, a log that
// lacks the entry is refused. Otherwise the record would pass for an effect of the entry that takes
// that index next.
func TestNoRecordSurvivesWithoutItsReach(t *testing.T) {
	w := newWriter()
	o := w.options(t.TempDir())
	l := mustOpen(t, o)
	mustApply(t, l, w.admin("CreateAccount first"))
	if _, err := l.Checkpoint(t.Context()); err != nil {
		t.Fatal(err)
	}
	for i := range 100 {
		w.admin("CreateAccount lost%d", i)
	}
	mustApply(t, l, w.log.entries[1:]...)
	if err := l.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	crashed := t.TempDir()
	copyDir(t, o.Dir, crashed)
	names, err := filepath.Glob(filepath.Join(crashed, "*"+store.MemTableSuffix))
	if err != nil || len(names) != 1 {
		t.Fatal(names, err)
	}
	// Keep the first record with one of the new names, and lose what begins with the second.
	b := readFile(t, names[0])
	found := regexp.MustCompile("lost").FindAllIndex(b, 2)
	if len(found) < 2 {
		t.Fatal("badger's log lacks the new accounts")
	}
	clear(b[found[1][0]:])
	if err := os.WriteFile(names[0], b, 0o600); err != nil {
		t.Fatal(err)
	}
	o.Dir, o.Log = crashed, w.log.prefix(1)
	again, err := Open(o)
	if err == nil {
		defer again.Close()
	}
	if !errors.Is(err, ErrDiverged) {
		t.Errorf("opened with an older log: %v, want %v", err, ErrDiverged)
	}
}
