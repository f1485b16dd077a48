package execute

import (
	"errors"
	"slices"

	"juno"
	"juno/db/internal/vector"
	"juno/internal/sql/tree"
)

// Whether a condition such as memo::int > 0 is computed for a row depends on indexes and on the
// order of the joins. So its error is put off, and counts only if the row meets all other
// conditions. The error may interrupt a subquery, so every operator must be able to start again.

// mayFail reports whether an expression has a call or a subquery that can fail for some rows.
func (c *compiler) mayFail(e *tree.Expr) bool {
	f := c.factsOf(e)
	causes := hasCall | hasQuery
	if e.Query != nil { // the uncorrelated query of x IN (…) fails for all rows or for none
		causes = hasCall | hasCorrelatedQuery
	}
	return f.has(causes) && f.isPure() && len(f.columns) > 0 && !vector.CannotFail(e)
}

// unknown is the value of an expression whose error was put off. As a condition it is true.
var unknown = text("the error was put off")

// tolerant compiles an expression that is unknown instead of an error about its data.
func (c *compiler) tolerant(e *tree.Expr) eval {
	if !c.mayFail(e) {
		return c.expr(e)
	}
	if isEquality(e) {
		return c.tolerantEquality(e)
	}
	return orUnknown(c.expr(e), func(error) { c.tolerated = true })
}

// orUnknown hands an error about the data to a function, and makes the value unknown.
func orUnknown(compute eval, putOff func(error)) eval {
	return func() value {
		v, err := attempt(compute)
		if err == nil {
			return v
		}
		// The classes from 53 on are about resources, cancellation and damage.
		q, ok := errors.AsType[*juno.QueryError](err)
		if !ok || q.Code >= "53" {
			check(err)
		}
		putOff(err)
		return unknown
	}
}

// tolerantEquality is NULL if one operand is, even if the other fails, as for a hash join.
func (c *compiler) tolerantEquality(e *tree.Expr) eval {
	o, left, right := c.collationOf(e.Args...), c.tolerant(e.Args[0]), c.tolerant(e.Args[1])
	return func() value {
		switch a, b := left(), right(); {
		case a.isNull() || b.isNull():
			return value{}
		case a == unknown || b == unknown:
			return unknown
		default:
			return boolean(o.same(a, b))
		}
	}
}

func attempt[T any](compute func() T) (v T, err error) {
	defer catch(&err)
	return compute(), nil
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

// confirm raises the errors that the conditions of a row have put off.
func (c *compiler) confirm(conditions []*tree.Expr, next step) step {
	doubtful, _ := partition(conditions, c.mayFail)
	if doubtful == nil {
		return next
	}
	holds := junction(c.exprs(doubtful), false)
	return func() bool { return c.tolerated && !holds().isTrue() || next() }
}
