package shell

import (
	"strings"

	"juno/internal/command/syntax"
)

// A terminal that does not mark pastes delivers one line at a time. If a line fails in the middle
// of a string, the next lines are that string's text, which a third party may have written.

// noteFailed is told of an entry that has failed, with the earlier lines of its statement.
func (s *session) noteFailed(text string) {
	if !s.assembler.open() && endsInString(text) {
		s.unclosed = text
		s.note("a string is still open: lines are discarded until it is closed, or until Ctrl-C")
	}
}

// discardsRest reports whether an entry continues the string of a failed one.
func (s *session) discardsRest(entry string) bool {
	if s.unclosed == "" {
		return false
	}
	s.unclosed += "\n" + entry
	if !endsInString(s.unclosed) {
		s.unclosed = ""
	}
	return true
}

// endsInString knows the strings of all languages, since the text is valid in none.
func endsInString(text string) bool {
	var sql quoteState
	sql.scan(text, syntaxSQL)
	return syntax.EndsInString(text) || strings.HasPrefix(sql.closer, "$")
}
