package journal

import (
	"fmt"
	"strconv"
)

// AppendTagsJSON appends tags as a JSON object in their order, or nothing if there are none. It
// escapes only what JSON requires.
func AppendTagsJSON(b []byte, tags []Tag) []byte {
	if len(tags) == 0 {
		return b
	}
	before := byte('{')
	for _, t := range tags {
		b = append(appendJSONText(append(b, before), t.Key), ':')
		b, before = appendJSONText(b, t.Value), ','
	}
	return append(b, '}')
}

// CutTagJSON returns the first tag of what AppendTagsJSON wrote, and the rest, which can be passed
// to CutTagJSON again. ok is false at the end. Key and value are parts of b unless they have an
// escape.
func CutTagJSON(b []byte) (key, value, rest []byte, ok bool) {
	if key, rest, ok = cutJSONText(b); ok {
		value, rest, ok = cutJSONText(rest)
	}
	return key, value, rest, ok
}

// cutJSONText skips one byte, which is a brace, a colon or a comma, and reads the string that
// appendJSONText wrote after it.
func cutJSONText(b []byte) (text, rest []byte, ok bool) {
	const unicodeEscape = len(`\u0000`)
	// start is the first byte that is not copied to text yet. text stays nil until an escape makes
	// a copy necessary.
	start := len(`{"`)
	for i := start; i < len(b); i++ {
		switch {
		case b[i] == '"' && text == nil:
			return b[start:i], b[i+1:], true
		case b[i] == '"':
			return append(text, b[start:i]...), b[i+1:], true
		case b[i] != '\\':
		case i+unicodeEscape <= len(b) && b[i+1] == 'u':
			c, _ := strconv.ParseUint(string(b[i+2:i+unicodeEscape]), 16, 8)
			text = append(append(text, b[start:i]...), byte(c))
			start, i = i+unicodeEscape, i+unicodeEscape-1
		default:
			text = append(text, b[start:i]...)
			start, i = i+1, i+1
		}
	}
	return nil, nil, false
}

func appendJSONText(b []byte, s string) []byte {
	b = append(b, '"')
	for i := range len(s) {
		switch c := s[i]; {
		case c == '"' || c == '\\':
			b = append(b, '\\', c)
		case c < ' ':
			b = fmt.Appendf(b, `\u%04x`, c)
		default:
			b = append(b, c)
		}
	}
	return append(b, '"')
}
