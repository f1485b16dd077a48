package main

import (
	"context"
	"fmt"
	"os"
	"path"
	"sync"

	"juno/archive"
	"juno/datadir"
	"juno/internal/cli"
)

// readBack reads back what was archived, and passes the range that the archive has to permit.
func readBack(
	ctx context.Context, o *archive.Options, dir *datadir.Directory,
	permit func(datadir.Archived) error,
) error {
	after, to, err := archive.Held(ctx, o)
	if err != nil {
		return err
	}
	if err := permit(datadir.Archived{After: after, To: to}); err != nil {
		return err
	}
	last := max(after, to.Index)
	if certified, err := o.Ledger.Certified(ctx); err != nil || last >= certified {
		return err
	}
	return fmt.Errorf("%s does not give back the entries after %d, so %s keeps them: juno verify "+
		"%[1]s says more", o.To, last, dir.Path)
}

// dropPermission returns a function that lets a node drop the entries that a destination has. If
// the node's settings name an archive, no other counts: a copy for an auditor may be gone tomorrow.
func dropPermission(
	c cli.Console, dir *datadir.Directory, configured, destination string,
) func(datadir.Archived) error {
	explain := sync.OnceFunc(func() {
		fmt.Fprintf(c.Err, "note: %s drops only entries that are in its configured archive, %s\n",
			dir.Path, configured)
	})
	return func(held datadir.Archived) error {
		if isElsewhere(configured, destination) {
			explain()
			return nil
		}
		before, _ := dir.Archived() // a file that is damaged is written again
		if err := dir.SetArchived(held); err != nil {
			return err
		}
		if held.To != before.To {
			fmt.Fprintf(c.Out, "%s may drop entries up to %d, which were read back\n", dir.Path,
				held.To.Index)
		}
		return nil
	}
}

// isElsewhere reports whether an archive is configured, and a destination is another directory or
// another prefix of a bucket.
func isElsewhere(configured, destination string) bool {
	first, errFirst := os.Stat(configured)
	second, errSecond := os.Stat(destination)
	if errFirst == nil && errSecond == nil {
		return !os.SameFile(first, second)
	}
	return configured != "" && path.Clean(configured) != path.Clean(destination)
}
