package parse

import (
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// escaped reads E'text' from its quote on.
func (l *Lexer) escaped() string {
	start := l.pos
	l.pos++
	var b strings.Builder
	for l.pos < len(l.text) {
		switch c := l.text[l.pos]; {
		case c == '\'' && l.at(1) == '\'':
			b.WriteByte('\'')
			l.pos += 2
		case c == '\'':
			l.pos++
			if s := b.String(); utf8.ValidString(s) && strings.IndexByte(s, 0) < 0 {
				return s
			}
			l.fail(start, "the escapes of the text make no UTF-8")
			return ""
		case c == '\\' && l.pos+1 < len(l.text):
			l.pos++
			l.escape(&b)
		default:
			b.WriteByte(c)
			l.pos++
		}
	}
	l.fail(start, "quoted text without end")
	return ""
}

// escape reads what follows a backslash.
func (l *Lexer) escape(b *strings.Builder) {
	c := l.text[l.pos]
	l.pos++
	switch c {
	case 'b':
		b.WriteByte('\b')
	case 'f':
		b.WriteByte('\f')
	case 'n':
		b.WriteByte('\n')
	case 'r':
		b.WriteByte('\r')
	case 't':
		b.WriteByte('\t')
	case 'u', 'U':
		l.pos -= 2
		l.writeRune(b, l.prefixedCode)
	case 'x':
		if !isHexDigit(l.at(0)) {
			b.WriteByte(c)
			return
		}
		b.WriteByte(byte(l.digits(16, 2)))
	case '0', '1', '2', '3', '4', '5', '6', '7':
		l.pos--
		b.WriteByte(byte(l.digits(8, 3)))
	default:
		b.WriteByte(c)
	}
}

// digits reads at most n digits.
func (l *Lexer) digits(base, n int) (value int) {
	for ; n > 0; n-- {
		c := l.at(0)
		if !isHexDigit(c) || base == 8 && c > '7' {
			break
		}
		digit := int(c - '0')
		if c > '9' {
			digit = int(c|0x20-'a') + 10
		}
		value = value*base + digit
		l.pos++
	}
	return value
}

// code reads a number of n hexadecimal digits, and returns -1 if there are fewer.
func (l *Lexer) code(n int) rune {
	start := l.pos
	if r := rune(l.digits(16, n)); l.pos == start+n {
		return r
	}
	return -1
}

// prefixedCode reads \u0041 or \U00000041, and returns -1 for anything else.
func (l *Lexer) prefixedCode() rune {
	if l.at(0) != '\\' || l.at(1)|0x20 != 'u' {
		return -1
	}
	if l.pos += 2; l.text[l.pos-1] == 'u' {
		return l.code(4)
	}
	return l.code(8)
}

// writeRune reads the escape of one character, or the two escapes of a surrogate pair.
func (l *Lexer) writeRune(b *strings.Builder, code func() rune) {
	start := l.pos
	r := code()
	if utf16.IsSurrogate(r) {
		if r = utf16.DecodeRune(r, code()); r == utf8.RuneError {
			r = -1
		}
	}
	if r == 0 || !utf8.ValidRune(r) {
		l.fail(start, "malformed Unicode escape")
		return
	}
	b.WriteRune(r)
}

// unicode reads U&'text' or U&"name", whose escapes are \0041 and \+000041. A UESCAPE clause after
// it can replace the backslash, so the text is read first, and then decoded by a second lexer.
func (l *Lexer) unicode() (Kind, string) {
	start := l.pos
	l.pos += 2
	kind, inner := TokenString, Lexer{}
	if l.at(0) == '"' {
		kind, inner.text = TokenQuoted, l.quoted('"')
	} else {
		inner.text = l.strings(false)
	}
	escape := l.escapeCharacter()
	code := func() rune {
		if inner.at(0) != escape {
			return -1
		}
		if inner.pos++; inner.at(0) != '+' {
			return inner.code(4)
		}
		inner.pos++
		return inner.code(6)
	}
	var b strings.Builder
	for inner.pos < len(inner.text) {
		switch c := inner.at(0); {
		case c != escape:
			b.WriteByte(c)
			inner.pos++
		case inner.at(1) == escape:
			b.WriteByte(c)
			inner.pos += 2
		default:
			inner.writeRune(&b, code)
		}
	}
	if inner.fault != "" {
		l.fail(start, inner.fault)
	}
	return kind, b.String()
}

// escapeCharacter reads UESCAPE 'c' if it is next. The default is the backslash.
func (l *Lexer) escapeCharacter() byte {
	const word = "uescape"
	start := l.pos
	l.skipSpace()
	if end := l.pos + len(word); end > len(l.text) || Lower(l.text[l.pos:end]) != word ||
		isWordByte(l.at(len(word))) {
		l.pos = start
		return '\\'
	}
	l.pos += len(word)
	if l.skipSpace(); l.at(0) == '\'' {
		s := l.strings(false)
		if len(s) == 1 && !isHexDigit(s[0]) && !isSpace(s[0]) && !strings.Contains("+'\"\x00", s) {
			return s[0]
		}
	}
	l.fail(start, "invalid Unicode escape character")
	return '\\'
}
