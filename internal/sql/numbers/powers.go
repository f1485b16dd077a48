package numbers

import (
	"math"
	"math/big"

	"juno/internal/sql/types"
)

// The results of the functions in this file are rounded to the scale that PostgreSQL chooses.
// Except in integerPower, it depends on an estimate of their size. The rounding is correct except
// very near a tie; see roundFloat. For choosing the scale, a fraction counts as the decimal that
// Decimal.Finite returns.

// The SQLSTATEs for an argument outside the domain of a logarithm or a power.
const (
	invalidLogarithm = "2201E"
	invalidPower     = "2201F"
)

// exponentMax bounds the argument of exp.
const exponentMax = 6000

// seriesDigitsMax bounds the digits to which a series is computed, and so the time of one call.
const seriesDigitsMax = 4000

// log10E is the factor by which PostgreSQL estimates the digits of a power of e.
const log10E = 0.434294481903252

func negativeRoot() error {
	return types.Errorf(invalidPower, "cannot take square root of a negative number")
}

func checkLogarithm(sign int) error {
	switch {
	case sign == 0:
		return types.Errorf(invalidLogarithm, "cannot take logarithm of zero")
	case sign < 0:
		return types.Errorf(invalidLogarithm, "cannot take logarithm of a negative number")
	}
	return nil
}

// checkPower refuses a power that has no real value. whole says that the exponent is an integer.
func checkPower(baseSign, exponentSign int, whole bool) error {
	switch {
	case baseSign == 0 && exponentSign < 0:
		return types.Errorf(invalidPower, "zero raised to a negative power is undefined")
	case baseSign < 0 && !whole:
		return types.Errorf(invalidPower,
			"a negative number raised to a non-integer power yields a complex result")
	}
	return nil
}

// inexactScale returns the scale for a result of about 10^size. scale is the largest scale of the
// arguments.
func inexactScale(size, scale int) int {
	return min(max(significantDigits-size, scale), inexactScaleMax)
}

// precisionFor returns the bits of precision that the given number of digits needs, and charges the
// work of a series of that precision.
func precisionFor(e *types.Env, digits int) (uint, error) {
	if digits > seriesDigitsMax {
		return 0, types.Unsupported("a logarithm of more than %d digits", seriesDigitsMax)
	}
	digits = max(digits, 0) + 20
	return uint(digits * 10 / 3), e.Work(4 * digits * (1 + digits/64) * (1 + digits/512))
}

func (d Decimal) bigFloat(precision uint) *big.Float {
	num, den := d.ratio()
	return newFloat(precision).Quo(new(big.Float).SetInt(num), new(big.Float).SetInt(den))
}

// roundFloat rounds x half away from zero to the given scale. An exact tie may have been computed
// slightly too small. So a value that misses a tie by less than 2^-margin units of the last place
// counts as the tie.
func roundFloat(x *big.Float, scale int) Decimal {
	const margin = 40
	scaled := newFloat(x.Prec()).Mul(x, new(big.Float).SetInt(tenTo(scale)))
	n := fixed(scaled, margin)
	n.Add(n, big.NewInt(int64(n.Sign())))
	return FromBig(roundRatio(n, big.NewInt(1<<margin), 0, halfAway).unscaled(), scale)
}

// root returns the square root of d, rounded to the given scale. d must not be negative.
func (d Decimal) root(scale int) Decimal {
	num, den := d.ratio()
	n := shifted(num, 2*scale+2)
	return FromBig(n.Sqrt(n.Quo(n, den)), scale+1).Round(scale)
}

func sqrt(_ *types.Env, d Decimal) (Decimal, error) {
	if d.Sign() < 0 {
		return d, negativeRoot()
	}
	shown := d.Finite()
	// A position is a group of four digits, and the root has half as many digits as d.
	position, _ := shown.leading()
	return d.root(inexactScale(2*position+1, shown.scale)), nil
}

func exp(e *types.Env, d Decimal) (Decimal, error) {
	x := d.Float64()
	size := int(min(max(x*log10E, -2000), 2000))
	return exponential(e, x, inexactScale(size, d.Finite().scale), d.bigFloat)
}

// exponential returns e^x, given an estimate of x and a way to compute it.
func exponential(e *types.Env, estimate float64, scale int, x func(precision uint) *big.Float,
) (Decimal, error) {
	// Close to the limit, the estimate is not precise enough to decide on an overflow.
	if math.Abs(math.Abs(estimate)-exponentMax) < 1 {
		estimate, _ = x(64).Float64()
	}
	switch {
	case estimate >= exponentMax:
		return Decimal{}, numericOverflow()
	case estimate <= -exponentMax:
		return Decimal{scale: scale}, nil
	}
	precision, err := precisionFor(e, scale+int(estimate*log10E)+4)
	if err != nil {
		return Decimal{}, err
	}
	return roundFloat(bigExp(x(precision)), scale), nil
}

