package parse

import (
	"strconv"
	"strings"

	"juno/internal/command/syntax"
	"juno/internal/sql/types"
)

// Kind says what a token is.
type Kind uint8

// The kinds of tokens.
const (
	TokenEnd      Kind = iota // end of the text
	TokenWord                 // a bare word, in lower case
	TokenQuoted               // "name"; with SQLiteTokens also [name] and `name`
	TokenString               // 'text', E'text', $tag$text$tag$
	TokenBytes                // X'00ff' and B'01': Text is what stands in quotes
	TokenInteger              // 12
	TokenDecimal              // 12.5, 1e3
	TokenParam                // as written: $1; with SQLiteTokens also ?, ?1, :name, @name, $name
	TokenOperator             // +, ||, ~*, ::
	TokenSymbol               // ( ) [ ] , ; : .
	TokenCommand              // a whole journal command after CALL, without comments
	TokenPiece                // a part of a journal command with values, as it is written
)

// Token is one word of a statement, text[Start:End].
type Token struct {
	Kind       Kind
	close      int32 // for an opening parenthesis, the index of the closing token
	Start, End int
	Text       string // word in lower case, name or text without quotes, operator
}

// Is reports whether the token is of a kind and has a text.
func (t Token) Is(kind Kind, text string) bool { return t.Kind == kind && t.Text == text }

// Lexer cuts a text into tokens and skips white space and comments. It follows PostgreSQL or
// SQLite, so that client and server agree where a string or a comment ends. It reads on after an
// error.
type Lexer struct {
	text   string
	pos    int
	sqlite bool
	last   Token
	// openComment is one more than the offset of a /* that has no */, or 0 if there is none.
	openComment int
	// lastComment is one more than the offset of the last /*, or 0 if there was none.
	lastComment int
	// fault is the message of the first error, hint its hint, and faultAt its offset.
	fault, hint string
	faultAt     int
	// signs and signsEnd describe the current run of operator bytes, which ends at signsEnd. Its
	// first operator ends at signs, and each byte from there on is a + or a - of its own. See
	// operators.
	signs, signsEnd int
	// brackets counts the open square brackets of subscripts and arrays, with SQLiteTokens.
	brackets int
	// call tracks whether the statement begins with [EXPLAIN] CALL, after which a journal command
	// may follow.
	call    syntax.Call
	journal commandState
	// calls is set from CALL to the end of the statement. It allows the further characters that the
	// names of contracts' functions have, as in open-fund! and payable?.
	calls bool
}

// NewLexer returns a lexer for text[start:].
func NewLexer(text string, start int, profile *types.Profile) *Lexer {
	return &Lexer{text: text, pos: start, sqlite: profile.SQLiteTokens}
}

// IsCallByte reports whether c can be in the name of a contract's function.
func IsCallByte(c byte) bool {
	return isWordByte(c) || c == '-' || c == '!' || c == '?' || c == '>'
}

