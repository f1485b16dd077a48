package db

import (
	"testing"

	"juno/db/internal/store"
	"juno/internal/test/testenv"
)

// The node is killed with more in its large memtable than a small one takes, and comes back with a
// smaller cache.
func TestLargeMemTableIsFlushed(t *testing.T) {
	testenv.Slow(t)
	w := newWriter()
	o := w.options(t.TempDir())
	o.memTableBytes, o.CacheBytes = 0, store.LargeMemTablesFrom
	l := mustOpen(t, o)
	var records []store.Record
	for i := range 8 {
		records = append(records,
			store.RecordAt([]byte{'g', byte(i)}, make([]byte, store.SmallMemTableBytes/4), 0))
	}
	if err := l.store.Write(records); err != nil ||
		l.store.MemTableBytes() != store.LargeMemTableBytes {
		t.Fatalf("memtables of %d bytes: %v", l.store.MemTableBytes(), err)
	}
	killed := t.TempDir()
	copyFiles(t, o.Dir, killed)
	o.Dir, o.CacheBytes = killed, store.LargeMemTablesFrom-1
	s := mustOpen(t, o).store
	value, _, err := s.Get([]byte{'g', byte(7)}, 1)
	if len(value) != store.SmallMemTableBytes/4 || s.MemTableBytes() != store.SmallMemTableBytes {
		t.Errorf("got %d bytes, %v, with memtables of %d", len(value), err, s.MemTableBytes())
	}
}
