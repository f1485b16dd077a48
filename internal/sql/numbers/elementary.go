package numbers

import (
	"math"
	"math/big"
	"sync"
)

// The functions of this file compute with math/big, whose results are the same on all processors.
// Each is accurate to about the precision of its argument, and leaves the argument as it is.

// guardBits is the extra precision that absorbs the rounding errors of a series.
const guardBits = 32

func newFloat(precision uint) *big.Float { return new(big.Float).SetPrec(precision) }

func exponentOf(x *big.Float) int { return x.MantExp(nil) }

// fixed returns x × 2^bits, truncated.
func fixed(x *big.Float, bits uint) *big.Int {
	n, _ := new(big.Float).SetMantExp(x, int(bits)).Int(nil)
	return n
}

// series returns 1 + t(1) + t(2) + …, where t(n) = t(n-1) × x × num / den with step(n) = num, den.
// The terms must fall quickly.
func series(x *big.Float, precision uint, step func(n int64) (num, den int64)) *big.Float {
	factor, term := fixed(x, precision), new(big.Int).Lsh(bigOne, precision)
	sum := new(big.Int).Set(term)
	var product, small, rest big.Int
	for n := int64(1); term.BitLen() > 1; n++ {
		num, den := step(n)
		term.Rsh(product.Mul(term, factor), precision)
		product.Mul(term, small.SetInt64(num))
		term.QuoRem(&product, small.SetInt64(den), &rest)
		sum.Add(sum, term)
	}
	f := newFloat(precision).SetInt(sum)
	return f.SetMantExp(f, -int(precision))
}

// inverseTangent returns atan(x) if sign is -1, and atanh(x) if sign is 1. It sums the Taylor
// series, so |x| must be well below 1.
func inverseTangent(x *big.Float, sign int64) *big.Float {
	s := series(newFloat(x.Prec()).Mul(x, x), x.Prec(), func(n int64) (num, den int64) {
		return sign * (2*n - 1), 2*n + 1
	})
	return s.Mul(s, x)
}

func reciprocal(n float64, precision uint) *big.Float {
	return newFloat(precision).Quo(big.NewFloat(1), big.NewFloat(n))
}

// doubled multiplies x by 2^times in place, and returns it.
func doubled(x *big.Float, times int) *big.Float { return x.SetMantExp(x, times) }

// constantBits is the precision of the cached constants ln 2 and π/2. It is enough to reduce any
// float64 modulo π.
const constantBits = 1536

// computeLn2 computes ln 2 as 2 atanh(1/3).
func computeLn2(precision uint) *big.Float {
	return doubled(inverseTangent(reciprocal(3, precision), 1), 1)
}

var keptLn2 = sync.OnceValue(func() *big.Float { return computeLn2(constantBits) })

func bigLn2(precision uint) *big.Float {
	if precision > constantBits-guardBits {
		return computeLn2(precision + guardBits)
	}
	return newFloat(precision).Set(keptLn2())
}

// halfPi returns π/2, by Machin's formula. The result must not be changed.
var halfPi = sync.OnceValue(func() *big.Float {
	x := doubled(inverseTangent(reciprocal(5, constantBits), -1), 2)
	return doubled(x.Sub(x, inverseTangent(reciprocal(239, constantBits), -1)), 1)
})

// bigExp returns e^x for |x| < 2^20. It splits x into twos × ln 2 + r, so that the series for e^r
// converges quickly.
func bigExp(x *big.Float) *big.Float {
	precision := x.Prec() + guardBits
	approximate, _ := x.Float64()
	twos := math.Round(approximate / math.Ln2)
	r := bigLn2(precision)
	r.Sub(x, r.Mul(r, big.NewFloat(twos)))
	s := series(r, precision, func(n int64) (num, den int64) { return 1, n })
	return doubled(s, int(twos))
}

// bigLn returns the natural logarithm of a positive x. It splits x into m × 2^twos with m near 1,
// and uses ln m = 2 atanh((m-1) / (m+1)).
func bigLn(x *big.Float) *big.Float {
	precision := x.Prec() + guardBits
	m := new(big.Float)
	twos := x.MantExp(m)
	if m.Cmp(big.NewFloat(0.7)) < 0 {
		m, twos = doubled(m, 1), twos-1
	}
	one := big.NewFloat(1)
	z := newFloat(precision).Sub(m, one)
	s := doubled(inverseTangent(z.Quo(z, newFloat(precision).Add(m, one)), 1), 1)
	if twos == 0 {
		return s
	}
	l := bigLn2(precision)
	return s.Add(s, l.Mul(l, big.NewFloat(float64(twos))))
}

// bigSin returns sin(x + quarters × π/2) for an x in the range of float64. It subtracts the nearest
// multiple of π/2 from x, and sums the series of the sine or the cosine for the rest.
func bigSin(x *big.Float, quarters int64) *big.Float {
	precision := x.Prec() + guardBits
	r := newFloat(precision + 64 + uint(max(exponentOf(x), 0)))
	r.Quo(x, halfPi())
	turns, _ := r.Add(r, big.NewFloat(float64(x.Sign())/2)).Int(nil)
	r.Sub(x, r.Mul(r.SetInt(turns), halfPi())).SetPrec(precision)
	quarters += turns.And(turns, big.NewInt(3)).Int64()
	odd := 1 - quarters%2 // the series of the sine has the odd powers
	s := series(newFloat(precision).Mul(r, r), precision, func(n int64) (num, den int64) {
		return -1, (2*n + odd) * (2*n + odd - 1)
	})
	if odd == 1 {
		s.Mul(s, r)
	}
	if quarters&2 != 0 {
		s.Neg(s)
	}
	return s
}

// bigAngle returns atan2(y, x), the angle of a point other than the origin.
func bigAngle(y, x *big.Float) *big.Float {
	precision := y.Prec() + guardBits
	low, high := newFloat(precision).Abs(y), newFloat(precision).Abs(x)
	steep := low.Cmp(high) > 0
	if steep {
		low, high = high, low
	}
	// Now low <= high. Adding the distance from the origin to high halves the angle, which makes
	// the tangent small enough for the series.
	distance := newFloat(precision).Mul(low, low)
	distance.Add(distance, newFloat(precision).Mul(high, high))
	angle := doubled(inverseTangent(low.Quo(low, high.Add(high, distance.Sqrt(distance))), -1), 1)
	if steep {
		angle.Sub(halfPi(), angle)
	}
	if x.Sign() < 0 {
		angle.Sub(doubled(newFloat(precision).Set(halfPi()), 1), angle)
	}
	if y.Signbit() {
		angle.Neg(angle)
	}
	return angle
}
