package db

import (
	"os"
	"path/filepath"

	"juno/db/internal/columns"
	"juno/db/internal/store"
	"juno/vfs"
)

// CopyTables copies a store, which may be open in another process, to a directory that does not
// exist yet. It writes nothing to the source. The copy lacks what that process has only in memory,
// so it may be an earlier state, and Open and Replay bring it up to date.
//
// CopyTables returns an error if the store does not exist, or changes faster than it can be copied.
// The caller must then rebuild the state from the log.
func CopyTables(from, to string) error {
	if err := store.Copy(from, to); err != nil {
		return err
	}
	// Errors are ignored here, because missing or truncated column blocks are rebuilt from the log.
	names, _ := vfs.OS{}.List(from)
	for _, name := range columns.Files(names) {
		if store.CopyFile(filepath.Join(from, name), filepath.Join(to, name)) != nil {
			_ = os.Remove(filepath.Join(to, name))
		}
	}
	return nil
}
