package numbers

import (
	"cmp"
	"math"
	"math/big"
	"math/rand/v2"

	"juno/internal/sql/types"
)

// In this package, a product that is then added to something is wrapped in float64(). This keeps
// the compiler from fusing the two operations on some processors, which would round differently.

func floatOverflow() error { return types.Errorf(outOfRange, "value out of range: overflow") }

// float returns x as the result of a call. An infinite x is an overflow error unless mayBeInfinite
// is set, and a zero is an underflow error unless mayBeZero is set; callers set these if the
// arguments explain such a result. With LooseTypes neither is an error, and NaN becomes NULL.
func float(c *types.Call, x float64, mayBeInfinite, mayBeZero bool) (types.Value, error) {
	if c.Result == types.Float4 {
		x = float64(float32(x))
	}
	switch loose := c.Profile.LooseTypes; {
	case math.IsNaN(x) && loose:
		return types.Value{}, nil
	case math.IsNaN(x):
		return types.Value{}, notANumber()
	case math.IsInf(x, 0) && !mayBeInfinite && !loose:
		return types.Value{}, floatOverflow()
	case x == 0 && !mayBeZero && !loose:
		return types.Value{}, types.Errorf(outOfRange, "value out of range: underflow")
	}
	return types.Real(x), nil
}

// undefined returns the result for an argument outside the domain of a function: err, or NULL with
// LooseTypes, as in SQLite.
func undefined(c *types.Call, err error) (types.Value, error) {
	if c.Profile.LooseTypes {
		err = nil
	}
	return types.Value{}, err
}

func infinite(x float64) bool { return math.IsInf(x, 0) }

func ofFloat(f func(c *types.Call, x float64) (types.Value, error)) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		return f(c, floatOf(args[0]))
	}
}

func ofFloats(f func(c *types.Call, x, y float64) (types.Value, error)) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		return f(c, floatOf(args[0]), floatOf(args[1]))
	}
}

// plain returns a function that is defined everywhere and cannot overflow.
func plain(f func(float64) float64) types.Scalar {
	return func(_ *types.Call, args []types.Value) (types.Value, error) {
		return types.Real(f(floatOf(args[0]))), nil
	}
}

func addFloats(c *types.Call, x, y float64) (types.Value, error) {
	return float(c, x+y, infinite(x) || infinite(y), true)
}

func subFloats(c *types.Call, x, y float64) (types.Value, error) { return addFloats(c, x, -y) }

func mulFloats(c *types.Call, x, y float64) (types.Value, error) {
	return float(c, x*y, infinite(x) || infinite(y), x == 0 || y == 0)
}

func divFloats(c *types.Call, x, y float64) (types.Value, error) {
	if y == 0 {
		return undefined(c, divisionByZero(c.Env))
	}
	return float(c, x/y, infinite(x), x == 0 || infinite(y))
}

const radiansPerDegree = math.Pi / 180

func floatFunctions() (list []*types.Signature) {
	for i, t := range floatTypes {
		for j, u := range floatTypes {
			wider := floatTypes[max(i, j)]
			list = append(list,
				scalar("+", ofFloats(addFloats), wider, t, u),
				scalar("-", ofFloats(subFloats), wider, t, u),
				scalar("*", ofFloats(mulFloats), wider, t, u),
				scalar("/", ofFloats(divFloats), wider, t, u))
		}
		list = append(list,
			scalar("+", identity, t, t),
			scalar("-", plain(func(x float64) float64 { return -x }), t, t),
			scalar("@", plain(math.Abs), t, t), scalar("abs", plain(math.Abs), t, t))
	}
	add := func(f types.Scalar, names ...string) {
		for _, name := range names {
			list = append(list, scalar(name, f, float8, float8))
		}
	}
	add(ofFloat(roundToInteger), "round")
	add(plain(math.Trunc), "trunc")
	add(plain(math.Ceil), "ceil", "ceiling")
	add(plain(math.Floor), "floor")
	add(plain(func(x float64) float64 { return float64(cmp.Compare(x, 0)) }), "sign")
	add(ofFloat(sqrtFloat), "sqrt", "|/")
	add(ofFloat(cbrtFloat), "cbrt", "||/")
	add(ofFloat(expFloat), "exp")
	add(logFloat(lnFloat), "ln")
	add(logFloat(log10Float), "log", "log10")
	add(ofFloat(func(c *types.Call, x float64) (types.Value, error) {
		return divFloats(c, x, radiansPerDegree)
	}), "degrees")
	add(ofFloat(func(c *types.Call, x float64) (types.Value, error) {
		return mulFloats(c, x, radiansPerDegree)
	}), "radians")
	for _, name := range []string{"^", "power", "pow"} {
		list = append(list, scalar(name, ofFloats(powerFloat), float8, float8, float8))
	}
	constant := func(f func() float64) types.Scalar {
		return func(*types.Call, []types.Value) (types.Value, error) { return types.Real(f()), nil }
	}
	list = append(list, scalar("pi", constant(func() float64 { return math.Pi }), float8),
		scalar("random", constant(rand.Float64), float8))
	return append(list, trigonometry()...)
}

