package shell

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// clean makes a text from the ledger safe for a terminal. Any client can choose the name of an
// account, and the sequence ESC ] 52 in a name must not write to the reader's clipboard. An ASCII
// control character becomes its symbol (␛ for ESC, ␊ for a line feed), which takes one column.
// Other unsafe characters and invalid bytes become their numbers, such as <202e> and <xff>.
func clean(s string) string { return cleanBut(s, false) }

// cleanLines is like clean, but keeps line feeds.
func cleanLines(s string) string { return cleanBut(s, true) }

// cleanBut implements clean, and cleanLines if lines is true.
func cleanBut(s string, lines bool) string {
	first := firstUnsafe(s, lines)
	if first < 0 {
		return s
	}
	var b strings.Builder
	b.Grow(len(s) + 16)
	b.WriteString(s[:first])
	for i := first; i < len(s); {
		r, size := utf8.DecodeRuneInString(s[i:])
		switch {
		case r == utf8.RuneError && size == 1:
			fmt.Fprintf(&b, "<x%02x>", s[i])
		case lines && r == '\n', !unsafe(r):
			b.WriteRune(r)
		// Unicode's block Control Pictures begins at U+2400.
		case r < 0x20:
			b.WriteRune(0x2400 + r)
		case r == 0x7f:
			b.WriteRune('␡')
		default:
			fmt.Fprintf(&b, "<%x>", r)
		}
		i += size
	}
	return b.String()
}

// firstUnsafe returns the offset of the first character that cleanBut would change, or -1.
func firstUnsafe(s string, lines bool) int {
	for i := 0; i < len(s); {
		if c := s[i]; c < utf8.RuneSelf {
			if (c < 0x20 && (!lines || c != '\n')) || c == 0x7f {
				return i
			}
			i++
			continue
		}
		r, size := utf8.DecodeRuneInString(s[i:])
		if (r == utf8.RuneError && size == 1) || unsafe(r) {
			return i
		}
		i += size
	}
	return -1
}

// unsafe reports whether a character can do more to a terminal than be displayed: C0 and C1
// controls, line separators, private-use characters, and the characters that hide text or change
// its direction, with which one account can be made to look like another. The joiners and variation
// selectors that scripts and emoji need count as safe.
func unsafe(r rune) bool {
	switch {
	case r < 0x20, r >= 0x7f && r < 0xa0:
		return true
	case r < 0x300:
		return r == 0xad // soft hyphen
	case r == 0x200c, r == 0x200d:
		return false
	}
	return unicode.In(r, unicode.Cf, unicode.Zl, unicode.Zp, unicode.Co)
}
