package main

import (
	"context"
	"errors"
	"fmt"
	"io"

	"juno/internal/archive/statecopy"
	"juno/internal/cli"
	"juno/internal/serve/backend"
	"juno/internal/sys/vfs"
)

// This file has the checks of juno verify for the history that a directory's log has dropped.

// skipEarlierAdvice names the flag for a path that was handed over without its earlier entries.
const skipEarlierAdvice = "To verify only the later entries, add --earlier=false"

// checkCoverage fails if the archive has lost entries that a directory has dropped from its log, or
// cannot show that it has them.
func checkCoverage(ctx context.Context, c cli.Console, path string) error {
	log, err := backend.OpenLog(quietOptions(c), path)
	if err != nil {
		return err
	}
	defer log.Close()
	tracker := log.Internal().Coverage()
	// The limit 0 lists the whole archive, however many files it has.
	if err := tracker.Ask(ctx, log.Dropped(), 0); err != nil {
		return fmt.Errorf("the archive cannot show that it has entries 1 to %d, which the log has "+
			"dropped: %w. %s", log.Dropped(), err, skipEarlierAdvice)
	}
	if loss := tracker.Loss(); loss != "" {
		return fmt.Errorf("%s. %s", loss, skipEarlierAdvice)
	}
	return nil
}

// checkStateKept fails for a directory that has lost the only copy of its earlier history.
func checkStateKept(c cli.Console, path string) error {
	if !statecopy.IsNeeded(vfs.OS{}, path) {
		return nil
	}
	reader, err := backend.OpenReader(quietOptions(c), path)
	if err != nil {
		return err
	}
	return errors.Join(reader.Internal().CheckStateKept(), reader.Close())
}

// quietOptions are for opening a directory whose warnings the caller has printed already.
func quietOptions(c cli.Console) backend.Options {
	quiet := backendOptions(c)
	quiet.Err = io.Discard
	return quiet
}
