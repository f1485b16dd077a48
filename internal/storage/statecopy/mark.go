// Package statecopy keeps the history that only a directory's state has.
//
// A state has every version of every balance since it was begun. Once the log has dropped entries,
// a state that is rebuilt begins with a snapshot, and lacks the earlier versions. So the
// directory gets a mark, which keeps a start from replacing the state, and backups and restores
// copy the state along with the log. Read mark.go first.
package statecopy

import (
	"context"
	"errors"
	"io/fs"
	"path/filepath"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/storage/archivefile"
	"juno/vfs"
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

// IsArchived reports whether the archive of the settings can rebuild a state from entry 1 on, for
// a log that has dropped the entries up to dropped.
//
// Under log_kept = archived, the entries were read back before they were dropped. That archive is
// not asked, because a node waits for it until an operator gives its entries up.
func IsArchived(
	ctx context.Context, s *datadir.Settings, ledger juno.ClusterID, dropped juno.Index,
) bool {
	if s.Archive == "" || s.LogKept == datadir.KeepUnarchived {
		return s.Archive != ""
	}
	store, err := archivefile.Open(s.Archive)
	if err != nil {
		return false
	}
	l, err := archivefile.List(ctx, store, ledger, 0)
	l.Parts = slices.DeleteFunc(l.Parts, func(p archivefile.Part) bool { return p.State })
	return err == nil && l.Covers(1, dropped)
}
