package journal

import (
	"strings"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/command/syntax"
)

// Authority says for whom a client has signed a command, and which of its own rights it has left
// out. A gateway that signs as "app" writes this for its token "desk":
//
//	Post by "desk" plain within "goodwill" ref "g-1" debit "goodwill" 5 USD, credit "ann" 5 USD
//
// The clauses directly follow the first word of the command, in this order, and can be nowhere
// else. So they can be added and removed without parsing the rest, which stays as it was written.
// They are not part of the command's content. None of them gives a right, so any signer may write
// them.
type Authority struct {
	// Caller is the person or program that has asked for the command; optional.
	Caller string
	// Plain makes the command run as if none of its signers were an operator.
	Plain bool
	// Within narrows the sender's scope for this command. Each prefix has its own word "within".
	// With a list, a text that begins with "Post," could extend the list that a gateway inserts.
	Within scope.Scope
}

const callerWord, plainWord, withinWord = "by", "plain", "within"

// Delegated reports whether the client has left out some of its rights, as a gateway does for a
// submit token. Such a command moves money, but has no say in the books: it speaks for no account,
// and changes no control (docs/reference/COMMANDS.md).
func (a Authority) Delegated() bool { return a.Plain || a.Within.Limited() }

// Clauses returns the clauses as they follow the first word, each after a blank.
func (a Authority) Clauses() string {
	b := appendClause(make([]byte, 0, 64), " "+callerWord+" ", a.Caller)
	if a.Plain {
		b = append(b, " "+plainWord...)
	}
	if a.Within.Limited() {
		for _, prefix := range a.Within.Prefixes() {
			b = appendClause(b, " "+withinWord+" ", prefix)
		}
	}
	return string(b)
}

// AuthorityBytes returns the space that a gateway may need for the clauses of a token with a scope,
// if the token's name needs no escapes. Whoever fills a command with statements leaves that space.
func AuthorityBytes(token scope.Scope) int {
	return len(` by ""`) + juno.NameBytesMax + len(Authority{Plain: true, Within: token}.Clauses())
}

// authority takes the clauses that come next. Earlier rules must refuse them with the words that
// they have always had, so they are no clauses there.
func (s *scanner) authority(a *Authority) {
	if s.rules >= juno.RulesShares && s.takeWord(callerWord) {
		a.Caller = s.name("a caller")
	}
	// In the relaxed spelling these words are names, as in "open plain".
	if s.rules < juno.RulesControls || s.relaxed() {
		return
	}
	a.Plain = s.takeWord(plainWord)
	var prefixes []string
	for s.err == nil && s.takeWord(withinWord) {
		prefixes = append(prefixes, s.name("an account prefix"))
	}
	if prefixes == nil || s.err != nil {
		return
	}
	var err error
	if a.Within, err = scope.New(prefixes); err != nil {
		s.fail(juno.CodeName, "%v", err)
	}
}

// WithAuthority returns a command of any language as a journal command with the clauses of a. A
// command of another language becomes the only statement of a group.
func WithAuthority(text string, a Authority) string {
	if juno.CommandLanguage(text) != juno.LanguageJournal {
		text = groupWord + " { " + Do.String() + " " + Quote(text) + " }"
	}
	return InsertClauses(text, a.Clauses())
}

// WrapsText reports whether a command is nothing but the group in which WithAuthority puts a
// command of another language.
func (c *Command) WrapsText() bool {
	bare := c.Reference == "" && c.Key == "" && c.Nonce == "" && !c.Conditional()
	return bare && len(c.Statements) == 1 && c.Statements[0].Verb == Do &&
		c.Statements[0].Entry.ID == ""
}

// InsertClauses adds the result of Authority.Clauses to a journal command.
func InsertClauses(text, clauses string) string {
	rest := syntax.SkipBlanks(text)
	at := len(text) - len(rest) + runBefore(rest, endsWord)
	return text[:at] + clauses + text[at:]
}

// CutAuthority returns the clauses that a journal command has under a rules version, and the
// command without them. The rest of the command need not be valid. If there are no clauses, or they
// are malformed, it returns the zero value and the text.
func CutAuthority(rules uint8, text string) (a Authority, rest string) {
	s := scanner{text: text, rules: rules}
	s.exactWord()
	before := s.at
	s.authority(&a)
	if a == (Authority{}) || s.err != nil {
		return Authority{}, text
	}
	// The scanner has skipped the blanks after the last clause, in search of another.
	rest = text[len(strings.TrimRight(text[:s.at], " \t\r\n")):]
	// A word may follow the closing quote directly, and must not be joined to the first word.
	if rest != "" && !strings.ContainsAny(rest[:1], " \t\r\n\"{") {
		rest = " " + rest
	}
	return a, text[:before] + rest
}

// AuthorityOf returns the clauses that a text of any language has under the newest rules.
func AuthorityOf(text string) Authority {
	a, _ := CutAuthority(juno.RulesVersion(), text)
	if a != (Authority{}) && juno.CommandLanguage(text) != juno.LanguageJournal {
		return Authority{} // the text begins with a memo
	}
	return a
}
