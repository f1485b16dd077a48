package journal

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"juno"
)

// A method of scanner "takes" a piece of syntax: it parses it and advances. Besides the syntax
// below, the scanner has two modes that the ledger never uses. In a [Template], placeholders stand
// for values, and some optional clauses, such as "ref" and "memo", are skipped if their value is
// null (bind.go). The relaxed spelling of the shell has keywords in any case, bare names and single
// quotes (relaxed.go).

// Error is a text that is not a valid command.
type Error struct {
	Code         juno.Code
	Line, Column int // from 1; the column counts characters
	Offset       int // the same place in bytes, from 0
	Cause        string
}

// Error returns the position and the cause.
func (e *Error) Error() string {
	return fmt.Sprintf("line %d, column %d: %s", e.Line, e.Column, e.Cause)
}

// scanner reads the tokens of a command. After the first failure it is at the end of the text, and
// its methods return zero values.
type scanner struct {
	text  string
	at    int
	token int // where the token that was read last begins
	err   *Error
	// anyByte allows the escape of a zero byte.
	anyByte bool
	// rules is the version whose words are allowed.
	rules uint8
	// binding is set for the text of a Template.
	binding *binding
	// relaxedSource is the user's text, in which the comments have not been replaced by blanks. It
	// is not empty if the scanner reads the relaxed spelling. Only Respell sets it.
	relaxedSource string
	// lastAmount and lastNumber cache the amount that was read last, and its text. Most entries
	// have the same amount twice.
	lastAmount juno.Amount
	lastNumber string
}

// fail records a failure at the last token, unless there was one before.
func (s *scanner) fail(code juno.Code, format string, args ...any) {
	if s.err != nil {
		return
	}
	before := s.text[:s.token]
	s.err = &Error{
		Code: code, Offset: s.token, Line: strings.Count(before, "\n") + 1,
		Column: utf8.RuneCountInString(before[strings.LastIndexByte(before, '\n')+1:]) + 1,
		Cause:  fmt.Sprintf(format, args...),
	}
	s.at = len(s.text)
}

// want fails because the last token is not what the syntax needs there.
func (s *scanner) want(what string) {
	found := "the end of the command"
	if rest := s.shown(); rest != "" {
		found = fmt.Sprintf("%.30q", rest)
	}
	s.fail(juno.CodeSyntax, "want %s, found %s", what, found)
}

// peek skips blanks and returns the next byte, 0 at the end.
func (s *scanner) peek() byte {
	for ; s.at < len(s.text); s.at++ {
		if c := s.text[s.at]; c != ' ' && c != '\t' && c != '\r' && c != '\n' {
			s.token = s.at
			return c
		}
	}
	s.token = s.at
	return 0
}

// take skips the byte c if it comes next.
func (s *scanner) take(c byte) bool {
	if s.peek() != c {
		return false
	}
	s.at++
	return true
}

// word takes a keyword. It is exactWord, but in the relaxed spelling it returns lower case.
func (s *scanner) word() string {
	if s.relaxed() {
		return strings.ToLower(s.exactWord())
	}
	return s.exactWord()
}

// spells reports whether word is the given keyword, in any case if the spelling is relaxed.
func (s *scanner) spells(word, keyword string) bool {
	return word == keyword || s.relaxed() && strings.EqualFold(word, keyword)
}

// exactWord takes everything up to a blank or a delimiter; it may be empty.
func (s *scanner) exactWord() string {
	s.peek()
	s.at += runBefore(s.text[s.at:], endsWord)
	return s.text[s.token:s.at]
}

// byteSet says for each byte whether it is a member.
type byteSet [256]bool

var (
	endsWord  = setOf(" \t\r\n\",;({}")
	endsPlain = setOf("\"\\\x00") // inside quotes
)

func setOf(members string) *byteSet {
	var set byteSet
	for i := range len(members) {
		set[members[i]] = true
	}
	return &set
}

// runBefore returns how many bytes a text has before the first of a set.
func runBefore(text string, ends *byteSet) (n int) {
	for n < len(text) && !ends[text[n]] {
		n++
	}
	return n
}

// takeWord skips the word w, which is not empty, if it comes next.
func (s *scanner) takeWord(w string) bool {
	if (s.peek() == w[0] || s.relaxed()) && s.spells(s.exactWord(), w) {
		return true
	}
	s.at = s.token
	return false
}

// quoted takes a text in double quotes, and returns it without its escapes. In the scanner's other
// modes it also takes a placeholder, or a text in single quotes. Here and in the methods below,
// what describes the expected token for an error, as in "a memo".
func (s *scanner) quoted(what string) string {
	if s.atValue() && !s.anyByte { // a Do takes no placeholder: its value would be read as syntax
		return s.distinctValue(AsText)
	}
	if s.atString() {
		return s.singleQuoted(what)
	}
	if !s.take('"') {
		s.want(what + " in double quotes")
		return ""
	}
	var unescaped []byte
	for from := s.at; s.at < len(s.text); {
		switch s.text[s.at] {
		case '"':
			s.at++
			if unescaped == nil {
				return s.text[from : s.at-1]
			}
			return string(unescaped) + s.text[from:s.at-1]
		case '\\':
			unescaped = append(unescaped, s.text[from:s.at]...)
			unescaped = utf8.AppendRune(unescaped, s.escape())
			from = s.at
		case 0:
			s.fail(juno.CodeSyntax, "%s contains a zero byte", what)
		default:
			s.at += runBefore(s.text[s.at:], endsPlain)
		}
	}
	s.fail(juno.CodeSyntax, "%s has no closing quote", what)
	return ""
}

