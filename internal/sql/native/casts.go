package native

import (
	"errors"
	"math"
	"strconv"
	"strings"
	"time"

	"juno"
	"juno/internal/sql/numbers"
	"juno/internal/sql/times"
	"juno/internal/sql/types"
)

// dynamicCodec implements the type Dynamic. Such a value has the form that a query's result shows:
// an integer, a float, a blob or a text, where amounts and times are texts.
var dynamicCodec = &types.Codec{
	Type: dynamic,
	Input: func(_ *types.Env, s string, _ types.Modifier) (types.Value, error) {
		return types.Str(s), nil
	},
	Output: func(e *types.Env, v types.Value) (string, error) {
		switch v.Class {
		case types.Integer:
			return e.Output(integer, v)
		case types.Float:
			return e.Output(float, v)
		case types.Blob:
			return e.Output(bytea, v)
		}
		return v.Text, nil
	},
}

// looseTypes lists the types that loose typing converts between. The types that came with
// PostgreSQL's syntax, such as arrays and intervals, follow PostgreSQL's rules.
var looseTypes = []types.Type{
	boolean, types.Int2, types.Int4, integer, numeric, types.Float4, float, text, types.Date,
	instant, bytea,
}

// casts returns the casts to and from Dynamic, which both profiles have, and the casts of loose
// typing, which only the Juno profile has. A nil function means that the representation is the
// same. Where both lists have a cast, the Juno profile uses its own.
func casts() (list []*types.Cast) {
	// add lists a cast from each of the types in from to the type to, which f performs. only is the
	// profile that has the cast, or nil for both.
	add := func(
		only *types.Profile, c types.Context, to types.Type, f types.Scalar, from ...types.Type,
	) {
		for _, t := range from {
			list = append(list, &types.Cast{From: t, To: to, Context: c, Only: only, Convert: f})
		}
	}
	loose := func(to types.Type, f types.Scalar, from ...types.Type) {
		add(types.Juno, types.Loose, to, f, from...)
	}
	for _, t := range looseTypes {
		if t == instant {
			add(nil, types.Loose, dynamic, toText, t)
		} else {
			add(nil, types.Loose, dynamic, nil, t)
		}
		add(nil, types.Loose, t, throughText, dynamic)
	}
	loose(text, nil, numeric, types.Date)
	loose(text, toText, boolean, types.Int2, types.Int4, integer, float, instant, bytea, dynamic)
	loose(numeric, toNumeric, boolean, text, dynamic)
	loose(float, toFloat, boolean, text, dynamic)
	loose(boolean, toBoolean, types.Int4, float, text, dynamic)
	loose(instant, toInstant, integer, text, dynamic)
	loose(types.Date, throughText, text)
	loose(types.Int4, narrow, integer)
	loose(integer, truncate, dynamic)
	add(types.Juno, types.Explicit, integer, truncate, text, bytea)
	add(types.Juno, types.Explicit, float, toFloat, bytea)
	add(types.Juno, types.Explicit, bytea, toBytes, boolean, integer, numeric, float, text,
		types.Date, instant, dynamic)
	return list
}

// throughText converts a value by printing it and reading the text as the result type.
func throughText(c *types.Call, args []types.Value) (types.Value, error) {
	s, err := c.Output(c.Args[0], args[0])
	if err != nil {
		return types.Value{}, err
	}
	return c.Input(c.Result, s)
}

func toText(c *types.Call, args []types.Value) (types.Value, error) {
	if c.Args[0] == instant {
		return types.Str(types.RFC3339(args[0].Text)), nil
	}
	return types.Str(Text(args[0])), nil
}

// Text returns a value as a text in SQLite's style, and "" for NULL. A float gets the fewest digits
// that identify it, where SQLite may print more.
func Text(v types.Value) string {
	switch v.Class {
	case types.Integer:
		return strconv.FormatInt(v.Int, 10)
	case types.Float:
		return floatText(v.Float)
	}
	return v.Text
}

// floatText returns the fewest digits that identify a float. A finite one always has a decimal
// point.
func floatText(x float64) string {
	if math.IsInf(x, 0) {
		return strings.TrimPrefix(strconv.FormatFloat(x, 'f', 0, 64), "+")
	}
	format := byte('f')
	if size := math.Abs(x); size >= 1e17 || size < 1e-4 && size != 0 {
		format = 'e'
	}
	digits, exponent, found := strings.Cut(strconv.FormatFloat(x, format, -1, 64), "e")
	if !strings.Contains(digits, ".") {
		digits += ".0"
	}
	if found {
		return digits + "e" + exponent
	}
	return digits
}

func toBytes(c *types.Call, args []types.Value) (types.Value, error) {
	v, err := toText(c, args)
	return types.Bytes(v.Text), err
}

func toNumeric(c *types.Call, args []types.Value) (types.Value, error) {
	if v := args[0]; v.Class == types.String {
		if d, err := numbers.ParseText(v.Text); err == nil {
			return d.Value(c.Env)
		}
	}
	return exactValue(c, args)
}

