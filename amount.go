package juno

import (
	"errors"
	"fmt"
	"math"
	"math/big"
	"math/bits"
	"strconv"
	"strings"
)

// Limits of an Amount.
const (
	// AmountBitsMax limits the numerator and the denominator separately. Without a limit, a few
	// squarings would make numbers of megabits. 512 bits hold any realistic sum of money.
	AmountBitsMax = 512
	// MinorScaleMax is the finest scale a currency can fix: 10^18 is the largest power of ten in
	// an int64.
	MinorScaleMax = 18
	// amountDigitsMax is the length of the longest numerator: 2^512 has 155 digits.
	amountDigitsMax = 155
	// decimalPlacesMax is the longest fraction that is printed as a decimal rather than as n%d.
	decimalPlacesMax = 38
)

// ErrAmountRange is returned when a result would need more than AmountBitsMax bits.
var ErrAmountRange = errors.New("amount out of range: more than 512 bits")

// ErrDivideByZero is returned for a quotient or a literal with denominator zero.
var ErrDivideByZero = errors.New("amount: division by zero")

// Amount is an exact rational number in lowest terms. The zero value is 0. Amounts are values:
// only unmarshalling changes one. Compare with Equal or Cmp, never with ==.
//
// Numbers that fit int64/int64 cost no allocation, nor does arithmetic on them as long as the
// result and the products on the way to it fit too; larger ones are held as a big.Rat.
type Amount struct {
	num int64    // the numerator; never MinInt64, whose negation overflows
	den int64    // the denominator, > 0; in the zero value it is 0, which stands for 1
	big *big.Rat // set only if num/den cannot hold the number; num and den are then 0
}

// NewAmount returns n as an amount.
func NewAmount(n int64) Amount {
	if n == math.MinInt64 {
		return Amount{big: new(big.Rat).SetInt64(n)}
	}
	return Amount{num: n, den: 1}
}

// NewRatio returns num/den in lowest terms, or ErrDivideByZero.
func NewRatio(num, den int64) (Amount, error) {
	if den == 0 {
		return Amount{}, ErrDivideByZero
	}
	if num == math.MinInt64 || den == math.MinInt64 {
		return fromRat(new(big.Rat).SetFrac(big.NewInt(num), big.NewInt(den)))
	}
	return lowestTerms(num, den), nil
}

// AmountFromRat returns r as an amount, or ErrAmountRange. It keeps no reference to r.
func AmountFromRat(r *big.Rat) (Amount, error) {
	if tooLarge(r) {
		return Amount{}, ErrAmountRange
	}
	return fromRat(new(big.Rat).Set(r))
}

func tooLarge(r *big.Rat) bool {
	return r.Num().BitLen() > AmountBitsMax || r.Denom().BitLen() > AmountBitsMax
}

// fromRat converts r to an amount, or returns ErrAmountRange. The amount may keep r, so the caller
// must not change r afterwards.
func fromRat(r *big.Rat) (Amount, error) {
	if tooLarge(r) {
		return Amount{}, ErrAmountRange
	}
	num, den := r.Num(), r.Denom()
	if num.IsInt64() && den.IsInt64() && num.Int64() != math.MinInt64 {
		return Amount{num: num.Int64(), den: den.Int64()}, nil
	}
	return Amount{big: r}, nil
}

// lowestTerms returns num/den as a reduced fraction. den must not be 0, and neither argument may be
// MinInt64, whose negation overflows.
func lowestTerms(num, den int64) Amount {
	if den < 0 {
		num, den = -num, -den
	}
	if den == 1 {
		return Amount{num: num, den: 1}
	}
	// A division takes as long as all the rest of an addition. Decimal amounts avoid it: their only
	// common factors are 2 and 5, and the compiler turns a division by a constant into a
	// multiplication. Only other denominators need the greatest common divisor.
	twos := bits.TrailingZeros64(uint64(num | den))
	num, den = num>>twos, den>>twos
	for num%5 == 0 && den%5 == 0 {
		num, den = num/5, den/5
	}
	if _, _, decimal := twosAndFives(den); decimal {
		return Amount{num: num, den: den}
	}
	divisor := int64(gcd(uint64(max(num, -num)), uint64(den)))
	return Amount{num: num / divisor, den: den / divisor}
}

