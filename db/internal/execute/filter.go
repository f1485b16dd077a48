package execute

import (
	"slices"

	"juno/db/internal/vector"
	"juno/internal/sql/tree"
)

// Whether a condition such as memo::int > 0 is computed for a row depends on indexes and on the
// order of the joins, but whether the query fails must not. So the error of a condition counts only
// if the row meets all other conditions. This takes two steps: filter treats an error as true, and
// after the last join confirm computes the condition again and raises the error. The ON clause of
// an outer join is confirmed at that join.

// mayFail reports whether an expression is pure, and may fail for some rows and not for others. It
// may if it reads a column that can hold a deferred error, or if it reads a column and has a call
// or a subquery that is not known to be safe.
func (c *compiler) mayFail(e *tree.Expr) bool {
	f := c.factsOf(e)
	causes := hasCall | hasQuery
	if e.Query != nil { // the uncorrelated query of x IN (…) fails for all rows or for none
		causes = hasCall | hasCorrelatedQuery
	}
	return f.isPure() && (slices.ContainsFunc(f.columns, mayHoldError) ||
		f.has(causes) && len(f.columns) > 0 && !vector.CannotFail(e))
}

// tolerant compiles a condition, or an operand of one, so that an error becomes a value if mayFail
// holds for the expression. As a condition, that value is true.
func (c *compiler) tolerant(e *tree.Expr) eval {
	if !c.mayFail(e) {
		return c.expr(e)
	}
	if isEquality(e) {
		return c.tolerantEquality(e)
	}
	return c.deferred(e)
}

// tolerantEquality compiles an equality that is NULL if one operand is NULL, even if the other
// fails. A hash join drops such a row, and the other methods must agree.
func (c *compiler) tolerantEquality(e *tree.Expr) eval {
	o, left, right := c.collationOf(e.Args...), c.tolerant(e.Args[0]), c.tolerant(e.Args[1])
	return func() value {
		switch a, b := left(), right(); {
		case a.isNull() || b.isNull():
			return value{}
		case a.isError():
			return a
		case b.isError():
			return b
		default:
			return boolean(o.same(a, b))
		}
	}
}

// filter passes on the rows for which no condition is false or NULL. It checks conditions with
// subqueries last, because they are costly. A row passes a condition whose error is deferred (see
// tolerant), so confirm must follow.
func (c *compiler) filter(conditions []*tree.Expr, next step) step {
	costly, cheap := partition(conditions, c.hasSubquery)
	for _, e := range slices.Backward(append(cheap, costly...)) {
		next = when(c.tolerant(c.simplified(e)), next)
	}
	return next
}

func (c *compiler) hasSubquery(e *tree.Expr) bool { return c.factsOf(e).has(hasQuery) }

// when passes a row on to next if a condition is true.
func when(condition eval, next step) step {
	return func() bool { return !condition().isTrue() || next() }
}

// confirm raises the errors that filter has deferred for the current row. It computes the
// conditions again only if the execution has deferred some error.
func (c *compiler) confirm(conditions []*tree.Expr, next step) step {
	fallible, _ := partition(conditions, c.mayFail)
	if fallible == nil {
		return next
	}
	// holds computes the AND of the conditions, and raises their errors.
	holds := junction(c.exprs(fallible), false)
	// A row passes unless a second evaluation of the conditions fails or is not true.
	return func() bool { return c.hasDeferred && !holds().isTrue() || next() }
}
