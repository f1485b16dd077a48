package bookfile

import (
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"juno/internal/text/lazy"
)

// cleanRow cleans each cell in place and drops the empty cells at the end.
func cleanRow(cells []string) []string {
	width := 0
	for i, cell := range cells {
		if cells[i] = cleanCell(cell); cells[i] != "" {
			width = i + 1
		}
	}
	return cells[:width]
}

// cleanCell removes what a program put around a value, and composes accents.
func cleanCell(s string) string {
	s = strings.TrimSpace(s)
	// exports write ="0041" to keep a spreadsheet from converting the value
	if len(s) >= 3 && s[0] == '=' && s[1] == '"' {
		if inner := unquote(s[1:]); len(inner) == len(s)-3 {
			s = strings.TrimSpace(inner)
		}
	}
	if isASCII(s) {
		return s
	}
	return norm.NFC.String(strings.TrimFunc(s, func(r rune) bool {
		return unicode.IsSpace(r) || r == '\ufeff' || r == '\u200b'
	}))
}

func isASCII(s string) bool {
	for i := range len(s) {
		if s[i] >= utf8.RuneSelf {
			return false
		}
	}
	return true
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

func allDigits(s string) bool {
	for i := range len(s) {
		if !isDigit(s[i]) {
			return false
		}
	}
	return s != ""
}

// plain replaces typographic characters with their keyboard forms: full-width characters, no-break
// spaces, minus signs and apostrophes. It drops invisible characters.
func plain(s string) string {
	if isASCII(s) {
		return s
	}
	return strings.Map(func(r rune) rune {
		switch {
		case '！' <= r && r <= '～':
			return r - '！' + '!'
		case r == '−' || '‐' <= r && r <= '—':
			return '-'
		case r == '’':
			return '\''
		case r == '￥':
			return '¥'
		case unicode.IsSpace(r):
			return ' '
		case unicode.Is(unicode.Cf, r):
			return -1
		}
		return r
	}, s)
}

// words splits s into its words, in lower case and without accents.
func words(s string) []string {
	s = strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Mn, r) {
			return -1
		}
		return unicode.ToLower(r)
	}, norm.NFKD.String(s))
	return strings.FieldsFunc(s, func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r)
	})
}

var camelHump = lazy.Regexp(`(\p{Ll})(\p{Lu})`)

// splitCamelCase separates the words of a column's name: amountCents becomes "amount Cents".
func splitCamelCase(name string) string { return camelHump().ReplaceAllString(name, "$1 $2") }

// nameWords returns the words of a column's name. It has a word in camel case both whole and split,
// because kEUR is one word, and amountCents is two.
func nameWords(name string) []string { return words(name + " " + splitCamelCase(name)) }

var umlauts = strings.NewReplacer("ae", "a", "oe", "o", "ue", "u", "ß", "ss")

// fold returns the form in which keywords are compared: Währung, WAEHRUNG and "wahrung." agree.
func fold(s string) string { return umlauts.Replace(strings.Join(words(s), "")) }

// wordSet returns a set of folded phrases. It builds the set at its first call, because most runs
// of the program read no file.
type wordSet func() map[string]bool

// keywords returns the set of the folded phrases in a list separated by commas.
func keywords(list string) wordSet {
	return sync.OnceValue(func() map[string]bool {
		set := map[string]bool{}
		for phrase := range strings.SplitSeq(list, ",") {
			set[fold(phrase)] = true
		}
		return set
	})
}

// accountName turns every kind of space in a name into a blank.
func accountName(s string) string {
	if isASCII(s) {
		return s
	}
	return strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Zs, r) {
			return ' '
		}
		return r
	}, s)
}

// memoized caches the results of a function for the distinct values of a column. It keeps a bounded
// number of short values.
type memoized[T any] map[string]T

// get returns compute(s), from the cache if possible.
func (m *memoized[T]) get(s string, compute func(string) T) T {
	const entriesMax, keyMax = 1024, 128
	v, ok := (*m)[s]
	if !ok {
		s = strings.Clone(s)
		if v = compute(s); len(*m) < entriesMax && len(s) <= keyMax {
			if *m == nil {
				*m = memoized[T]{}
			}
			(*m)[s] = v
		}
	}
	return v
}

// isNull reports whether a cell is empty, or is how a database's export writes NULL.
func isNull(cell string) bool {
	return cell == "" || cell == `\N` || strings.EqualFold(cell, "null")
}
