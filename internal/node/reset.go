package node

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"juno/datadir"
	"juno/internal/archive/statecopy"
	"juno/internal/directory/interim"
	"juno/internal/directory/rejection"
	"juno/internal/directory/walport"
	"juno/internal/recovery/logswap"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// Reset deletes a node's log, state and snapshots, so that it fetches everything from the other
// nodes again. Its identity, keys and settings stay. A log that the setting log_kept protects is
// retained in the folder history. After a crash, Reset can be called again.
//
// It works only for an engine that stores the node's votes elsewhere. The log of Juno's own engine
// has those votes, so Reset then returns ErrPromises.
func Reset(path string) error {
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	settings, err := dir.Settings(os.LookupEnv)
	if err != nil {
		return err
	}
	if settings.Engine == datadir.OwnEngine {
		return fmt.Errorf("reset %s: %w: give it a new directory and key with juno node recover",
			path, ErrPromises)
	}
	lock, err := dir.Lock()
	if err != nil {
		return err
	}
	defer lock.Close()
	if err := retainBeforeReset(dir, &settings); err != nil {
		return fmt.Errorf("reset %s: %w", path, err)
	}
	for _, name := range []string{
		filepath.Join(path, statecopy.MarkName),
		filepath.Join(path, heldName), dir.SnapshotsPath(), dir.StatePath(), dir.LogPath(),
		filepath.Join(path, interim.WholeName), filepath.Join(path, interim.MarkerName),
		filepath.Join(path, interim.DiffersName),
	} {
		if err := os.RemoveAll(name); err != nil {
			return fmt.Errorf("reset %s: %w", path, err)
		}
	}
	// The record of a rejected state is removed after that state, so that a crash never leaves the
	// state without the record.
	if err := rejection.Clear(vfs.OS{}, path); err != nil {
		return fmt.Errorf("reset %s: %w", path, err)
	}
	return walport.CreateEmpty(vfs.OS{}, dir.LogPath(), dir.Genesis)
}

// retainBeforeReset retains a log, damaged or not, unless all its entries may be deleted.
func retainBeforeReset(dir *datadir.Directory, settings *datadir.Settings) error {
	if err := logswap.Finish(vfs.OS{}, dir.LogPath()); err != nil {
		return err
	}
	if segments, _ := fs.Glob(os.DirFS(dir.LogPath()), "*.wal"); len(segments) == 0 {
		return nil
	}
	log, err := salvage.OpenLog(dir)
	// A log that cannot be opened has unknown entries, so nothing shows that they may be deleted.
	// It is retained under the name 0-0.
	if err != nil {
		return retainLog(dir, settings.Engine, 0, 0)
	}
	defer log.Close()
	// Warnings are discarded. An archived position that cannot be read or compared counts as none,
	// so the log is retained.
	var o Options
	o.setDefaults()
	l := assemble(dir, settings, &o)
	defer l.derived.cancel()
	l.log = l.newClusterLog(log, wal.Options{FS: l.fsys})
	return l.log.retainIfNeeded()
}
