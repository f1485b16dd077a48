package shell

import (
	"strings"

	"juno/internal/command/syntax"
)

// A terminal that does not mark pastes delivers one line at a time. If a line fails in the middle
// of a string, the next lines are that string's text, which a third party may have written. They
// must not run as commands, so the shell discards them until the string ends.

// noteFailed is called with the whole text of a statement that has failed at the prompt. If the
// text ends inside a string, the following lines are discarded.
func (s *session) noteFailed(text string) {
	if !s.assembler.open() && endsInString(text) {
		s.unclosed = text
		s.note("a string is still open: lines are discarded until it is closed, or until Ctrl-C")
	}
}

// discardsRest reports whether input from the prompt continues the open string of a failed
// statement, and so must be discarded. The input that closes the string is discarded too.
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

// endsInString reports whether a text ends inside a string of any of the languages, since the
// language of a failed text may be unclear. A quote directly after a word counts as an apostrophe,
// unless that word is a keyword that takes a value.
func endsInString(text string) bool {
	// The SQL scanner is needed for dollar-quoted strings, such as $$text$$.
	var sql quoteState
	sql.scan(text, syntaxSQL)
	return syntax.EndsInString(text) || strings.HasPrefix(sql.closer, "$")
}
