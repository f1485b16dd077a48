package syntax

import (
	"math"
	"slices"
	"strings"
)

// The values for the argument comments of Scan: the depth of parentheses from which a semicolon
// begins a comment. In a program it always does, and in prose never.
const (
	InProgram = math.MinInt
	inJournal = 1
	inProse   = math.MaxInt
)

// Scanned describes the parentheses, string and comment that are open at the end of a text.
type Scanned struct {
	Depth           int
	Quoted, Comment bool
	// Loose reports a word or a string outside all parentheses.
	Loose bool
}

// Closed reports whether all parentheses and strings are closed.
func (s Scanned) Closed() bool { return s.Depth == 0 && !s.Quoted }

// Scan reports what is open at the end of a text. A semicolon begins a comment if the depth of
// parentheses there is at least comments.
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

// clauses lists the usual words after the verb of a journal command. A quote or a brace can follow
// the verb too.
var clauses = strings.Fields("id ref date memo tag nonce debit credit run key expect pending")

// skipForce returns the text after a verb without its leading blanks, and without the clause
// "force". That word has no argument, so only what follows it tells a command from prose.
func skipForce(text string) string {
	text = SkipBlanks(text)
	if rest, found := strings.CutPrefix(text, "force"); found && rest != "" && IsBlank(rest[0]) {
		return SkipBlanks(rest)
	}
	return text
}

// OpensCode reports whether a memo looks like the beginning of a program or a journal command, and
// ends inside a string or a comment of that code. The Mark after it could then be part of that
// string or comment. Ordinary prose, such as `(1) 27" monitor` or `(Invoice 12; May`, does not look
// like that.
func OpensCode(memo string) bool {
	var s Scanned
	memo = SkipBlanks(memo)
	if verb := Verb(memo); verb != "" && beginsClause(skipForce(memo[len(verb):])) {
		s = Scan(memo, inJournal)
	} else if !beginsProgram(memo) {
		return false
	} else if s = Scan(memo, InProgram); s.Loose {
		return false
	}
	// A semicolon also occurs in prose. It counts as a comment only if the memo would still be
	// unbalanced if it were none.
	return s.Quoted || s.Comment && !Scan(memo, inProse).Closed()
}

// beginsClause reports whether a text begins like the part of a journal command after its verb.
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
