package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"slices"

	"juno/datadir"
	"juno/internal/admin/bookroot"
	"juno/internal/archive/objects"
	"juno/internal/cli"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
)

// setupPromoteBooks is setupPromote with the flag --books.
func setupPromoteBooks(set *flag.FlagSet) cli.Action {
	promote := forBooks(setupPromote)(set)
	return func(ctx context.Context, c cli.Console, words []string) error {
		value := func(name string) string { return set.Lookup(name).Value.String() }
		if value("books") == "" || len(words) > 0 {
			return promote(ctx, c, words)
		}
		// A failure must not keep the books that the root has from taking over.
		errNew := restoreNewBooks(ctx, c, value("books"), value("archive"))
		if errNew != nil {
			warnTo(c)("the newest books may be missing: " + errNew.Error())
		}
		if err := promote(ctx, c, words); err != nil {
			return err
		}
		// The question comes last, so that it delays no book.
		left, err := warnOfBooksLeft(ctx, c, value("books"))
		if err != nil || !left && errNew == nil {
			return err
		}
		return confirm(c, value("yes") == "true",
			"Go on without these ledgers?", "the other books were promoted, but not these")
	}
}

// restoreNewBooks restores the books that were created by API, and that a standby does not have
// yet. address is the flag --archive, and may be empty.
func restoreNewBooks(ctx context.Context, c cli.Console, root, address string) error {
	// The promotion reports a root that cannot be read.
	books, _ := bookroot.List(root, func(string) {})
	archives := archivesOf(books)
	if len(archives) == 0 && address != "" && bookroot.Check(root) == nil {
		archives = []string{address}
	}
	for _, address := range archives {
		store, err := objects.Open(address, vfs.OS{})
		if err != nil {
			return err
		}
		a, lacking, err := newBooks(ctx, root, address, store)
		if err == nil {
			err = eachBook(ctx, c, lacking, func(c cli.Console, b bookroot.Book) error {
				return a.restore(ctx, c, b.Name)
			})
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// archivesOf returns the different values of the setting archive among the books that can be read.
func archivesOf(books []bookroot.Book) (archives []string) {
	for _, b := range books {
		dir, err := datadir.Open(b.Path)
		if err != nil {
			continue
		}
		settings, err := dir.Settings(os.LookupEnv)
		if err == nil && settings.Archive != "" && !slices.Contains(archives, settings.Archive) {
			archives = append(archives, settings.Archive)
		}
	}
	return archives
}

// warnOfBooksLeft names the ledgers that the archives of a root have, and that the root lacks, and
// reports whether there may be any. Only the operator knows whether such a ledger is a newer book,
// a tenant that was handed over, or a book of another root.
func warnOfBooksLeft(ctx context.Context, c cli.Console, root string) (left bool, _ error) {
	books, err := bookroot.List(root, func(string) {}) // the promotion has printed these warnings
	if err != nil {
		return false, err
	}
	for _, address := range archivesOf(books) {
		further, err := furtherLedgers(ctx, address, books)
		if err != nil {
			left = true
			warnTo(c)(err.Error())
		}
		for _, id := range further {
			left = true
			warnTo(c)(fmt.Sprintf("the archive also has a ledger that %s lacks, %s, which was not "+
				"promoted. If it is a newer book, add it from a backup that has it, and repeat "+
				"this command: juno restore --books BACKUP %s --from %s", root, id, shellWord(root),
				shellWord(salvage.NameOf(address))))
		}
	}
	return left, nil
}
