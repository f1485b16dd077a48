package numbers

import (
	"cmp"
	"math"
	"math/big"
	"math/bits"
)

// Limits of a numeric, as in PostgreSQL.
const (
	wholeDigitsMax = 131072
	scaleMax       = 16383
)

// smallDigitsMax is how many digits always fit an int64.
const smallDigitsMax = 18

var powersOfTen = [smallDigitsMax + 1]int64{
	1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17,
	1e18,
}

var bigOne = big.NewInt(1)

// Decimal is a value of type numeric: an integer × 10^-scale, or a fraction that has no finite
// decimal form. The zero value is 0. No method changes its receiver.
type Decimal struct {
	small int64    // the unscaled integer, or the numerator of a fraction
	large *big.Int // replaces small if the number does not fit into it
	den   *big.Int // the denominator of a fraction in lowest terms, or nil
	scale int      // digits after the point; never negative, 0 for a fraction
}

// NewDecimal returns unscaled × 10^-scale. The scale must not be negative.
func NewDecimal(unscaled int64, scale int) Decimal { return Decimal{small: unscaled, scale: scale} }

// FromBig returns unscaled × 10^-scale. The caller must not modify unscaled afterwards.
func FromBig(unscaled *big.Int, scale int) Decimal {
	if scale < 0 {
		unscaled, scale = shifted(unscaled, -scale), 0
	}
	if unscaled.IsInt64() {
		return Decimal{small: unscaled.Int64(), scale: scale}
	}
	return Decimal{large: unscaled, scale: scale}
}

// FromRat returns r as a decimal without trailing zeros or, if it has no such form, as a fraction.
func FromRat(r *big.Rat) Decimal {
	// The decimal form is finite if the denominator has no prime factors but 2 and 5. fives is the
	// only exponent for which a power of 5 could have as many bits as the odd part.
	twos := r.Denom().TrailingZeroBits()
	odd := new(big.Int).Rsh(r.Denom(), twos)
	fives := int(math.Ceil(float64(odd.BitLen()-1) / math.Log2(5)))
	if new(big.Int).Exp(big.NewInt(5), big.NewInt(int64(fives)), nil).Cmp(odd) == 0 {
		scale := max(int(twos), fives)
		return FromBig(new(big.Int).Quo(shifted(r.Num(), scale), r.Denom()), scale)
	}
	d := FromBig(new(big.Int).Set(r.Num()), 0)
	d.den = new(big.Int).Set(r.Denom())
	return d
}

// smallRatio is FromRat for num/den in lowest terms. It returns false if the decimal form would
// need a big integer, or more than smallDigitsMax places.
func smallRatio(num, den int64) (d Decimal, ok bool) {
	twos, fives := bits.TrailingZeros64(uint64(den)), 0
	odd := den >> twos
	for ; odd%5 == 0; odd /= 5 {
		fives++
	}
	if odd != 1 {
		return Decimal{small: num, den: big.NewInt(den)}, true
	}
	if d.scale = max(twos, fives); d.scale <= smallDigitsMax {
		d.small, ok = mul64(num, powersOfTen[d.scale]/den)
	}
	return d, ok
}

// tenTo returns 10^n.
func tenTo(n int) *big.Int {
	if n <= smallDigitsMax {
		return big.NewInt(powersOfTen[n])
	}
	return new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(n)), nil)
}

// shifted returns a new x × 10^n.
func shifted(x *big.Int, n int) *big.Int { return new(big.Int).Mul(x, tenTo(n)) }

func (d Decimal) isSmall() bool { return d.large == nil && d.den == nil }

// unscaled returns the integer or the numerator, which must not be changed.
func (d Decimal) unscaled() *big.Int {
	if d.large != nil {
		return d.large
	}
	return big.NewInt(d.small)
}

// ratio returns numerator and denominator, which may have common factors and must not be changed.
func (d Decimal) ratio() (num, den *big.Int) {
	if d.den != nil {
		return d.unscaled(), d.den
	}
	return d.unscaled(), tenTo(d.scale)
}

