package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"juno"
	"juno/datadir"
	"juno/internal/admin/bookroot"
	"juno/internal/admin/revocations"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/cli"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/backend"
	"juno/internal/serve/bookarchive"
	"juno/internal/sys/vfs"
)

// restoredTokens puts the tokens of one book of a backup into a root, and applies the changes that
// the archive has had since.
//
// The tokens are kept in a hidden file of the root until the ledger is complete, because a gateway
// opens a book as soon as it has tokens. That file also tells a repeated command that the restore
// was interrupted. A book that the operator has closed has no such file, and stays closed.
type restoredTokens struct {
	c             cli.Console
	backup        bookroot.Book
	path, waiting string // of the restored book, and of the hidden file
	// lists has the newest list of each archive that has one, by the archive's address.
	lists       map[string]*archivefile.TokenList
	directories []string // the sources that are directories
	acceptsLoss bool     // the restore has --accept-loss
}

var errNoTokenList = errors.New("no archive of --from has a list of its tokens")

// waitingTokens returns the hidden file of a root for the tokens of a ledger.
func waitingTokens(root, ledger string) string { return filepath.Join(root, "."+ledger+".tokens") }

// findLists reads the newest list of each archive among the sources. It fails if the backup has
// tokens and an archive cannot be read, or none has a list.
func (t *restoredTokens) findLists(ctx context.Context, sources []string) error {
	var failed error
	t.lists = map[string]*archivefile.TokenList{}
	for _, source := range sources {
		kind := salvage.KindOf(source)
		if kind == salvage.Directory {
			t.directories = append(t.directories, source)
		}
		if kind != salvage.Archive {
			continue
		}
		var list *archivefile.TokenList
		store, err := objects.Open(source, vfs.OS{})
		if err == nil {
			list, err = archivefile.NewestTokenList(ctx, store, t.backup.Genesis.ID())
		}
		// The restore of the ledger refuses an altered bucket by itself, unless it accepts a loss.
		// The hidden file may then be the list with a revocation.
		if err == nil && t.acceptsLoss {
			err = archivefile.CheckVersions(ctx, store, t.backup.Genesis.ID())
		}
		failed = errors.Join(failed, err)
		if list != nil {
			t.lists[source] = list
		}
	}
	switch {
	case len(bookroot.LineHashes(t.backup.Tokens)) == 0:
		return nil
	case failed == nil && len(t.lists) == 0:
		return errNoTokenList
	}
	return failed
}

// refuseUnchecked returns the error for a book whose tokens findLists could not check.
func (t *restoredTokens) refuseUnchecked(cause error) error {
	return fmt.Errorf("the book is not restored, because a token that was revoked after %s would "+
		"work again: %w\nName the book's archive with --from. If it has none, or an earlier "+
		"release wrote it, add --accept-old-tokens", t.backupName(), cause)
}

// warnOfUnchecked says how old the tokens are that --accept-old-tokens has let through.
func (t *restoredTokens) warnOfUnchecked() {
	warnTo(t.c)(fmt.Sprintf("the tokens are those of %s. Before you serve the book, delete the "+
		"lines that were revoked since from %s", t.backupName(), t.file()))
}

func (t *restoredTokens) backupName() string {
	if time := bookroot.BackupRecord.Last(vfs.OS{}, t.backup.Path).Time; time > 0 {
		return "the backup of " + time.String()
	}
	return "the backup"
}

func (t *restoredTokens) file() string { return filepath.Join(t.path, bookroot.TokensName) }

// stage writes the backup's tokens to the hidden file, unless the book was closed.
func (t *restoredTokens) stage() error {
	err := os.RemoveAll(t.waiting) // an earlier attempt may have had another backup
	if err != nil || t.backup.Closed {
		return err
	}
	tokens := bookroot.Bind(t.backup.Tokens, t.backup.Genesis.ID())
	return vfs.WriteFile(vfs.OS{}, t.waiting, t.withoutRevoked(tokens))
}

// install moves the hidden file into the book, unless the book has tokens already. It copies the
// file, because the book may be on another volume.
func (t *restoredTokens) install() error {
	if _, err := os.Lstat(t.file()); err == nil {
		return errors.Join(t.mergeInCopy(), os.RemoveAll(t.waiting))
	}
	tokens, err := os.ReadFile(t.waiting)
	if errors.Is(err, fs.ErrNotExist) {
		fmt.Fprintf(t.c.Err, "note: %s has no tokens, and is not served\n", t.path)
		return nil
	}
	if err == nil {
		err = writeSeen(t.backup, t.path)
	}
	if err == nil {
		// writeSeen has replaced what the restore of the ledger had inherited.
		err = revocations.Inherit(t.path, t.directories...)
	}
	if err == nil {
		// An interrupted restore may have staged the file before a revocation.
		err = vfs.WriteFile(vfs.OS{}, t.file(), t.withoutRevoked(tokens))
	}
	if err == nil {
		err = t.mergeInCopy()
	}
	if err != nil {
		return err
	}
	return os.Remove(t.waiting)
}

// writeSeen gives the copy of a book the file that says which lists its tokens have seen. Without
// it, the archive would bring back a token that was revoked while no archiver ran.
func writeSeen(b bookroot.Book, path string) error {
	if b.Seen == nil {
		return nil
	}
	return vfs.WriteFile(vfs.OS{}, filepath.Join(path, bookroot.SeenName), b.Seen)
}

// mergeInCopy applies the lists to the token file of a restored book. Once the book has
// taken over, its own file is the newest, and is left alone.
func (t *restoredTokens) mergeInCopy() error {
	if len(t.lists) == 0 || !backend.IsCopy(t.path) {
		return nil
	}
	dir, err := datadir.Open(t.path)
	if err != nil {
		return err
	}
	book := bookarchive.Open(dir)
	for address, list := range t.lists {
		if !book.IsOwn(address) {
			continue
		}
		revoked, err := book.Merge(list)
		printRevoked(t.c, revoked)
		if err != nil {
			return err
		}
	}
	// Any other archive can only revoke.
	return bookroot.EditTokens(t.path, func(tokens []byte) ([]byte, error) {
		return t.withoutRevoked(tokens), nil
	})
}

// withoutRevoked turns the revoked lines of a token file into comments, and prints their names.
func (t *restoredTokens) withoutRevoked(tokens []byte) []byte {
	listings := map[string]int{}
	for _, list := range t.lists {
		for _, hash := range slices.Compact(slices.Sorted(slices.Values(list.Lines))) {
			listings[hash]++
		}
	}
	tokens, names := bookroot.Revoke(tokens,
		func(hash string) bool { return listings[hash] < len(t.lists) })
	printRevoked(t.c, names)
	return tokens
}

func printRevoked(c cli.Console, names []string) {
	if names != nil {
		fmt.Fprintf(c.Out, "the archive no longer lists these tokens, so they stay revoked: %s\n",
			juno.Clean(strings.Join(names, ", ")))
	}
}
