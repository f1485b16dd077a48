package hopper

import (
	"cmp"
	"math/big"
	"strconv"
	"strings"

	"juno"
)

// numberBitsMax limits the size of an Int, and of the numerator and the denominator of a Rat. It is
// far beyond any sum of money, and bounds the cost of one operation.
const numberBitsMax = 4096

// Int is an integer. A number that fits into 64 bits is always held in small, so each number has
// one representation.
type Int struct {
	small int64
	large *big.Int // nil if the number is in small; never modified
}

// NewInt returns n as an Int.
func NewInt(n int64) Int { return Int{small: n} }

// intOf returns b as an Int. It may keep b, which the caller must not modify afterwards.
func intOf(b *big.Int) Int {
	if b.IsInt64() {
		return Int{small: b.Int64()}
	}
	return Int{large: b}
}

// big returns the number as a big.Int, which the caller must not modify.
func (a Int) big() *big.Int {
	if a.large != nil {
		return a.large
	}
	return big.NewInt(a.small)
}

// Int64 returns the number as an int64, and whether it fits.
func (a Int) Int64() (int64, bool) { return a.small, a.large == nil }

func (a Int) sign() int {
	if a.large != nil {
		return a.large.Sign()
	}
	return cmp.Compare(a.small, 0)
}

func (a Int) cmp(b Int) int {
	if a.large == nil && b.large == nil {
		return cmp.Compare(a.small, b.small)
	}
	return a.big().Cmp(b.big())
}

// limbs returns the length of the number in 64-bit words, at least 1. The gas of arithmetic depends
// on it.
func (a Int) limbs() int64 { return limbs(a.large) }

func limbs(b *big.Int) int64 {
	if b == nil {
		return 1
	}
	return int64(max(1, (b.BitLen()+63)/64))
}

func (a Int) tooLarge() bool { return a.large != nil && a.large.BitLen() > numberBitsMax }

// halfRange bounds the magnitude of numbers for which a product, and the sum of two products, fits
// into an int64.
const halfRange = 1 << 31

// halves reports whether all numbers are within halfRange, so that the fast paths cannot overflow.
func halves(ns ...int64) bool {
	for _, n := range ns {
		if n <= -halfRange || n >= halfRange {
			return false
		}
	}
	return true
}

func addInt(a, b Int) Int {
	if a.large == nil && b.large == nil {
		// The sum has overflowed unless it moved from a in the direction of b's sign.
		if sum := a.small + b.small; (sum > a.small) == (b.small > 0) {
			return Int{small: sum}
		}
	}
	return intOf(new(big.Int).Add(a.big(), b.big()))
}

func subInt(a, b Int) Int {
	// The least int64 has no negation in 64 bits.
	if a.large == nil && b.large == nil && b.small != -1<<63 {
		return addInt(a, Int{small: -b.small})
	}
	return intOf(new(big.Int).Sub(a.big(), b.big()))
}

func mulInt(a, b Int) Int {
	if a.large == nil && b.large == nil && halves(a.small, b.small) {
		return Int{small: a.small * b.small}
	}
	return intOf(new(big.Int).Mul(a.big(), b.big()))
}

// divMod returns the quotient, rounded down, and what remains, which has the sign of b. b is not 0.
func divMod(a, b Int) (q, m Int) {
	// The least int64 divided by -1 would overflow.
	if a.large == nil && b.large == nil && a.small != -1<<63 {
		q, m := a.small/b.small, a.small%b.small
		if m != 0 && (m < 0) != (b.small < 0) {
			q, m = q-1, m+b.small
		}
		return Int{small: q}, Int{small: m}
	}
	x, y := new(big.Int), new(big.Int)
	x.QuoRem(a.big(), b.big(), y)
	if y.Sign() != 0 && (y.Sign() < 0) != (b.sign() < 0) {
		x.Sub(x, big.NewInt(1))
		y.Add(y, b.big())
	}
	return intOf(x), intOf(y)
}

// Rat is an exact rational number in lowest terms, with a denominator above 0. The zero value of
// the struct is not a number: zero is Rat{den: 1}.
type Rat struct {
	num, den int64    // den is at least 1
	large    *big.Rat // replaces num and den if one exceeds 64 bits; never modified
}

// smallRat returns n/d in lowest terms. d must be positive.
func smallRat(n, d int64) Rat {
	a, b := n, d
	for b != 0 {
		a, b = b, a%b
	}
	if a < 0 {
		a = -a
	}
	return Rat{num: n / a, den: d / a}
}

// ratOf returns r as a Rat. It may keep r, which the caller must not modify afterwards.
func ratOf(r *big.Rat) Rat {
	if r.Num().IsInt64() && r.Denom().IsInt64() {
		return Rat{num: r.Num().Int64(), den: r.Denom().Int64()}
	}
	return Rat{large: r}
}