// twosAndFives reports whether a positive number is 2^twos * 5^fives, with at most MinorScaleMax
// fives. A fraction with such a denominator is a finite decimal.
func twosAndFives(n int64) (twos, fives int, ok bool) {
	twos = bits.TrailingZeros64(uint64(n))
	// Only one power of five can have that many bits: 55/128 is about 1/log2(5).
	fives = bits.Len64(uint64(n>>twos)) * 55 / 128
	return twos, fives, fives <= MinorScaleMax && powersOfTen[fives]>>fives == n>>twos
}

// unitsIn returns 10^scale / den, and whether that is a whole number. scale is 0 to MinorScaleMax.
func unitsIn(den int64, scale int) (int64, bool) {
	twos, fives, ok := twosAndFives(den)
	if !ok || max(twos, fives) > scale {
		return 0, false
	}
	return powersOfTen[scale-fives] << fives >> twos, true
}

func gcd(a, b uint64) uint64 {
	for b != 0 {
		a, b = b, a%b
	}
	return a
}

// denominator returns den, or 1 for the zero Amount, whose den is 0.
func (a Amount) denominator() int64 {
	if a.den == 0 {
		return 1
	}
	return a.den
}

// Rat returns the amount as a new big.Rat that the caller may change.
func (a Amount) Rat() *big.Rat {
	if a.big != nil {
		return new(big.Rat).Set(a.big)
	}
	return big.NewRat(a.num, a.denominator())
}

// view is like Rat, but does not copy a large amount. The caller must not change the result.
func (a Amount) view() *big.Rat {
	if a.big != nil {
		return a.big
	}
	return big.NewRat(a.num, a.denominator())
}

// Sign returns -1, 0 or +1.
func (a Amount) Sign() int {
	switch {
	case a.big != nil:
		return a.big.Sign()
	case a.num < 0:
		return -1
	case a.num > 0:
		return 1
	}
	return 0
}

// IsInt reports whether the amount is a whole number.
func (a Amount) IsInt() bool {
	if a.big != nil {
		return a.big.IsInt()
	}
	return a.denominator() == 1
}

// Equal reports whether both are the same number.
func (a Amount) Equal(b Amount) bool {
	if a.big == nil && b.big == nil {
		return a.num == b.num && a.denominator() == b.denominator() // both in lowest terms
	}
	return a.big != nil && b.big != nil && a.big.Cmp(b.big) == 0 // a number has one form only
}

// Cmp returns -1, 0 or +1 for a < b, a == b, a > b.
func (a Amount) Cmp(b Amount) int {
	if a.big != nil || b.big != nil {
		return a.view().Cmp(b.view())
	}
	// Cross-multiply in 128 bits: exact, and no allocation.
	ah, al := mul128(a.num, b.denominator())
	bh, bl := mul128(b.num, a.denominator())
	switch {
	case ah < bh || (ah == bh && al < bl):
		return -1
	case ah > bh || al > bl:
		return 1
	}
	return 0
}

// mul128 returns the signed 128-bit product, high and low word in two's complement. b > 0, and a
// is not MinInt64.
func mul128(a, b int64) (hi int64, lo uint64) {
	h, l := bits.Mul64(uint64(max(a, -a)), uint64(b))
	if a < 0 {
		var borrow uint64
		l, borrow = bits.Sub64(0, l, 0)
		h, _ = bits.Sub64(0, h, borrow)
	}
	return int64(h), l
}

// Neg returns -a.
func (a Amount) Neg() Amount {
	if a.big == nil {
		return Amount{num: -a.num, den: a.denominator()} // num is never MinInt64
	}
	n, err := fromRat(new(big.Rat).Neg(a.big))
	if err != nil {
		panic("amount: -" + a.big.String() + " is longer than " + a.big.String())
	}
	return n
}

// Abs returns a without its sign.
func (a Amount) Abs() Amount {
	if a.Sign() < 0 {
		return a.Neg()
	}
	return a
}

