package main

import (
	"fmt"
	"os"
	"strings"

	"juno/internal/text/textfile"
)

// readHopperFile returns the source text in a file. LF, CRLF and the contents of strings stay as
// they are, because the text is what gets deployed.
func readHopperFile(path string) (string, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return "", err
	}
	text, err := textfile.Decode(data)
	if err == nil {
		text, err = withLineFeeds(text)
	}
	if err != nil {
		return "", fmt.Errorf("%s: %w", path, err)
	}
	return text, nil
}

// withLineFeeds converts lone CRs to LF if the first line of a source ends with one, because in
// Hopper only LF ends a comment. In any other source, it refuses a CR that would hide code in a
// comment. It does not change string literals.
func withLineFeeds(text string) (string, error) {
	out := []byte(text)
	// quoted and comment say whether position i is in a string or in a comment. decided is true
	// after the first line end, and convert is true if that was a lone CR.
	var quoted, comment, decided, convert bool
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case quoted && c == '\\':
			i++
		case c == '"' && !comment:
			quoted = !quoted
		// No other character inside a string has a meaning here.
		case quoted:
		case c == ';':
			comment = true
		case c == '\n':
			comment, decided = false, true
		case c == '\r':
			// Handle a run of CRs at once. If an LF follows, they are part of that line end, and
			// stay.
			rest := strings.TrimLeft(text[i:], "\r")
			end := len(text) - len(rest)
			switch {
			case strings.HasPrefix(rest, "\n"):
			// The first line end is a lone CR, so this is a source whose lone CRs are converted.
			case convert || !decided:
				copy(out[i:], strings.Repeat("\n", end-i))
				comment, decided, convert = false, true, true
			case comment && strings.TrimSpace(rest) != "":
				return "", fmt.Errorf("line %d: a carriage return hides the rest of the line in "+
					"a comment: save the file with one kind of line end",
					strings.Count(text[:i], "\n")+1)
			}
			i = end - 1
		}
	}
	return string(out), nil
}
