package hoplite

import (
	"strings"
	"unicode/utf8"
)

// controls holds the names of control characters in escapes, from \NUL to \DEL. The position of a
// name is its code, except for DEL. If one name is a prefix of another (SO and SOH), the longer one
// wins.
var controls = []string{
	"NUL", "SOH", "STX", "ETX", "EOT", "ENQ", "ACK", "BEL", "BS", "HT", "LF", "VT", "FF", "CR",
	"SO",
	"SI", "DLE", "DC1", "DC2", "DC3", "DC4", "NAK", "SYN", "ETB", "CAN", "EM", "SUB", "ESC", "FS",
	"GS", "RS", "US", "SP", "DEL",
}

// quoted reads a text in double quotes, with the escapes of Haskell: \n and its like, \65, \x41,
// \o101, \DEL, \^A, \& for nothing, and blanks between two backslashes for nothing.
func (r *reader) quoted() (string, bool) {
	var b strings.Builder
	for r.at++; r.at < len(r.text); {
		switch c := r.text[r.at]; c {
		case '"':
			r.at++
			return b.String(), true
		case '\\':
			r.at++
			if !r.escape(&b) {
				return "", false
			}
		default:
			if c < 0x20 {
				return "", false
			}
			b.WriteByte(c)
			r.at++
		}
	}
	return "", false
}

// escape reads what follows a backslash.
func (r *reader) escape(b *strings.Builder) bool {
	rest := r.text[r.at:]
	if rest == "" {
		return false
	}
	if i := strings.IndexByte(`abfnrtv\"'`, rest[0]); i >= 0 {
		b.WriteByte("\a\b\f\n\r\t\v\\\"'"[i])
		r.at++
		return true
	}
	switch c := rest[0]; {
	case c == '&':
		r.at++
		return true
	case strings.IndexByte(blanks, c) >= 0:
		r.blanks()
		if r.at == len(r.text) || r.text[r.at] != '\\' {
			return false
		}
		r.at++
		return true
	case c == '^' && len(rest) > 1 && '@' <= rest[1] && rest[1] <= '_':
		b.WriteByte(rest[1] - '@')
		r.at += 2
		return true
	case c == 'x' || c == 'X':
		r.at++
		return r.character(b, 16)
	case c == 'o' || c == 'O':
		r.at++
		return r.character(b, 8)
	case '0' <= c && c <= '9':
		return r.character(b, 10)
	}
	longest := -1
	for i, name := range controls {
		if strings.HasPrefix(rest, name) && (longest < 0 || len(name) > len(controls[longest])) {
			longest = i
		}
	}
	if longest < 0 {
		return false
	}
	code := byte(longest)
	if controls[longest] == "DEL" {
		code = 0x7f
	}
	b.WriteByte(code)
	r.at += len(controls[longest])
	return true
}

// character reads the code point of a numeric escape in the given base, and writes the character.
func (r *reader) character(b *strings.Builder, base int) bool {
	n, start := 0, r.at
	for r.at < len(r.text) && digit(r.text[r.at]) < base {
		n = min(n*base+digit(r.text[r.at]), utf8.MaxRune+1)
		r.at++
	}
	if r.at == start || n > utf8.MaxRune {
		return false
	}
	b.WriteRune(rune(n))
	return true
}
