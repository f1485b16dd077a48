package main

import (
	"context"
	"fmt"

	"juno/datadir"
	"juno/internal/cli"
)

var backupVerb = cli.Verb{
	Name:    "backup",
	Summary: "copy a ledger directory with its keys, even while it is in use",
	Help: `  juno backup books /mnt/backup/books-monday
  juno verify /mnt/backup/books-monday

The copy contains the keys and every command acknowledged before the backup began. It omits what can
be rebuilt by replay. juno restore makes a ledger of it again.
`,
	Args:  "DIR COPY",
	Setup: cli.NoFlags(backup),
}

func backup(_ context.Context, c cli.Console, words []string) error {
	d, last, err := datadir.Backup(words[0], words[1])
	if err != nil {
		return err
	}
	if last == 0 {
		fmt.Fprintf(c.Out, "%s has the keys of ledger %s, and no entries\n", d.Path,
			d.Genesis.ID().Short())
		return nil
	}
	fmt.Fprintf(c.Out, "%s has ledger %s up to entry %d, and its keys; check it with: juno verify "+
		"%s\n", d.Path, d.Genesis.ID().Short(), last, shellWord(d.Path))
	return nil
}
