package journal

import (
	"slices"
	"strings"
	"unicode"

	"juno"
	"juno/internal/command/syntax"
)

// The shell also reads a relaxed spelling, with the habits of SQL:
//
//	POST DEBIT cash 5 USD, CREDIT 'Ann''s' 5 USD MEMO 'rent'
//
// It signs the canonical text, so no ledger sees that spelling, and no rules version covers it.

// keywords are, with the verbs, the words that need quotes to be a name or a currency. Otherwise
// "Post ref pending …" would pay at once because its reference was forgotten.
var keywords = strings.Fields(`amount any batch ceiling cleared credit currencies date debit digest
	do expect floor for force holder id if index keep key kind memo moves nonce none null of on
	owner pending prorata ref run state status then unchanged until version`)

func isKeyword(word string) bool {
	return slices.Contains(keywords, strings.ToLower(word)) || syntax.RelaxedVerb(word) != ""
}

// Respell returns the text to sign for the command that a source begins with: the command itself if
// the ledger reads it, and otherwise the canonical text of its relaxed spelling.
func Respell(source string) (string, *Error) {
	text := source
	if cut, ok := syntax.CutRelaxed(source); ok {
		text = cut.Text
	}
	if _, err := Parse(text); err == nil {
		return text, nil
	}
	c, s := new(Command), scanner{text: text, rules: juno.RulesVersion(), relaxedSource: source}
	s.command(c, nil)
	if s.err != nil {
		return text, s.err
	}
	return c.String(), nil
}

// BeginsRelaxed reports whether a line begins a command in the relaxed spelling.
//
// The difficult case is a line with a juno.CodeMark. In another language, that mark separates a
// memo of arbitrary text from the code, and the memo may begin with a verb:
//
//	post office##CODEtransfer(a->b, 1 USD)
//
// Such a line is no journal command. A line with the mark is one only if the mark is inside one of
// its strings or comments.
func BeginsRelaxed(line string) bool {
	before, _, marked := strings.Cut(line, juno.CodeMark)
	verb := syntax.RelaxedVerb(line)
	if verb == "" || !marked {
		return verb != ""
	}
	if quoted, _ := syntax.MarkIsText(line); quoted {
		return true
	}
	// syntax.MarkIsText misses a mark inside a program's comment, or inside a string that touches a
	// bare name. In those cases, the part before the mark fails to parse, and the error points at
	// the opening of that program or string.
	_, unclosed := Respell(before)
	if unclosed == nil {
		// A complete command before a comment counts only if it has a keyword. Otherwise it may be
		// prose, such as "open invoice -- May".
		command, _, commented := strings.Cut(before, "--")
		return commented && slices.ContainsFunc(strings.Fields(command[len(verb):]), isKeyword)
	}
	// The part before the mark merely ends too early; no string or program is open.
	if unclosed.Offset >= len(before) {
		return false
	}
	// If the mark interrupts a string or a program, the error points at its quote or parenthesis.
	// closer is a text that would close it. The line is then a command if it parses as a whole.
	closer, opens := map[byte]string{'"': `x"`, '(': "\n)"}[before[unclosed.Offset]]
	if _, err := Respell(line); !opens || err == nil {
		return opens
	}
	// The line has a mistake. It still counts as a command if closing the string or the program
	// removes that error, and a keyword precedes it, as in: post memo"a##CODE.
	_, err := Respell(before + closer)
	return (err == nil || err.Offset != unclosed.Offset) &&
		slices.ContainsFunc(strings.Fields(before[len(verb):unclosed.Offset]), isKeyword)
}

// Continues reports whether a line that begins like a command is really more clauses of the
// preceding command. For example, "tag k 'v'" is a clause, and "tag r k 'v'" is a command.
func Continues(command, line string) bool {
	_, joined := Respell(command + "\n" + line)
	switch {
	// The line begins with a verb in its exact spelling. It is a clause only if it fits the
	// preceding command, and by itself has an error before its end.
	case syntax.Verb(line) != "":
		cut, _ := syntax.CutRelaxed(line)
		_, alone := Parse(cut.Text)
		return joined == nil && alone != nil && alone.Offset < len(cut.Text)
	case joined == nil:
		return true
	// The word tag begins both a clause and a command. If the line is no valid command either, it
	// counts as a mistyped clause.
	case syntax.RelaxedVerb(line) == Annotate.String():
		_, alone := Respell(line)
		return alone != nil // a mistake in a clause must keep the command from being sent
	}
	// The line has a mistake. It still continues the command if the parser got past its beginning.
	return joined.Offset > len(command)+1
}

// relaxed reports whether the scanner reads the relaxed spelling.
func (s *scanner) relaxed() bool { return s.relaxedSource != "" }

// atString reports whether a text in single quotes comes next, and is allowed.
func (s *scanner) atString() bool { return s.relaxed() && s.peek() == '\'' }

// singleQuoted takes the string of SQL that comes next.
func (s *scanner) singleQuoted(what string) string {
	text, rest, closed := syntax.CutString(s.text[s.at:])
	s.at = len(s.text) - len(rest)
	switch {
	case !closed:
		s.fail(juno.CodeSyntax, "%s has no closing quote", what)
	case !s.anyByte && strings.Contains(text, "\x00"):
		s.fail(juno.CodeSyntax, "%s contains a zero byte", what)
	}
	return text
}

// quotedOrBare takes a name, which in the relaxed spelling may be a word such as assets:bank.
func (s *scanner) quotedOrBare(what string) string {
	if !s.relaxed() || s.peek() == '"' || s.atString() {
		return s.quoted(what)
	}
	name := s.exactWord()
	after := s.relaxedSource[s.at:] // a--b may be one name, or a name and a comment
	switch {
	case isKeyword(name):
		s.fail(juno.CodeSyntax, "want %s, found the keyword %s; as a name it needs quotes", what,
			name)
	case !isBareName(name), strings.HasPrefix(after, "--"), strings.HasPrefix(after, "/*"):
		s.want(what + " in double quotes")
	}
	return name
}

// isBareName reports whether a word can be a name without quotes. It may have letters, digits and
// underscores, and after its first character also combining marks and any of : . - / @.
func isBareName(word string) bool {
	for i, r := range word {
		inner := unicode.IsMark(r) || strings.ContainsRune(":.-/@", r)
		if !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '_' && (i == 0 || !inner) {
			return false
		}
	}
	return word != ""
}

// postInAnyOrder takes the clauses of a Post, both before and after its postings or program.
func (s *scanner) postInAnyOrder(e *Entry) {
	// pending is the offset of the word pending, for errors.
	pending, hasBody := 0, false
	for s.header(e); !s.ended() || !hasBody; s.header(e) {
		switch {
		case e.Program == "" && s.takeWord("force"):
			s.force(e)
		case e.Program == "" && s.takeWord("pending"):
			s.once("pending", e.Hold != nil)
			pending, e.Hold = s.token, new(Hold)
		case e.Hold != nil && s.holdClause(e.Hold):
		case !hasBody:
			s.body(e)
			hasBody = true
		case e.Program != "":
			s.want("the end of the command")
		default:
			s.want("a comma and the next posting, or a clause such as memo")
		}
	}
	if e.Hold != nil {
		s.checkHold(e, pending)
	}
}