// newRat returns n/d, and false if d is 0.
func newRat(n, d Int) (Rat, bool) {
	if d.sign() == 0 {
		return Rat{}, false
	}
	return ratOf(new(big.Rat).SetFrac(n.big(), d.big())), true
}

// RatOf returns a copy of r as a Rat.
func RatOf(r *big.Rat) Rat { return ratOf(new(big.Rat).Set(r)) }

// RatOfAmount returns a as a Rat.
func RatOfAmount(a juno.Amount) Rat {
	if num, den, ok := a.Fraction(); ok {
		return Rat{num: num, den: den}
	}
	return ratOf(a.Rat())
}

// Amount returns the number as an amount, or juno.ErrAmountRange.
func (a Rat) Amount() (juno.Amount, error) {
	if a.large == nil {
		return juno.NewRatio(a.num, a.den)
	}
	return juno.AmountFromRat(a.large)
}

func ratOfInt(a Int) Rat {
	if a.large == nil {
		return Rat{num: a.small, den: 1}
	}
	return Rat{large: new(big.Rat).SetInt(a.large)}
}

// Big returns the number as a big.Rat, which the caller must not modify.
func (a Rat) Big() *big.Rat {
	if a.large != nil {
		return a.large
	}
	return big.NewRat(a.num, a.den)
}

func (a Rat) sign() int {
	if a.large != nil {
		return a.large.Sign()
	}
	return cmp.Compare(a.num, 0)
}

func (a Rat) cmp(b Rat) int {
	if a.large == nil && b.large == nil {
		if a.den == b.den {
			return cmp.Compare(a.num, b.num)
		}
		if halves(a.num, a.den, b.num, b.den) {
			return cmp.Compare(a.num*b.den, b.num*a.den)
		}
	}
	return a.Big().Cmp(b.Big())
}

// equal compares numerators and denominators, which suffices because both are in lowest terms.
func (a Rat) equal(b Rat) bool {
	if a.large == nil || b.large == nil {
		return a == b
	}
	return a.large.Num().Cmp(b.large.Num()) == 0 && a.large.Denom().Cmp(b.large.Denom()) == 0
}

// limbs returns the length of the numerator and the denominator together, in 64-bit words.
func (a Rat) limbs() int64 {
	if a.large == nil {
		return 2
	}
	return limbs(a.large.Num()) + limbs(a.large.Denom())
}

// bits returns the length of the longer of the numerator and the denominator. It is 64 for any
// number whose parts fit into an int64.
func (a Rat) bits() int {
	if a.large == nil {
		return 64
	}
	return max(a.large.Num().BitLen(), a.large.Denom().BitLen())
}

func (a Rat) tooLarge() bool { return a.bits() > numberBitsMax }

// hasScale reports whether the number has at most the given number of decimal places. A negative
// places allows any number.
func (a Rat) hasScale(places int) bool {
	if places < 0 || a.large == nil && a.den == 1 {
		return true
	}
	if a.large == nil && places <= juno.MinorScaleMax {
		unit := int64(1)
		for range places {
			unit *= 10
		}
		return unit%a.den == 0
	}
	unit := new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(places)), nil)
	return unit.Rem(unit, a.Big().Denom()).Sign() == 0
}

func addRat(a, b Rat) Rat {
	if a.large == nil && b.large == nil {
		if a.den == b.den && halves(a.num, b.num) {
			return smallRat(a.num+b.num, a.den)
		}
		if halves(a.num, a.den, b.num, b.den) {
			return smallRat(a.num*b.den+b.num*a.den, a.den*b.den)
		}
	}
	return ratOf(new(big.Rat).Add(a.Big(), b.Big()))
}

func negRat(a Rat) Rat {
	if a.large == nil && a.num != -1<<63 {
		return Rat{num: -a.num, den: a.den}
	}
	return ratOf(new(big.Rat).Neg(a.Big()))
}

func subRat(a, b Rat) Rat { return addRat(a, negRat(b)) }

func mulRat(a, b Rat) Rat {
	if a.large == nil && b.large == nil && halves(a.num, a.den, b.num, b.den) {
		return smallRat(a.num*b.num, a.den*b.den)
	}
	return ratOf(new(big.Rat).Mul(a.Big(), b.Big()))
}

// quoRat returns a/b. b is not 0.
func quoRat(a, b Rat) Rat { return ratOf(new(big.Rat).Quo(a.Big(), b.Big())) }

