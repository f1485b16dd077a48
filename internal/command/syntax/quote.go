package syntax

import (
	"strconv"
	"strings"
)

// Mark ends the memo of a command that is not a journal command. It is juno.CodeMark.
const Mark = "##CODE"

// Quote returns a text as journal commands take it: on one line, and without Mark.
func Quote(text string) string { return string(AppendQuoted(make([]byte, 0, 128), text)) }

// AppendQuoted appends what Quote returns. The digests of references depend on these bytes.
func AppendQuoted(b []byte, text string) []byte {
	plain := 0
	for plain < len(text) && !mayEscape[text[plain]] {
		plain++
	}
	b = append(append(b, '"'), text[:plain]...)
	for i := plain; i < len(text); i++ {
		switch c := text[i]; {
		case c == '"' || c == '\\':
			b = append(b, '\\', c)
		case c == '\n':
			b = append(b, `\n`...)
		case c < ' ' || c == '#' && strings.HasPrefix(text[i:], Mark):
			b = append(strconv.AppendUint(append(b, `\u{`...), uint64(c), 16), '}')
		default:
			b = append(b, c)
		}
	}
	return append(b, '"')
}

// mayEscape has the bytes that AppendQuoted does not always copy.
var mayEscape = func() (set [256]bool) {
	for c := range set {
		set[c] = c < ' ' || c == '"' || c == '\\' || c == '#'
	}
	return set
}()
