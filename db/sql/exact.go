package sql

import (
	"math/bits"
	"strconv"

	"juno"
)

// An amount is a decimal or a fraction ("12.5", "1%3"). In the default dialect:
//
//   - + - * / and % are exact functions in Go. Integers stay integers (7/2 is 3, as in SQL), and
//     an overflow is an error.
//   - Decimal literals are exact: 0.1 + 0.2 is 0.3.
//   - sum, total, avg, median and percentile are exact, as window functions too. min, max,
//     ORDER BY, comparisons, CASE, COALESCE and UNION compare and mix amounts as amounts.
//   - Expressions that would read an amount as a floating-point number are refused, with the
//     function to write instead: CAST AS REAL, sqrt, printf('%f'), an amount as a condition, and
//     others.
//   - Floating point comes from a Float argument, a cast, or a function such as approx, sqrt,
//     julianday or json_extract. An amount becomes floating point only through approx(x). exact(x)
//     converts back.
//   - Finally, a floating-point number in a column of the answer that cannot hold one ends the
//     statement with an error.

// decimalDigitsMax is how many digits of a decimal always fit an int64.
const decimalDigitsMax = 18

var powersOfTen = func() (p [decimalDigitsMax + 1]int64) {
	p[0] = 1
	for i := range decimalDigitsMax {
		p[i+1] = 10 * p[i]
	}
	return p
}()

// mul64 multiplies; ok is false on overflow.
func mul64(a, b int64) (product int64, ok bool) {
	negative := (a < 0) != (b < 0)
	hi, lo := bits.Mul64(magnitude(a), magnitude(b))
	if hi != 0 || lo > 1<<63 || lo == 1<<63 && !negative {
		return 0, false
	}
	if negative {
		return -int64(lo), true
	}
	return int64(lo), true
}

// magnitude returns the absolute value of a. It is unsigned, so that it also fits math.MinInt64.
func magnitude(a int64) uint64 {
	if a < 0 {
		return -uint64(a)
	}
	return uint64(a)
}

// add64 adds; ok is false on overflow.
func add64(a, b int64) (sum int64, ok bool) {
	sum = a + b
	return sum, (sum > a) == (b > 0) || b == 0
}

// appendAmount appends the canonical text of a, as juno.Amount.String prints it.
func appendAmount(b []byte, a juno.Amount) []byte {
	num, den, ok := a.Fraction()
	if !ok {
		return append(b, a.String()...)
	}
	if den == 1 {
		return strconv.AppendInt(b, num, 10)
	}
	// A denominator of twos and fives divides a power of ten: that is a finite decimal.
	for scale := 1; scale <= decimalDigitsMax; scale++ {
		if powersOfTen[scale]%den != 0 {
			continue
		}
		mantissa, ok := mul64(num, powersOfTen[scale]/den)
		if !ok {
			break
		}
		return appendDecimal(b, mantissa, scale)
	}
	return append(b, a.String()...)
}

// appendDecimal appends mantissa × 10^-scale with all its places, scale > 0.
func appendDecimal(b []byte, mantissa int64, scale int) []byte {
	if mantissa < 0 {
		b = append(b, '-')
	}
	unit := uint64(powersOfTen[scale])
	whole, places := magnitude(mantissa)/unit, magnitude(mantissa)%unit
	b = strconv.AppendUint(b, whole, 10)
	b = append(b, '.')
	start := len(b)
	// Adding unit puts a 1 in front, which keeps the leading zeros of the places; it is then
	// removed.
	b = strconv.AppendUint(b, unit+places, 10)
	return append(b[:start], b[start+1:]...)
}
