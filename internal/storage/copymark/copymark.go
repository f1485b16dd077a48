// Package copymark marks a ledger's directory as a copy: the result of a backup, a restore or an
// import, until a node first starts in it.
//
// The original may have gone on since the copy was made, so a reader must not predict the next
// entries of a copy. The mark is an empty file. It never decides whether a read may write, because
// a copy made with cp has no mark.
package copymark

import (
	"errors"
	"io/fs"
	"path/filepath"

	"juno/vfs"
)

const name = "COPY"

// Set marks a directory.
func Set(fsys vfs.FS, dir string) error {
	return vfs.WriteFile(fsys, filepath.Join(dir, name), nil)
}

// IsSet reports whether a directory is marked.
func IsSet(fsys vfs.FS, dir string) bool {
	_, err := fsys.Stat(filepath.Join(dir, name))
	return err == nil
}

// Clear removes the mark durably, if there is one.
func Clear(fsys vfs.FS, dir string) error {
	path := filepath.Join(dir, name)
	if _, err := fsys.Stat(path); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err := fsys.Remove(path); err != nil {
		return err
	}
	return fsys.SyncDir(dir)
}
