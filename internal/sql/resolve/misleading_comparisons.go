package resolve

import (
	"time"

	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file warns of two comparisons that are valid SQL, but silently drop rows that their author
// wanted: one with NULL, and one of a time with a day.

// nullTests is what a statement does with the literal NULL.
type nullTests struct {
	// warning is about the last comparison of a column with NULL, or "".
	warning string
	// optional says that the statement has NULL IS [NOT] NULL. A driver that pastes its arguments
	// into the text writes it for an optional filter, ($1 IS NULL OR memo = $1), which is right.
	optional bool
}

// isLiteralNull reports whether a value is written as NULL, and is not a parameter that has it.
func (v value) isLiteralNull() bool { return v.src != nil && v.src.Op == parse.OpNull }

// watchNull notes a comparison of a value with the literal NULL, which is never true.
func (r *resolver) watchNull(operator string, v, other value) {
	if !other.isLiteralNull() || equatesNulls(operator) || r.isFixed(v.Expr) {
		return
	}
	test := " IS NULL"
	if operator != "=" {
		test = " IS NOT NULL"
	}
	r.nulls.warning = "a comparison with NULL is never true: write " + r.written(v.src) + test
}

// warnOfNulls gives the warning that watchNull or watchList has noted, if the statement reads the
// ledger and has no NULL IS [NOT] NULL. It must run after the statement is resolved, when both are
// known.
func (r *resolver) warnOfNulls() {
	if r.nulls.warning != "" && !r.nulls.optional && r.out.Ledger {
		r.warn(r.nulls.warning)
	}
}

// watchComparison looks for a comparison with NULL, and for one of a time with a day. It must run
// before the operands are converted.
func (r *resolver) watchComparison(operator string, a, b value) {
	r.watchNull(operator, a, b)
	r.watchNull(operator, b, a)
	if operator == "<=" || operator == "=" {
		r.watchLastDay(a, b, operator != "=")
	}
	if operator == ">=" || operator == "=" {
		r.watchLastDay(b, a, operator != "=")
	}
}

// watchList looks for the same two mistakes in x IN (items), or in x NOT IN (items) if negated is
// set.
func (r *resolver) watchList(x value, items []value, negated bool) {
	for _, item := range items {
		r.watchLastDay(x, item, false)
		// A NULL makes NOT IN drop every row, whereas IN still finds the other items. Libraries
		// write a NULL alone for an empty list.
		if negated && len(items) > 1 && item.isLiteralNull() {
			r.nulls.warning = "NOT IN is never true, because its list has a NULL: remove it"
		}
	}
}

// watchLastDay warns if a table's time is compared with a day, which stands for its first instant.
// So committed_at BETWEEN '2026-03-01' AND '2026-03-31' lacks nearly all of 31 March. isBound says
// that the day ends a range, and is not tested for equality.
func (r *resolver) watchLastDay(instant, day value, isBound bool) {
	if !isStoredTime(instant.Expr) {
		return
	}
	if r.momentType(day) != types.Date && !r.standsForDay(day) {
		return
	}
	name := r.written(instant.src)
	operand := name
	if instant.src != nil && instant.src.Op == parse.OpZone && !instant.src.Parens {
		operand = "(" + name + ")"
	}
	remedy := "compare " + operand + "::date instead"
	t, err := time.Parse(time.DateOnly, day.Value.Text)
	if isBound && err == nil {
		remedy += ", or use < '" + t.AddDate(0, 0, 1).Format(time.DateOnly) + "' as the upper bound"
	}
	r.warn(name + " is a time, and " + r.written(day.src) + " means 00:00 of that day, so the " +
		"rest of that day does not count: " + remedy)
}

// isStoredTime reports whether an expression is a time of one of the ledger's tables, its minimum
// or maximum, or such a time in another zone.
func isStoredTime(e *tree.Expr) bool {
	if e.Type != types.Timestamptz && e.Type != types.Timestamp {
		return false
	}
	e = origin(e)
	if isCallOf(e, "min") || isCallOf(e, "max") || isCallOf(e, "timezone") {
		return isStoredTime(e.Args[len(e.Args)-1])
	}
	return e.IsLedgerColumn()
}
