package db

import "testing"

// The node is killed with more in its large memtable than a small one takes, and comes back with a
// smaller cache.
func TestLargeMemTableIsFlushed(t *testing.T) {
	w := newWriter()
	o := w.options(t.TempDir())
	o.memTableBytes, o.CacheBytes = 0, largeMemTablesFrom
	l := mustOpen(t, o)
	var records []record
	for i := range 8 {
		records = append(records, record{[]byte{'g', byte(i)}, make([]byte, smallMemTableBytes/4), 1})
	}
	if err := l.store.write(records); err != nil || l.store.MemTableBytes() != largeMemTableBytes {
		t.Fatalf("memtables of %d bytes: %v", l.store.MemTableBytes(), err)
	}
	killed := t.TempDir()
	copyFiles(t, o.Dir, killed)
	o.Dir, o.CacheBytes = killed, largeMemTablesFrom-1
	s := mustOpen(t, o).store
	value, _, err := s.get([]byte{'g', byte(7)}, 1)
	if len(value) != smallMemTableBytes/4 || s.MemTableBytes() != smallMemTableBytes {
		t.Errorf("got %d bytes, %v, with memtables of %d", len(value), err, s.MemTableBytes())
	}
}
