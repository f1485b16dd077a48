package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/serve/archiver"
)

// checkFollow refuses --every without --follow.
func checkFollow(set *flag.FlagSet, follow bool) error {
	if cli.GivenFlags(set)["every"] && !follow {
		return cli.Usagef("--every applies only with --follow")
	}
	return nil
}

// repeat calls do once if follow is false. Otherwise it calls do at the interval every until ctx
// ends, and then a final time. It calls refresh between these rounds, and stops if that fails. Of
// the rounds' errors, only the final one is returned. The error of an earlier round is a warning,
// because the storage may be unavailable for a while.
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
	// Entries may have been written between the last refresh and the signal.
	err := refresh()
	if err == nil {
		err = do(final)
	}
	if err != nil {
		// The error is not wrapped, so that a context's error in it is reported as a failure and
		// not as an interruption.
		return fmt.Errorf("the final round failed, so the newest entries may be missing: %s",
			err.Error())
	}
	return nil
}

// refreshReader makes the new entries of a followed ledger visible to its reader. It fails if the
// directory was removed, or now has another ledger. If the refresh itself fails, the log may be
// unreadable or may have been replaced, which looks the same to an open reader. refreshReader then
// opens the directory again to tell the two apart.
func refreshReader(c cli.Console, ledger *node.Ledger) error {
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
	again, err := openPresent(c, dir.Path)
	if err != nil {
		return fmt.Errorf("%s can no longer be read: %w", dir.Path, err)
	}
	return errors.Join(fmt.Errorf("the log of %s no longer continues entry %d: it was replaced, "+
		"for example by a restore, while it was followed; start this command again", dir.Path,
		ledger.Head().Index), again.Close())
}
