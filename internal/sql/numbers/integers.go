package numbers

import (
	"math"

	"juno/internal/sql/types"
)

// wrapped returns n truncated to the width of the integer type t, with sign extension.
func wrapped(n int64, t types.Type) int64 {
	unused := 64 - bitsOf(t)
	return n << unused >> unused
}

// integer returns n as the result of a call. It returns an error if n does not fit the result type,
// or if ok is false because the computation of n overflowed. With ExactNumbers, the message begins
// with name.
func integer(c *types.Call, name string, n int64, ok bool) (types.Value, error) {
	if ok && wrapped(n, c.Result) == n {
		return types.Int(n), nil
	}
	if !c.Profile.ExactNumbers {
		return types.Value{}, types.Errorf(outOfRange, "%s out of range", c.Result)
	}
	err := types.Errorf(outOfRange, "%s: integer overflow", name)
	err.Hint = "exact(x) has no such bound"
	return types.Value{}, err
}

func ofIntegers(name string, f func(x, y int64) (int64, bool)) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		n, ok := f(args[0].Int, args[1].Int)
		return integer(c, name, n, ok)
	}
}

func identity(_ *types.Call, args []types.Value) (types.Value, error) { return args[0], nil }

func negInteger(c *types.Call, args []types.Value) (types.Value, error) {
	return integer(c, "neg", -args[0].Int, args[0].Int != math.MinInt64)
}

func absInteger(c *types.Call, args []types.Value) (types.Value, error) {
	return integer(c, "abs", int64(magnitude(args[0].Int)), args[0].Int != math.MinInt64)
}

func divIntegers(c *types.Call, args []types.Value) (types.Value, error) {
	x, y := args[0].Int, args[1].Int
	if y == 0 {
		return types.Value{}, divisionByZero(c.Env)
	}
	return integer(c, "/", x/y, x != math.MinInt64 || y != -1)
}

func modIntegers(c *types.Call, args []types.Value) (types.Value, error) {
	if args[1].Int == 0 {
		return types.Value{}, divisionByZero(c.Env)
	}
	return types.Int(args[0].Int % args[1].Int), nil
}

func gcd64(x, y int64) (int64, bool) {
	a, b := magnitude(x), magnitude(y)
	for b != 0 {
		a, b = b, a%b
	}
	return int64(a), a <= math.MaxInt64
}

func lcm64(x, y int64) (int64, bool) {
	if x == 0 || y == 0 {
		return 0, true
	}
	divisor, _ := gcd64(x, y)
	n, ok := mul64(x/divisor, y)
	return int64(magnitude(n)), ok && n != math.MinInt64
}

// bitwise are the operators on bits, with the names of their aggregates.
var bitwise = []struct {
	symbol, aggregate string
	apply             func(x, y int64) int64
}{
	{"&", "bit_and", func(x, y int64) int64 { return x & y }},
	{"|", "bit_or", func(x, y int64) int64 { return x | y }},
	{"#", "bit_xor", func(x, y int64) int64 { return x ^ y }},
}

// shift returns the function of << if left is set, and otherwise of >>. As in PostgreSQL, it takes
// the count modulo 64 for a bigint, and modulo 32 for the narrower types. With WideIntegers it
// follows SQLite: all bits can be shifted out, and a negative count shifts the other way.
func shift(left bool) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		count, left := uint64(args[1].Int)%uint64(max(bitsOf(c.Result), 32)), left
		if c.Profile.WideIntegers {
			count, left = magnitude(args[1].Int), left == (args[1].Int >= 0)
		}
		if left {
			return types.Int(wrapped(args[0].Int<<count, c.Result)), nil
		}
		return types.Int(args[0].Int >> count), nil
	}
}

func integerFunctions() (list []*types.Signature) {
	not := func(_ *types.Call, args []types.Value) (types.Value, error) {
		return types.Int(^args[0].Int), nil
	}
	for i, t := range integerTypes {
		for j, u := range integerTypes {
			wider := integerTypes[max(i, j)]
			list = append(list,
				scalar("+", ofIntegers("add", add64), wider, t, u),
				scalar("-", ofIntegers("sub", sub64), wider, t, u),
				scalar("*", ofIntegers("mul", mul64), wider, t, u),
				scalar("/", divIntegers, wider, t, u))
		}
		list = append(list,
			scalar("%", modIntegers, t, t, t), scalar("mod", modIntegers, t, t, t),
			scalar("+", identity, t, t), scalar("-", negInteger, t, t),
			scalar("@", absInteger, t, t), scalar("abs", absInteger, t, t), scalar("~", not, t, t),
			scalar("<<", shift(true), t, t, int4), scalar(">>", shift(false), t, t, int4))
		for _, b := range bitwise {
			f := func(x, y int64) (int64, bool) { return b.apply(x, y), true }
			list = append(list, scalar(b.symbol, ofIntegers(b.symbol, f), t, t, t))
		}
		if t != types.Int2 {
			list = append(list, scalar("gcd", ofIntegers("gcd", gcd64), t, t, t),
				scalar("lcm", ofIntegers("lcm", lcm64), t, t, t))
		}
	}
	return list
}
