package exporter

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// escape writes as %XX each byte of the characters that hledger or Ledger would take for syntax, or
// drop. The argument anywhere lists characters to escape wherever they occur, and first lists
// characters to escape only at the start of s. It also escapes control characters, invalid UTF-8,
// and spaces other than a single blank between words. A % is escaped only before two hexadecimal
// digits, so "5% off" stays.
func escape(s, anywhere, first string) string {
	var b strings.Builder
	for i := 0; i < len(s); {
		r, size := utf8.DecodeRuneInString(s[i:])
		next := s[i+size:]
		special := strings.ContainsRune(anywhere, r) || i == 0 && strings.ContainsRune(first, r)
		switch {
		case r == ' ':
			special = special || i == 0 || next == "" || next[0] == ' '
		case r == '%':
			special = special || len(next) >= 2 && isHex(next[0]) && isHex(next[1])
		case unicode.IsControl(r) || unicode.IsSpace(r) || r == utf8.RuneError:
			special = true
		}
		if !special {
			b.WriteString(s[i : i+size])
		}
		for ; special && size > 0; i, size = i+1, size-1 {
			fmt.Fprintf(&b, "%%%02X", s[i])
		}
		i += size
	}
	return b.String()
}

func isHex(c byte) bool { return strings.IndexByte("0123456789abcdefABCDEF", c) >= 0 }

// escapeAccount escapes the name of an account. It keeps the colons, unless one of the segments
// between them is empty.
func escapeAccount(name string) string {
	anywhere := ";"
	if slices.Contains(strings.Split(name, ":"), "") {
		anywhere = ";:"
	}
	// At the start of a posting, these characters mark a virtual or deferred posting, a status or a
	// comment.
	text := escape(name, anywhere, "([<*!#")
	// Ledger reads these words at the start of a posting as directives.
	if word, _, _ := strings.Cut(text, " "); word == "assert" || word == "check" || word == "expr" {
		return escape(name, anywhere, name[:1])
	}
	return text
}

// escapeMemo escapes the text after a transaction's date. A semicolon begins a comment, and at the
// start a parenthesis begins a code, and * or ! is a status.
func escapeMemo(memo string) string { return escape(memo, ";", "(*!") }

// escapeValue escapes the value of a tag, which a comma ends. A bracket can begin a date.
func escapeValue(value string) string { return escape(value, ",[", ":") }

// reservedTags have a meaning in hledger, in Ledger or in this export.
var reservedTags = strings.Fields(
	"date date2 payee uuid value ref log_index actor reverses memo " + callerTag)

// escapeKey escapes the key of a tag. Escaping the first letter of a reserved key takes its meaning
// away.
func escapeKey(key string) string {
	first := ""
	if slices.Contains(reservedTags, strings.ToLower(key)) {
		first = key[:1]
	}
	return escape(key, " ,:[", first)
}
