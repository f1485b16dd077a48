package hoplite

import (
	"math/big"
	"strings"
	"unicode/utf8"
)

// form is a piece of a program, as the prototype's reader saw it: a number, a text, an atom or a
// list.
type form struct {
	kind   formKind
	number *big.Int
	text   string // of a text or an atom
	list   []form
}

type formKind uint8

const (
	formNumber formKind = iota
	formText
	formAtom
	formList
)

// reader reads one form. The prototype's reader tried alternatives, each from the same place, so a
// sign that no digit follows is the beginning of an atom, and blanks between forms are not needed:
// 5a is 5 and a.
type reader struct {
	text string
	at   int
	err  string // the first thing that no alternative reads
}

const blanks = " \t\n\r\f\v"

func (r *reader) blanks() {
	for r.at < len(r.text) && strings.IndexByte(blanks, r.text[r.at]) >= 0 {
		r.at++
	}
}

// form reads a form and the blanks after it. False means that there is none here.
func (r *reader) form() (form, bool) {
	if r.at == len(r.text) {
		return form{}, false
	}
	start := r.at
	if n, ok := r.integer(); ok {
		r.blanks()
		return form{kind: formNumber, number: n}, true
	}
	r.at = start
	if r.text[r.at] == '"' {
		if s, ok := r.quoted(); ok {
			r.blanks()
			return form{kind: formText, text: s}, true
		}
		r.at = start
		return form{}, false
	}
	if r.text[r.at] == '(' {
		return r.list()
	}
	if rest := r.text[r.at:]; strings.HasPrefix(rest, "#*") || strings.HasPrefix(rest, "#/") {
		r.at += 2 // the prototype had these primitives, but could not parse their names
	}
	for r.at < len(r.text) {
		c, size := utf8.DecodeRuneInString(r.text[r.at:])
		if !letter(c) && (r.at == start || c < '0' || c > '9') {
			break
		}
		r.at += size
	}
	atom := r.text[start:r.at]
	r.blanks()
	return form{kind: formAtom, text: atom}, atom != ""
}

// letter reports whether c may begin an atom: a letter or one of a few symbols. Beyond ASCII only
// the letters of Latin-1 count, because Unicode's set of letters changes between versions.
func letter(c rune) bool {
	switch {
	case 'a' <= c && c <= 'z', 'A' <= c && c <= 'Z':
		return true
	case 0xc0 <= c && c <= 0xff:
		return c != 0xd7 && c != 0xf7 // × and ÷
	case c == 0xaa || c == 0xb5 || c == 0xba:
		return true
	}
	return strings.ContainsRune("#%+-_&$@", c)
}

func (r *reader) list() (form, bool) {
	start := r.at
	r.at++
	r.blanks()
	f := form{kind: formList}
	for {
		part, ok := r.form()
		if !ok {
			break
		}
		f.list = append(f.list, part)
	}
	if r.at == len(r.text) || r.text[r.at] != ')' {
		if r.err == "" {
			r.err = "a ) is missing, or something before it is no number, text, name or list"
		}
		r.at = start
		return form{}, false
	}
	r.at++
	r.blanks()
	return f, true
}

// integer reads a number in decimal, or in another base after 0x or 0o, with a sign.
func (r *reader) integer() (*big.Int, bool) {
	sign := r.text[r.at]
	if sign == '-' || sign == '+' {
		r.at++
	}
	rest := r.text[r.at:]
	base, skip := 10, 0
	// The prefixes 0x and 0o, in either case, count only if a digit of that base follows. Otherwise
	// the number is 0, and the letter begins an atom.
	if len(rest) > 2 && rest[0] == '0' {
		switch b := 0; rest[1] | 0x20 {
		case 'x':
			b = 16
			if digit(rest[2]) < b {
				base, skip = b, 2
			}
		case 'o':
			b = 8
			if digit(rest[2]) < b {
				base, skip = b, 2
			}
		}
	}
	end := skip
	for end < len(rest) && digit(rest[end]) < base {
		end++
	}
	if end == skip {
		return nil, false
	}
	n, _ := new(big.Int).SetString(rest[skip:end], base)
	if sign == '-' {
		n.Neg(n)
	}
	r.at += end
	return n, true
}

// digit returns the value of a digit in any base up to 16, or 99.
func digit(c byte) int {
	switch {
	case '0' <= c && c <= '9':
		return int(c - '0')
	case 'a' <= c|0x20 && c|0x20 <= 'f':
		return int(c|0x20-'a') + 10
	}
	return 99
}
