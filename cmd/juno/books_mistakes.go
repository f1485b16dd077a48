package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"path/filepath"

	"juno/datadir"
	"juno/internal/admin/bookroot"
	"juno/internal/cli"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
)

// explainingBooks corrects the advice of an action that fails because it was given a root, or a
// book that a gateway has open. The usual advice, to create a ledger or to stop the process that
// has it open, suits only a single ledger.
func explainingBooks(set *flag.FlagSet, action cli.Action) cli.Action {
	return func(ctx context.Context, c cli.Console, words []string) error {
		err := action(ctx, c, words)
		noLedger := errors.Is(err, datadir.ErrNoLedger) || errors.Is(err, salvage.ErrKind)
		hasFlag := cli.GivenFlags(set)["books"]
		if !noLedger || len(words) == 0 || hasFlag || !bookroot.IsRoot(words[0]) {
			return explainOpenBook(err)
		}
		advice := "name one of them, as " + filepath.Join(words[0], "NAME")
		if set.Lookup("books") != nil {
			advice = fmt.Sprintf("for all of them, repeat the command with --books before %s, "+
				"or %s", words[0], advice)
		}
		return fmt.Errorf("%s is a directory of books, not a ledger: %s", words[0], advice)
	}
}

// explainOpenBook says how to close one book, if err is that the book's directory is in use.
func explainOpenBook(err error) error {
	locked, isLocked := errors.AsType[*vfs.LockedError](err)
	if !isLocked || !bookroot.IsServed(locked.Dir) {
		return err
	}
	holder := "another process"
	if locked.PID != 0 {
		holder = fmt.Sprintf("process %d", locked.PID)
	}
	in := func(name string) string { return shellWord(filepath.Join(locked.Dir, name)) }
	tokens, aside := in(bookroot.TokensName), in(bookroot.TokensName+".closed")
	return fmt.Errorf("the book %s is in use by %s. If that is the gateway, it can go on serving "+
		"the other books.\nClose this book, and then repeat the command: mv %s %s && flock %s true"+
		"\nAfterwards, open the book again: mv %[4]s %[3]s", locked.Dir, holder, tokens, aside,
		in("LOCK"))
}

// warnOfBookName warns if a ledger's directory is in a root that has recorded another name for that
// ledger, or another ledger for that name. It is not an error, because the directory may be a
// renamed book, or a copy for a test of the restore.
func warnOfBookName(c cli.Console, path string) {
	dir, err := datadir.Open(path)
	if err != nil {
		return
	}
	if err := bookroot.CheckPlace(dir); err != nil {
		warnTo(c)(err.Error())
	}
}