// floorRat returns the largest whole number that is not above a.
func floorRat(a Rat) Int {
	if a.large == nil && a.den == 1 {
		return Int{small: a.num}
	}
	r := a.Big()
	q, _ := divMod(intOf(new(big.Int).Set(r.Num())), intOf(new(big.Int).Set(r.Denom())))
	return q
}

// literal parses a number, a key, bytes or a time. If s is a name, all results are zero. If s is a
// malformed literal, the value is nil and code and message describe the error.
func literal(s string) (v Value, code juno.Code, message string) {
	digit := func(i int) bool { return i < len(s) && '0' <= s[i] && s[i] <= '9' }
	switch {
	case s[0] == '@':
		t, ok := parseTime(s[1:])
		if !ok {
			return nil, CodeLiteral, "want a time such as @2026-01-31 or @2026-01-31T12:00:00Z"
		}
		return t, "", ""
	case strings.HasPrefix(s, "k:"):
		k, ok := parseKey(s)
		if !ok {
			return nil, CodeLiteral, "want a key: k: and 64 hexadecimal digits"
		}
		return k, "", ""
	case strings.HasPrefix(s, "0h"):
		b, ok := parseBytes(s)
		if !ok {
			return nil, CodeLiteral, "want bytes: 0h and pairs of hexadecimal digits"
		}
		if len(b) > textBytesMax {
			return nil, CodeTextSize, "more than " + strconv.Itoa(textBytesMax) + " bytes"
		}
		return b, "", ""
	case digit(0) || (s[0] == '-' || s[0] == '+') && digit(1):
		return number(s)
	}
	return nil, "", ""
}

// number parses an Int such as 12, or a Rat such as 12.50 or 1%3. Its results are like the results
// of literal.
func number(s string) (v Value, code juno.Code, message string) {
	if len(s) > 2*numberBitsMax {
		return nil, CodeNumSize, "a number of more digits than fit " + strconv.Itoa(numberBitsMax) +
			" bits"
	}
	if whole, places, found := strings.Cut(s, "."); found {
		_, ok1 := parseInt(whole)
		_, ok2 := parseInt(places)
		// Refuse an exponent: SetString would accept 1.5e999999 and take long to compute it.
		if !ok1 || !ok2 || strings.Trim(s[1:], "0123456789_.") != "" {
			return nil, CodeLiteral, "want a number such as 12.50"
		}
		r, _ := new(big.Rat).SetString(strings.ReplaceAll(s, "_", ""))
		return sized(ratOf(r))
	}
	if above, below, found := strings.Cut(s, "%"); found {
		n, ok1 := parseInt(above)
		d, ok2 := parseInt(below)
		if !ok1 || !ok2 || strings.Trim(below, "0123456789_") != "" {
			return nil, CodeLiteral, "want a ratio such as 1%3"
		}
		r, ok := newRat(n, d)
		if !ok {
			return nil, CodeLiteral, "the denominator is zero"
		}
		return sized(r)
	}
	n, ok := parseInt(s)
	if !ok {
		return nil, CodeLiteral, "want a number; a name does not begin with a digit"
	}
	return sized(n)
}

// sized refuses a literal that is too large.
func sized(v interface {
	Value
	tooLarge() bool
},
) (Value, juno.Code, string) {
	if v.tooLarge() {
		return nil, CodeNumSize, "a number of more than " + strconv.Itoa(numberBitsMax) + " bits"
	}
	return v, "", ""
}

// parseFew is the fast path of parseInt, for up to 18 decimal digits without a sign.
func parseFew(s string) (n int64, ok bool) {
	const digitsMax = 18
	if s == "" || len(s) > digitsMax {
		return 0, false
	}
	for i := range len(s) {
		if s[i] < '0' || '9' < s[i] {
			return 0, false
		}
		n = 10*n + int64(s[i]-'0')
	}
	return n, true
}

// parseInt reads decimal digits, or hexadecimal ones after 0x, with a sign and with _ between
// digits.
func parseInt(s string) (Int, bool) {
	if n, ok := parseFew(s); ok {
		return NewInt(n), true
	}
	body := strings.TrimLeft(s, "+-")
	if len(s)-len(body) > 1 || body == "" || body[0] == '_' || body[len(body)-1] == '_' ||
		strings.Contains(body, "__") {
		return Int{}, false
	}
	digits, base := strings.ReplaceAll(body, "_", ""), 10
	if hex, found := strings.CutPrefix(digits, "0x"); found {
		digits, base = hex, 16
	}
	if digits == "" || strings.ContainsAny(digits, "+-") {
		return Int{}, false
	}
	n, ok := new(big.Int).SetString(digits, base)
	if !ok {
		return Int{}, false
	}
	if s[0] == '-' {
		n.Neg(n)
	}
	return intOf(n), true
}
