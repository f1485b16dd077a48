package native

import (
	"math"
	"strconv"
	"strings"
	"time"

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
	loose(integer, leadingInteger, dynamic)
	add(types.Juno, types.Explicit, integer, leadingInteger, text, bytea)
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

// leading returns the number that a text begins with, which is all that SQLite reads of it. The
// number may have a decimal point and an exponent only if fraction is set.
func leading(s string, fraction bool) string {
	s = strings.TrimLeft(s, " \t\n\v\f\r")
	skip := func(at int, set string, most int) int {
		for ; at < len(s) && most != 0 && strings.IndexByte(set, s[at]) >= 0; most-- {
			at++
		}
		return at
	}
	const digits = "0123456789"
	end := skip(skip(0, "+-", 1), digits, many)
	if fraction {
		end = skip(skip(end, ".", 1), digits, many)
		if e := skip(end, "eE", 1); e > end {
			if sign := skip(e, "+-", 1); skip(sign, digits, 1) > sign {
				end = skip(sign, digits, many)
			}
		}
	}
	return s[:end]
}

// leadingInteger is SQLite's cast to an integer. It truncates, and saturates at the limits of
// int64. Of a text it reads the leading digits: '12abc' is 12, and 'abc' is 0. A fraction such as
// '7%2' is truncated too, but is an error if it overflows.
func leadingInteger(c *types.Call, args []types.Value) (types.Value, error) {
	switch v := args[0]; {
	case v.Class == types.Integer:
		return v, nil
	case v.Class != types.Float:
		if strings.Contains(v.Text, "%") { // a fraction
			if d, err := numbers.Parse(v.Text); err == nil {
				return whole("to_integer", d.Trunc(0))
			}
		}
		// ParseInt returns zero without digits and the nearest limit on overflow, as wanted.
		n, _ := strconv.ParseInt(leading(v.Text, false), 10, 64)
		return types.Int(n), nil
	case v.Float >= math.MaxInt64:
		return types.Int(math.MaxInt64), nil
	default:
		return types.Int(int64(max(v.Float, math.MinInt64))), nil
	}
}

// toFloat is SQLite's cast to a float, which reads only the leading number of a text. It also reads
// a fraction such as "1%3".
func toFloat(c *types.Call, args []types.Value) (types.Value, error) {
	switch v := args[0]; v.Class {
	case types.Float:
		return v, nil
	case types.Integer:
		return types.Real(float64(v.Int)), nil
	default:
		if strings.Contains(v.Text, "%") {
			if d, err := numbers.Parse(v.Text); err == nil {
				return types.Real(d.Float64()), nil
			}
		}
		switch strings.ToLower(strings.TrimLeft(strings.TrimSpace(v.Text), "+-")) {
		case "inf", "infinity", "nan":
			// toBoolean calls this function too, and for it these words count as zero.
			if c.Result == float {
				return c.Input(float, v.Text)
			}
		}
		// ParseFloat returns zero without digits and an infinity on overflow, as wanted.
		x, _ := strconv.ParseFloat(leading(v.Text, true), 64)
		return types.Real(x), nil
	}
}

// toBoolean takes PostgreSQL's words for true and false as such, and any other text by its leading
// number, as SQLite does.
func toBoolean(c *types.Call, args []types.Value) (types.Value, error) {
	if v := args[0]; v.Class == types.String {
		if word, err := c.Input(boolean, v.Text); err == nil {
			return word, nil
		}
		if _, err := numbers.ParseText(v.Text); err != nil && c.Warnings != nil {
			c.Warnings.Warn("a text that is neither a boolean nor a number is used as a " +
				"condition, and is false unless it begins with a number: compare it with a value")
		}
	}
	x, err := toFloat(c, args)
	return types.Boolean(x.Float != 0), err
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
