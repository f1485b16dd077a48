package main

import (
	"context"
	"errors"
	"io"

	"juno/internal/cli"
	"juno/internal/serve/backend"
)

// checkCoverage fails if the archive has lost entries that a directory has dropped from its log. A
// missing archive gives only a warning, because an auditor may have been given the directory alone.
func checkCoverage(ctx context.Context, c cli.Console, path string) error {
	quiet := backendOptions(c)
	quiet.Err = io.Discard
	log, err := backend.OpenLog(quiet, path)
	if err != nil {
		warnTo(c)("the archive was not checked: " + err.Error())
		return nil
	}
	defer log.Close()
	tracker := log.Internal().Coverage()
	// The limit 0 lists the whole archive, however many files it has.
	if err := tracker.Ask(ctx, log.Dropped(), 0); err != nil {
		warnTo(c)("the archive was not checked: " + err.Error())
	}
	if loss := tracker.Loss(); len(tracker.Last().Lost()) > 0 {
		return errors.New(loss)
	} else if loss != "" {
		warnTo(c)(loss)
	}
	return nil
}
