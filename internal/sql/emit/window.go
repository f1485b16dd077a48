package emit

import (
	"strconv"
	"strings"
	"time"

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
	v := w.offset(b.Offset, which)
	if v.Int < 0 || v.Float < 0 {
		if units == "RANGE" {
			fail(b.Offset.Offset, types.Errorf("22013",
				"invalid preceding or following size in window function"))
		}
		fail(b.Offset.Offset, types.Errorf("22013", "frame %s offset must not be negative", which))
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

// offset returns the value of a constant frame offset.
func (w *writer) offset(e *tree.Expr, which string) types.Value {
	w.expr(e) // which bounds the work
	env, clock := *w.env, false
	env.Now = func() time.Time { clock = true; return time.Unix(0, 0) }
	v, known, err := evaluate(&env, e, nil)
	switch {
	case err != nil && !clock:
		panic(refusal{err})
	case !known || clock:
		fail(e.Offset, types.Unsupported("a frame offset that is no constant or parameter"))
	case v.IsNull():
		fail(e.Offset, types.Errorf("22004", "frame %s offset must not be null", which))
	}
	return v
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
		wholeDays := t != types.Timestamptz || w.env.Zone == time.UTC
		d.From.Offset = w.microseconds(d.From.Offset, wholeDays, "starting")
		d.To.Offset = w.microseconds(d.To.Offset, wholeDays, "ending")
		key.Expr = callOf(epochMicroseconds, key.Expr)
		d.Order = []tree.Order{key}
	default:
		err := types.Unsupported("RANGE with an offset over type %s", t)
		err.Hint = "use ROWS or GROUPS"
		fail(offset, err)
	}
}

// microseconds returns the length of a constant interval. Months have none, and days only if all of
// them have 24 hours.
func (w *writer) microseconds(e *tree.Expr, wholeDays bool, which string) *tree.Expr {
	if e == nil {
		return nil
	}
	text := ""
	if e.Type == types.Interval {
		text, _ = w.env.Output(e.Type, w.offset(e, which)) // an empty text is refused below
	}
	length, ok := time.Duration(0), text != ""
	if fields := strings.Fields(text); len(fields) >= 2 && strings.HasPrefix(fields[1], "day") {
		days, err := strconv.ParseInt(fields[0], 10, 17)
		ok = err == nil && wholeDays
		length, text = time.Duration(days)*24*time.Hour, strings.Join(fields[2:], " ")
	}
	if text != "" {
		clock, err := time.ParseDuration(
			strings.Replace(strings.Replace(text, ":", "h", 1), ":", "m", 1) + "s")
		ok = ok && err == nil && clock.Abs() < 1<<61
		length += clock
	}
	if !ok {
		err := types.Unsupported("a RANGE offset that is no interval of a fixed length")
		err.Hint = "write it in hours, or in days if the time zone is UTC"
		fail(e.Offset, err)
	}
	return &tree.Expr{Type: types.Int8, Offset: e.Offset, Value: types.Int(length.Microseconds())}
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
