package execute

import (
	"errors"

	"juno"
	sqlquery "juno/internal/query"
	"juno/internal/sql/tree"
)

// The plan decides for which rows a condition, or a result of a subquery in FROM, is computed, but
// it must not decide whether the query fails. For example, SELECT n FROM (SELECT memo::int AS n,
// account FROM postings) WHERE account = 'a' must not fail for the memos of other accounts.
//
// So an error about the data is deferred: it becomes a value, which is raised only where it is
// used. The error may interrupt a subquery that runs again later, so every operator must be able to
// start again.

// deferred compiles an expression that returns an error about the data as a value, instead of
// raising it.
func (c *compiler) deferred(e *tree.Expr) eval {
	if slot := c.inSlot(e); slot != nil {
		return reading(slot)
	}
	compute := c.expr(e)
	return func() value {
		v, err := attempt(compute)
		if err != nil {
			return c.errorValue(err)
		}
		return v
	}
}

// attempt calls compute, and returns the error that it raises, if any.
func attempt[T any](compute func() T) (v T, err error) {
	defer catch(&err)
	return compute(), nil
}

// speculate computes a value that the statement may not need, and so only reports whether that
// succeeded. errClosed is raised nevertheless, because the execution must end.
func speculate[T any](compute func() T) (_ T, ok bool) {
	v, err := attempt(compute)
	if errors.Is(err, errClosed) {
		check(err)
	}
	return v, err == nil
}

// errorValue encodes an error about the data as a text, so that it is stored and spilled like any
// other value. It raises any other error.
func (m *machine) errorValue(err error) value {
	// The SQLSTATE classes from 53 on are about resources, cancellation and damage, not about the
	// data. Such errors are raised at once.
	q, ok := errors.AsType[*juno.QueryError](err)
	if !ok || q.Code >= "53" {
		check(err)
	}
	m.hasDeferred = true
	fields := []value{text(q.Code), text(q.Message), text(q.Hint), integer(int64(q.Offset))}
	v := text(stringOf(m.appendSlots(nil, slotsIn(fields))))
	v.n |= errorFlag
	return v
}

// mayHoldError reports whether an expression is a column whose value may be an error.
func mayHoldError(e *tree.Expr) bool { return e.Op == tree.OpColumn && queryOf(e.Source) != nil }

// raising returns an eval that reads a slot, and raises the error if the slot holds one.
func raising(slot *value) eval {
	return func() value {
		if slot.isError() {
			var code, message, hint, offset value
			decode(slot.text(), []*value{&code, &message, &hint, &offset})
			// A value may have been spilled to a file, so it holds only the texts of its error.
			failAt(int(offset.n), sqlquery.RecoverCause(
				&juno.QueryError{Code: code.text(), Message: message.text(), Hint: hint.text()}))
		}
		return *slot
	}
}
