package execute

import (
	"slices"

	"juno/db/internal/vector"
	"juno/internal/sql/tree"
)

// Whether a condition such as memo::int > 0 is computed for a row depends on indexes and on the
// order of the joins. So its error counts only if the row meets all other conditions.

// mayFail reports whether an expression can fail for some rows.
func (c *compiler) mayFail(e *tree.Expr) bool {
	f := c.factsOf(e)
	causes := hasCall | hasQuery
	if e.Query != nil { // the uncorrelated query of x IN (…) fails for all rows or for none
		causes = hasCall | hasCorrelatedQuery
	}
	return f.isPure() && (slices.ContainsFunc(f.columns, mayHoldError) ||
		f.has(causes) && len(f.columns) > 0 && !vector.CannotFail(e))
}

// tolerant is deferred for a condition or its operand. As a condition, an error is true.
func (c *compiler) tolerant(e *tree.Expr) eval {
	if !c.mayFail(e) {
		return c.expr(e)
	}
	if isEquality(e) {
		return c.tolerantEquality(e)
	}
	return c.deferred(e)
}

// tolerantEquality is NULL if one operand is, even if the other fails, as for a hash join.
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

// filter passes on the rows for which no condition is false or NULL. confirm must follow it.
func (c *compiler) filter(conditions []*tree.Expr, next step) step {
	costly, cheap := partition(conditions, c.hasSubquery)
	for _, e := range slices.Backward(append(cheap, costly...)) {
		next = when(c.tolerant(c.simplified(e)), next)
	}
	return next
}

func (c *compiler) hasSubquery(e *tree.Expr) bool { return c.factsOf(e).has(hasQuery) }

func when(condition eval, next step) step {
	return func() bool { return !condition().isTrue() || next() }
}

// confirm raises the errors that the conditions of a row have deferred.
func (c *compiler) confirm(conditions []*tree.Expr, next step) step {
	doubtful, _ := partition(conditions, c.mayFail)
	if doubtful == nil {
		return next
	}
	holds := junction(c.exprs(doubtful), false)
	return func() bool { return c.hasDeferred && !holds().isTrue() || next() }
}
