package jsons

import (
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"juno/internal/sql/types"
)

// A backslash and one of escapeLetters stand for the byte at the same place in escapedBytes.
const (
	escapeLetters = `"\bfnrt/`
	escapedBytes  = "\"\\\b\f\n\r\t/"
)

// unquote returns the content of a string whose syntax is valid.
func unquote(raw string) (string, error) {
	s := raw[1 : len(raw)-1]
	var b []byte
	for {
		before, after, found := strings.Cut(s, `\`)
		if !found && b == nil {
			return s, nil
		}
		if b = append(b, before...); !found {
			return string(b), nil
		}
		if i := strings.IndexByte(escapeLetters, after[0]); i >= 0 {
			b, s = append(b, escapedBytes[i]), after[1:]
			continue
		}
		r, rest := codeUnit(after[1:])
		if utf16.IsSurrogate(r) {
			var low rune
			if strings.HasPrefix(rest, `\u`) {
				low, rest = codeUnit(rest[2:])
			}
			if r = utf16.DecodeRune(r, low); r == utf8.RuneError {
				return "", types.Errorf("22P02",
					"invalid input syntax for type json: a Unicode surrogate is not part of a pair")
			}
		}
		if r == 0 {
			return "", types.Errorf("22P05",
				`unsupported Unicode escape sequence: \u0000 cannot be converted to text`)
		}
		b, s = utf8.AppendRune(b, r), rest
	}
}

// codeUnit reads the four hexadecimal digits of a \u escape.
func codeUnit(s string) (r rune, rest string) {
	n, _ := strconv.ParseUint(s[:4], 16, 16)
	return rune(n), s[4:]
}

// content returns a string without its quotes and escapes, which the parser has checked, or the
// text of any other value.
func (n node) content() string {
	if n.kind() != kindString {
		return n.raw
	}
	s, _ := unquote(n.raw)
	return s
}

// as returns a node as a SQL value of the type t, which is json, jsonb or text. As text, a string
// loses its quotes and escapes, and JSON's null is SQL's NULL.
func (n node) as(t types.Type) types.Value {
	switch {
	case t != types.Text:
		return types.Str(n.raw)
	case n.kind() == kindNull:
		return types.Value{}
	}
	return types.Str(n.content())
}
