package syntax

import (
	"math"
	"slices"
	"strings"
)

// From which depth of parentheses on a semicolon begins a comment.
const (
	InProgram = math.MinInt
	inJournal = 1
	inProse   = math.MaxInt
)

// Scan returns what is open at the end of a text. A semicolon begins a comment from a depth on.
func Scan(s string, comments int) (depth int, quoted, comment bool) {
	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case comment:
			comment = c != '\n'
		case quoted && c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case quoted:
		case c == ';':
			comment = depth >= comments
		case c == '(':
			depth++
		case c == ')':
			depth--
		}
	}
	return depth, quoted, comment
}

// clauses can follow the verb of a journal command, besides a quote and a brace.
var clauses = strings.Fields("ref date memo tag nonce debit credit run key expect")

// BeginsProse reports whether what follows a verb begins with a word that no command has there.
func BeginsProse(text string) bool {
	text = SkipBlanks(text)
	n := 0
	for n < len(text) && isLetter(text[n]) {
		n++
	}
	return n > 0 && text[:n] != "id" && !slices.Contains(clauses, text[:n])
}

// OpensCode reports whether a memo reads as a program or a journal command with a parenthesis or a
// quote too many or too few, in whose comment or string the Mark stands.
func OpensCode(memo string) bool {
	memo = SkipBlanks(memo)
	comments := InProgram
	if verb := Verb(memo); verb != "" {
		rest := SkipBlanks(memo[len(verb):])
		end := strings.IndexAny(rest+" ", blanks+`"{(`)
		if end > 0 && !slices.Contains(clauses, rest[:end]) {
			return false
		}
		comments = inJournal
	} else if memo == "" || memo[0] != '(' && memo[0] != ';' {
		return false
	}
	_, quoted, comment := Scan(memo, comments)
	depth, open, _ := Scan(memo, inProse)
	return quoted || comment && (depth != 0 || open)
}
