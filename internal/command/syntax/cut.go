package syntax

import (
	"slices"
	"strings"
)

const blanks = " \t\r\n"

var verbs = append([]string{
	"Open", "Post", "Reverse", "SetAccount", "CloseBooks", "SetQuota", "SetScope", "Group",
}, laterVerbs...)

var laterVerbs = []string{"Capture", "Adjust", "Void", "Tag", "Price", "Assert"}

// HasLaterVerb reports whether a text begins with a verb that rules version 4 adds. Earlier rules
// read such a text in another language.
func HasLaterVerb(text string) bool { return slices.Contains(laterVerbs, Verb(SkipBlanks(text))) }

// Verbs returns the words that journal commands begin with. The caller must not change them.
func Verbs() []string { return verbs }

// Verb returns the first word of a text if it is the verb of a journal command, and otherwise "".
func Verb(text string) string {
	for _, verb := range verbs {
		if text == "" || text[0] != verb[0] {
			continue
		}
		rest, found := strings.CutPrefix(text, verb)
		if found && (rest == "" || IsBlank(rest[0]) || rest[0] == '"' || rest[0] == '{') {
			return verb
		}
	}
	return ""
}

// IsBlank reports whether c may stand between the words of a command.
func IsBlank(c byte) bool { return c == ' ' || c == '\t' || c == '\r' || c == '\n' }

// SkipBlanks returns a text without the blanks that it begins with. It runs several times for each
// command, and strings.TrimLeft builds a table each time.
func SkipBlanks(text string) string {
	for text != "" && IsBlank(text[0]) {
		text = text[1:]
	}
	return text
}

// Command is a journal command that stands among other statements.
type Command struct {
	// Text is the command. Its SQL comments are replaced by blanks, so that it has the lines and
	// offsets of the source, and it ends with its last token.
	Text string
	// End is the offset of the semicolon that ends it, or else the length of the source.
	End int
	// Open reports that more must follow: a quote, bracket or comment is not closed, the last token
	// is a comma, or a Post or a Group has no body yet.
	Open bool
}

// Cut returns the journal command that a source begins with. It ends at the first semicolon outside
// quotes, braces and programs. If the source begins with another word, or with a memo that begins
// with such a verb, ok is false.
func Cut(source string) (c Command, ok bool) {
	s := cutter{source: source}
	return s.cut(Verb(source))
}

// cut implements Cut and CutRelaxed. It also reports false if a Mark is inside a quote or a comment
// that is never closed, because the text before the Mark is then taken for a memo.
func (s *cutter) cut(verb string) (c Command, ok bool) {
	if verb == "" {
		return c, false
	}
	source := s.source
	s.bodiless = verb == "Post" || verb == "Group"
	for s.at < len(source) && (source[s.at] != ';' || s.braces > 0 || s.parens > 0) {
		// A Mark outside of quotes and comments ends a memo, so this is no journal command.
		if strings.HasPrefix(source[s.at:], Mark) {
			return c, false
		}
		s.token()
	}
	text := []byte(source[:s.last])
	for _, comment := range s.comments {
		for i := comment[0]; i < min(comment[1], len(text)); i++ {
			if text[i] != '\n' {
				text[i] = ' '
			}
		}
	}
	open := s.unclosed || s.braces > 0 || s.parens > 0 || s.bodiless || source[s.last-1] == ','
	c = Command{Text: string(text), End: s.at, Open: open && s.at == len(source)}
	return c, !s.unclosed || !strings.Contains(c.Text, Mark)
}

// Enclosed returns the length of the quoted text or the form in parentheses that a source begins
// with. One that is not closed takes all of the source.
func Enclosed(source string) (n int, closed bool) {
	s := cutter{source: source}
	for s.token(); s.parens > 0 && s.at < len(source); {
		s.token()
	}
	return s.at, s.parens == 0 && !s.unclosed
}