func roundToInteger(c *types.Call, x float64) (types.Value, error) {
	if c.Profile.ExactNumbers {
		return types.Real(math.Round(x)), nil
	}
	return types.Real(math.RoundToEven(x)), nil
}

func sqrtFloat(c *types.Call, x float64) (types.Value, error) {
	if x < 0 {
		return undefined(c, negativeRoot())
	}
	return types.Real(math.Sqrt(x)), nil
}

// Elementary functions of floats are computed with a precision of workingBits and then rounded. One
// such computation is charged as elementarySteps of work.
const (
	workingBits     = 96
	elementarySteps = 1000
)

func widened(x float64) *big.Float { return newFloat(workingBits).SetFloat64(x) }

func nearest(x *big.Float) float64 {
	f, _ := x.Float64()
	return f
}

// expNearest returns e^x for any x. Beyond ±1000 the result is infinite or zero as a float64.
func expNearest(x *big.Float) float64 {
	if f := nearest(x); math.Abs(f) > 1000 {
		return max(0, math.Inf(x.Sign()))
	}
	return nearest(bigExp(x))
}

func expFloat(c *types.Call, x float64) (types.Value, error) {
	if err := c.Work(elementarySteps); err != nil {
		return types.Value{}, err
	}
	return float(c, expNearest(widened(x)), infinite(x), infinite(x))
}

func lnFloat(x float64) float64 { return nearest(bigLn(widened(x))) }

// log10Float adds the logarithms of the mantissa and of the power of two in floating point. The C
// libraries do so, and the correctly rounded result would often differ from theirs.
func log10Float(x float64) float64 {
	const log10Of2 = math.Ln2 / math.Ln10
	const high = 0x1.34413509f6p-2 // has so few bits that its multiples are exact
	m, twos := math.Frexp(x)
	if twos > 0 {
		m, twos = 2*m, twos-1
	}
	n := float64(twos)
	return float64(n*(log10Of2-high)) + float64(math.Log10E*lnFloat(m)) + float64(n*high)
}

func logFloat(f func(float64) float64) types.Scalar {
	return ofFloat(func(c *types.Call, x float64) (types.Value, error) {
		if err := checkLogarithm(cmp.Compare(x, 0)); err != nil {
			return undefined(c, err)
		}
		if !infinite(x) {
			x = f(x)
		}
		return types.Real(x), c.Work(elementarySteps)
	})
}

// cbrtFloat returns the cube root. Except for zero and the infinities, it is refused unless the
// profile has LooseTypes, because the result would have to equal PostgreSQL's, which is often not
// the nearest float.
func cbrtFloat(c *types.Call, x float64) (types.Value, error) {
	switch {
	case x == 0 || infinite(x):
		return types.Real(x), nil
	case !c.Profile.LooseTypes:
		err := types.Unsupported("the cube root of a floating-point number")
		err.Hint = "power(x, 1.0 / 3) approximates it"
		return types.Value{}, err
	}
	l := bigLn(widened(math.Abs(x)))
	root := expNearest(l.Quo(l, big.NewFloat(3)))
	return types.Real(math.Copysign(root, x)), c.Work(elementarySteps)
}

func powerFloat(c *types.Call, x, y float64) (types.Value, error) {
	whole := y == math.Floor(y)
	err := checkPower(cmp.Compare(x, 0), cmp.Compare(y, 0), whole)
	switch {
	case x == 0 || y == 0 || infinite(x) || infinite(y):
		if err != nil && !c.Profile.LooseTypes {
			return types.Value{}, err
		}
		return types.Real(math.Pow(x, y)), nil // 0, 1 or infinite
	case err != nil:
		return undefined(c, err)
	case whole && y > 0 && y <= 64:
		// The exact power may lie halfway between two floats, where an approximation could round
		// the wrong way. So multiply with enough precision to be exact: 53 bits for each factor.
		exact := newFloat(53 * uint(y)).SetInt64(1)
		for factor, n := big.NewFloat(x), 0; n < int(y); n++ {
			exact.Mul(exact, factor)
		}
		return float(c, nearest(exact), false, false)
	}
	if err := c.Work(2 * elementarySteps); err != nil {
		return types.Value{}, err
	}
	l := bigLn(widened(math.Abs(x)))
	result := expNearest(l.Mul(l, big.NewFloat(y)))
	if x < 0 && math.Mod(y, 2) != 0 {
		result = -result
	}
	return float(c, result, false, false)
}
