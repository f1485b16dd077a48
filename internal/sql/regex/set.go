package regex

import (
	"slices"
	"unicode"
	"unicode/utf8"
)

// set is a set of characters, such as a bracket expression.
type set struct {
	chars   []rune
	ranges  [][2]rune
	classes []func(rune) bool
	folded  bool // the ranges include the other case of their members
	negated bool
}

// size estimates the work of one call of has, for the budget.
func (s *set) size() int { return len(s.chars) + 4*len(s.ranges) + 8*len(s.classes) }

func (s *set) add(r rune, fold bool) *set {
	if fold {
		s.chars = append(s.chars, unicode.ToLower(r), unicode.ToUpper(r))
	} else {
		s.chars = append(s.chars, r)
	}
	return s
}

func (s *set) has(r rune) bool {
	in := slices.Contains(s.chars, r) || s.inRange(r) || s.folded && s.isCaseOfRange(r)
	for _, class := range s.classes {
		in = in || class(r)
	}
	return in != s.negated
}

func (s *set) inRange(r rune) bool {
	for _, ends := range s.ranges {
		if ends[0] <= r && r <= ends[1] {
			return true
		}
	}
	return false
}

// isCaseOfRange reports whether r is the lower or upper case of a character in a range.
func (s *set) isCaseOfRange(r rune) bool {
	from := func(c rune) bool {
		return (unicode.ToLower(c) == r || unicode.ToUpper(c) == r) && s.inRange(c)
	}
	for c := unicode.SimpleFold(r); c != r; c = unicode.SimpleFold(c) {
		if from(c) {
			return true
		}
	}
	return r == 'i' && from('İ') || r == 'I' && from('ı') // which SimpleFold leaves out
}

// classes holds the character classes, as PostgreSQL has them in the locale C.UTF-8.
var classes = map[string]func(rune) bool{
	"alnum": IsAlphanumeric, "alpha": isAlpha, "digit": isDigit, "word": isWord, "space": isSpace,
	"print": isPrint, "cntrl": unicode.IsControl,
	"ascii": func(r rune) bool { return r < utf8.RuneSelf },
	"blank": func(r rune) bool { return r == ' ' || r == '\t' },
	"graph": func(r rune) bool { return isPrint(r) && !isSpace(r) },
	"punct": func(r rune) bool { return isPrint(r) && !isSpace(r) && !IsAlphanumeric(r) },
	"lower": func(r rune) bool {
		return unicode.ToUpper(r) != r || unicode.In(r, unicode.Ll, unicode.Other_Lowercase)
	},
	"upper": func(r rune) bool {
		return unicode.ToLower(r) != r || unicode.In(r, unicode.Lu, unicode.Other_Uppercase)
	},
	"xdigit": func(r rune) bool { return isDigit(r) || 'a' <= r|0x20 && r|0x20 <= 'f' },
}

// IsAlphanumeric reports whether PostgreSQL takes a character for a letter or digit in a Unicode
// locale such as C.UTF-8.
func IsAlphanumeric(r rune) bool { return isDigit(r) || isAlpha(r) }

func isDigit(r rune) bool { return '0' <= r && r <= '9' }

func isWord(r rune) bool { return r == '_' || IsAlphanumeric(r) }

func isAlpha(r rune) bool {
	if r < utf8.RuneSelf {
		return 'a' <= r|0x20 && r|0x20 <= 'z'
	}
	return unicode.In(r, unicode.L, unicode.Nl, unicode.Nd, unicode.Other_Alphabetic,
		unicode.Other_Lowercase, unicode.Other_Uppercase)
}

// isSpace reports whether r is white space. The no-break spaces and U+0085 do not count.
func isSpace(r rune) bool {
	return unicode.IsSpace(r) && r != 0x85 && r != 0xa0 && r != 0x2007 && r != 0x202f
}

func isPrint(r rune) bool {
	return unicode.IsGraphic(r) || unicode.In(r, unicode.Cf, unicode.Co)
}