// lnSize estimates the decimal exponent of the logarithm of a positive decimal, for choosing the
// scale of a result. For example, it is -3 for 1.001, and 1 for 100000.
func (d Decimal) lnSize() int {
	// Within 0.1 of 1, ln d is about d - 1.
	if distance := d.Sub(Decimal{small: 1}).Abs(); distance.Cmp(Decimal{small: 1, scale: 1}) <= 0 {
		if distance.Sign() == 0 {
			return 0
		}
		return distance.wholeDigits() - 1
	}
	// Elsewhere, the two leading groups of four digits suffice for the estimate.
	position, _ := d.leading()
	size, _ := bigLn(d.Trunc(4 - 4*position).bigFloat(64)).Float64()
	digits := 0
	for size = math.Abs(size); size >= 10; size /= 10 {
		digits++
	}
	if size <= 0.1 {
		return -1
	}
	return digits
}

// bigLn returns the natural logarithm of d with the given relative precision in bits. Near 1 it
// computes d - 1 exactly first, because converting d to a float would lose the digits that matter.
func (d Decimal) bigLn(precision uint) *big.Float {
	one := Decimal{small: 1}
	if distance := d.Sub(one); distance.Abs().Cmp(Decimal{small: 1, scale: 1}) <= 0 {
		z := distance.bigFloat(precision + guardBits)
		return doubled(inverseTangent(z.Quo(z, d.Add(one).bigFloat(z.Prec())), 1), 1)
	}
	return bigLn(d.bigFloat(precision + 8))
}

func ln(e *types.Env, d Decimal) (Decimal, error) {
	if err := checkLogarithm(d.Sign()); err != nil {
		return d, err
	}
	size := d.Finite().lnSize()
	scale := inexactScale(size, d.Finite().scale)
	precision, err := precisionFor(e, scale+size)
	if err != nil {
		return d, err
	}
	return roundFloat(d.bigLn(precision), scale), nil
}

func log10(e *types.Env, d Decimal) (Decimal, error) { return logarithm(e, Decimal{small: 10}, d) }

func logarithm(e *types.Env, base, d Decimal) (Decimal, error) {
	for _, x := range []Decimal{base, d} {
		if err := checkLogarithm(x.Sign()); err != nil {
			return d, err
		}
	}
	if base.Cmp(Decimal{small: 1}) == 0 {
		return d, divisionByZero(e)
	}
	size := d.Finite().lnSize() - base.Finite().lnSize()
	scale := inexactScale(size, max(base.Finite().scale, d.Finite().scale))
	precision, err := precisionFor(e, scale+size+2)
	if err != nil {
		return d, err
	}
	x := d.bigLn(precision)
	return roundFloat(x.Quo(x, base.bigLn(precision)), scale), nil
}

func power(e *types.Env, base, exponent Decimal) (Decimal, error) {
	whole := exponent.isInteger()
	if err := checkPower(base.Sign(), exponent.Sign(), whole); err != nil {
		return base, err
	}
	var d Decimal
	var err error
	if n, ok := exponent.Int64(); whole && ok && n == wrapped(n, int4) {
		d, err = integerPower(e, base.Abs(), n)
	} else {
		d, err = realPower(e, base.Abs(), exponent)
	}
	// If the base is negative, the exponent is whole, and an odd one makes the result negative.
	if base.Sign() < 0 && exponent.rem(Decimal{small: 2}).Sign() != 0 {
		d = d.Neg()
	}
	return d, err
}

// realPower computes base^exponent as e^(exponent × ln base). The base must not be negative.
func realPower(e *types.Env, base, exponent Decimal) (Decimal, error) {
	if base.Sign() == 0 {
		return Decimal{scale: significantDigits}, nil
	}
	// As in PostgreSQL, the scale depends on an estimate of eight digits, including its rounding
	// errors.
	places := max(8-base.Finite().lnSize(), 0)
	estimate := roundFloat(base.bigLn(128), places).Mul(exponent).Round(places).Float64()
	if estimate < -exponentMax-20 {
		return Decimal{scale: inexactScaleMax}, nil
	}
	scale := inexactScale(int(min(estimate, exponentMax)*log10E),
		max(base.Finite().scale, exponent.Finite().scale))
	return exponential(e, estimate, scale, func(precision uint) *big.Float {
		x := base.bigLn(precision)
		return x.Mul(x, exponent.bigFloat(precision))
	})
}

// integerPower raises a base that is not negative, by repeated squaring.
func integerPower(e *types.Env, base Decimal, n int64) (Decimal, error) {
	scale := inexactScale(0, base.Finite().scale)
	switch {
	case n == 0:
		return Decimal{small: 1}.padded(scale), nil
	case base.Sign() == 0:
		return Decimal{scale: scale}, nil
	}
	// size becomes the decimal exponent of the result. It tells early whether the result overflows,
	// or is zero at this scale.
	size, _ := base.bigLn(64).Float64()
	switch size = float64(size*log10E) * float64(n); {
	case size > wholeDigitsMax+1:
		return base, numericOverflow()
	case size < float64(-scale-2):
		return Decimal{scale: scale}, nil
	}
	digits := max(scale+int(size), 0) + 32
	x, result := base.bigFloat(uint(digits*10/3)), newFloat(uint(digits*10/3)).SetInt64(1)
	for rest := magnitude(n); rest > 0; rest /= 2 {
		if err := e.Work(cost(digits)); err != nil {
			return base, err
		}
		if rest%2 == 1 {
			result.Mul(result, x)
		}
		x.Mul(x, x)
	}
	if n < 0 {
		result.Quo(big.NewFloat(1), result)
	}
	return roundFloat(result, scale), nil
}
