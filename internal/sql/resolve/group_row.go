package resolve

import (
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file decides from which row of a group Juno's dialect reads an ungrouped column. As in
// SQLite, SELECT rate, max(date) FROM … takes rate from the row with the greatest date. Without a
// min or max, the row is arbitrary.

// chooseRow records the min or max whose row supplies the ungrouped columns. If there are several,
// the last one does, as in SQLite. They are counted in the results, in ORDER BY and then in HAVING,
// and a repeated call counts where it first appears. A call with a FILTER may have no row, so any
// call without one takes precedence.
func (r *resolver) chooseRow(rel *relation) {
	sc, s := rel.scope, rel.query.Select
	var parts, extrema []*tree.Expr
	for _, o := range rel.outputs {
		parts = append(parts, o.Expr)
	}
	for _, o := range rel.query.Order {
		parts = append(parts, o.Expr)
	}
	parts = append(parts, s.Having)
	r.walkList(func(e *tree.Expr) bool {
		r.step(-1, len(sc.extrema)/shortNameBytes)
		if slices.Contains(sc.extrema, e) && r.position(extrema, e) < 0 {
			extrema = append(extrema, e)
		}
		return sc.extrema != nil
	}, parts...)
	for _, e := range extrema {
		e = unchecked(e)
		if s.Extreme == nil || s.Extreme.Aggregate.Filter != nil || e.Aggregate.Filter == nil {
			s.Extreme = clone(e) // since checks may yet be wrapped around the call
		}
	}
	readsRow := func(e *tree.Expr) bool { return r.findUngrouped(sc, e, true) != nil }
	s.ReadsRow = slices.ContainsFunc(parts, readsRow)
	switch {
	case !s.ReadsRow:
	case len(extrema) == 1:
		r.out.ExtremeRow, s.WarnsOfTies = true, true
	default:
		r.out.AnyRow = true
	}
}

// noteAnyRow warns if a result or the HAVING of a grouped query reads an arbitrary row of a group.
func (r *resolver) noteAnyRow(rel *relation) {
	reads := func(e *tree.Expr) bool { return e != nil && r.ungrouped(rel.scope, e) != nil }
	if reads(rel.query.Select.Having) ||
		slices.ContainsFunc(rel.outputs, func(o output) bool { return reads(o.Expr) }) {
		r.warn(types.AnyRowWarning)
	}
	// In SELECT sum(amount) AS amount … HAVING amount > 0, the name means the table's column.
	c := r.ungrouped(rel.scope, rel.query.Select.Having)
	for _, o := range rel.outputs {
		if c != nil && o.calls.aggregates > 0 &&
			r.sameName(o.name, c.Source.Columns[c.Index].Name) {
			r.warn("in HAVING, " + clip(o.name) + " is the table's column and not the alias: " +
				"give the aggregate another name")
		}
	}
}

// hasOneExtremum reports whether the scope has a min or max, and all such calls are equal. That
// call then decides which row of a group is read.
func (r *resolver) hasOneExtremum(sc *scope) bool {
	return len(sc.extrema) > 0 && !slices.ContainsFunc(sc.extrema[1:], func(e *tree.Expr) bool {
		return r.position(sc.extrema[:1], e) < 0
	})
}
