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

// Scanned is what is open at the end of a text.
type Scanned struct {
	Depth           int
	Quoted, Comment bool
	// Loose reports a word or a string outside all parentheses.
	Loose bool
}

// Closed reports whether all parentheses and strings are closed.
func (s Scanned) Closed() bool { return s.Depth == 0 && !s.Quoted }

// Scan reads a text in which a semicolon begins a comment from a depth on.
func Scan(text string, comments int) (s Scanned) {
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case s.Comment:
			s.Comment = c != '\n'
		case s.Quoted && c == '\\':
			i++
		case s.Quoted:
			s.Quoted = c != '"'
		case c == ';':
			s.Comment = s.Depth >= comments
		case c == '(':
			s.Depth++
		case c == ')':
			s.Depth--
		case !IsBlank(c):
			s.Quoted, s.Loose = c == '"', s.Loose || s.Depth <= 0
		}
	}
	return s
}

// clauses can follow the verb of a journal command, besides a quote and a brace.
var clauses = strings.Fields("id ref date memo tag nonce debit credit run key expect pending")

// BeginsProse reports whether what follows a verb begins with a word that no command has there.
func BeginsProse(text string) bool {
	text = SkipBlanks(text)
	n := 0
	for n < len(text) && isLetter(text[n]) {
		n++
	}
	return n > 0 && !slices.Contains(clauses, text[:n])
}

// OpensCode reports whether a memo reads as a program or a journal command with a parenthesis or a
// quote too many or too few, in whose comment or string the Mark stands. Ordinary prose does not,
// such as `(1) 27" monitor` or `(Invoice 12; May`.
func OpensCode(memo string) bool {
	var s Scanned
	memo = SkipBlanks(memo)
	if verb := Verb(memo); verb != "" && beginsClause(SkipBlanks(memo[len(verb):])) {
		s = Scan(memo, inJournal)
	} else if !beginsProgram(memo) {
		return false
	} else if s = Scan(memo, InProgram); s.Loose {
		return false
	}
	return s.Quoted || s.Comment && !Scan(memo, inProse).Closed()
}

// beginsClause reports whether a text begins as what follows the verb of a journal command.
func beginsClause(text string) bool {
	end := strings.IndexAny(text, blanks+`"{(`)
	return end == 0 && text[0] != '(' || end > 0 && slices.Contains(clauses, text[:end])
}

// beginsProgram reports whether a text begins with a comment, or with a parenthesis that no capital
// or digit follows.
func beginsProgram(text string) bool {
	if len(text) > 1 && text[0] == '(' {
		return (text[1] < 'A' || text[1] > 'Z') && (text[1] < '0' || text[1] > '9')
	}
	return strings.HasPrefix(text, ";")
}
