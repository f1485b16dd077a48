package emit

import (
	"slices"
	"time"

	"juno/internal/sql/times"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// SQLite's frames have one length for all rows, and months have none. But a number of months has
// only a few lengths: twelve have 365 or 366 days. So the function is computed over a frame of each
// length, and a row takes the result for its own.

const (
	// cycleMonths is after how many months the calendar repeats itself.
	cycleMonths = 400 * 12
	// frameMonthsMax is more than any two dates are apart.
	frameMonthsMax = 10_000 * 12
)

// byMonthLengths returns a choice among calls that have days in place of the months of one bound,
// or nil if the call has no such bound.
func (w *writer) byMonthLengths(e *tree.Expr) *tree.Expr {
	d := e.Window
	if d == nil || d.Units != "RANGE" || len(d.Order) != 1 ||
		!w.hasWholeDays(d.Order[0].Expr.Type) {
		return nil
	}
	for i, b := range []tree.Bound{d.From, d.To} {
		offset := w.constantInterval(b.Offset)
		months := int64(offset.Months)
		if months <= 0 || months > frameMonthsMax {
			continue
		}
		if (b.Words == "PRECEDING") != d.Order[0].Descending {
			months = -months
		}
		choice := &tree.Expr{Op: tree.OpSwitch, Type: e.Type, Offset: e.Offset, Args: []*tree.Expr{
			callOf(monthsInDays, callOf(epochMicroseconds, d.Order[0].Expr), bigint(months)),
		}}
		w.work += cycleMonths * nodeBytes // for monthLengths
		for _, days := range monthLengths(int(offset.Months)) {
			call, frame := *e, *d
			fixed := times.Interval{Days: offset.Days + int32(days), Micros: offset.Micros}
			[]*tree.Bound{&frame.From, &frame.To}[i].Offset = &tree.Expr{
				Op: tree.OpConst, Type: types.Interval, Value: fixed.Value(),
				Offset: b.Offset.Offset,
			}
			call.Window = &frame
			choice.Args = append(choice.Args, bigint(days), &call)
		}
		// The last call becomes the ELSE, which also serves the rows whose key is NULL.
		choice.Args = slices.Delete(choice.Args, len(choice.Args)-2, len(choice.Args)-1)
		if len(choice.Args) == 2 { // whole cycles have one length
			return choice.Args[1]
		}
		return choice
	}
	return nil
}

func bigint(n int64) *tree.Expr {
	return &tree.Expr{Op: tree.OpConst, Type: types.Int8, Value: types.Int(n)}
}

// constantInterval returns the value of an offset, or zero if it has none yet. Any error is
// reported when the bound is written.
func (w *writer) constantInterval(e *tree.Expr) times.Interval {
	if e == nil {
		return times.Interval{}
	}
	w.expr(e) // which bounds the work
	if hasParameter(e) {
		return times.Interval{}
	}
	v, _ := Offset{expr: e}.Value(w.env, nil)
	interval, _ := times.IntervalOf(v)
	return interval
}

// monthLengths returns how many days some months can have. From the end of a month, their length is
// between those from its first day and from that of the next month.
func monthLengths(months int) (all []int64) {
	least, most := int64(31*months), int64(0)
	for i := range cycleMonths {
		days := daysAcross(time.Date(2000, time.Month(i), 1, 0, 0, 0, 0, time.UTC), months)
		least, most = min(least, days), max(most, days)
	}
	for days := least; days <= most; days++ {
		all = append(all, days)
	}
	return all
}

// daysAcross counts the days between a day and the same day some months later or earlier. If that
// month is too short, its last day counts.
func daysAcross(t time.Time, months int) int64 {
	const daySeconds = 24 * 60 * 60
	year, month, day := t.Date()
	from := time.Date(year, month, day, 0, 0, 0, 0, time.UTC)
	last := time.Date(year, month+time.Month(months+1), 0, 0, 0, 0, 0, time.UTC)
	days := (last.Unix()-from.Unix())/daySeconds - int64(max(last.Day()-day, 0))
	return max(days, -days)
}

// monthsInDays is daysAcross for a result of epochMicroseconds.
var monthsInDays = &types.Signature{
	Name: "RANGE", Result: types.Int8,
	Scalar: func(_ *types.Call, args []types.Value) (types.Value, error) {
		return types.Int(daysAcross(time.UnixMicro(args[0].Int).UTC(), int(args[1].Int))), nil
	},
}
