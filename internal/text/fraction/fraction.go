// Package fraction shows exact fractions in a form that people can read. Juno writes a fraction
// with a percent sign, so one third is 1%3, and an amount may look like 2912097%2200.
//
// A fraction becomes a rounded decimal after a mark, so that neither a person nor a parser takes it
// for the amount itself. That is for terminals and web pages; formats for programs do not use this
// package.
package fraction

import (
	"math/big"
	"strings"
)

// Mark precedes a number that is rounded.
const Mark = "≈"

// digits is how many decimal places are shown, not counting the zeros that a small number begins
// with.
const digits = 6

// Is reports whether the text of an amount is a fraction.
func Is(amount string) bool { return strings.Contains(amount, "%") }

// Readable returns a fraction as a marked decimal, ≈0.333333 for 1%3, and other text as it is.
func Readable(amount string) string {
	if !Is(amount) {
		return amount
	}
	r, ok := new(big.Rat).SetString(strings.Replace(amount, "%", "/", 1))
	if !ok {
		return amount
	}
	// The digits of the reciprocal's whole part give the zeros after the decimal point: 1%300 has
	// two.
	zeros := 0
	if r.Sign() != 0 {
		inverse := new(big.Int).Quo(r.Denom(), r.Num())
		zeros = len(inverse.Abs(inverse).String()) - 1
	}
	return Mark + r.FloatString(digits+zeros)
}
