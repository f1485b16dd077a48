package numbers

import (
	"math"
	"strconv"

	"juno/internal/sql/types"
)

// casts returns the casts between the number types, oid and boolean, and from boolean to the string
// types. A nil function means that both types have the same representation. The boolean argument of
// add says whether the cast is implicit.
func casts() (list []*types.Cast) {
	add := func(from, to types.Type, implicit bool, convert types.Scalar) {
		c := &types.Cast{From: from, To: to, Context: types.Explicit, Convert: convert}
		if implicit {
			c.Context = types.Implicit
		}
		list = append(list, c)
	}
	for i, t := range integerTypes {
		for _, wider := range integerTypes[i+1:] {
			add(t, wider, true, nil)
			add(wider, t, false, narrowInteger)
		}
		for _, f := range floatTypes {
			add(t, f, true, integerToFloat)
			add(f, t, false, floatToInteger)
		}
		add(t, numeric, true, integerToNumeric)
		add(numeric, t, false, numericToInteger)
		add(t, types.Oid, true, integerToOid)
	}
	for _, f := range floatTypes {
		add(numeric, f, true, numericToFloat)
		add(f, numeric, false, floatToNumeric)
	}
	add(types.Float4, float8, true, nil)
	add(float8, types.Float4, false, narrowFloat)
	add(types.Oid, int8, false, nil)
	add(types.Oid, int4, false, func(_ *types.Call, args []types.Value) (types.Value, error) {
		return types.Int(wrapped(args[0].Int, int4)), nil
	})
	add(types.Bool, int4, false, nil)
	add(int4, types.Bool, false, integerToBool)
	for _, t := range []types.Type{types.Text, types.Varchar, types.Bpchar} {
		add(types.Bool, t, false, boolToText)
	}
	return append(list,
		&types.Cast{From: types.Bool, To: int8, Context: types.Loose, Only: types.Juno},
		&types.Cast{
			From: int8, To: types.Bool, Context: types.Loose, Only: types.Juno,
			Convert: integerToBool,
		})
}

func integerToBool(_ *types.Call, args []types.Value) (types.Value, error) {
	return types.Boolean(args[0].Int != 0), nil
}

func boolToText(c *types.Call, args []types.Value) (types.Value, error) {
	if c.Profile.LooseTypes {
		return types.Str(strconv.FormatInt(args[0].Int, 10)), nil
	}
	return types.Str(strconv.FormatBool(args[0].Int != 0)), nil
}

func narrowInteger(c *types.Call, args []types.Value) (types.Value, error) {
	return integer(c, "to_integer", args[0].Int, true)
}

// integerToOid converts an integer to an oid, which has 32 bits and no sign. As in PostgreSQL, a
// negative int2 or int4 wraps around, and a negative int8 is an error.
func integerToOid(c *types.Call, args []types.Value) (types.Value, error) {
	n := args[0].Int
	if n > math.MaxUint32 || n < 0 && c.Args[0] == int8 {
		return types.Value{}, types.Errorf(outOfRange, "OID out of range")
	}
	return types.Int(int64(uint32(n))), nil
}

func integerToFloat(c *types.Call, args []types.Value) (types.Value, error) {
	if c.Result == types.Float4 {
		return types.Real(float64(float32(args[0].Int))), nil
	}
	return types.Real(float64(args[0].Int)), nil
}

func integerToNumeric(_ *types.Call, args []types.Value) (types.Value, error) {
	return types.Str(strconv.FormatInt(args[0].Int, 10)), nil
}

func floatToInteger(c *types.Call, args []types.Value) (types.Value, error) {
	x := floatOf(args[0])
	if !c.Profile.WideIntegers {
		x = math.RoundToEven(x)
	}
	return integer(c, "to_integer", int64(x), x >= -1<<63 && x < 1<<63)
}

func numericToInteger(c *types.Call, args []types.Value) (types.Value, error) {
	d, err := Of(c.Env, args[0])
	if err != nil {
		return types.Value{}, named(c.Env, "to_integer", err)
	}
	if c.Profile.WideIntegers {
		d = d.Trunc(0)
	}
	n, ok := d.Int64()
	return integer(c, "to_integer", n, ok)
}

func narrowFloat(c *types.Call, args []types.Value) (types.Value, error) {
	x := floatOf(args[0])
	return float(c, x, math.IsInf(x, 0), x == 0)
}

// Float64 returns the nearest float, which may be infinite.
func (d Decimal) Float64() float64 {
	// Both operands are exact floats here, so the division rounds only once.
	if d.isSmall() && d.scale <= smallDigitsMax && magnitude(d.small) <= 1<<53 {
		return float64(d.small) / float64(powersOfTen[d.scale])
	}
	x, _ := d.Rat().Float64()
	return x
}

func numericToFloat(c *types.Call, args []types.Value) (types.Value, error) {
	d, err := Of(c.Env, args[0])
	if err != nil {
		return types.Value{}, named(c.Env, "approx", err)
	}
	x := d.Float64()
	if c.Result == types.Float4 {
		single, _ := d.Rat().Float32()
		x = float64(single)
	}
	return float(c, x, false, d.Sign() == 0)
}

// floatToNumeric keeps as many digits as the float type is guaranteed to hold: 6 or 15. With
// ExactNumbers it keeps the fewest digits that identify the float.
func floatToNumeric(c *types.Call, args []types.Value) (types.Value, error) {
	// places counts the digits after the first one. For strconv, -1 asks for the fewest digits.
	places := 14
	switch {
	case c.Profile.ExactNumbers:
		places = -1
	case c.Args[0] == types.Float4:
		places = 5
	}
	x := floatOf(args[0])
	// The value is held as a float64, so first find the fewest digits that identify the float32.
	if places < 0 && c.Args[0] == types.Float4 {
		x, _ = strconv.ParseFloat(strconv.FormatFloat(x, 'e', -1, 32), 64)
	}
	d, err := ParseText(strconv.FormatFloat(x, 'e', places, 64))
	if err != nil {
		return types.Value{}, err
	}
	return d.Trim().Value(c.Env)
}
