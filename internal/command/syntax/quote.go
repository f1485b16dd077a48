package syntax

import (
	"strconv"
	"strings"
)

// Mark ends the memo of a command that is not a journal command. It is juno.CodeMark.
const Mark = "##CODE"

// Quote returns a text as journal commands take it: on one line, and without Mark.
func Quote(text string) string { return string(AppendQuoted(nil, text)) }

// AppendQuoted appends what Quote returns. The digests of references depend on these bytes.
func AppendQuoted(b []byte, text string) []byte {
	b = append(b, '"')
	for i := range len(text) {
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
