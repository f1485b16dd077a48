package native

import (
	"errors"
	"math"
	"strconv"

	"juno"
	"juno/internal/sql/numbers"
	"juno/internal/sql/types"
)

// placesMax bounds the places of round in the Juno profile.
const placesMax = 100

// numbers lists the conversions between exact and floating-point numbers, the function names of the
// arithmetic operators, and the Juno profile's rounding functions.
func (l *list) numbers() {
	// exact lacks the flag KeepsCurrency on purpose. Amounts in different currencies cannot be
	// added up, and exact(x) is the way to do so anyway.
	l.scalar("exact", exact, numeric, anything)
	l.scalar("approx", approx, float, anything).flags(types.KeepsCurrency)
	l.scalar("to_integer", toInteger, integer, anything).flags(types.KeepsCurrency)
	for _, t := range []types.Type{integer, numeric} {
		l.add(l.find("+", t, t)).named("add")
		l.add(l.find("-", t, t)).named("sub")
		l.add(l.find("*", t, t)).named("mul")
		l.add(l.find("-", t)).named("neg")
	}
	l.add(l.find("/", numeric, numeric)).named("div").juno()
	l.dynamicArithmetic()

	same := func(_ *types.Call, args []types.Value) (types.Value, error) { return args[0], nil }
	for _, name := range []string{"ceil", "ceiling", "floor", "trunc", "round"} {
		l.scalar(name, same, integer, integer).flags(types.KeepsCurrency).juno()
	}
	l.scalar("round", round, float, float).juno()
	for _, t := range []types.Type{integer, numeric, float} {
		l.scalar("round", round, t, t, integer).flags(types.KeepsCurrency).juno()
		l.scalar("sign", sign, integer, t).juno()
	}
	l.keep("ceil ceiling floor trunc round")
}

// dynamicArithmetic lists the arithmetic operators, and their function names, on Dynamic values.
// Integers stay integers, except in a quotient, which is exact. A float is an error.
func (l *list) dynamicArithmetic() {
	for _, names := range [][]string{
		{"+", "add"},
		{"-", "sub"},
		{"*", "mul"},
		{"%", "mod"},
		{"/"},
	} {
		integers, amounts := l.find(names[0], integer, integer), l.find(names[0], numeric, numeric)
		if names[0] == "/" {
			integers = amounts
		}
		for _, name := range names {
			l.scalar(name, byClass(&integers, &amounts), dynamic, dynamic, dynamic).
				flags(amounts.Flags).juno()
		}
	}
	integers, amounts := l.find("-", integer), l.find("-", numeric)
	for _, name := range []string{"-", "neg"} {
		l.scalar(name, byClass(&integers, &amounts), dynamic, dynamic).flags(amounts.Flags).juno()
	}
	l.keep("+ - * / add sub mul mod neg") // list.floats does this for %
}

// byClass returns a function on Dynamic values. It calls integers if all its arguments are
// integers, and otherwise amounts.
func byClass(integers, amounts *types.Signature) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		s := integers
		if args[0].Class != types.Integer || args[len(args)-1].Class != types.Integer {
			s = amounts
		}
		return s.Scalar(&types.Call{Env: c.Env, Args: s.Args, Result: s.Result}, args)
	}
}

// inFunction puts the name of a function before the message of an error about its argument.
func inFunction(name string, err error) error {
	q, ok := errors.AsType[*juno.QueryError](err)
	// Only the SQLSTATE classes 22 to 42, which include bad data and wrong types, get the name.
	// Errors such as a cancellation or an exhausted budget are not about the argument.
	if !ok || q.Code < "22" || q.Code >= "43" {
		return err
	}
	longer := *q
	longer.Message = name + ": " + q.Message
	return &longer
}

// number reads a value of the type t as an exact number. It refuses types such as date. It accepts
// a float only if t is a floating-point type, so a Dynamic value that holds one is refused.
func number(c *types.Call, t types.Type, v types.Value) (numbers.Decimal, error) {
	switch {
	case t == float || t == types.Float4:
		bits := map[types.Type]int{float: 64, types.Float4: 32}[t]
		return numbers.ParseText(strconv.FormatFloat(v.Float, 'e', -1, bits))
	// The categories are PostgreSQL's: N has the numbers, and S the strings.
	case t.Category() == 'N', t.Category() == 'S', t == boolean, t == dynamic, t == bytea,
		t == types.JSON, t == types.JSONB:
		return numbers.Of(c.Env, v)
	}
	return numbers.Decimal{}, types.Errorf("42804", "a value of type %s is not an amount", t)
}

func exact(c *types.Call, args []types.Value) (types.Value, error) {
	v, err := exactValue(c, args)
	return v, inFunction("exact", err)
}

// exactValue is exact for a cast, whose error must not name a function that nobody has called.
func exactValue(c *types.Call, args []types.Value) (v types.Value, _ error) {
	d, err := number(c, c.Args[0], args[0])
	if args[0].Class == types.Float {
		d = d.Trim()
	}
	if err == nil {
		v, err = d.Value(c.Env)
	}
	return v, err
}

func approx(c *types.Call, args []types.Value) (types.Value, error) {
	if args[0].Class == types.Float {
		return args[0], nil
	}
	d, err := number(c, c.Args[0], args[0])
	return types.Real(d.Float64()), inFunction("approx", err)
}

func toInteger(c *types.Call, args []types.Value) (types.Value, error) {
	d, err := number(c, c.Args[0], args[0])
	if err != nil {
		return types.Value{}, inFunction("to_integer", err)
	}
	return whole("to_integer", d.Trunc(0))
}

// whole returns d as an integer, or an overflow error that begins with the function's name.
func whole(name string, d numbers.Decimal) (types.Value, error) {
	n, ok := d.Int64()
	if !ok {
		err := types.Errorf("22003", "%s: integer overflow", name)
		err.Hint = "exact(x) has no such bound"
		return types.Value{}, err
	}
	return types.Int(n), nil
}

// round rounds half away from zero, and keeps the type.
func round(c *types.Call, args []types.Value) (types.Value, error) {
	var places int64
	if len(args) > 1 {
		places = args[1].Int
	}
	bounded := max(-placesMax, min(places, placesMax))
	switch x := args[0]; {
	case x.Class == types.Float:
		unit := math.Pow10(int(bounded))
		if scaled := x.Float * unit; !math.IsInf(scaled, 0) {
			return types.Real(math.Round(scaled) / unit), nil
		}
		return x, nil
	case x.Class == types.Integer && places >= 0:
		return x, nil
	case bounded != places:
		return x, types.Errorf("22023", "round: %d places, at most %d", places, placesMax)
	}
	d, err := numbers.Of(c.Env, args[0])
	if err != nil {
		return types.Value{}, inFunction("round", err)
	}
	if d = d.Round(int(places)); c.Result == integer {
		return whole("round", d)
	}
	return d.Value(c.Env)
}

func sign(c *types.Call, args []types.Value) (types.Value, error) {
	switch x := args[0]; {
	case x.Class != types.Float:
		d, err := numbers.Of(c.Env, x)
		return types.Int(int64(d.Sign())), inFunction("sign", err)
	case x.Float < 0:
		return types.Int(-1), nil
	default:
		return types.Boolean(x.Float > 0), nil
	}
}
