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
	// warning is about the first comparison of a column with NULL, or "".
	warning string
	// optional says that the statement has NULL IS NULL. A driver that pastes its arguments into
	// the text writes it for an optional filter, ($1 IS NULL OR memo = $1), which is right.
	optional bool
}

// watchNull notes a comparison of a value with the literal NULL, which is never true.
func (r *resolver) watchNull(operator string, v, other value) {
	isLiteralNull := other.src != nil && other.src.Op == parse.OpNull
	if !isLiteralNull || equatesNulls(operator) || r.nulls.warning != "" || r.isFixed(v.Expr) {
		return
	}
	test := " IS NULL"
	if operator != "=" {
		test = " IS NOT NULL"
	}
	r.nulls.warning = "a comparison with NULL is never true: write " + r.written(v.src) + test
}

// warnOfNulls runs last, when it is known whether the statement reads the ledger.
func (r *resolver) warnOfNulls() {
	if r.nulls.warning != "" && !r.nulls.optional && r.out.Ledger {
		r.warn(r.nulls.warning)
	}
}

// watchComparison looks at a comparison before its operands are converted.
func (r *resolver) watchComparison(operator string, a, b value) {
	r.watchNull(operator, a, b)
	r.watchNull(operator, b, a)
	if operator == "<=" || operator == "=" {
		r.watchLastDay(a, b)
	}
	if operator == ">=" || operator == "=" {
		r.watchLastDay(b, a)
	}
}

// watchList looks at x IN (items), or x NOT IN (items) if negated is set.
func (r *resolver) watchList(x value, items []value, negated bool) {
	for _, item := range items {
		r.watchLastDay(x, item)
		// A NULL makes NOT IN drop every row, whereas IN still finds the other items. Libraries
		// write a NULL alone for an empty list.
		if negated && len(items) > 1 {
			r.watchNull("<>", x, item)
		}
	}
}

// watchLastDay warns if a range of a table's times ends with a day. The day stands for its first
// instant, so committed_at BETWEEN '2026-03-01' AND '2026-03-31' lacks nearly all of 31 March.
func (r *resolver) watchLastDay(instant, day value) {
	isTime := instant.Type == types.Timestamptz && origin(instant.Expr).IsLedgerColumn()
	if !isTime || r.momentType(day) != types.Date {
		return
	}
	name, next := r.written(instant.src), "the next day"
	if day.Op == tree.OpConst {
		t, err := time.Parse(time.DateOnly, day.Value.Text)
		if err == nil {
			next = "'" + t.AddDate(0, 0, 1).Format(time.DateOnly) + "'"
		}
	}
	r.warn(name + " is a time, and " + r.written(day.src) + " means 00:00 of that day, so the " +
		"rest of the day is left out: to include that day, write " + name + " < " + next +
		", or compare " + name + "::date")
}
