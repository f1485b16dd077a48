package bookroot

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"juno/internal/sys/owner"
	"juno/internal/sys/vfs"
	"juno/internal/text/textfile"
)

// Juno shares a book's token file with the operator's shell and editor, which take no lock. Either
// side can read the file before the other has written it, and so undo a revocation. If Juno has
// read too early, replaceTokens finds the other change in the file that it has displaced. If the
// editor has, package revocations knows which of its lines are outdated.

// EditTokens passes the content of a book's token file to edit, and replaces the file atomically if
// the result differs. It may call edit twice. For a closed book the error is an fs.ErrNotExist.
func EditTokens(book string, edit func(tokens []byte) ([]byte, error)) error {
	// The first pass takes no lock, because a process that changes nothing needs no write access.
	if before, after, err := edited(book, edit); err != nil || bytes.Equal(before, after) {
		return err
	}
	return WithTokensLocked(book, func() error {
		before, after, err := edited(book, edit)
		if err != nil || bytes.Equal(before, after) {
			return err
		}
		return replaceTokens(book, before, after)
	})
}

func edited(book string, edit func([]byte) ([]byte, error)) (before, after []byte, err error) {
	path := filepath.Join(book, TokensName)
	awaitWriters(path)
	if before, err = readRegular(path); err != nil {
		return nil, nil, err
	}
	if after, err = edit(before); err != nil || bytes.Equal(before, after) {
		return nil, nil, err
	}
	// A file that cannot be decoded seems to have no lines, which an edit would then drop.
	if _, err := textfile.Decode(before); err != nil {
		return nil, nil, fmt.Errorf("%s: %w", path, err)
	}
	return before, after, nil
}

// replaceTokens replaces a token file that is expected to have some content. If the displaced file
// has another content, it applies that change to the new one too.
func replaceTokens(book string, expected, next []byte) error {
	path := filepath.Join(book, TokensName)
	staged := path + ".new"
	defer os.Remove(staged)
	for {
		if err := vfs.WriteFile(vfs.OS{}, staged, next); err != nil {
			return err
		}
		displaced, err := swap(staged, path)
		if err != nil {
			return err
		}
		if bytes.Equal(displaced, expected) {
			return vfs.OS{}.SyncDir(book)
		}
		old, changed := terminatedLines(expected), terminatedLines(displaced)
		kept := Difference(terminatedLines(next), Difference(old, changed))
		added := Difference(Difference(changed, old), kept)
		expected, next = next, joinLines(append(kept, added...))
	}
}

// readAndRename is swap for a system that cannot exchange two files. It misses a change between its
// two steps.
func readAndRename(staged, path string) (displaced []byte, err error) {
	awaitWriters(path)
	if displaced, err = readRegular(path); err != nil {
		return nil, err
	}
	return displaced, os.Rename(staged, path)
}

// terminatedLines is linesOf, with a line end also after the last line.
func terminatedLines(tokens []byte) []string { return linesOf(joinLines(linesOf(tokens))) }

// Difference returns the texts of a list that another list lacks.
func Difference(list, other []string) []string {
	has := SetOf(other)
	return slices.DeleteFunc(slices.Clone(list), func(text string) bool { return has[text] })
}

// SetOf returns the set of some lines or hashes.
func SetOf(texts []string) map[string]bool {
	set := make(map[string]bool, len(texts))
	for _, text := range texts {
		set[text] = true
	}
	return set
}

// tokensLockName is a folder beside SeenName. A gateway and a subcommand may both revoke tokens.
const tokensLockName = "tokens.lock"

// WithTokensLocked calls write while no other caller, in any process, changes a book's token file
// or its file SeenName.
func WithTokensLocked(book string, write func() error) error {
	folder := filepath.Join(book, tokensLockName)
	// Mkdir, unlike MkdirAll, does not bring back a book that was moved away.
	err := os.Mkdir(folder, 0o700)
	if err == nil {
		err = owner.Inherit(folder)
	}
	if err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	lock, err := AwaitLock(ctx, folder)
	if err != nil {
		return err
	}
	return errors.Join(write(), lock.Close())
}

// AwaitLock locks a folder as soon as nobody else has it.
func AwaitLock(ctx context.Context, folder string) (io.Closer, error) {
	for {
		lock, err := vfs.OS{}.Lock(folder)
		if !errors.Is(err, vfs.ErrLocked) {
			return lock, err
		}
		select {
		case <-ctx.Done():
			return nil, err
		case <-time.After(5 * time.Millisecond):
		}
	}
}
