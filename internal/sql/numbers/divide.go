package numbers

import (
	"math"
	"math/big"
	"math/bits"
	"strconv"

	"juno/internal/sql/types"
)

// Except in integerPower, an inexact result gets enough decimal places for about significantDigits
// significant digits, but at most inexactScaleMax places.
const (
	significantDigits = 16
	inexactScaleMax   = 1000
)

func divisionByZero(e *types.Env) error {
	err := types.Errorf("22012", "division by zero")
	if e.Profile.ExactNumbers {
		err.Hint = "x / nullif(y, 0) is NULL there"
	}
	return err
}

// leading returns the position and the value of the first nonzero group of four digits. PostgreSQL
// stores numerics in such groups, and derives the scales of results from them. The group just
// before the point has position 0. For example, 12345.6 gives (1, 1), and 0.05 gives (-1, 500).
func (d Decimal) leading() (position, group int) {
	if d.Sign() == 0 {
		return 0, 0
	}
	var buffer [24]byte
	digits := d.appendDigits(buffer[:0])
	exponent := len(digits) - 1 - d.scale
	for i := range exponent&3 + 1 {
		if group *= 10; i < len(digits) {
			group += int(digits[i] - '0')
		}
	}
	return exponent >> 2, group
}

// appendDigits appends the digits of the unscaled integer.
func (d Decimal) appendDigits(b []byte) []byte {
	if d.large == nil {
		return strconv.AppendUint(b, magnitude(d.small), 10)
	}
	return append(b, new(big.Int).Abs(d.large).String()...)
}

// quotientScale is the scale of d / e in PostgreSQL, which estimates the size of the quotient from
// the leading groups. Neither is a fraction.
func quotientScale(d, e Decimal) int {
	position, first := d.leading()
	below, second := e.leading()
	if position -= below; first <= second {
		position--
	}
	return min(max(significantDigits-4*position, d.scale, e.scale), inexactScaleMax)
}

// quo returns d / e, rounded half away from zero to a scale that is not negative. e is not zero.
func (d Decimal) quo(e Decimal, scale int) Decimal {
	steps := scale + e.scale - d.scale
	if d.isSmall() && e.isSmall() && steps >= 0 && steps <= smallDigitsMax {
		hi, lo := bits.Mul64(magnitude(d.small), uint64(powersOfTen[steps]))
		// The fast path divides 128 bits by 64. The test ensures that the quotient is below 2^62.
		if by := magnitude(e.small); hi < by/4 {
			q, rest := bits.Div64(hi, lo, by)
			if rest >= by-rest {
				q++
			}
			return Decimal{small: int64(q) * int64(d.Sign()*e.Sign()), scale: scale}
		}
	}
	x, y := crossed(d, e)
	return roundRatio(x, y, scale, halfAway)
}

// Finite returns d or, for a fraction, the quotient that PostgreSQL's division returns.
func (d Decimal) Finite() Decimal {
	if d.den == nil {
		return d
	}
	num, den := FromBig(d.unscaled(), 0), FromBig(d.den, 0)
	return num.quo(den, quotientScale(num, den))
}

// Div returns d / e. The quotient is exact, and possibly a fraction, if env.ExactQuotients is set.
// Otherwise it is rounded to the scale that PostgreSQL chooses.
func (d Decimal) Div(env *types.Env, e Decimal) (Decimal, error) {
	if e.Sign() == 0 {
		return Decimal{}, divisionByZero(env)
	}
	if !env.ExactQuotients {
		return d.quo(e, quotientScale(d.Finite(), e.Finite())), nil
	}
	q := d.exactQuo(e)
	// A fraction has no scale, and ExactNumbers shows no trailing zeros. Otherwise the exact
	// quotient gets at least as many places as PostgreSQL's would have.
	if env.Profile.ExactNumbers || q.den != nil {
		return q, nil
	}
	return q.padded(quotientScale(d.Finite(), e.Finite())), nil
}

// exactQuo returns d / e without rounding, as a decimal or as a fraction. e is not zero.
func (d Decimal) exactQuo(e Decimal) Decimal {
	if x, y, ok := aligned(d, e); ok && x != math.MinInt64 && y > 0 {
		common, _ := gcd64(x, y)
		if q, ok := smallRatio(x/common, y/common); ok {
			return q
		}
	}
	return FromRat(new(big.Rat).SetFrac(crossed(d, e)))
}

// wholeQuo returns d / e truncated to an integer. e is not zero.
func (d Decimal) wholeQuo(e Decimal) Decimal {
	// The smallest int64 divided by -1 would overflow.
	if x, y, ok := aligned(d, e); ok && y != -1 {
		return Decimal{small: x / y}
	}
	x, y := crossed(d, e)
	return FromBig(x.Quo(x, y), 0)
}

// rem returns the remainder of wholeQuo, with the larger scale.
func (d Decimal) rem(e Decimal) Decimal { return d.Sub(d.wholeQuo(e).Mul(e)) }