// Add returns a+b, or ErrAmountRange.
func (a Amount) Add(b Amount) (Amount, error) {
	if a.big == nil && b.big == nil {
		if sum, ok := addSmall(a, b); ok {
			return sum, nil
		}
	}
	return fromRat(new(big.Rat).Add(a.view(), b.view()))
}

// Sub returns a-b, or ErrAmountRange.
func (a Amount) Sub(b Amount) (Amount, error) { return a.Add(b.Neg()) }

// Mul returns a*b, or ErrAmountRange.
func (a Amount) Mul(b Amount) (Amount, error) {
	if a.big == nil && b.big == nil {
		num, ok1 := mul64(a.num, b.num)
		den, ok2 := mul64(a.denominator(), b.denominator())
		if ok1 && ok2 {
			return lowestTerms(num, den), nil
		}
	}
	return fromRat(new(big.Rat).Mul(a.view(), b.view()))
}

// Quo returns a/b, ErrDivideByZero or ErrAmountRange.
func (a Amount) Quo(b Amount) (Amount, error) {
	if b.Sign() == 0 {
		return Amount{}, ErrDivideByZero
	}
	if a.big == nil && b.big == nil {
		num, ok1 := mul64(a.num, b.denominator())
		den, ok2 := mul64(a.denominator(), b.num)
		if ok1 && ok2 {
			return lowestTerms(num, den), nil
		}
	}
	return fromRat(new(big.Rat).Quo(a.view(), b.view()))
}

// addSmall adds two amounts that use num and den. It returns false if an intermediate result does
// not fit 64 bits.
func addSmall(a, b Amount) (Amount, bool) {
	x, y, den := a.num, b.num, a.denominator()
	if other := b.denominator(); other != den {
		var ok1, ok2, ok3 bool
		x, ok1 = mul64(x, other)
		y, ok2 = mul64(y, den)
		den, ok3 = mul64(den, other)
		if !ok1 || !ok2 || !ok3 {
			return Amount{}, false
		}
	}
	sum := x + y
	// The sum has overflowed if two terms of the same sign give the other sign. MinInt64 is
	// excluded too, because num must have a negation.
	if (x > 0 && y > 0 && sum < 0) || (x < 0 && y < 0 && (sum >= 0 || sum == math.MinInt64)) {
		return Amount{}, false
	}
	return lowestTerms(sum, den), true
}

// mul64 returns a*b, and whether it fits 64 bits and is not MinInt64. Neither factor may be
// MinInt64.
func mul64(a, b int64) (int64, bool) {
	hi, lo := bits.Mul64(uint64(max(a, -a)), uint64(max(b, -b)))
	if hi != 0 || lo > math.MaxInt64 {
		return 0, false
	}
	if (a < 0) != (b < 0) {
		return -int64(lo), true
	}
	return int64(lo), true
}

// powersOfTen lists the powers of ten that fit an int64, by exponent.
var powersOfTen = [MinorScaleMax + 1]int64{
	1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17,
	1e18,
}

// Minor returns the amount in units of 10^-scale, and whether it is a whole number of them that
// fits an int64. scale is 0 to MinorScaleMax.
func (a Amount) Minor(scale uint8) (int64, bool) {
	if scale > MinorScaleMax {
		return 0, false
	}
	unit := powersOfTen[scale]
	if a.big == nil {
		// The fraction is in lowest terms, so the result is whole only if its denominator divides
		// unit.
		if units, whole := unitsIn(a.denominator(), int(scale)); whole {
			if m, ok := mul64(a.num, units); ok {
				return m, true
			}
		}
	}
	// This slow path serves large amounts. It also finds the result MinInt64, which mul64 refuses.
	m := new(big.Rat).Mul(a.view(), new(big.Rat).SetInt64(unit))
	if !m.IsInt() || !m.Num().IsInt64() {
		return 0, false
	}
	return m.Num().Int64(), true
}

// HasScale reports whether the amount is a whole number of units of 10^-scale, of any size.
func (a Amount) HasScale(scale uint8) bool {
	if a.IsInt() {
		return true
	}
	if a.big == nil && scale <= MinorScaleMax {
		_, whole := unitsIn(a.den, int(scale))
		return whole
	}
	unit := new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(scale)), nil)
	return unit.Rem(unit, a.view().Denom()).Sign() == 0
}