// cutter walks over the tokens of a command.
type cutter struct {
	source         string
	at, last       int // last is the end of the last token
	braces, parens int
	unclosed       bool // a quote or a comment is not closed
	bodiless       bool // a Post or a Group has no postings, program or brace yet
	relaxed        bool
	comments       [][2]int // the start and end offsets of the SQL comments
}

// token moves past one token, blank or comment.
func (s *cutter) token() {
	rest := s.source[s.at:]
	switch c := rest[0]; {
	case strings.IndexByte(blanks, c) >= 0:
		s.at++
		return
	// SQL comments count only outside of programs, which have their own kind of comment.
	case s.parens == 0 && strings.HasPrefix(rest, "--"):
		s.comment(lineLength(rest, "\r\n"))
		return
	case s.parens == 0 && strings.HasPrefix(rest, "/*"):
		if n := strings.Index(rest[2:], "*/"); n >= 0 {
			s.comment(n + len("/**/"))
			return
		}
		s.at, s.unclosed = len(s.source), true // it stays in the text, which does not parse
	case s.parens > 0 && c == ';':
		s.at += lineLength(rest, "\n")
	case c == '"':
		s.quoted()
	case s.relaxed && s.parens == 0 && c == '\'':
		_, after, closed := CutString(rest)
		s.at, s.unclosed = len(s.source)-len(after), !closed
	case s.relaxed && relaxedWordLength(rest) > 0:
		n := relaxedWordLength(rest)
		s.bodiless = s.bodiless && !beginsBody(strings.ToLower(rest[:n]))
		s.at += n
	case isLetter(c):
		n := 1
		for n < len(rest) && isLetter(rest[n]) {
			n++
		}
		s.bodiless = s.bodiless && !beginsBody(rest[:n])
		s.at += n
	default:
		s.bracket(c)
		s.at++
	}
	s.last = s.at
}

// beginsBody reports whether a word begins the postings or the program of a Post.
func beginsBody(word string) bool { return word == "debit" || word == "credit" || word == "run" }

func (s *cutter) comment(n int) {
	s.comments = append(s.comments, [2]int{s.at, s.at + n})
	s.at += n
}

func (s *cutter) quoted() {
	for s.at++; s.at < len(s.source); s.at++ {
		switch s.source[s.at] {
		case '\\':
			s.at++
		case '"':
			s.at++
			return
		}
	}
	s.at, s.unclosed = len(s.source), true
}

// bracket counts the parentheses, and the braces outside of programs.
func (s *cutter) bracket(c byte) {
	switch {
	case c == '(':
		s.parens++
	case c == ')':
		s.parens = max(s.parens-1, 0)
	case s.parens > 0:
	case c == '{':
		s.braces, s.bodiless = s.braces+1, false
	case c == '}':
		s.braces = max(s.braces-1, 0)
	}
}

// lineLength returns the length of a text up to the first of the bytes in ends.
func lineLength(text, ends string) int {
	if n := strings.IndexAny(text, ends); n >= 0 {
		return n
	}
	return len(text)
}

func isLetter(c byte) bool { return c|0x20 >= 'a' && c|0x20 <= 'z' }

// Call tracks the tokens of SQL for a lexer, which must know where a journal command may appear:
// after CALL or EXPLAIN CALL at the beginning of a statement. The zero Call is at the beginning of
// a statement.
//
// other says that the statement has had a token other than EXPLAIN, and called that the last token
// was such a CALL.
type Call struct{ other, called bool }

// Next takes note of a token, as it is written.
func (c *Call) Next(token string) {
	switch {
	case token == ";":
		*c = Call{}
	case c.other:
		c.called = false
	case strings.EqualFold(token, "CALL"):
		*c = Call{other: true, called: true}
	default:
		c.other = !strings.EqualFold(token, "EXPLAIN")
	}
}

// Expected reports whether a command may come next.
func (c *Call) Expected() bool { return c.called }
