package shell

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/width"
)

// runeWidth returns the columns that a terminal gives to a character: 0, 1 or 2.
func runeWidth(r rune) int {
	switch {
	case r < 0x300: // the common case; there is nothing wide or combining below
		return 1
	case r >= 0x1160 && r <= 0x11ff: // vowels and finals of Hangul join the syllable before
		return 0
	case unicode.In(r, unicode.Mn, unicode.Me, unicode.Cf):
		return 0
	}
	switch width.LookupRune(r).Kind() {
	case width.EastAsianWide, width.EastAsianFullwidth:
		return 2
	}
	return 1
}

// textWidth returns the columns that a text takes. The text holds no control characters.
func textWidth(s string) int {
	n := len(s)
	for i := range len(s) {
		if s[i] >= utf8.RuneSelf {
			n = i
			break
		}
	}
	if n == len(s) {
		return n // the common case: a byte is a column
	}
	for _, r := range s[n:] {
		n += runeWidth(r)
	}
	return n
}

// ellipsis stands for what was cut off; one column.
const ellipsis = "…"

// cut shortens a text to at most width columns, an ellipsis at its end included. Width 0 or less
// gives nothing.
func cut(s string, width int) string {
	if width <= 0 {
		return ""
	}
	if len(s) <= width {
		return s // a column needs at least a byte
	}
	n, keep := 0, 0
	for i, r := range s {
		w := runeWidth(r)
		if n+w > width {
			return s[:keep] + ellipsis
		}
		if n+w <= width-1 {
			keep = i + utf8.RuneLen(r)
		}
		n += w
	}
	return s
}

// pad appends blanks to a text of w columns until it takes width columns.
func pad(s string, w, width int) string { return s + blanks(width-w) }

// manyBlanks lets blanks return a substring, so that the usual widths need no allocation.
var manyBlanks = strings.Repeat(" ", 256)

// blanks returns n blanks, none if n is negative.
func blanks(n int) string {
	switch {
	case n <= 0:
		return ""
	case n <= len(manyBlanks):
		return manyBlanks[:n]
	}
	return strings.Repeat(" ", n)
}
