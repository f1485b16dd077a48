package bookroot

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"juno/internal/text/textfile"
)

// revokedMark turns the line of a token into a comment.
const revokedMark = "# revoked: "

// ReadTokens returns the content of a book's token file.
func ReadTokens(book string) ([]byte, error) { return readRegular(filepath.Join(book, TokensName)) }

// LineHashes returns the sorted hashes of the lines of a token file, except for comments and empty
// lines. A hash covers the whole line, so a token that loses a right also gets another hash.
func LineHashes(tokens []byte) []string {
	hashes := []string{}
	for _, hash := range NamedLines(tokens) {
		hashes = append(hashes, hash)
	}
	slices.Sort(hashes)
	return slices.Compact(hashes)
}

// NamedLines yields the name and the hash of each line that is neither a comment nor empty.
func NamedLines(tokens []byte) iter.Seq2[string, string] {
	return func(yield func(name, hash string) bool) {
		for _, line := range linesOf(tokens) {
			if hash := hashOf(line); hash != "" && !yield(strings.Fields(line)[0], hash) {
				return
			}
		}
	}
}

// Overwrite replaces the lines of a name in a file of --tokens by comments of the same length. It
// writes in place, because a new file could lose the owner, the permissions or the mount through
// which the gateway reads it. That also keeps a line that is appended meanwhile.
func Overwrite(path, name string) error {
	tokens, err := os.ReadFile(path)
	if _, own := Replace(tokens, name, ""); err != nil || own == nil {
		return err
	}
	if !utf8.Valid(tokens) || len(linesOf(tokens)) != len(slices.Collect(bytes.Lines(tokens))) {
		return fmt.Errorf("%s is not UTF-8 with line feeds", path)
	}
	file, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	var offset int64
	for line := range bytes.Lines(tokens) {
		if _, own := Replace(line, name, ""); own != nil && err == nil {
			length := len(bytes.TrimRight(line, "\r\n"))
			comment := revokedMark + name + strings.Repeat(" ", length)
			_, err = file.WriteAt([]byte(comment[:length]), offset)
		}
		offset += int64(len(line))
	}
	return errors.Join(err, file.Sync(), file.Close())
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
	missing := SetOf(wanted)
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
