package resolve

import (
	"slices"
	"strings"

	"juno/internal/sql/times"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file recognizes a computed time that stands for a day, such as
// date_trunc('month', now()) - interval '1 day'. Its value is 00:00 of that day, so a range that
// ends with it lacks the rest of the day, as a range that ends with a date does.

// shiftedTime is a time, split into a base and the constant intervals that are added to the base.
// For start + interval '1 month' - interval '1 day', months is 1 and days is -1.
type shiftedTime struct {
	base                 *tree.Expr
	months, days, micros int64
}

// splitShifts follows a time through subqueries, casts and the addition of constant intervals.
func (r *resolver) splitShifts(e *tree.Expr) (t shiftedTime) {
	for {
		r.step(-1, 1)
		t.base = relabelledOrigin(e)
		args := t.base.Args
		switch {
		case isCallOf(t.base, "+") && len(args) == 2 && t.add(args[1], 1),
			isCallOf(t.base, "-") && len(args) == 2 && t.add(args[1], -1),
			isCallOf(t.base, "timestamp") && len(args) == 1,
			isCallOf(t.base, "timestamptz") && len(args) == 1:
			e = args[0]
		case isCallOf(t.base, "+") && len(args) == 2 && t.add(args[0], 1):
			e = args[1]
		default:
			return t
		}
	}
}

// add adds e to t with the given sign if e is a constant interval, and reports whether it is.
func (t *shiftedTime) add(e *tree.Expr, sign int64) bool {
	e = relabelledOrigin(e)
	if e.Op != tree.OpConst || e.Type != types.Interval {
		return false
	}
	shift, err := times.IntervalOf(e.Value)
	if err != nil {
		return false
	}
	t.months += sign * int64(shift.Months)
	t.days += sign * int64(shift.Days)
	t.micros += sign * shift.Micros
	return true
}

// standsForDay reports whether a time is 00:00 of a day that its author probably wants to include.
// The first instant of the next day, week or month is different: start + interval '1 month' leaves
// out nothing of the month that begins at start.
func (r *resolver) standsForDay(v value) bool {
	if v.Type != types.Timestamptz && v.Type != types.Timestamp {
		return false
	}
	t := r.splitShifts(v.Expr)
	switch {
	case t.micros != 0:
		return false
	case t.months > 0 && t.days < 0:
		return true // This is the usual way to compute the last day of a month, whatever the base.
	case !r.isMidnight(t.base):
		return false
	case t.days != 0:
		// Adding one day or whole weeks gives the start of the next period, which is a correct
		// bound.
		addsDayOrWeeks := t.days == 1 || (t.days > 0 && t.days%7 == 0)
		return !addsDayOrWeeks
	// A shift by whole months gives the start of another period, which is a correct bound too.
	case t.months != 0:
		return false
	case t.base.Op == tree.OpConst:
		return !strings.Contains(r.written(v.src), "00:00") // A time that is spelt out is meant.
	}
	return t.base.Type == types.Date || truncationUnit(t.base) == "day"
}

// isMidnight reports whether the value of an expression is always the first instant of a day.
func (r *resolver) isMidnight(e *tree.Expr) bool {
	switch {
	case e.Type == types.Date:
		return true
	case e.Op == tree.OpConst && !e.Value.IsNull():
		clock := r.force(plain(e), types.Time)
		return clock.Op == tree.OpConst && clock.Value == types.Int(0)
	// A series has only midnights if it begins at one and its step is whole days or months.
	case e.Op == tree.OpColumn && isCallOf(e.Source.Call, "generate_series"):
		args := e.Source.Call.Args
		first := r.splitShifts(args[0])
		return first.add(args[len(args)-1], 1) && first.micros == 0 && r.isMidnight(first.base)
	}
	return slices.Contains([]string{"day", "week", "month", "quarter", "year"}, truncationUnit(e))
}

// truncationUnit returns the unit of a call of date_trunc if that is a constant, and otherwise "".
func truncationUnit(e *tree.Expr) string {
	if !isCallOf(e, "date_trunc") || e.Args[0].Op != tree.OpConst {
		return ""
	}
	return strings.ToLower(e.Args[0].Value.Text)
}
