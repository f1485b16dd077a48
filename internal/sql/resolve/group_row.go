package resolve

import (
	"slices"

	"juno/internal/sql/tree"
)

// This file decides from which row of a group Juno's dialect reads an ungrouped column. As in
// SQLite, SELECT rate, max(date) FROM … takes rate from the row with the greatest date. Where
// SQLite would take an arbitrary row, the statement is refused.

// rowChooser returns the min or max whose row supplies the ungrouped columns of a query. It returns
// nil if the query has no such column, or if no single call determines the row.
func (r *resolver) rowChooser(rel *relation) *tree.Expr {
	sc := rel.scope
	var parts, extrema []*tree.Expr
	for _, o := range rel.outputs {
		parts = append(parts, o.Expr)
	}
	if !r.ignoresOrder(sc) {
		for _, o := range rel.query.Order {
			parts = append(parts, o.Expr)
		}
	}
	parts = append(parts, rel.query.Select.Having)
	r.walkList(func(e *tree.Expr) bool {
		r.step(-1, len(sc.extrema)/shortNameBytes)
		if slices.Contains(sc.extrema, e) && r.position(extrema, e) < 0 {
			extrema = append(extrema, e)
		}
		return sc.extrema != nil
	}, parts...)
	readsRow := func(e *tree.Expr) bool { return r.ungrouped(sc, e) != nil }
	// The executor does not track the row of a call that sorts its input.
	if len(extrema) != 1 || unchecked(extrema[0]).Aggregate.Order != nil ||
		!slices.ContainsFunc(parts, readsRow) {
		return nil
	}
	return clone(unchecked(extrema[0])) // Checks may yet be wrapped around the call.
}

// ignoresOrder reports whether a grouped query may have any column in its ORDER BY, because it has
// a single row. Query builders leave such an ORDER BY when they replace the results by count(*).
func (r *resolver) ignoresOrder(sc *scope) bool {
	return r.LooseNames && len(sc.keys) == 0 && !sc.hasSets && sc.calls.sets == 0
}

// checkHavingAlias refuses SELECT sum(amount) AS amount … HAVING amount > 0, in which the name
// means the table's column. With max(amount) AS amount, the column and the alias have the same
// value.
func (r *resolver) checkHavingAlias(rel *relation) {
	s := rel.query.Select
	c := r.ungrouped(rel.scope, s.Having)
	if c == nil {
		return
	}
	for _, o := range rel.outputs {
		if o.calls.aggregates == 0 || !r.sameName(o.name, c.Source.Columns[c.Index].Name) ||
			s.Extreme != nil && r.equal(unchecked(o.Expr), s.Extreme) &&
				r.equal(s.Extreme.Args[0], c) {
			continue
		}
		r.fail(stateGrouping, c.Offset, "give the aggregate another name, or repeat it in HAVING",
			"in HAVING, %s is the table's column and not the alias", clip(o.name))
	}
}

// followsFrom reports whether an expression has the same value in all rows of a SELECT whose
// results are equal. Otherwise SELECT DISTINCT would take a sort key from an arbitrary one of these
// rows.
func (r *resolver) followsFrom(results []*tree.Expr, e *tree.Expr, sc *scope) bool {
	follows := true
	r.walk(e, func(part *tree.Expr) bool {
		if r.position(results, part) >= 0 {
			return false
		}
		follows = follows && !sc.aggregates(part) && part.Window == nil &&
			(part.Op != tree.OpColumn || r.owners[part.Source] != sc)
		return follows
	})
	return follows
}
