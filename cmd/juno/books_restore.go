package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/recovery/restore"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/bookroot"
	"juno/internal/storage/archivefile"
	"juno/objects"
	"juno/snapshot"
	"juno/vfs"
)

// singleRestoreFlags are the flags of juno restore that do not go with --books.
var singleRestoreFlags = []string{
	"as", "connect", "every", "follow", "keys", "known", "ledger", "partial", "sandbox", "to",
	"trust-state", "update", "writer",
}

// restoreBooks restores every book of a backup that a root lacks. o.Sources are the root of the
// backup, and the sources of --from.
func restoreBooks(ctx context.Context, c cli.Console, root string, o restore.Options) error {
	source, others := o.Sources[0], o.Sources[1:]
	if salvage.KindOf(source) == salvage.Archive {
		return fmt.Errorf("%s is an archive, which has no keys, tokens or names: give a backup "+
			"of juno backup --books as SOURCE, and the archive as --from", salvage.NameOf(source))
	}
	books, err := bookroot.List(source, warnTo(c))
	if err != nil {
		return err
	}
	if err := checkRestoreRoot(source, root); err != nil {
		return err
	}
	names := bookroot.NewNames(root)
	err = eachBook(ctx, c, books, func(named cli.Console, b bookroot.Book) error {
		if b.Problem != nil {
			return b.Problem
		}
		o.Sources = slices.Concat([]string{b.Path}, others)
		return restoreBook(ctx, withTerminal(named, c, b.Name), b, root, names, o)
	})
	for _, other := range others {
		warnOfBooksWithoutBackup(ctx, c, other, books)
	}
	if err != nil {
		return exitWithBooks(c, err)
	}
	fmt.Fprintf(c.Out, "%s has every book of %s\n", root, source)
	return nil
}

// checkRestoreRoot creates the root into which a backup is restored, unless it exists.
func checkRestoreRoot(source, root string) error {
	if archivefile.IsBucket(root) {
		return cli.Usagef("the books are restored to a folder, not to a URL")
	}
	if err := vfs.MkdirAllSync(vfs.OS{}, root); err != nil {
		return err
	}
	from, errFrom := os.Stat(source)
	to, errTo := os.Stat(root)
	if errFrom == nil && errTo == nil && os.SameFile(from, to) {
		return cli.Usagef("%s is the backup itself: name another directory", root)
	}
	return bookroot.Check(root)
}

// restoreBook restores one book, unless the root has it already.
//
// The tokens wait beside the directory until the ledger is complete, because a gateway opens a book
// as soon as it has tokens. That file also tells a repeated command that the restore was
// interrupted. A book that the operator has closed has no such file, and stays closed.
func restoreBook(
	ctx context.Context, c cli.Console, b bookroot.Book, root string, names *bookroot.Names,
	o restore.Options,
) error {
	id, path := b.Genesis.ID(), filepath.Join(root, b.Name)
	waiting := filepath.Join(root, fmt.Sprintf(".%s.tokens", id))
	present, errOpen := datadir.Open(path)
	if errOpen == nil && present.Genesis.ID() != id {
		return fmt.Errorf("%s has another ledger, %s, and is left as it is", path,
			present.Genesis.ID().Short())
	}
	if err := names.Claim(id, b.Name, warnTo(c)); err != nil {
		return err
	}
	if errOpen == nil {
		fmt.Fprintf(c.Out, "%s has this ledger already, and is not restored again\n", path)
	} else if err := restoreLedgerOfBook(ctx, c, b, path, waiting, o); err != nil {
		return err
	}
	return installTokens(c, waiting, path)
}

// installTokens moves the file waiting into a book, unless the book has tokens already. It copies
// the file, because the book may be on another volume.
func installTokens(c cli.Console, waiting, path string) error {
	installed := filepath.Join(path, bookroot.TokensName)
	if _, err := os.Lstat(installed); err == nil {
		return os.RemoveAll(waiting)
	}
	tokens, err := os.ReadFile(waiting)
	if errors.Is(err, fs.ErrNotExist) {
		fmt.Fprintf(c.Err, "note: %s has no tokens, and is not served\n", path)
		return nil
	}
	if err == nil {
		err = vfs.WriteFile(vfs.OS{}, installed, tokens)
	}
	if err != nil {
		return err
	}
	return os.Remove(waiting)
}

// restoreLedgerOfBook writes a book's tokens to the path waiting, and then restores its ledger.
func restoreLedgerOfBook(
	ctx context.Context, c cli.Console, b bookroot.Book, path, waiting string, o restore.Options,
) error {
	err := os.RemoveAll(waiting) // an earlier attempt may have had another backup
	if err == nil && !b.Closed {
		err = vfs.WriteFile(vfs.OS{}, waiting, bookroot.Bind(b.Tokens, b.Genesis.ID()))
	}
	if err != nil {
		return err
	}
	err = runRestore(ctx, c, path, o)
	if errors.Is(err, snapshot.ErrCorrupt) {
		return refuseSource(c, b.Path, err)
	}
	return err
}

// warnOfBooksWithoutBackup names the ledgers that an archive has and a backup lacks. Nothing else
// would tell the operator of a tenant that was added after the backup.
func warnOfBooksWithoutBackup(
	ctx context.Context, c cli.Console, address string, books []bookroot.Book,
) {
	if salvage.KindOf(address) != salvage.Archive {
		return
	}
	store, err := objects.Open(address, vfs.OS{})
	if err != nil {
		return // every restore has reported it
	}
	archived, err := archivefile.Ledgers(ctx, store)
	if err != nil {
		warnTo(c)("cannot check whether the archive has further books: " + err.Error())
	}
	known := map[juno.ClusterID]bool{}
	for _, b := range books {
		for g := b.Genesis; g != nil; g = g.Predecessor() {
			known[g.ID()] = true
		}
	}
	for _, id := range archived {
		if !known[id] {
			warnTo(c)(fmt.Sprintf("the archive also has a ledger that the backup lacks, perhaps "+
				"a newer book; to get a read-only copy: juno restore %s NEWDIR --ledger %s",
				shellWord(salvage.NameOf(address)), id))
		}
	}
}
