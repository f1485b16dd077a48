package db

import (
	"os"
	"path/filepath"

	"juno/db/internal/columns"
	"juno/db/internal/store"
	"juno/vfs"
)

// CopyTables copies a store that may be open elsewhere to a directory that is not there yet, and
// writes nothing to the first. What is only in the memory of the process that has it open is left
// out: the copy is the state as it was some seconds ago, and Open and Replay bring it forward. A
// store that is not there, or changes faster than it can be copied, gives an error; then the state
// has to be computed.
func CopyTables(from, to string) error {
	if err := store.Copy(from, to); err != nil {
		return err
	}
	// Column blocks that are missing or cut short are made again from the log.
	names, _ := vfs.OS{}.List(from)
	for _, name := range columns.Files(names) {
		if store.CopyFile(filepath.Join(from, name), filepath.Join(to, name)) != nil {
			_ = os.Remove(filepath.Join(to, name))
		}
	}
	return nil
}
