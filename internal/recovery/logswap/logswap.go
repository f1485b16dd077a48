// Package logswap replaces the log of a node atomically:
//
//  1. the new log is made, complete and durable, as log.next;
//  2. log is renamed to log.old;
//  3. log.next is renamed to log;
//  4. log.old is removed.
//
// If log exists after a crash, it is the valid log. Otherwise the crash came between steps 2 and 3,
// and log.next is complete.
package logswap

import (
	"errors"
	"io/fs"
	"path/filepath"

	"juno/internal/sys/folder"
	"juno/internal/sys/vfs"
)

// The suffixes of the new log and of the replaced log, which are added to the log's path.
const (
	NextSuffix = ".next"
	OldSuffix  = ".old"
)

// Swap does steps 2 and 3 for the log at path. The caller must have done step 1, and calls
// Finish for step 4.
func Swap(fsys vfs.FS, path string) error {
	if err := renameSynced(fsys, path, path+OldSuffix); err != nil {
		return err
	}
	return renameSynced(fsys, path+NextSuffix, path)
}

// Finish completes a replacement that has passed step 2, and rolls an earlier one back by
// removing log.next. It does nothing if no replacement has begun, so it can be called before
// every start.
func Finish(fsys vfs.FS, path string) error {
	_, errLog := fsys.Stat(path)
	_, errOld := fsys.Stat(path + OldSuffix)
	if errors.Is(errLog, fs.ErrNotExist) && errOld == nil {
		if err := renameSynced(fsys, path+NextSuffix, path); err != nil {
			return err
		}
	}
	if err := folder.Remove(fsys, path+NextSuffix); err != nil {
		return err
	}
	return folder.Remove(fsys, path+OldSuffix)
}

func renameSynced(fsys vfs.FS, from, to string) error {
	if err := fsys.Rename(from, to); err != nil {
		return err
	}
	return fsys.SyncDir(filepath.Dir(to))
}
