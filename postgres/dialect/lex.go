package dialect

import (
	"strings"

	"juno"
	"juno/internal/syntax"
)

// tokenKind says what a token is. The lexer follows that of PostgreSQL, so that client and server
// agree where a string or a comment ends.
type tokenKind uint8

const (
	tokenEnd      tokenKind = iota // end of the text
	tokenWord                      // a bare word, in lower case
	tokenQuoted                    // "name"
	tokenString                    // 'text', E'text', $tag$text$tag$
	tokenBytes                     // X'00ff' and B'01': text is what stands in quotes
	tokenInteger                   // 12
	tokenDecimal                   // 12.5, 1e3
	tokenParam                     // $1
	tokenOperator                  // +, ||, ~*, ::
	tokenSymbol                    // ( ) [ ] , ; : .
	tokenCommand                   // a whole journal command after CALL, without comments
)

// token is one word of a statement, client[start:end].
type token struct {
	kind       tokenKind
	start, end int
	text       string // word in lower case, name or text without quotes, operator
}

// lexer cuts a text into tokens and skips white space and comments.
type lexer struct {
	text string
	pos  int
	// openComment is set once a /* … was seen without its */.
	openComment bool
	// open is set when a string, a name or a dollar quote had no end.
	open bool
	// fault is the first error, and where.
	fault   string
	faultAt int
	// Up to signsEnd there are operators, and from signs on each is a + or a -. See operators.
	signs, signsEnd int
	call            syntax.Call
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
func (l *lexer) at(n int) byte {
	if l.pos+n < len(l.text) {
		return l.text[l.pos+n]
	}
	return 0
}

func (l *lexer) fail(at int, message string) {
	if l.fault == "" {
		l.fault, l.faultAt = message, at
	}
}

// skipSpace moves past white space and comments, which nest. It reports whether a line ended.
func (l *lexer) skipSpace() (newline bool) {
	for l.pos < len(l.text) {
		switch {
		case isSpace(l.at(0)):
			newline = newline || l.at(0) == '\n' || l.at(0) == '\r'
			l.pos++
		case l.at(0) == '-' && l.at(1) == '-':
			for l.pos < len(l.text) && l.at(0) != '\n' && l.at(0) != '\r' {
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

// comment moves past /* … */ with the comments inside.
func (l *lexer) comment() {
	start, depth := l.pos, 0
	for l.pos < len(l.text) {
		switch {
		case l.at(0) == '/' && l.at(1) == '*':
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
	l.openComment = true
	l.fail(start, "comment without end")
}

// next returns the next token.
func (l *lexer) next() token {
	l.skipSpace()
	t := token{start: l.pos}
	c := l.at(0)
	switch {
	case l.pos >= len(l.text):
		t.start = len(l.text)
	case l.command(&t):
	case c == '\'':
		t.kind, t.text = tokenString, l.strings(false)
	case c == '"':
		t.kind, t.text = tokenQuoted, l.quoted('"')
	case (c|0x20 == 'e' || c|0x20 == 'n') && l.at(1) == '\'':
		l.pos++
		t.kind, t.text = tokenString, l.strings(c|0x20 == 'e')
	case (c|0x20 == 'x' || c|0x20 == 'b') && l.at(1) == '\'':
		l.pos++
		t.kind, t.text = tokenBytes, l.strings(false)
		if c|0x20 == 'b' {
			l.fail(t.start, "bit strings are not supported")
		}
	case c|0x20 == 'u' && l.at(1) == '&' && (l.at(2) == '\'' || l.at(2) == '"'):
		t.kind, t.text = l.unicode()
	case isWordStart(c):
		for isWordByte(l.at(0)) {
			l.pos++
		}
		t.kind, t.text = tokenWord, lower(l.text[t.start:l.pos])
	case isDigit(c) || c == '.' && isDigit(l.at(1)):
		t.kind, t.text = l.number()
	case c == '$':
		t.kind, t.text = l.dollar()
	case isOperatorByte(c) || c == ':' && (l.at(1) == ':' || l.at(1) == '='):
		t.kind, t.text = tokenOperator, l.operator()
	default:
		l.pos++
		t.kind, t.text = tokenSymbol, l.text[t.start:l.pos]
		if strings.IndexByte("()[],;:.", c) < 0 {
			l.fail(t.start, "unexpected character")
		}
	}
	t.end = l.pos
	l.call.Next(l.text[t.start:t.end])
	return t
}

// command reads a journal command into t, if one comes next. Its quotes are not PostgreSQL's.
func (l *lexer) command(t *token) bool {
	if !l.call.Expected() {
		return false
	}
	c, ok := syntax.Cut(l.text[l.pos:])
	if ok {
		t.kind, t.text = tokenCommand, c.Text
		l.pos += len(c.Text)
	}
	return ok
}

// lower folds a word as PostgreSQL does: letters of ASCII only.
func lower(s string) string {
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
func (l *lexer) quoted(quote byte) string {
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
	l.open = true
	l.fail(start, "quoted text without end")
	return ""
}

// strings reads a string, and those that continue it on lines of their own.
func (l *lexer) strings(escapes bool) string {
	read := func() string {
		if escapes {
			return l.escaped()
		}
		return l.quoted('\'')
	}
	s := read()
	for {
		after := l.pos
		if !l.skipSpace() || l.at(0) != '\'' {
			l.pos = after
			return s
		}
		s += read()
	}
}

// number moves past a number.
func (l *lexer) number() (tokenKind, string) {
	start, kind := l.pos, tokenInteger
	digits := func() {
		for isDigit(l.at(0)) || l.at(0) == '_' && isDigit(l.at(1)) {
			l.pos++
		}
	}
	digits()
	if l.at(0) == '.' && l.at(1) != '.' {
		kind = tokenDecimal
		l.pos++
		digits()
	}
	if l.at(0)|0x20 == 'e' {
		sign := 1
		if l.at(1) == '+' || l.at(1) == '-' {
			sign = 2
		}
		if isDigit(l.at(sign)) {
			kind = tokenDecimal
			l.pos += sign
			digits()
		}
	}
	text := strings.ReplaceAll(l.text[start:l.pos], "_", "")
	if isWordByte(l.at(0)) {
		l.fail(start, "a number runs into a word")
	}
	return kind, text
}

// dollar reads $1, or a text in dollar quotes.
func (l *lexer) dollar() (tokenKind, string) {
	start := l.pos
	l.pos++
	if isDigit(l.at(0)) {
		for isDigit(l.at(0)) {
			l.pos++
		}
		if isWordByte(l.at(0)) {
			l.fail(start, "a parameter runs into a word")
		}
		return tokenParam, l.text[start+1 : l.pos]
	}
	for isWordByte(l.at(0)) && l.at(0) != '$' {
		l.pos++
	}
	if l.at(0) != '$' {
		l.fail(start, "a parameter is $1, $2 and so on")
		return tokenParam, ""
	}
	l.pos++
	tag := l.text[start:l.pos]
	n := strings.Index(l.text[l.pos:], tag)
	if n < 0 {
		l.pos, l.open = len(l.text), true
		l.fail(start, "text in dollar quotes without end")
		return tokenString, ""
	}
	text := l.text[l.pos : l.pos+n]
	l.pos += n + len(tag)
	return tokenString, text
}

// operator reads the longest operator, as PostgreSQL does: no comment begins in it, and + or -
// ends it only behind a byte that no operator of SQL has.
func (l *lexer) operator() string {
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

// operators looks at the bytes of operators that begin here. They are one operator, or, where no
// byte is among them that SQL has no operator with, several: one up to the last byte that is no +
// or -, and each + or - after it. It looks once, because there may be a million of them.
func (l *lexer) operators() {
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

// Split cuts a text at its semicolons. Statements that hold nothing but space and comments are left
// out.
func Split(text string) []juno.Statement {
	var all []juno.Statement
	l := lexer{text: text}
	first, last := -1, -1
	for {
		t := l.next()
		switch {
		case t.kind == tokenEnd:
			if l.openComment && first < 0 {
				first = l.faultAt
			}
			if l.openComment {
				last = len(text)
			}
			if first >= 0 {
				all = append(all, juno.Statement{Text: text[first:last], Offset: first})
			}
			return all
		case t.kind == tokenSymbol && t.text == ";":
			if first >= 0 {
				s := juno.Statement{Text: text[first:last], Offset: first, Complete: true}
				all = append(all, s)
			}
			first = -1
		default:
			if first < 0 {
				first = t.start
			}
			last = t.end
		}
	}
}