// escape takes a backslash and what it escapes.
func (s *scanner) escape() rune {
	rest := s.text[s.at+1:]
	if rest != "" {
		if i := strings.IndexByte(`"\nrt`, rest[0]); i >= 0 {
			s.at += 2
			return rune("\"\\\n\r\t"[i])
		}
	}
	if body, ok := strings.CutPrefix(rest, "u{"); ok {
		digits, _, closed := strings.Cut(body, "}")
		n, err := strconv.ParseUint(digits, 16, 21)
		if closed && err == nil && (n != 0 || s.anyByte) && utf8.ValidRune(rune(n)) {
			s.at += len(`\u{}`) + len(digits)
			return rune(n)
		}
	}
	s.token = s.at
	s.want(`one of the escapes \" \\ \n \r \t \u{HEX}`)
	return 0
}

// name takes a quoted text that has to be a name.
func (s *scanner) name(what string) string {
	name := s.quotedOrBare(what)
	if len(name) > juno.NameBytesMax {
		s.fail(juno.CodeSize, "%s has %d bytes, at most %d", what, len(name), juno.NameBytesMax)
	} else if err := juno.CheckName(name); err != nil {
		s.fail(juno.CodeSyntax, "%s: %v", what, err)
	}
	return name
}

func (s *scanner) date() Date {
	d, err := ParseDate(s.wordOrValue(AsDate, "2026-01-31"))
	if err != nil {
		s.fail(juno.CodeSyntax, "%v", err)
	}
	return d
}

// count takes a whole number below 2^63.
func (s *scanner) count(what string) uint64 {
	n, err := strconv.ParseUint(s.wordOrValue(AsCount, "1"), 10, 63)
	if err != nil {
		s.want(what)
	}
	return n
}

// amount takes a number and a currency.
func (s *scanner) amount() (juno.Amount, string) {
	word := s.wordOrValue(AsAmount, "1")
	if word == s.lastNumber && word != "" {
		return s.lastAmount, s.currency()
	}
	a, err := juno.ParseAmount(word)
	switch {
	case err == nil:
		s.lastNumber, s.lastAmount = word, a
		return a, s.currency()
	case errors.Is(err, juno.ErrAmountRange):
		s.fail(juno.CodeNumSize, "%v", err)
	case errors.Is(err, juno.ErrDivideByZero):
		s.fail(juno.CodeLiteral, "%v", err)
	default:
		s.want("an amount such as 1200.50 USD")
	}
	return a, ""
}

// currency takes a currency code.
func (s *scanner) currency() string {
	var code string
	switch {
	case s.atValue():
		code = s.distinctValue(AsWord)
	case s.atString():
		code = s.singleQuoted("a currency")
	default:
		code = s.exactWord()
		if s.relaxed() && juno.ValidCurrency(code) && isKeyword(code) {
			s.fail(juno.CodeSyntax, "%s may be a keyword or a currency: write the keyword in "+
				"lower case, or the currency in single quotes", code)
		}
	}
	switch {
	case juno.ValidCurrency(code):
	// The number was cut off at a comma that a digit follows, as in 1,200.
	case code == "" && s.at+1 < len(s.text) && s.text[s.at] == ',' &&
		s.text[s.at+1] >= '0' && s.text[s.at+1] <= '9':
		s.fail(juno.CodeSyntax, "a comma in an amount: write 1200.50 USD, with a decimal point "+
			"and no thousands separator")
	default:
		s.want("a currency code such as USD")
	}
	return code
}

// program takes Hopper forms. It only finds their end; the interpreter reads them.
func (s *scanner) program() string {
	if s.atValue() {
		return s.value(AsProgram, "(f)")
	}
	if s.peek() != '(' {
		s.want("a program in parentheses")
		return ""
	}
	from, to := s.at, s.at
	for s.peek() == '(' {
		s.form()
		to = s.at
	}
	return s.text[from:to]
}

// form skips one form in parentheses.
func (s *scanner) form() {
	depth, quoted, comment := 0, false, false
	for ; s.at < len(s.text); s.at++ {
		switch c := s.text[s.at]; {
		case comment:
			comment = c != '\n'
		case quoted && c == '\\':
			s.at++
		case c == '"':
			quoted = !quoted
		case quoted:
		case c == ';':
			comment = true
		case c == '(':
			depth++
		case c == ')':
			if depth--; depth == 0 {
				s.at++
				return
			}
		}
	}
	s.fail(juno.CodeSyntax, "this parenthesis is not closed")
}
