package imports

import (
	"slices"
	"strings"
	"unicode"
)

// IsSeparator reports whether a character ends a word of a memo.
func IsSeparator(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }

// fillers are common words that do not distinguish one payment from another.
var fillers = strings.Fields("ltd limited inc llc plc corp gmbh ag sarl bv payment order " +
	"transfer zahlung überweisung paiement virement from for the and")

// IsYear reports whether a word is a year of this century.
func IsYear(word string) bool { return len(word) == 4 && "2000" <= word && word < "2100" }

// Words are the words of a text, in lower case and sorted, such as {"ltd", "timber", "yard"}.
type Words []string

// Has reports whether the text has a word.
func (w Words) Has(word string) bool {
	_, found := slices.BinarySearch(w, word)
	return found
}

// SharedNames returns the words of both texts that may be part of the other party's name.
func (w Words) SharedNames(other Words) (names []string) {
	for _, word := range w {
		if len(word) >= 3 && other.Has(word) && !IsYear(word) && !slices.Contains(fillers, word) {
			names = append(names, word)
		}
	}
	return names
}

// Differ reports whether each text has a word that the other lacks, not counting fillers. With
// inCodes it considers only codes, which are short or contain a digit, such as "q4". Otherwise it
// considers only the other words.
func (w Words) Differ(other Words, inCodes bool) bool {
	hasOwn := func(a, b Words) bool {
		return slices.ContainsFunc(a, func(word string) bool {
			isCode := len(word) < 3 || strings.ContainsAny(word, "0123456789")
			return isCode == inCodes && !b.Has(word) && !slices.Contains(fillers, word)
		})
	}
	return hasOwn(w, other) && hasOwn(other, w)
}

// Conflict reports whether two texts describe different payments of one kind, as "Rent January" and
// "Rent February" do. They must begin with the same word, which names the kind, and each must have
// a word or a code of its own. If they share two or more names (SharedNames), they do not conflict:
// those are probably the payee, whom a bank and a bookkeeper surround with different words.
func Conflict(a, b string) bool {
	x := Words(strings.FieldsFunc(strings.ToLower(a), IsSeparator))
	y := Words(strings.FieldsFunc(strings.ToLower(b), IsSeparator))
	if len(x) == 0 || len(y) == 0 || x[0] != y[0] {
		return false
	}
	slices.Sort(x)
	slices.Sort(y)
	return len(slices.Compact(x.SharedNames(y))) < 2 && (x.Differ(y, false) || x.Differ(y, true))
}
