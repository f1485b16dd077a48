package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"juno/datadir"
	"juno/internal/storage/statecopy"
	"juno/vfs"
)

// checkStateKept fails for a directory that lacks its state, although nothing else has its earlier
// history. A reader computes the present from a snapshot, and so does not notice that.
func checkStateKept(ctx context.Context, path string) error {
	dir, err := datadir.Open(path)
	if err != nil || !statecopy.IsNeeded(vfs.OS{}, path) {
		return err
	}
	if _, err := os.Stat(dir.StatePath()); !errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	// If a setting is invalid, only the ones that were read before the error apply.
	settings, _ := dir.Settings(os.LookupEnv)
	dropped := statecopy.Dropped(dir)
	if statecopy.IsArchived(ctx, &settings, dir.Genesis.ID(), dropped) {
		return nil
	}
	return fmt.Errorf("%s is missing, and only it had the history up to entry %d; for the "+
		"remedies, run: juno scrub %s", dir.StatePath(), dropped, shellWord(path))
}
