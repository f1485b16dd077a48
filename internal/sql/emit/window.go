package emit

import (
	"errors"
	"math"
	"slices"
	"strconv"
	"time"

	"juno"
	"juno/internal/sql/times"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

const unboundedPreceding = "UNBOUNDED PRECEDING"

// windowFunction writes a function that exists only with OVER.
func (w *writer) windowFunction(e *tree.Expr) string {
	name, args := e.Func.Native, w.exprs(e.Args)
	at := 1 // the argument that counts rows
	if name == "ntile" {
		at = 0
	}
	if at >= len(args) {
		return name + "(" + commas(args) + ")" + w.over(e)
	}
	if n := bare(e.Args[at]); n.Op == tree.OpConst && n.Value.Class == types.Integer &&
		n.Value.Int >= 0 {
		return name + "(" + commas(args) + ")" + w.over(e)
	}
	count := args[at]
	args[at] = "coalesce(" + count + ", 1)"
	if name == "lag" { // SQLite's does not see the rows ahead
		name, args[at] = "lead", "-"+args[at]
	}
	return "CASE WHEN " + count + " IS NOT NULL THEN " + name + "(" + commas(args) + ")" +
		w.over(e) + " END"
}

func (w *writer) over(e *tree.Expr) string {
	d := *e.Window
	if d.Units == "RANGE" && (d.From.Offset != nil || d.To.Offset != nil) {
		w.rangeInIntegers(&d, e.Offset)
	}
	text := ""
	if len(d.Partition) > 0 {
		text = "PARTITION BY " + w.terms(d.Partition)
	}
	text += w.orderBy(d.Order)
	if d.Units != "" {
		text += " " + d.Units + " BETWEEN " + w.bound(d.From, d.Units, "starting") + " AND " +
			w.bound(d.To, d.Units, "ending")
		if d.Exclude != "" {
			text += " EXCLUDE " + d.Exclude
		}
	}
	return " OVER (" + text + ")"
}

// bound writes an end of a frame. SQLite takes only a literal or a parameter as its offset.
func (w *writer) bound(b tree.Bound, units, which string) string {
	switch {
	case b.Words == "":
		return "CURRENT ROW"
	case b.Offset == nil:
		return b.Words
	case bare(b.Offset).Op == tree.OpParam:
		return w.expr(b.Offset) + " " + b.Words
	}
	w.expr(b.Offset) // which bounds the work
	o := Offset{w.params + len(w.program.Offsets) + 1, b.Offset, units, which}
	if hasParameter(b.Offset) {
		w.program.Offsets = append(w.program.Offsets, o)
		return "?" + itoa(o.Param) + " " + b.Words
	}
	v, err := o.Value(w.env, nil)
	if err != nil {
		panic(refusal{err})
	}
	if v.Class == types.Float && v.Float < 1e15 { // few digits, which SQLite reads exactly
		if text := strconv.FormatFloat(v.Float, 'f', -1, 64); len(text) <= 15 {
			return text + " " + b.Words
		}
	}
	if v.Class != types.Integer {
		fail(b.Offset.Offset, types.Unsupported("this frame offset"))
	}
	return w.constant(v) + " " + b.Words
}

// hasParameter reports whether a parameter is among the arguments of nested calls.
func hasParameter(e *tree.Expr) bool {
	e = bare(e)
	return e.Op == tree.OpParam || e.Op == tree.OpCall && slices.ContainsFunc(e.Args, hasParameter)
}

// Offset is a frame offset. The executor binds its value to the parameter with the number Param.
type Offset struct {
	Param        int
	expr         *tree.Expr
	units, which string
}

// Value computes the offset from the arguments of the statement.
func (o Offset) Value(in *types.Env, args []types.Value) (types.Value, error) {
	env, clock := *in, false
	env.Now = func() time.Time { clock = true; return time.Unix(0, 0) }
	v, known, err := evaluate(&env, o.expr, args)
	switch {
	case err != nil && !clock:
	case !known || clock:
		err = types.Unsupported("a frame offset that depends on more than constants and parameters")
	case v.IsNull():
		err = types.Errorf("22004", "frame %s offset must not be null", o.which)
	case v.Int >= 0 && v.Float >= 0:
	case o.units == "RANGE":
		err = types.Errorf("22013", "invalid preceding or following size in window function")
	default:
		err = types.Errorf("22013", "frame %s offset must not be negative", o.which)
	}
	if q, ok := errors.AsType[*juno.QueryError](err); ok {
		placed := *q
		placed.Offset = o.expr.Offset
		err = &placed
	}
	return v, err
}

// rangeInIntegers makes a RANGE frame over times one over microseconds, and refuses a frame whose
// bounds SQLite would not compute exactly.
func (w *writer) rangeInIntegers(d *tree.Window, offset int) {
	if len(d.Order) != 1 {
		fail(offset, types.Errorf("42P20",
			"RANGE with offset PRECEDING/FOLLOWING requires exactly one ORDER BY column"))
	}
	key := d.Order[0]
	switch t := key.Expr.Type; t {
	case types.Int2, types.Int4, types.Int8, types.Float8, types.Dynamic:
		return
	case types.Date, types.Timestamp, types.Timestamptz:
		wholeDays := w.hasWholeDays(t)
		d.From.Offset = microseconds(d.From.Offset, wholeDays)
		d.To.Offset = microseconds(d.To.Offset, wholeDays)
		key.Expr = callOf(epochMicroseconds, key.Expr)
		d.Order = []tree.Order{key}
	default:
		err := types.Unsupported("RANGE with an offset over type %s", t)
		err.Hint = "use ROWS or GROUPS"
		fail(offset, err)
	}
}

// hasWholeDays reports whether a type has days, and all of them have 24 hours.
func (w *writer) hasWholeDays(t types.Type) bool {
	return t == types.Date || t == types.Timestamp ||
		t == types.Timestamptz && w.env.Zone == time.UTC
}

// microseconds returns the length of an interval, or nil for nil.
func microseconds(e *tree.Expr, wholeDays bool) *tree.Expr {
	if e == nil {
		return nil
	}
	length := callOf(&types.Signature{
		Name: "RANGE", Result: types.Int8,
		Scalar: func(_ *types.Call, args []types.Value) (types.Value, error) {
			return intervalLength(args[0], wholeDays)
		},
	}, e)
	length.Offset = e.Offset
	return length
}

// intervalLength counts the microseconds in an interval. Months have no length, and days only if
// all of them have 24 hours.
func intervalLength(v types.Value, wholeDays bool) (types.Value, error) {
	const dayMicros, microsMax = 24 * 60 * 60 * 1e6, 1 << 60 // no sum overflows
	i, err := times.IntervalOf(v)
	if err != nil || i.Months != 0 || i.Days != 0 && !wholeDays ||
		math.Abs(float64(i.Days))*dayMicros+math.Abs(float64(i.Micros)) > microsMax {
		err := types.Unsupported("a RANGE offset that is no interval of a fixed length")
		err.Hint = "write months as a literal; outside UTC, order by x::timestamp or x::date"
		return types.Value{}, err
	}
	return types.Int(int64(i.Days)*dayMicros + i.Micros), nil
}

// epochMicroseconds counts the microseconds from 1970 to a date or timestamp.
var epochMicroseconds = &types.Signature{
	Name: "RANGE", Result: types.Int8,
	Scalar: func(_ *types.Call, args []types.Value) (types.Value, error) {
		text, layout := types.RFC3339(args[0].Text), time.RFC3339
		if len(text) == len(time.DateOnly) {
			layout = time.DateOnly
		}
		t, err := time.Parse(layout, text)
		if err != nil {
			return types.Value{}, types.Unsupported("RANGE with an offset over %.40q", text)
		}
		return types.Int(t.UnixMicro()), nil
	},
}
