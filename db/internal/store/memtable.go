package store

import (
	"os"
	"slices"

	"juno/internal/sys/budget"
	"juno/vfs"
)

// These are the two sizes of a memtable.
//
// Badger builds each table in a buffer of twice the size of a table on the disk, and enlarges that
// buffer for a memtable that does not fit. It keeps eight buffers and uses up to 26. A small
// memtable fits the buffer, so compactions take the same memory in a young store as in an old one.
// With large memtables, the index of tags is rewritten about half as often.
const (
	SmallMemTableBytes = 3 << 20
	LargeMemTableBytes = 16 << 20
	// LargeMemTablesFrom is the smallest Options.CacheBytes with large memtables.
	LargeMemTablesFrom = 2 * budget.CacheBytesDefault
)

// tableBytes is the size of a table in every level, unless memory is scarce. It is larger than
// badger's default, because pages of balances stay in tables of the size that they were first
// written with, and each table costs a descriptor and time at every start.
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

// withMemTable calls a function that uses the memtable. If badger has none, it returns the error of
// memTableError instead of the function's panic.
func (s *Store) withMemTable(read func()) (err error) {
	defer func() {
		if err = s.memTableError(); err != nil {
			_ = recover()
		}
	}()
	read()
	return nil
}
