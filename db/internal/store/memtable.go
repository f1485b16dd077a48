package store

import (
	"os"
	"slices"

	"juno/internal/sys/budget"
	"juno/vfs"
)

// Badger builds each table in a buffer of twice the size of a table on the disk, enlarges that
// buffer for a memtable that does not fit, keeps eight buffers and uses up to 26. The small
// memtable fits the buffer, so that compactions take the same memory in a young and in an old
// store. The large one has tags rewritten about half as often.
const (
	SmallMemTableBytes = 3 << 20
	LargeMemTableBytes = 16 << 20
	// LargeMemTablesFrom is the smallest Options.CacheBytes with large memtables.
	LargeMemTablesFrom = 2 * budget.CacheBytesDefault
)

// tableBytes is the size of the tables of all levels, unless memory is scarce. Pages of balances
// stay in tables of the first size, and each table costs a descriptor and time at every start.
const tableBytes = 4 << 20

// Badger wants a value that is not cut into chunks to fit a transaction.
const _ = uint(LargeMemTableBytes*15/100 - valueBytesMax)

// MemTableFor returns the size of the tables in memory that goes with a cache.
func MemTableFor(cacheBytes int) int64 {
	if cacheBytes >= LargeMemTablesFrom {
		return LargeMemTableBytes
	}
	return SmallMemTableBytes
}

// FlushLargeMemTables opens and closes a store with large memtables if a crash may have left one
// of them: badger ends the process if the file of a memtable does not fit. It creates such a file
// with twice the size of the table.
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

// memTableError returns an error once badger has failed to create a memtable. It has none from then
// on: a write would end the process, and a read would panic.
func (s *Store) memTableError() error {
	if err := s.log.noMemTable.Load(); err != nil {
		return *err
	}
	return nil
}

// withMemTable calls what uses the memtable, and returns that error in the place of the panic.
func (s *Store) withMemTable(read func()) (err error) {
	defer func() {
		if err = s.memTableError(); err != nil {
			_ = recover()
		}
	}()
	read()
	return nil
}
