package journal

import "fmt"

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
