package numbers

import (
	"math/big"

	"juno/internal/sql/types"
)

// numericResult returns d as the result of a call, unless err is set. name is the function's name
// for the message of an error; see named.
func numericResult(c *types.Call, name string, d Decimal, err error) (v types.Value, _ error) {
	if err == nil {
		v, err = d.Value(c.Env)
	}
	return v, named(c.Env, name, err)
}

// ofNumeric turns a function of one Decimal into a SQL function. name is for its errors.
func ofNumeric(name string, f func(*types.Env, Decimal) (Decimal, error)) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		d, err := Of(c.Env, args[0])
		if err == nil {
			d, err = f(c.Env, d)
		}
		return numericResult(c, name, d, err)
	}
}

type binaryFunc func(e *types.Env, x, y Decimal) (Decimal, error)

// ofNumerics is like ofNumeric, for two arguments.
func ofNumerics(name string, f binaryFunc) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		x, err := Of(c.Env, args[0])
		if err != nil {
			return numericResult(c, name, x, err)
		}
		y, err := Of(c.Env, args[1])
		if err == nil {
			x, err = f(c.Env, x, y)
		}
		return numericResult(c, name, x, err)
	}
}

// unary returns the signature of a function or prefix operator on a numeric that cannot fail,
// except by the range of its result.
func unary(name string, f func(Decimal) Decimal) *types.Signature {
	total := func(_ *types.Env, d Decimal) (Decimal, error) { return f(d), nil }
	written := name
	if name == "-" {
		written = "neg"
	}
	return scalar(name, ofNumeric(written, total), numeric, numeric)
}

// always adapts an operation that cannot fail.
func always(f func(x, y Decimal) Decimal) binaryFunc {
	return func(_ *types.Env, x, y Decimal) (Decimal, error) { return f(x, y), nil }
}

// dividing adapts an operation that needs a divisor other than zero.
func dividing(f func(x, y Decimal) Decimal) binaryFunc {
	return func(e *types.Env, x, y Decimal) (Decimal, error) {
		if y.Sign() == 0 {
			return x, divisionByZero(e)
		}
		return f(x, y), nil
	}
}

func divide(e *types.Env, x, y Decimal) (Decimal, error) { return x.Div(e, y) }

// numericFunctions returns the operators and functions on the type numeric.
func numericFunctions() []*types.Signature {
	// written is the name that error messages use, such as "add" for +.
	binary := func(name, written string, f binaryFunc) *types.Signature {
		return scalar(name, ofNumerics(written, f), numeric, numeric, numeric)
	}
	inexact := func(name string, f func(*types.Env, Decimal) (Decimal, error)) *types.Signature {
		return scalar(name, ofNumeric(name, f), numeric, numeric)
	}
	whole := func(way rounding) func(Decimal) Decimal {
		return func(d Decimal) Decimal { return d.round(0, way) }
	}
	return []*types.Signature{
		binary("+", "add", always(Decimal.Add)), binary("-", "sub", always(Decimal.Sub)),
		binary("*", "mul", always(Decimal.Mul)), binary("/", "div", divide),
		binary("%", "mod", dividing(Decimal.rem)), binary("mod", "mod", dividing(Decimal.rem)),
		binary("div", "div", dividing(Decimal.wholeQuo)),
		binary("gcd", "gcd", always(gcd)), binary("lcm", "lcm", always(lcm)),
		binary("^", "power", power), binary("power", "power", power), binary("pow", "pow", power),
		binary("log", "log", logarithm),
		scalar("+", identity, numeric, numeric), unary("-", Decimal.Neg),
		unary("@", Decimal.Abs), unary("abs", Decimal.Abs), unary("trim_scale", Decimal.Trim),
		unary("sign", func(d Decimal) Decimal { return Decimal{small: int64(d.Sign())} }),
		unary("round", whole(halfAway)), unary("trunc", whole(towardsZero)),
		unary("ceil", whole(upwards)), unary("ceiling", whole(upwards)),
		unary("floor", whole(downwards)),
		scalar("round", toPlaces("round", halfAway), numeric, numeric, int4),
		scalar("trunc", toPlaces("trunc", towardsZero), numeric, numeric, int4),
		scalar("scale", scaleOf(Decimal.Finite), int4, numeric),
		scalar("min_scale", scaleOf(func(d Decimal) Decimal { return d.Finite().Trim() }), int4,
			numeric),
		inexact("sqrt", sqrt), inexact("exp", exp), inexact("ln", ln),
		inexact("log", log10), inexact("log10", log10),
		scalar("factorial", ofNumeric("factorial", factorial), numeric, int8),
	}
}

// exactPlacesMax bounds the second argument of round and trunc in a profile with ExactNumbers.
const exactPlacesMax = 100

// toPlaces returns the function round(x, places) or trunc(x, places).
func toPlaces(name string, way rounding) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		places := args[1].Int
		if c.Profile.ExactNumbers && magnitude(places) > exactPlacesMax {
			return types.Value{}, types.Errorf(invalidOption, "%s: %d places, at most %d", name,
				places, exactPlacesMax)
		}
		// Places beyond the limits of a numeric give the same result as the limits do.
		places = min(max(places, -wholeDigitsMax-1), scaleMax)
		d, err := Of(c.Env, args[0])
		if err == nil && magnitude(places) > smallDigitsMax {
			err = c.Work(cost(int(magnitude(places))))
		}
		if err == nil {
			d = d.round(int(places), way)
		}
		return numericResult(c, name, d, err)
	}
}

// scaleOf returns a SQL function whose result is the scale of form(x).
func scaleOf(form func(Decimal) Decimal) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		d, err := Of(c.Env, args[0])
		return types.Int(int64(form(d).scale)), err
	}
}

// gcd returns the greatest common divisor, also of decimals and fractions: gcd(0.5, 0.75) is 0.25.
// It brings both to a common denominator, and divides the gcd of the numerators by it.
func gcd(x, y Decimal) Decimal {
	a, b := crossed(x, y)
	d := FromBig(a.GCD(nil, nil, a, b), max(x.scale, y.scale))
	for _, den := range []*big.Int{x.den, y.den} {
		if den != nil {
			d = d.Mul(FromRat(new(big.Rat).SetFrac(bigOne, den)))
		}
	}
	return d
}

func lcm(x, y Decimal) Decimal {
	var d Decimal
	if x.Sign() != 0 && y.Sign() != 0 {
		d = x.wholeQuo(gcd(x, y)).Mul(y).Abs()
	}
	return d.padded(max(x.scale, y.scale))
}

// factorialMax is the largest number whose factorial is within the range of a numeric.
const factorialMax = 32177

func factorial(e *types.Env, n Decimal) (Decimal, error) {
	switch {
	case n.small < 0:
		return n, types.Errorf(outOfRange, "factorial of a negative number is undefined")
	case n.small > factorialMax:
		return n, numericOverflow()
	}
	// The factorial of such an n has about 4n digits at most.
	return FromBig(new(big.Int).MulRange(1, n.small), 0), e.Work(cost(4 * int(n.small)))
}