// Rat returns the exact value.
func (d Decimal) Rat() *big.Rat { return new(big.Rat).SetFrac(d.ratio()) }

// Scale returns the number of digits after the point, which is 0 for a fraction.
func (d Decimal) Scale() int { return d.scale }

// Sign returns -1, 0 or 1.
func (d Decimal) Sign() int {
	if d.large != nil {
		return d.large.Sign()
	}
	return cmp.Compare(d.small, 0)
}

// Neg returns -d.
func (d Decimal) Neg() Decimal {
	if d.large == nil && d.small != math.MinInt64 {
		d.small = -d.small
		return d
	}
	n := FromBig(new(big.Int).Neg(d.unscaled()), d.scale)
	n.den = d.den
	return n
}

// Abs returns d without its sign.
func (d Decimal) Abs() Decimal {
	if d.Sign() < 0 {
		return d.Neg()
	}
	return d
}

// aligned returns the unscaled integers of d and e at the larger of their scales. It returns false
// if one is a fraction or does not fit into an int64, or if the scales differ by more than
// smallDigitsMax.
func aligned(d, e Decimal) (x, y int64, ok bool) {
	switch steps := d.scale - e.scale; {
	case !d.isSmall() || !e.isSmall() || steps > smallDigitsMax || steps < -smallDigitsMax:
		return 0, 0, false
	case steps == 0:
		return d.small, e.small, true
	case steps > 0:
		y, ok = mul64(e.small, powersOfTen[steps])
		return d.small, y, ok
	default:
		x, ok = mul64(d.small, powersOfTen[-steps])
		return x, e.small, ok
	}
}

// crossed returns new integers x and y with the same ratio as d and e. If neither is a fraction,
// they are the unscaled integers at the larger scale.
func crossed(d, e Decimal) (x, y *big.Int) {
	scale := max(d.scale, e.scale)
	x, y = shifted(d.unscaled(), scale-d.scale), shifted(e.unscaled(), scale-e.scale)
	if e.den != nil {
		x.Mul(x, e.den)
	}
	if d.den != nil {
		y.Mul(y, d.den)
	}
	return x, y
}

// Cmp returns -1, 0 or 1 as d is less than, equal to or greater than e.
func (d Decimal) Cmp(e Decimal) int {
	if x, y, ok := aligned(d, e); ok {
		return cmp.Compare(x, y)
	}
	x, y := crossed(d, e)
	return x.Cmp(y)
}

// Add returns d + e with the larger scale.
func (d Decimal) Add(e Decimal) Decimal {
	scale := max(d.scale, e.scale)
	if x, y, ok := aligned(d, e); ok {
		if sum, ok := add64(x, y); ok {
			return Decimal{small: sum, scale: scale}
		}
	}
	if d.den != nil || e.den != nil {
		return FromRat(new(big.Rat).Add(d.Rat(), e.Rat())).padded(scale)
	}
	x, y := crossed(d, e)
	return FromBig(x.Add(x, y), scale)
}

// Sub returns d - e with the larger scale.
func (d Decimal) Sub(e Decimal) Decimal { return d.Add(e.Neg()) }

// Mul returns d × e with the sum of the scales.
func (d Decimal) Mul(e Decimal) Decimal {
	scale := d.scale + e.scale
	if d.isSmall() && e.isSmall() {
		if product, ok := mul64(d.small, e.small); ok {
			return Decimal{small: product, scale: scale}
		}
	}
	if d.den != nil || e.den != nil {
		return FromRat(new(big.Rat).Mul(d.Rat(), e.Rat())).padded(scale)
	}
	return FromBig(new(big.Int).Mul(d.unscaled(), e.unscaled()), scale)
}

// padded returns the same value with at least that scale, unless it is a fraction.
func (d Decimal) padded(scale int) Decimal {
	if d.den != nil || d.scale >= scale {
		return d
	}
	return d.Add(Decimal{scale: scale})
}