func isSpace(c byte) bool {
	return c == ' ' || c == '\t' || c == '\n' || c == '\r' || c == '\f' || c == '\v'
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

func isHexDigit(c byte) bool {
	return isDigit(c) || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F')
}

func isWordStart(c byte) bool {
	return c == '_' || c >= 0x80 || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')
}

func isWordByte(c byte) bool { return isWordStart(c) || isDigit(c) || c == '$' }

const operatorBytes = "+-*/<>=~!@#%^&|`?"

func isOperatorByte(c byte) bool { return c != 0 && strings.IndexByte(operatorBytes, c) >= 0 }

// at returns the byte n places ahead, 0 past the end.
func (l *Lexer) at(n int) byte {
	if l.pos+n < len(l.text) {
		return l.text[l.pos+n]
	}
	return 0
}

func (l *Lexer) fail(at int, message string) {
	if l.fault == "" {
		l.fault, l.faultAt = message, at
	}
}

func (l *Lexer) failWith(at int, hint, message string) {
	if l.fault == "" {
		l.hint = hint
	}
	l.fail(at, message)
}

// skipSpace moves past white space and comments. It reports whether a line ended.
func (l *Lexer) skipSpace() (newline bool) {
	for l.pos < len(l.text) {
		switch {
		case isSpace(l.at(0)):
			newline = newline || l.at(0) == '\n' || l.at(0) == '\r'
			l.pos++
		case l.at(0) == '-' && l.at(1) == '-':
			for l.pos < len(l.text) && l.at(0) != '\n' && (l.sqlite || l.at(0) != '\r') {
				l.pos++
			}
		case l.at(0) == '/' && l.at(1) == '*':
			l.comment()
		default:
			return newline
		}
	}
	return newline
}

// comment moves past /* … */. PostgreSQL's comments nest, and SQLite's do not.
func (l *Lexer) comment() {
	start, depth := l.pos, 0
	l.lastComment = start + 1
	for l.pos < len(l.text) {
		switch {
		case l.at(0) == '/' && l.at(1) == '*' && (depth == 0 || !l.sqlite):
			depth++
			l.pos += 2
		case l.at(0) == '*' && l.at(1) == '/':
			depth--
			l.pos += 2
		default:
			l.pos++
		}
		if depth == 0 {
			return
		}
	}
	// The error points at the start of the comment in PostgreSQL, and with SQLiteTokens at the end
	// of the text.
	if l.openComment = start + 1; l.sqlite {
		start = len(l.text)
	}
	l.failWith(start, "close it with */", "comment without end")
}

// Next returns the next token.
func (l *Lexer) Next() Token {
	l.skipSpace()
	t := Token{Start: l.pos}
	switch {
	// At the end of the text, t stays a TokenEnd. Otherwise the first reader that accepts fills it.
	case l.pos >= len(l.text), l.command(&t), l.sqlite && l.sqliteToken(&t):
	default:
		l.token(&t)
	}
	t.End = l.pos
	l.call.Next(l.text[t.Start:t.End])
	l.calls = l.calls || l.call.Expected()
	if t.Is(TokenSymbol, ";") {
		l.calls, l.brackets = false, 0
	}
	l.last = t
	return t
}

// token reads one of PostgreSQL's tokens.
func (l *Lexer) token(t *Token) {
	c := l.at(0)
	// prefixed says that c may be the prefix of a string, as in E'…', N'…', X'…' or B'…'. With
	// SQLiteTokens only E'…' is read here.
	prefixed := l.at(1) == '\'' && (!l.sqlite || c|0x20 == 'e')
	switch {
	case c == '\'':
		t.Kind, t.Text = TokenString, l.strings(false)
	case c == '"':
		if t.Kind, t.Text = TokenQuoted, l.quoted('"'); t.Text == "" && !l.sqlite && !l.calls {
			l.fail(t.Start, "zero-length delimited identifier")
		}
	case prefixed && (c|0x20 == 'e' || c|0x20 == 'n'):
		l.pos++
		t.Kind, t.Text = TokenString, l.strings(c|0x20 == 'e')
	case prefixed && (c|0x20 == 'x' || c|0x20 == 'b'):
		l.pos++
		t.Kind, t.Text = TokenBytes, l.strings(false)
	case c|0x20 == 'u' && l.at(1) == '&' && (l.at(2) == '\'' || l.at(2) == '"') && !l.sqlite:
		t.Kind, t.Text = l.unicode()
	case isWordStart(c):
		for isWordByte(l.at(0)) || l.calls && IsCallByte(l.at(0)) {
			l.pos++
		}
		t.Kind, t.Text = TokenWord, Lower(l.text[t.Start:l.pos])
	case isDigit(c) || c == '.' && isDigit(l.at(1)):
		t.Kind, t.Text = l.number()
	case c == '$':
		t.Kind, t.Text = l.dollar()
	case isOperatorByte(c) || c == ':' && (l.at(1) == ':' || l.at(1) == '='):
		t.Kind, t.Text = TokenOperator, l.operator()
	default:
		l.pos++
		t.Kind, t.Text = TokenSymbol, l.text[t.Start:l.pos]
		if strings.IndexByte("()[],;:.", c) < 0 {
			l.unexpected(t)
		}
	}
}

func (l *Lexer) unexpected(t *Token) {
	l.fail(t.Start, "unexpected character "+strconv.Quote(l.text[t.Start:l.pos]))
}

// Lower folds a word as PostgreSQL does in a UTF-8 database: letters of ASCII only.
func Lower(s string) string {
	for i := range len(s) {
		if s[i] >= 'A' && s[i] <= 'Z' {
			b := []byte(s)
			for j := i; j < len(b); j++ {
				if b[j] >= 'A' && b[j] <= 'Z' {
					b[j] |= 0x20
				}
			}
			return string(b)
		}
	}
	return s
}

// quoted moves past a quoted text and returns it; the quote doubled stands for itself.
func (l *Lexer) quoted(quote byte) string {
	start := l.pos
	l.pos++
	from, doubled := l.pos, false
	for ; l.pos < len(l.text); l.pos++ {
		if l.text[l.pos] != quote {
			continue
		}
		if l.at(1) != quote {
			s := l.text[from:l.pos]
			l.pos++
			if doubled {
				s = strings.ReplaceAll(s, string([]byte{quote, quote}), string([]byte{quote}))
			}
			return s
		}
		doubled = true
		l.pos++
	}
	l.failWith(start, "close it with the same quote", "quoted text without end")
	return ""
}

// strings reads a string in single quotes, with backslash escapes if escapes is set. In PostgreSQL,
// strings that only white space with a line break separates are one string, unless a /* … */ stands
// between them. They stay separate with SQLiteTokens, and as the values of a journal command.
func (l *Lexer) strings(escapes bool) string {
	read := func() string {
		if escapes {
			return l.escaped()
		}
		return l.quoted('\'')
	}
	parts := []string{read()}
	for {
		after := l.pos
		adjacent := l.journal.open && l.journal.parens == 0 // values follow each other there
		if l.sqlite || adjacent || !l.skipSpace() || l.at(0) != '\'' || l.lastComment > after {
			l.pos = after
			return strings.Join(parts, "")
		}
		parts = append(parts, read())
	}
}

// number moves past a number.
func (l *Lexer) number() (Kind, string) {
	start, kind := l.pos, TokenInteger
	digits := func() {
		for isDigit(l.at(0)) || l.at(0) == '_' && isDigit(l.at(1)) {
			l.pos++
		}
	}
	digits()
	if l.at(0) == '.' && (l.sqlite || l.at(1) != '.') {
		kind = TokenDecimal
		if l.pos++; l.sqlite || l.at(0) != '_' {
			digits()
		}
	}
	if l.at(0)|0x20 == 'e' {
		sign := 1
		if l.at(1) == '+' || l.at(1) == '-' {
			sign = 2
		}
		if isDigit(l.at(sign)) {
			kind = TokenDecimal
			l.pos += sign
			digits()
		}
	}
	text := strings.ReplaceAll(l.text[start:l.pos], "_", "")
	l.numberEnd(start)
	return kind, text
}

// numberEnd refuses a number that runs into a word, such as 12abc.
func (l *Lexer) numberEnd(start int) {
	end := l.pos
	for isWordByte(l.at(0)) {
		l.pos++
	}
	if l.pos > end {
		l.fail(start, "malformed number "+strconv.Quote(cut(l.text[start:l.pos])))
	}
}

// dollar reads $1, or a text in dollar quotes.
func (l *Lexer) dollar() (Kind, string) {
	start := l.pos
	l.pos++
	if isDigit(l.at(0)) {
		for isDigit(l.at(0)) {
			l.pos++
		}
		if isWordByte(l.at(0)) {
			l.fail(start, "a parameter runs into a word")
		}
		return TokenParam, l.text[start:l.pos]
	}
	for isWordByte(l.at(0)) && l.at(0) != '$' {
		l.pos++
	}
	if l.at(0) != '$' {
		l.fail(start, "a parameter is $1, $2 and so on")
		return TokenParam, l.text[start:l.pos]
	}
	l.pos++
	tag := l.text[start:l.pos]
	n := strings.Index(l.text[l.pos:], tag)
	if n < 0 {
		l.pos = len(l.text)
		l.fail(start, "text in dollar quotes without end")
		return TokenString, ""
	}
	text := l.text[l.pos : l.pos+n]
	l.pos += n + len(tag)
	return TokenString, text
}

// operator reads the longest operator, as PostgreSQL does. It cannot contain the start of a
// comment. An operator of several bytes can end in + or - only if it contains one of ~!@#%^&|`?.
func (l *Lexer) operator() string {
	if l.at(0) == ':' {
		l.pos += 2
		return l.text[l.pos-2 : l.pos]
	}
	start := l.pos
	if start >= l.signsEnd {
		l.operators()
	}
	l.pos = max(start+1, l.signs)
	return l.text[start:l.pos]
}

// operators examines the run of operator bytes that begins here. If it contains one of the bytes
// ~!@#%^&|`?, the run is one operator. Otherwise one operator ends at the last byte that is not +
// or -, and each + or - after that is an operator of its own. The run is examined only once,
// because it may be a million bytes long.
func (l *Lexer) operators() {
	end, other := l.pos, false
	l.signs = l.pos
	for ; end < len(l.text) && isOperatorByte(l.text[end]); end++ {
		rest := l.text[end:]
		if strings.HasPrefix(rest, "--") || strings.HasPrefix(rest, "/*") {
			break
		}
		other = other || strings.IndexByte("~!@#%^&|`?", l.text[end]) >= 0
		if l.text[end] != '+' && l.text[end] != '-' {
			l.signs = end + 1
		}
	}
	l.signsEnd = end
	if other {
		l.signs = end
	}
}
