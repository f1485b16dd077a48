package numbers

import (
	"math"
	"math/big"
	"strings"

	"juno/internal/sql/types"
)

func trigonometry() []*types.Signature {
	within := func(name string, limit float64, f func(x *big.Float) float64) *types.Signature {
		return scalar(name, ofFloat(func(c *types.Call, x float64) (types.Value, error) {
			if math.Abs(x) > limit {
				return undefined(c, types.Errorf(outOfRange, "input is out of range"))
			}
			return types.Real(f(widened(x))), c.Work(elementarySteps)
		}), float8, float8)
	}
	const finite = math.MaxFloat64
	list := []*types.Signature{
		within("sin", finite, func(x *big.Float) float64 { return nearest(sine(x)) }),
		within("cos", finite, func(x *big.Float) float64 { return nearest(bigSin(x, 1)) }),
		within("tan", finite, tangent),
		within("cot", finite, func(x *big.Float) float64 { return 1 / tangent(x) }),
		within("asin", 1, func(x *big.Float) float64 { return nearest(bigAngle(x, otherLeg(x))) }),
		within("acos", 1, func(x *big.Float) float64 { return nearest(bigAngle(otherLeg(x), x)) }),
		within("atan", math.Inf(1), func(x *big.Float) float64 { return angle(nearest(x), 1) }),
		scalar("atan2", ofFloats(func(c *types.Call, y, x float64) (types.Value, error) {
			return types.Real(angle(y, x)), c.Work(elementarySteps)
		}), float8, float8, float8),
	}
	// The following functions are refused, because PostgreSQL's results for them too often depend
	// on its C library.
	refuse := func(names, hint string, args ...types.Type) {
		for name := range strings.FieldsSeq(names) {
			list = append(list, &types.Signature{
				Name: name, Args: args, Result: float8, Refused: hint,
			})
		}
	}
	const inRadians = "use the function in radians, with radians(x) or degrees(x)"
	refuse("sind cosd tand cotd asind acosd atand", inRadians, float8)
	refuse("atan2d", inRadians, float8, float8)
	refuse("sinh cosh tanh asinh acosh atanh", "write it with exp(x) or ln(x)", float8)
	return list
}

func sine(x *big.Float) *big.Float {
	if x.Sign() == 0 {
		return x // keep the sign of a negative zero
	}
	return bigSin(x, 0)
}

func tangent(x *big.Float) float64 {
	return nearest(newFloat(workingBits).Quo(sine(x), bigSin(x, 1)))
}

// otherLeg returns the square root of 1 - x².
func otherLeg(x *big.Float) *big.Float {
	square := newFloat(2*workingBits).Mul(x, x)
	return newFloat(workingBits).Sqrt(square.Sub(big.NewFloat(1), square))
}

func angle(y, x float64) float64 {
	if x == 0 || y == 0 || infinite(x) || infinite(y) {
		return math.Atan2(y, x) // a multiple of π/4
	}
	return nearest(bigAngle(widened(y), widened(x)))
}
