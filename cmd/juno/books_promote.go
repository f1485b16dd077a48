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
		value := func(name string) string { return set.Lookup(name).Value.String() }
		if err != nil || value("books") == "" {
			return err
		}
		// The question comes last, so that it delays no book.
		left, err := warnOfBooksLeft(ctx, c, value("books"))
		if err != nil || !left {
			return err
		}
		return confirm(c, value("yes") == "true" || value("accept-loss") == "true",
			"Go on without these ledgers?", "the other books were promoted, but not these")
	}
}

// warnOfBooksLeft names the ledgers that the archives of a root have, and that the root lacks, and
// reports whether there are any. Only the operator knows whether such a ledger is a newer book, a
// tenant that was handed over, or a book of another root.
func warnOfBooksLeft(ctx context.Context, c cli.Console, root string) (left bool, _ error) {
	books, err := bookroot.List(root, func(string) {}) // the promotion has printed these warnings
	if err != nil {
		return false, err
	}
	var archives []string
	for _, b := range books {
		dir, err := datadir.Open(b.Path)
		if err != nil {
			return false, err
		}
		settings, err := dir.Settings(os.LookupEnv)
		if err != nil {
			return false, err
		}
		if settings.Archive != "" && !slices.Contains(archives, settings.Archive) {
			archives = append(archives, settings.Archive)
		}
	}
	for _, address := range archives {
		for _, id := range furtherLedgers(ctx, c, address, books) {
			left = true
			warnTo(c)(fmt.Sprintf("the archive also has a ledger that %s lacks, %s, which was not "+
				"promoted. If it is a newer book, add it from a backup that has it, and repeat "+
				"this command: juno restore --books BACKUP %s --from %s", root, id, shellWord(root),
				shellWord(salvage.NameOf(address))))
		}
	}
	return left, nil
}
