package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"slices"

	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/bookroot"
)

// setupPromoteBooks is setupPromote with the flag --books.
func setupPromoteBooks(set *flag.FlagSet) cli.Action {
	promote := forBooks(setupPromote)(set)
	return func(ctx context.Context, c cli.Console, words []string) error {
		err := promote(ctx, c, words)
		if root := set.Lookup("books").Value.String(); err == nil && root != "" {
			return warnOfBooksLeft(ctx, c, root)
		}
		return err
	}
}

// warnOfBooksLeft names the ledgers that the archives of a root have, and that the root lacks. Such
// a ledger is no error, because it may be a tenant that was handed over, or belong to another root.
func warnOfBooksLeft(ctx context.Context, c cli.Console, root string) error {
	books, err := bookroot.List(root, func(string) {}) // the promotion has printed these warnings
	if err != nil {
		return err
	}
	var archives []string
	for _, b := range books {
		dir, err := datadir.Open(b.Path)
		if err != nil {
			return err
		}
		settings, err := dir.Settings(os.LookupEnv)
		if err != nil {
			return err
		}
		if settings.Archive != "" && !slices.Contains(archives, settings.Archive) {
			archives = append(archives, settings.Archive)
		}
	}
	for _, address := range archives {
		for _, id := range furtherLedgers(ctx, c, address, books) {
			warnTo(c)(fmt.Sprintf("the archive also has a ledger that %s lacks, %s, which was not "+
				"promoted. If it is a newer book, add it from a backup that has it, and repeat "+
				"this command: juno restore --books BACKUP %s --from %s", root, id, shellWord(root),
				shellWord(salvage.NameOf(address))))
		}
	}
	return nil
}
