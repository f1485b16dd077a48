package db

import (
	"os"

	"juno/internal/budget"
	"juno/vfs"
)

// smallMemTableBytes is the size of badger's tables in memory where that is scarce. Badger keeps
// up to eight buffers for building tables, each several times that size.
const smallMemTableBytes = 7 << 20

// Badger wants a value to fit a transaction.
const _ = uint(smallMemTableBytes*15/100 - valueBytesMax)

// memTableFor returns the size of the tables in memory for the store in a directory.
func memTableFor(dir string) int64 {
	if !budget.Scarce() {
		return memTableBytes
	}
	// Badger ends the process if the file of a table that a crash has left does not fit. It creates
	// such a file with twice the size of the table.
	paths, _ := filesOf(vfs.OS{}, dir, memTableSuffix) // opening the store reports an error
	for _, path := range paths {
		info, err := os.Stat(path)
		if err == nil && info.Size() != 2*smallMemTableBytes {
			return memTableBytes
		}
	}
	return smallMemTableBytes
}