// Trim returns d without trailing zeros after the point.
func (d Decimal) Trim() Decimal {
	if d.large == nil {
		for d.scale > 0 && d.small%10 == 0 {
			d.small, d.scale = d.small/10, d.scale-1
		}
		return d
	}
	// Remove the zeros in halving steps, so that a long number needs few divisions.
	for step := 1 << bits.Len(uint(d.scale)); step > 0; step /= 2 {
		if step <= d.scale {
			if q, r := new(big.Int).QuoRem(d.unscaled(), tenTo(step), new(big.Int)); r.Sign() == 0 {
				d = FromBig(q, d.scale-step)
			}
		}
	}
	return d
}

// rounding is a rounding mode.
type rounding uint8

const (
	halfAway rounding = iota
	towardsZero
	downwards
	upwards
)

// step returns what to add to a quotient that was truncated towards zero, in order to round it.
// sign is the sign of the dropped part, and half says that this part is at least one half.
func (way rounding) step(sign int, half bool) int64 {
	if way == halfAway && half || way == downwards && sign < 0 || way == upwards && sign > 0 {
		return int64(sign)
	}
	return 0
}

// Round rounds half away from zero to the given number of decimal places, which may be negative.
// The scale of the result is places, or 0 if places is negative.
func (d Decimal) Round(places int) Decimal { return d.round(places, halfAway) }

// Trunc is Round towards zero.
func (d Decimal) Trunc(places int) Decimal { return d.round(places, towardsZero) }

func (d Decimal) round(places int, way rounding) Decimal {
	switch steps := d.scale - places; {
	case d.den == nil && steps <= 0:
		return d.padded(places)
	case d.isSmall() && places >= 0 && steps <= smallDigitsMax:
		unit := powersOfTen[steps]
		rest := d.small % unit
		up := way.step(cmp.Compare(rest, 0), 2*magnitude(rest) >= uint64(unit))
		return Decimal{small: d.small/unit + up, scale: places}
	}
	num, den := d.ratio()
	return roundRatio(num, den, places, way)
}

// roundRatio rounds num/den.
func roundRatio(num, den *big.Int, places int, way rounding) Decimal {
	num, den = shifted(num, max(places, 0)), shifted(den, max(-places, 0))
	q, rest := num.QuoRem(num, den, new(big.Int))
	up := way.step(rest.Sign()*den.Sign(), rest.Lsh(rest, 1).CmpAbs(den) >= 0)
	return FromBig(q.Add(q, big.NewInt(up)), places)
}

// Int64 returns d rounded half away from zero, and whether that fits.
func (d Decimal) Int64() (n int64, ok bool) {
	d = d.Round(0)
	return d.small, d.large == nil
}

// Units returns d × 10^scale as an int64. It returns 0 and false if that is no whole number, or if
// it cannot be computed without big integers.
func (d Decimal) Units(scale int) (n int64, ok bool) {
	if d.scale > scale && d.isSmall() {
		d = d.Trim()
	}
	if n, _, ok = aligned(d, Decimal{scale: scale}); !ok || d.scale > scale {
		return 0, false
	}
	return n, true
}

// isInteger reports whether d is a whole number, whatever its scale.
func (d Decimal) isInteger() bool { return d.den == nil && d.Trim().scale == 0 }

// size estimates the number of digits, for the cost of an operation. A bit is about 0.31 digits.
func (d Decimal) size() int {
	if d.large == nil {
		return smallDigitsMax + d.scale
	}
	return max(d.large.BitLen()*31/100, d.scale)
}

func magnitude(a int64) uint64 {
	if a < 0 {
		return -uint64(a)
	}
	return uint64(a)
}

// add64, sub64 and mul64 return their result, and ok is false if it has overflowed.
func add64(a, b int64) (sum int64, ok bool) { return a + b, (a+b > a) == (b > 0) }

func sub64(a, b int64) (difference int64, ok bool) { return a - b, (a-b < a) == (b > 0) }

func mul64(a, b int64) (product int64, ok bool) {
	hi, lo := bits.Mul64(magnitude(a), magnitude(b))
	return a * b, hi == 0 && (lo < 1<<63 || lo == 1<<63 && (a < 0) != (b < 0))
}
