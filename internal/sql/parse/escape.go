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
	case 'u':
		l.writeRune(b, 4)
	case 'U':
		l.writeRune(b, 8)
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

// writeRune reads the n digits of a character, and those of a second half of it.
func (l *Lexer) writeRune(b *strings.Builder, n int) {
	start := l.pos
	r := rune(l.digits(16, n))
	if utf16.IsSurrogate(r) && l.at(0) == '\\' && l.at(1)|0x20 == 'u' {
		l.pos += 2
		r = utf16.DecodeRune(r, rune(l.digits(16, n)))
	}
	if l.pos < start+n || !utf8.ValidRune(r) {
		l.fail(start, "malformed Unicode escape")
		return
	}
	b.WriteRune(r)
}

// unicode reads U&'text' or U&"name", whose escapes are \0041 and \+000041.
func (l *Lexer) unicode() (Kind, string) {
	start := l.pos
	l.pos += 2
	kind, quote := TokenString, l.at(0)
	if quote == '"' {
		kind = TokenQuoted
	}
	raw := l.quoted(quote)
	var b strings.Builder
	inner := Lexer{text: raw}
	for inner.pos < len(raw) {
		switch {
		case inner.at(0) != '\\':
			b.WriteByte(raw[inner.pos])
			inner.pos++
		case inner.at(1) == '\\':
			b.WriteByte('\\')
			inner.pos += 2
		case inner.at(1) == '+':
			inner.pos += 2
			inner.writeRune(&b, 6)
		default:
			inner.pos++
			inner.writeRune(&b, 4)
		}
	}
	if inner.fault != "" {
		l.fail(start, inner.fault)
	}
	return kind, b.String()
}
