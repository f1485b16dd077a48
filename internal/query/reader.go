package query

import (
	"strings"

	"juno"
)

// reader reads the tokens of the prefix SET STATEMENT … FOR. at is the offset of its next byte.
type reader struct {
	text string
	at   int
}

func (r *reader) skip() { r.at = len(r.text) - len(strings.TrimLeft(r.text[r.at:], juno.Blanks)) }

// symbol skips blanks, and consumes the byte c if that comes next.
func (r *reader) symbol(c byte) bool {
	if r.skip(); r.at == len(r.text) || r.text[r.at] != c {
		return false
	}
	r.at++
	return true
}

// word skips blanks, and consumes the word want, in any case of letters, if that comes next.
func (r *reader) word(want string) bool {
	r.skip()
	end := r.at
	for end < len(r.text) && isWordByte(r.text[end]) {
		end++
	}
	if !strings.EqualFold(r.text[r.at:end], want) {
		return false
	}
	r.at = end
	return true
}

// isWordByte reports whether c is an ASCII letter or an underscore. Setting the bit 0x20 makes a
// letter lower case.
func isWordByte(c byte) bool { return c|0x20-'a' < 26 || c == '_' }

// setting reads name = 'value' into the field of s that has this name. Two quotes in the value
// stand for one.
func (r *reader) setting(s *Settings) error {
	for _, f := range s.fields() {
		if !r.word(f.name) {
			continue
		}
		if !r.symbol('=') || !r.symbol('\'') {
			return invalid(r.at, "SET STATEMENT: want %s = 'value'", f.name)
		}
		for start := r.at; r.at < len(r.text); r.at++ {
			if strings.HasPrefix(r.text[r.at:], "''") {
				r.at++
			} else if r.text[r.at] == '\'' {
				*f.value = strings.ReplaceAll(r.text[start:r.at], "''", "'")
				r.at++
				return nil
			}
		}
		return invalid(r.at, "SET STATEMENT: unterminated quoted string")
	}
	return invalid(r.at,
		"SET STATEMENT: unknown setting, want dialect, timezone, date_order, quotients or warnings")
}
