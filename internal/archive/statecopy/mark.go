// Package statecopy keeps the history that only a directory's state has.
//
// A state has every version of every balance since it was begun. Once the log has dropped entries,
// a state that is rebuilt begins with a snapshot, and lacks the earlier versions. So the
// directory gets a mark, which keeps a start from replacing the state, and backups and restores
// copy the state along with the log. Read mark.go first.
package statecopy

import (
	"errors"
	"io/fs"
	"path/filepath"

	"juno/internal/sys/vfs"
)

// MarkName is the empty file which says that the state has history that the log has dropped. It is
// outside the state's folder, and is named so that it outlasts even rm -r state*.
const MarkName = "needs.state"

// IsNeeded reports whether a directory has the mark.
func IsNeeded(fsys vfs.FS, dir string) bool {
	_, err := fsys.Stat(filepath.Join(dir, MarkName))
	return err == nil
}

// SetNeeded creates or removes the mark durably.
func SetNeeded(fsys vfs.FS, dir string, needed bool) error {
	path := filepath.Join(dir, MarkName)
	if needed == IsNeeded(fsys, dir) {
		return nil
	} else if needed {
		return vfs.WriteFile(fsys, path, nil)
	}
	if err := fsys.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return fsys.SyncDir(dir)
}
