package store

import (
	"os"
	"slices"

	"juno/internal/access/budget"
	"juno/internal/sys/vfs"
)

// These are the two sizes of a memtable. A ledger with a large cache gets the large one.
//
// Badger builds each table in a buffer of twice the size of a table on the disk, and enlarges that
// buffer for a memtable that does not fit. Its compactions use up to 26 such buffers at once, and
// it keeps eight for reuse. A small memtable fits the buffer, so compactions take the same memory
// in a young store as in an old one. Large memtables take more memory, but compactions then rewrite
// each record less often.
const (
	SmallMemTableBytes = 3 << 20
	LargeMemTableBytes = 16 << 20
	// LargeMemTablesFrom is the smallest size of a ledger's cache (db.Options.CacheBytes) that gets
	// large memtables.
	LargeMemTablesFrom = 2 * budget.CacheBytesDefault
)

// tableBytes is the size of a table in every level below level 0, unless memory is scarce. It is
// larger than badger's default, because each table costs a file descriptor, and time at every
// start. Compactions would not reduce their number later: the pages of balances stay in tables of
// the size that they were first written with.
const tableBytes = 4 << 20

// This fails to compile if a value that is not cut into chunks could exceed one of badger's
// transactions, which hold 15 % of a memtable.
const _ = uint(LargeMemTableBytes*15/100 - valueBytesMax)

// MemTableFor returns the size of a memtable for a ledger with a cache of the given size.
func MemTableFor(cacheBytes int) int64 {
	if cacheBytes >= LargeMemTablesFrom {
		return LargeMemTableBytes
	}
	return SmallMemTableBytes
}

// FlushLargeMemTables prepares a store for being opened with small memtables. Badger ends the
// process if a memtable file that a crash has left does not fit a memtable. If such a file may be a
// large one, FlushLargeMemTables therefore opens the store with large memtables and closes it,
// which flushes the file. Badger creates the file with twice the size of the memtable.
func FlushLargeMemTables(
	dir string, memTable int64, free func(string) (int64, error), warn func(string),
) error {
	paths, _ := filesOf(vfs.OS{}, dir, MemTableSuffix) // opening the store reports an error
	if memTable != SmallMemTableBytes || !slices.ContainsFunc(paths, func(path string) bool {
		info, err := os.Stat(path)
		return err == nil && info.Size() != 2*SmallMemTableBytes
	}) {
		return nil
	}
	s, err := Open(dir, LargeMemTableBytes, free, warn)
	if err != nil {
		return err
	}
	return s.Close()
}

// memTableError returns an error once badger has failed to create a memtable. Badger has no
// memtable from then on: a write would end the process, and a read would panic.
func (s *Store) memTableError() error {
	if err := s.log.noMemTable.Load(); err != nil {
		return *err
	}
	return nil
}

// withMemTable calls a function that uses the memtable. If badger has none, the function may panic.
// withMemTable then recovers, and returns the error of memTableError.
func (s *Store) withMemTable(read func()) (err error) {
	defer func() {
		if err = s.memTableError(); err != nil {
			_ = recover()
		}
	}()
	read()
	return nil
}
