// Package folder copies and removes folders of files, such as a log or the snapshots.
//
// It works through a vfs.FS, so that tests can fail every step. The caller decides which files are
// copied, and how. A folder that is copied is durable, and one that is removed may return after a
// crash. The package takes no lock, and enters no subfolder.
package folder

import (
	"errors"
	"io/fs"
	"path/filepath"

	"juno/internal/sys/vfs"
)

// Copy creates the folder to, calls copyFile for each name in the folder from, in ascending order,
// and then syncs the new folder. copyFile must sync the files themselves.
func Copy(fsys vfs.FS, from, to string, copyFile func(from, to string) error) error {
	names, err := fsys.List(from)
	if err == nil {
		err = vfs.MkdirAllSync(fsys, to)
	}
	for i := 0; i < len(names) && err == nil; i++ {
		err = copyFile(filepath.Join(from, names[i]), filepath.Join(to, names[i]))
	}
	if err != nil {
		return err
	}
	return fsys.SyncDir(to)
}

// Remove removes a directory of files, if it is there.
func Remove(fsys vfs.FS, path string) error {
	names, err := fsys.List(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	for _, name := range names {
		if err := fsys.Remove(filepath.Join(path, name)); err != nil {
			return err
		}
	}
	return fsys.Remove(path)
}
