package db

import (
	"os"
	"path/filepath"
	"runtime/debug"
)

const (
	// smallMemTableBytes is the size of badger's tables in memory in a process whose heap is limited
	// to less than smallHeapBytes. Badger keeps up to eight buffers for building tables, each of
	// about four times that size.
	smallMemTableBytes = 7 << 20
	smallHeapBytes     = 1 << 30
)

// Badger wants a value to fit a transaction.
const _ = uint(smallMemTableBytes*15/100 - valueBytesMax)

// memTableFor returns the size of the tables in memory for the store in a directory.
func memTableFor(dir string) int64 {
	if debug.SetMemoryLimit(-1) >= smallHeapBytes {
		return memTableBytes
	}
	// Badger ends the process if the file of a table that a crash has left does not fit. It creates
	// such a file with twice the size of the table.
	names, _ := memTableNames(dir) // opening the store reports an error
	for _, name := range names {
		info, err := os.Stat(filepath.Join(dir, name))
		if err == nil && info.Size() != 2*smallMemTableBytes {
			return memTableBytes
		}
	}
	return smallMemTableBytes
}
