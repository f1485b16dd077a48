package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"time"

	"juno"
	"juno/datadir"
	"juno/embedded"
	"juno/internal/cli"
	"juno/internal/serve/archiver"
)

// checkFollow refuses --every without --follow.
func checkFollow(set *flag.FlagSet, follow bool) error {
	if givenFlags(set)["every"] && !follow {
		return cli.Usagef("--every applies only with --follow")
	}
	return nil
}

// repeat calls do once, or, to follow a ledger, repeatedly until the context ends and then once
// more. The error of an earlier round is a warning: the storage may be unavailable for a while.
func repeat(
	ctx context.Context, c cli.Console, follow bool, every time.Duration, refresh func() error,
	do func(context.Context) error,
) error {
	if !follow {
		return do(ctx)
	}
	for ctx.Err() == nil {
		if err := do(ctx); err != nil && ctx.Err() == nil {
			fmt.Fprintf(c.Err, "warning: %s; it is tried again\n", juno.Clean(err.Error()))
		}
		select {
		case <-ctx.Done():
		case <-time.After(every):
		}
		if err := refresh(); err != nil {
			return err
		}
	}
	final, cancel := context.WithTimeout(context.WithoutCancel(ctx), archiver.FinalRoundMax)
	defer cancel()
	err := refresh() // the signal may have come after the last one
	if err == nil {
		err = do(final)
	}
	if err != nil {
		// Not wrapped: this is a failure, whatever the signal or the deadline would make of it.
		return fmt.Errorf("the final round failed, so the newest entries may be missing: %s",
			err.Error())
	}
	return nil
}

// refreshReader takes in what was written to a followed ledger. To an open log, a directory that
// was replaced looks corrupt; opening it again tells the two apart.
func refreshReader(c cli.Console, ledger *embedded.Ledger) error {
	dir := ledger.Directory()
	now, err := datadir.Open(dir.Path)
	if errors.Is(err, datadir.ErrNoLedger) {
		return fmt.Errorf("%s was removed while it was followed", dir.Path)
	}
	if err == nil && now.Genesis.ID() != dir.Genesis.ID() {
		return fmt.Errorf("%s was replaced by another ledger, %s, while it was followed: start "+
			"this command again", dir.Path, now.Genesis.ID())
	}
	if ledger.Refresh() == nil {
		return nil
	}
	again, err := openReader(c, dir.Path)
	if err != nil {
		return fmt.Errorf("%s can no longer be read: %w", dir.Path, err)
	}
	return errors.Join(fmt.Errorf("the log of %s no longer continues entry %d: it was replaced, "+
		"for example by a restore, while it was followed; start this command again", dir.Path,
		ledger.Head().Index), again.Close())
}