// Fraction returns numerator and denominator (> 0, in lowest terms) where both fit 64 bits; ok is
// false for larger amounts. It is the cheap way to print and to add up many amounts.
func (a Amount) Fraction() (num, den int64, ok bool) {
	return a.num, a.denominator(), a.big == nil
}

// Limits of an amount that a command moves. A sum of up to 2^60 such amounts has a numerator below
// 2^(60+256+196), which fits AmountBitsMax. So no earlier payments can leave a balance so large or
// so finely divided that it cannot take another payment.
const (
	movableBitsMax = 256 // applies to the integer part
	// movableParts is the number of parts into which a unit of money can be split, as the text for
	// messages. It allows thirds, 365ths and all decimals that a currency can fix.
	movableParts = "10^18·lcm(1..100)"
)

// parts is the value of movableParts, a number of 196 bits.
var parts = func() *big.Int {
	lcm := big.NewInt(1)
	for i := int64(2); i <= 100; i++ {
		n := big.NewInt(i)
		lcm.Mul(lcm, n.Div(n, new(big.Int).GCD(nil, nil, lcm, n)))
	}
	return lcm.Mul(lcm, big.NewInt(powersOfTen[MinorScaleMax]))
}()

// Movable checks whether a command may move the amount, whatever its currency. It returns the code
// and the message of the refusal, or two empty strings if the amount is allowed.
func (a Amount) Movable() (code Code, message string) {
	if a.big == nil && a.HasScale(MinorScaleMax) {
		return "", ""
	}
	r := a.view()
	if r.Num().BitLen() > movableBitsMax &&
		new(big.Int).Quo(r.Num(), r.Denom()).BitLen() > movableBitsMax {
		return CodeNumSize, fmt.Sprintf("an amount that moves is below 2^%d", movableBitsMax)
	}
	if new(big.Int).Rem(parts, r.Denom()).Sign() != 0 {
		return CodeScale, "the denominator of an amount that moves divides " + movableParts +
			", as those of 1%3 and 1%365 do: round it"
	}
	return "", ""
}

// Ratio prints the amount as a fraction with % as the fraction bar, always with a denominator:
// "12%1", "25%2", "-10%1". This is the notation of the original Juno prototype.
func (a Amount) Ratio() string {
	if a.big != nil {
		return a.big.Num().String() + "%" + a.big.Denom().String()
	}
	b := append(strconv.AppendInt(make([]byte, 0, 24), a.num, 10), '%')
	return string(strconv.AppendInt(b, a.denominator(), 10))
}

// String prints the one canonical form: the shortest decimal where it is finite and has at most
// 38 places ("3", "12.5"), otherwise the ratio ("1%3").
func (a Amount) String() string {
	if a.big == nil {
		if a.denominator() == 1 {
			return strconv.FormatInt(a.num, 10)
		}
		if s, ok := a.smallDecimal(); ok {
			return s
		}
	}
	r := a.view()
	places, finite := decimalPlaces(r.Denom())
	if !finite {
		return a.Ratio()
	}
	return r.FloatString(places)
}

// smallDecimal prints a fraction as a decimal without using big numbers. It returns false unless
// the decimal has at most MinorScaleMax places and all its digits together fit an int64.
func (a Amount) smallDecimal() (string, bool) {
	twos, fives, _ := twosAndFives(a.den)
	places := min(max(twos, fives), MinorScaleMax)
	units, whole := unitsIn(a.den, places)
	digits, fits := mul64(max(a.num, -a.num), units)
	if !whole || !fits {
		return "", false
	}
	var b [24]byte
	at := len(b)
	// Write the digits from the right. The loop also runs while places >= 0, so that 1/20 gets its
	// leading zeros: "0.05".
	for ; digits > 0 || places >= 0; digits, places = digits/10, places-1 {
		if places == 0 {
			at--
			b[at] = '.'
		}
		at--
		b[at] = '0' + byte(digits%10)
	}
	if a.num < 0 {
		at--
		b[at] = '-'
	}
	return string(b[at:]), true
}

