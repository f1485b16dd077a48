package db

import (
	"os"

	"juno/vfs"
)

// Badger builds each table in a buffer of twice the size of a table on the disk, enlarges that
// buffer for a memtable that does not fit, keeps eight buffers and uses up to 26. The small
// memtable fits the buffer, so that compactions take the same memory in a young and in an old
// store. The large one has references rewritten about half as often.
const (
	smallMemTableBytes = 3 << 20
	largeMemTableBytes = 16 << 20
	// largeMemTablesFrom is the smallest Options.CacheBytes with large memtables.
	largeMemTablesFrom = 2 * DefaultCacheBytes
)

// Badger wants a value that is not cut into chunks to fit a transaction.
const _ = uint(largeMemTableBytes*15/100 - valueBytesMax)

// memTableFor returns the size of the tables in memory for the store in a directory.
func memTableFor(dir string, cacheBytes int) int64 {
	if cacheBytes >= largeMemTablesFrom {
		return largeMemTableBytes
	}
	// Badger ends the process if the file of a table that a crash has left does not fit. It creates
	// such a file with twice the size of the table.
	paths, _ := filesOf(vfs.OS{}, dir, memTableSuffix) // opening the store reports an error
	for _, path := range paths {
		info, err := os.Stat(path)
		if err == nil && info.Size() != 2*smallMemTableBytes {
			return largeMemTableBytes
		}
	}
	return smallMemTableBytes
}
