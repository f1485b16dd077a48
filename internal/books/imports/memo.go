package imports

import (
	"slices"
	"strings"
	"unicode"
)

// IsSeparator reports whether a character ends a word of a memo.
func IsSeparator(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }

var fillers = strings.Fields("ltd limited inc llc plc corp gmbh ag sarl bv payment order " +
	"transfer zahlung überweisung paiement virement from for the and")

// IsFiller reports whether a word in lower case tells no payments apart, as a legal form does not.
func IsFiller(word string) bool { return slices.Contains(fillers, word) }

// Conflict reports whether two texts describe different payments of one kind, as "Rent January" and
// "Rent February" do. Each needs a word of its own if they begin alike, and otherwise two. Texts
// without a common word prove nothing, because a bank and a bookkeeper word a payment differently.
func Conflict(a, b string) bool {
	x := strings.FieldsFunc(strings.ToLower(a), IsSeparator)
	y := strings.FieldsFunc(strings.ToLower(b), IsSeparator)
	own := min(countLacking(x, y), countLacking(y, x))
	shares := slices.ContainsFunc(x, func(word string) bool { return slices.Contains(y, word) })
	return shares && (own > 1 || own == 1 && x[0] == y[0])
}

func countLacking(words, in []string) (n int) {
	for _, word := range words {
		if !slices.Contains(in, word) && !IsFiller(word) {
			n++
		}
	}
	return n
}
