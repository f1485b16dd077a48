package bookroot

import (
	"crypto/sha256"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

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
	for _, line := range linesOf(tokens) {
		if hash := hashOf(line); hash != "" {
			hashes = append(hashes, hash)
		}
	}
	slices.Sort(hashes)
	return slices.Compact(hashes)
}

// Revoke turns the lines with the given hashes into comments, and returns the names of their
// tokens. A file without such a line is returned unchanged.
func Revoke(tokens []byte, hashes []string) (_ []byte, names []string) {
	lines := linesOf(tokens)
	for i, line := range lines {
		if slices.Contains(hashes, hashOf(line)) {
			lines[i] = revokedMark + line
			names = append(names, strings.Fields(line)[0])
		}
	}
	if names == nil {
		return tokens, nil
	}
	return []byte(strings.Join(lines, "")), names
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
