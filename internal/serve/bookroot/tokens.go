package bookroot

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"juno/internal/sys/owner"
	"juno/internal/text/textfile"
	"juno/vfs"
)

// revokedMark turns the line of a token into a comment.
const revokedMark = "# revoked: "

// ReadTokens returns the content of a book's token file.
func ReadTokens(book string) ([]byte, error) { return readRegular(filepath.Join(book, TokensName)) }

// LineHashes returns the sorted hashes of the lines of a token file, except for comments and empty
// lines. A hash covers the whole line, so a token that loses a right also gets another hash.
func LineHashes(tokens []byte) []string {
	hashes := []string{}
	for _, line := range linesOf(tokens) {
		if hash := hashOf(line); hash != "" {
			hashes = append(hashes, hash)
		}
	}
	slices.Sort(hashes)
	return slices.Compact(hashes)
}

// Revoke turns the lines into comments for whose hashes revoked is true, and returns the names of
// their tokens. A file without such a line is returned unchanged.
func Revoke(tokens []byte, revoked func(hash string) bool) (_ []byte, names []string) {
	lines := linesOf(tokens)
	for i, line := range lines {
		if hash := hashOf(line); hash != "" && revoked(hash) {
			lines[i] = revokedMark + line
			names = append(names, strings.Fields(line)[0])
		}
	}
	if names == nil {
		return tokens, nil
	}
	return []byte(strings.Join(lines, "")), names
}

// Admit makes the lines with the wanted hashes valid in a token file. It takes a line from the
// comments that Revoke has made, or else from another file, which may be nil.
func Admit(tokens, other []byte, wanted []string) []byte {
	missing := map[string]bool{}
	for _, hash := range wanted {
		missing[hash] = true
	}
	for _, hash := range LineHashes(tokens) {
		delete(missing, hash)
	}
	lines, before := linesOf(tokens), len(missing)
	for i, line := range lines {
		if line, revoked := strings.CutPrefix(line, revokedMark); revoked && missing[hashOf(line)] {
			delete(missing, hashOf(line))
			lines[i] = line
		}
	}
	for _, line := range linesOf(other) {
		if hash := hashOf(line); hash != "" && missing[hash] {
			delete(missing, hash)
			lines = append(lines, line)
		}
	}
	if len(missing) == before {
		return tokens
	}
	return joinLines(lines)
}

// Replace returns a token file in which a line, which may be empty, stands for all lines of a name.
// old has the words of those lines.
func Replace(tokens []byte, name, line string) (_ []byte, old [][]string) {
	lines := slices.DeleteFunc(linesOf(tokens), func(line string) bool {
		words := strings.Fields(line)
		named := hashOf(line) != "" && words[0] == name
		if named {
			old = append(old, words)
		}
		return named
	})
	if old == nil && line == "" {
		return tokens, nil
	}
	return joinLines(append(lines, line)), old
}

// joinLines returns a file with the lines that are not empty, and ends each of them.
func joinLines(lines []string) (file []byte) {
	for _, line := range lines {
		if line != "" {
			file = fmt.Appendln(file, strings.TrimSuffix(line, "\n"))
		}
	}
	return file
}

// EditTokens passes the content of a book's token file to edit, and replaces the file atomically if
// the result differs. It may call edit twice. For a closed book the error is an fs.ErrNotExist.
func EditTokens(book string, edit func(tokens []byte) ([]byte, error)) error {
	// The first pass takes no lock, because a process that changes nothing needs no write access.
	if _, changed, err := edited(book, edit); err != nil || !changed {
		return err
	}
	return WithTokensLocked(book, func() error {
		tokens, changed, err := edited(book, edit)
		if err != nil || !changed {
			return err
		}
		return vfs.WriteFile(vfs.OS{}, filepath.Join(book, TokensName), tokens)
	})
}

func edited(book string, edit func([]byte) ([]byte, error)) (_ []byte, changed bool, _ error) {
	before, err := ReadTokens(book)
	if err != nil {
		return nil, false, err
	}
	after, err := edit(before)
	if err != nil || slices.Equal(before, after) {
		return nil, false, err
	}
	// A file that cannot be decoded seems to have no lines, which an edit would then drop.
	if _, err := textfile.Decode(before); err != nil {
		return nil, false, fmt.Errorf("%s: %w", filepath.Join(book, TokensName), err)
	}
	return after, true, nil
}

// tokensLockName is a folder in a book. A gateway and juno promote may both change its tokens.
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

// linesOf returns the lines of a token file with their line ends. A file that cannot be decoded
// admits nobody, and so has no lines.
func linesOf(tokens []byte) (lines []string) {
	text, _ := textfile.Decode(tokens)
	for line := range strings.Lines(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text)) {
		// Files that were joined by cat have a byte order mark in the middle.
		lines = append(lines, strings.TrimPrefix(line, "\ufeff"))
	}
	return lines
}

// hashOf returns the hash of a line's words, or "" for a comment or an empty line. It must never
// change, because archives keep such hashes.
func hashOf(line string) string {
	words := strings.Fields(line)
	if len(words) == 0 || strings.HasPrefix(words[0], "#") {
		return ""
	}
	return fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Join(words, " "))))
}
