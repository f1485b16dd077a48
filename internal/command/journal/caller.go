package journal

import (
	"strings"

	"juno"
	"juno/internal/command/syntax"
)

// The caller of a command is the person or program for whom its signer has signed it, such as the
// token "ben" of a gateway that signs as "app". The clause "by" names it:
//
//	Post by "ben" ref "order-17" debit "alice" 5 USD, credit "shop" 5 USD
//
// The clause directly follows the first word of the command, and can be nowhere else. So it can be
// added and removed without parsing the rest, which stays as it was written. It is not part of the
// command's content, and gives no authority.

const callerWord = "by"

// CallerBytesMax is the length of the clause with the longest name that needs no escapes. Whoever
// fills a command with statements leaves that much space, in case a gateway adds the clause.
const CallerBytesMax = len(` by ""`) + juno.NameBytesMax

// caller takes the clause "by", if it comes next. Earlier rules must refuse it with the words that
// they have always had, so it is no clause there.
func (s *scanner) caller(c *Command) {
	if s.rules >= juno.RulesShares && s.takeWord(callerWord) {
		c.Caller = s.name("a caller")
	}
}

// WithCaller returns a command of any language as a journal command that names a caller. A command
// of another language becomes the only statement of a group.
func WithCaller(text, caller string) string {
	if juno.CommandLanguage(text) != juno.LanguageJournal {
		text = groupWord + " { " + Do.String() + " " + Quote(text) + " }"
	}
	return insertCaller(text, caller)
}

// WrapsText reports whether a command is nothing but the group in which WithCaller puts a command
// of another language.
func (c *Command) WrapsText() bool {
	bare := c.Reference == "" && c.Key == "" && c.Nonce == "" && !c.Conditional()
	return bare && len(c.Statements) == 1 && c.Statements[0].Verb == Do &&
		c.Statements[0].Entry.ID == ""
}

// insertCaller adds the clause "by" to a journal command.
func insertCaller(text, caller string) string {
	rest := syntax.SkipBlanks(text)
	at := len(text) - len(rest) + runBefore(rest, endsWord)
	return text[:at] + " " + callerWord + " " + Quote(caller) + text[at:]
}

// CutCaller returns the caller that a journal command names, and the command without that clause.
// The rest of the command need not be valid. Without such a clause, it returns "" and the text.
func CutCaller(text string) (caller, rest string) {
	s, c := scanner{text: text, rules: juno.RulesShares}, Command{}
	s.exactWord()
	before := s.at
	s.caller(&c)
	if c.Caller == "" || s.err != nil {
		return "", text
	}
	// A word may follow the closing quote directly, and must not be joined to the first word.
	if rest = text[s.at:]; rest != "" && !strings.ContainsAny(rest[:1], " \t\r\n\"{") {
		rest = " " + rest
	}
	return c.Caller, text[:before] + rest
}

// CallerOf is CutCaller for a text of any language, and returns only the caller.
func CallerOf(text string) string {
	caller, _ := CutCaller(text)
	if caller != "" && juno.CommandLanguage(text) != juno.LanguageJournal {
		return "" // the text begins with a memo
	}
	return caller
}
