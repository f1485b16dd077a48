package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/admin/backup"
	"juno/internal/admin/bookroot"
	"juno/internal/archive/archivefile"
	"juno/internal/cli"
	"juno/internal/node/health"
	"juno/internal/serve/bookarchive"
	"juno/internal/sys/vfs"
)

// backupBooks copies every book of a root, with its tokens and its name, to a new directory. The
// copy has the layout of a root.
func backupBooks(ctx context.Context, c cli.Console, root, to string, acceptKeys bool) error {
	// The time is taken before the tokens are read, so the copied tokens are never older.
	began := juno.Millis(nowMillis())
	books, err := bookroot.List(root, warnTo(c))
	if err != nil {
		return err
	}
	if err := checkBackupRoot(to); err != nil {
		return err
	}
	if err := cli.RefuseRemote(to); err != nil {
		return err
	}
	if err := bookroot.CopyNames(root, books, to); err != nil {
		return fmt.Errorf("back up the names of the books: %w", err)
	}
	// A damaged master key must not keep the books from being copied.
	errKey := copyMasterKey(root, to)
	err = eachBook(ctx, c, books, func(c cli.Console, b bookroot.Book) error {
		// Without a readable genesis there is no ledger to copy.
		if b.Genesis == nil {
			return b.Problem
		}
		// A ledger with the wrong name or tokens may still be the only copy of its entries.
		return errors.Join(backupBook(ctx, c, b, to, began, acceptKeys), b.Problem)
	})
	if errKey != nil {
		fmt.Fprintf(c.Err, "the backup lacks the master key: %v\n", errKey)
		err = cmp.Or(err, error(cli.ExitFailed))
	}
	if err != nil {
		return exitWithBooks(c, err)
	}
	fmt.Fprintf(c.Out, "%s has every book; restore them with: juno restore --books %s NEWROOT "+
		"--from ARCHIVE\n", to, shellWord(to))
	return nil
}

// copyMasterKey gives a root the master key of another, if that has one.
func copyMasterKey(from, to string) error {
	key, err := bookarchive.KeyOfRoot(from)
	if err != nil {
		return err
	}
	return key.Install(to)
}

// checkBackupRoot refuses a destination that is no folder, or has anything in it but lost+found.
func checkBackupRoot(to string) error {
	if archivefile.IsBucket(to) {
		return errors.New("a backup has private keys, and needs a folder, not a URL; for a " +
			"bucket, use juno archive --books")
	}
	entries, err := os.ReadDir(to)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return e.Name() != "lost+found" }) {
		return fmt.Errorf("%s is not empty: name a new directory for each backup", to)
	}
	return nil
}

// backupBook copies one book into the root of a backup, and records the time began in the book and
// in the copy. The copy is made under a hidden name and renamed at the end, so that a crash cannot
// leave a book that looks complete and lacks its tokens.
func backupBook(
	ctx context.Context, c cli.Console, b bookroot.Book, to string, began juno.Millis,
	acceptKeys bool,
) error {
	partial := filepath.Join(to, "."+b.Name+".partial")
	defer os.RemoveAll(partial) // a failed copy must not take the space of the next books
	copied, last, err := backup.Run(ctx, b.Path, partial, nil, warnTo(c))
	if err != nil {
		return err
	}
	if copied.Genesis.ID() != b.Genesis.ID() {
		return fmt.Errorf("%s was replaced by another ledger during the backup", b.Path)
	}
	warnOutdated(c, b.Path)
	record := health.Round{Time: began, Index: last}
	if err := bookroot.BackupRecord.Record(vfs.OS{}, partial, record); err != nil {
		return err
	}
	if copied, err = finishBookBackup(b, partial, filepath.Join(to, b.Name)); err != nil {
		return err
	}
	if err := checkBackupKeys(ctx, c, copied, acceptKeys); err != nil {
		return err
	}
	contents := "its keys and tokens"
	if b.Tokens == nil {
		contents = "its keys, and no tokens"
	}
	fmt.Fprintf(c.Out, "ledger %s up to entry %d, with %s\n", b.Genesis.ID().Short(), last,
		contents)
	if err := bookroot.BackupRecord.Record(vfs.OS{}, b.Path, record); err != nil {
		warnTo(c)("juno status --books will not show this backup: " + err.Error())
	}
	return nil
}

// finishBookBackup adds the tokens to the copy of a ledger, and gives the copy its final path.
// Unless the book has a problem, it binds the tokens by a line with the ledger's hash, so that a
// gateway accepts them for no other ledger.
func finishBookBackup(b bookroot.Book, partial, path string) (*datadir.Directory, error) {
	if tokens := b.Tokens; tokens != nil {
		if b.Problem == nil { // otherwise it is not certain that the tokens belong to this ledger
			tokens = bookroot.Bind(tokens, b.Genesis.ID())
		}
		err := vfs.WriteFile(vfs.OS{}, filepath.Join(partial, bookroot.TokensName), tokens)
		if err != nil {
			return nil, err
		}
	}
	if err := writeSeen(b, partial); err != nil {
		return nil, err
	}
	if err := os.Rename(partial, path); err != nil {
		return nil, err
	}
	if err := (vfs.OS{}).SyncDir(filepath.Dir(path)); err != nil {
		return nil, err
	}
	return datadir.Open(path)
}
