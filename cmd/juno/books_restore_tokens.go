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
	"juno/internal/cli"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/backend"
	"juno/internal/serve/bookroot"
	"juno/internal/storage/archivefile"
	"juno/objects"
	"juno/vfs"
)

// restoredTokens puts the tokens of one book of a backup into a root, except for those that were
// revoked after the backup.
//
// The tokens are kept in a hidden file of the root until the ledger is complete, because a gateway
// opens a book as soon as it has tokens. That file also tells a repeated command that the restore
// was interrupted. A book that the operator has closed has no such file, and stays closed.
type restoredTokens struct {
	c             cli.Console
	backup        bookroot.Book
	path, waiting string // of the restored book, and of the hidden file
	// revoked has the hashes of the backup's lines that an archive no longer lists.
	revoked     []string
	acceptsLoss bool // the restore has --accept-loss
}

var errNoTokenList = errors.New("no archive of --from has a list of its tokens")

// findRevoked compares the backup's tokens with the newest list of each archive among the sources.
// It fails if the backup has tokens and an archive cannot be read, or none has a list.
func (t *restoredTokens) findRevoked(ctx context.Context, sources []string) error {
	lines := bookroot.LineHashes(t.backup.Tokens)
	if len(lines) == 0 {
		return nil
	}
	var failed error
	compared := false
	for _, source := range sources {
		if salvage.KindOf(source) != salvage.Archive {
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
		if list == nil {
			continue
		}
		compared = true
		for _, line := range lines {
			if !slices.Contains(list.Lines, line) {
				t.revoked = append(t.revoked, line)
			}
		}
	}
	if failed == nil && !compared {
		return errNoTokenList
	}
	return failed
}

// refuseUnchecked returns the error for a book whose tokens findRevoked could not check.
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
	if time := backupRecord.Last(vfs.OS{}, t.backup.Path).Time; time > 0 {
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
		return errors.Join(t.revokeInCopy(), os.RemoveAll(t.waiting))
	}
	tokens, err := os.ReadFile(t.waiting)
	if errors.Is(err, fs.ErrNotExist) {
		fmt.Fprintf(t.c.Err, "note: %s has no tokens, and is not served\n", t.path)
		return nil
	}
	if err == nil {
		// An interrupted restore may have staged the file before a revocation.
		err = vfs.WriteFile(vfs.OS{}, t.file(), t.withoutRevoked(tokens))
	}
	if err != nil {
		return err
	}
	return os.Remove(t.waiting)
}

// revokeInCopy updates the token file of a book that an earlier command has restored. Once the book
// has taken over, its own file is the newest, and is left alone.
func (t *restoredTokens) revokeInCopy() error {
	if len(t.revoked) == 0 || !backend.IsCopy(t.path) {
		return nil
	}
	before, err := bookroot.ReadTokens(t.path)
	if err != nil {
		return err
	}
	if after := t.withoutRevoked(before); !slices.Equal(before, after) {
		return vfs.WriteFile(vfs.OS{}, t.file(), after)
	}
	return nil
}

// withoutRevoked turns the revoked lines of a token file into comments, and prints their names.
func (t *restoredTokens) withoutRevoked(tokens []byte) []byte {
	tokens, names := bookroot.Revoke(tokens, t.revoked)
	if names != nil {
		fmt.Fprintf(t.c.Out, "the archive no longer lists these tokens, so they stay revoked: %s\n",
			juno.Clean(strings.Join(names, ", ")))
	}
	return tokens
}