// readNumber reads a text that is a number as a whole, such as ' 12.5', '1e3' or the fraction
// '7%2'. Its error names the result type of the call.
func readNumber(c *types.Call, text string) (numbers.Decimal, error) {
	parse := numbers.ParseText
	if strings.Contains(text, "%") {
		parse = numbers.Parse
	}
	d, err := parse(text)
	if err != nil {
		refusal := types.Errorf("22P02", "invalid input syntax for type %s: %.200q", c.Result, text)
		refusal.Hint = "leave out or correct such texts first, as with CASE, nullif or replace"
		return d, refusal
	}
	return d, c.Work(len(text))
}

// truncate is the cast to an integer, which drops a fraction as SQLite's does.
func truncate(c *types.Call, args []types.Value) (types.Value, error) {
	var n int64
	var fits bool
	switch v := args[0]; v.Class {
	case types.Integer:
		return v, nil
	case types.Float:
		n, fits = int64(v.Float), v.Float >= math.MinInt64 && v.Float < math.MaxInt64
	default:
		d, err := readNumber(c, v.Text)
		if err != nil {
			return types.Value{}, err
		}
		n, fits = d.Trunc(0).Int64()
	}
	if !fits {
		return types.Value{}, types.Errorf("22003", "bigint out of range")
	}
	return types.Int(n), nil
}

// toFloat is the cast to a float. Beyond PostgreSQL's forms, it reads a fraction such as "1%3".
func toFloat(c *types.Call, args []types.Value) (types.Value, error) {
	switch v := args[0]; {
	case v.Class == types.Float:
		return v, nil
	case v.Class == types.Integer:
		return types.Real(float64(v.Int)), nil
	case strings.Contains(v.Text, "%"):
		d, err := readNumber(c, v.Text)
		return types.Real(d.Float64()), err
	default:
		return c.Input(float, v.Text)
	}
}

// toBoolean takes PostgreSQL's words for true and false as such, and a number as true unless it is
// zero.
func toBoolean(c *types.Call, args []types.Value) (types.Value, error) {
	v := args[0]
	if v.Class == types.Integer || v.Class == types.Float {
		return types.Boolean(v.Int != 0 || v.Float != 0), nil
	}
	if word, err := c.Input(boolean, v.Text); err == nil {
		return word, nil
	}
	d, err := readNumber(c, v.Text)
	if refusal, ok := errors.AsType[*juno.QueryError](err); ok && refusal.Code == "22P02" {
		refusal.Hint = "compare the text with a value, as in memo = 'paid' or memo <> ''"
	}
	return types.Boolean(d.Sign() != 0), err
}

func narrow(_ *types.Call, args []types.Value) (types.Value, error) {
	if n := args[0].Int; n != int64(int32(n)) {
		return types.Value{}, types.Errorf("22003", "integer out of range")
	}
	return args[0], nil
}

// toInstant reads a text as a time, and an integer as milliseconds since 1970. A negative integer
// is refused, and so is a value of the type time, which is stored as an integer too.
func toInstant(c *types.Call, args []types.Value) (v types.Value, err error) {
	const millisMax = 253402300799999 // the end of the year 9999
	switch t, from := args[0], c.Args[0]; {
	case from == instant:
		return t, nil
	case t.Class == types.Integer && from != types.Time && t.Int >= 0 && t.Int <= millisMax:
		return times.FromTime(time.UnixMilli(t.Int))
	}
	s, err := c.Output(c.Args[0], args[0])
	if err != nil {
		return v, err
	}
	if args[0].Class == types.String && c.Args[0] != numeric {
		if v, err = c.Input(instant, s); err == nil || err == types.ErrNeedsClock {
			return v, err
		}
	}
	refusal := types.Errorf("22007", "%.40q is not a time", s)
	refusal.Hint = "write '2026-03-31' or '2026-03-31 23:59:59'"
	return v, refusal
}

// finiteTime reads the first argument of the function name as a time, and refuses an infinity.
func finiteTime(c *types.Call, name string, args []types.Value) (time.Time, error) {
	v, err := toInstant(c, args)
	if err != nil {
		return time.Time{}, inFunction(name, err)
	}
	t, infinite, err := times.ToTime(v)
	if err == nil && infinite != 0 {
		err = types.Errorf("22008", "%s: the time is infinite", name)
	}
	return t, err
}

func instantOf(c *types.Call, args []types.Value) (types.Value, error) {
	t, err := finiteTime(c, "instant", args)
	if err != nil {
		return types.Value{}, err
	}
	return times.FromTime(t.Truncate(time.Millisecond))
}

func endOfDay(c *types.Call, args []types.Value) (types.Value, error) {
	t, err := finiteTime(c, "end_of_day", args)
	if err != nil {
		return types.Value{}, err
	}
	year, month, day := t.In(c.Zone).Date()
	return times.FromTime(time.Date(year, month, day+1, 0, 0, 0, 0, c.Zone).Add(-time.Millisecond))
}
