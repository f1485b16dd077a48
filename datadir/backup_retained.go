package datadir

import (
	"errors"
	"io/fs"
	"path/filepath"

	"juno/internal/sys/folder"
	"juno/internal/sys/vfs"
)

// retainedName is the folder with the logs that a node has replaced and retained. Each of them is a
// ledger's directory that no longer changes.
const retainedName = "history"

// RetainedPath returns the folder of the retained logs, which most directories do not have.
func (d *Directory) RetainedPath() string { return filepath.Join(d.Path, retainedName) }

// CopyRetained copies the retained logs of another directory, which may be the only copy of their
// entries. It does nothing if there are none.
func (d *Directory) CopyRetained(source *Directory) error {
	if _, err := d.fsys.Stat(source.RetainedPath()); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return copyTree(d.fsys, source.RetainedPath(), d.RetainedPath())
}

// copyTree copies a file, or a folder with everything below it but locks.
func copyTree(fsys vfs.FS, from, to string) error {
	switch info, err := fsys.Stat(from); {
	case err != nil || filepath.Base(from) == lockName:
		return err
	case !info.IsDir:
		return vfs.Copy(fsys, from, to)
	}
	return folder.Copy(fsys, from, to, func(from, to string) error {
		return copyTree(fsys, from, to)
	})
}