// decimalPlaces returns how many digits 1/den needs after the point, and whether that is a finite
// number of at most decimalPlacesMax. It is finite for the denominators 2^i * 5^j.
func decimalPlaces(den *big.Int) (int, bool) {
	d := new(big.Int).Set(den)
	// count divides d by p as often as it can, but stops beyond the limit, and returns how often.
	count := func(p int64) int {
		n, q, r := 0, new(big.Int), new(big.Int)
		for n <= decimalPlacesMax {
			if q.QuoRem(d, big.NewInt(p), r); r.Sign() != 0 {
				break
			}
			d, q = q, d
			n++
		}
		return n
	}
	places := max(count(2), count(5))
	return places, d.IsInt64() && d.Int64() == 1 && places <= decimalPlacesMax
}

// ParseAmount reads "3", "-3", "12.50", "1%3" and "-10%1". It accepts more spellings than String
// prints ("12.50", "2%4", "+3", "007"), because people write them; a signed command keeps the
// spelling that its author used. Digits are ASCII; there are no spaces, exponents or separators.
// The error wraps ErrDivideByZero for a zero denominator, and ErrAmountRange for a number that is
// too large or has too many digits.
func ParseAmount(s string) (Amount, error) {
	body, negative := strings.CutPrefix(s, "-")
	if !negative {
		body = strings.TrimPrefix(s, "+")
	}
	whole, rest, kind := body, "", byte(0)
	if i := leadingDigits(body); i < len(body) && (body[i] == '.' || body[i] == '%') {
		whole, rest, kind = body[:i], body[i+1:], body[i]
	}
	if !allDigits(whole) || (kind != 0 && !allDigits(rest)) {
		return Amount{}, fmt.Errorf("amount %.80q: want digits, as in 3, 12.50, 1%%3 or -10%%1", s)
	}
	if len(whole) > amountDigitsMax || len(rest) > amountDigitsMax {
		return Amount{}, fmt.Errorf("amount %.40q…: %w", s, ErrAmountRange)
	}
	a, err := parseParts(whole, rest, kind)
	if err != nil {
		return Amount{}, fmt.Errorf("amount %.40q: %w", s, err)
	}
	if negative {
		a = a.Neg()
	}
	return a, nil
}

// parseParts reads whole.rest if kind is '.', whole%rest if kind is '%', and whole if kind is 0.
// Both strings consist of digits.
func parseParts(whole, rest string, kind byte) (Amount, error) {
	// A number with at most MinorScaleMax digits fits an int64, so the two fast paths need no
	// big.Int.
	if kind != '%' && len(whole)+len(rest) <= MinorScaleMax {
		return lowestTerms(appendDigits(appendDigits(0, whole), rest), powersOfTen[len(rest)]), nil
	}
	den := "1"
	switch kind {
	case '%':
		den = rest
	case '.':
		whole += rest
		den += strings.Repeat("0", len(rest))
	}
	if len(whole) <= MinorScaleMax && len(den) <= MinorScaleMax+1 {
		num, err1 := strconv.ParseInt(whole, 10, 64)
		d, err2 := strconv.ParseInt(den, 10, 64)
		if err1 == nil && err2 == nil {
			return NewRatio(num, d)
		}
	}
	num, ok1 := new(big.Int).SetString(whole, 10)
	d, ok2 := new(big.Int).SetString(den, 10)
	if !ok1 || !ok2 {
		panic(fmt.Sprintf("amount: %q and %q were all digits", whole, den))
	}
	if d.Sign() == 0 {
		return Amount{}, ErrDivideByZero
	}
	return fromRat(new(big.Rat).SetFrac(num, d))
}

// appendDigits returns the number whose decimal digits are the digits of n followed by digits. The
// caller ensures that it fits an int64.
func appendDigits(n int64, digits string) int64 {
	for i := range len(digits) {
		n = 10*n + int64(digits[i]-'0')
	}
	return n
}

func allDigits(s string) bool { return s != "" && leadingDigits(s) == len(s) }

func leadingDigits(s string) (n int) {
	for n < len(s) && s[n] >= '0' && s[n] <= '9' {
		n++
	}
	return n
}
