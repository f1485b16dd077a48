package resolve

import (
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// NOT IN with a subquery that returns a NULL is valid SQL, and gives a plausible result that is
// rarely the one that was meant. This file warns of it.

// watchNotIn makes x IN (query), which will be negated, warn if it is NULL although x is not. That
// happens if the query returns a NULL, and then NOT IN is never true.
func (r *resolver) watchNotIn(in value) value {
	// The warning is left out for a row of several values, for a statement about the catalog, and
	// for a query that cannot return NULL.
	if len(in.Args) > 1 || r.out.Catalog || isNeverNull(in.Query) || !r.affords(plain(in.Args[0])) {
		return in
	}
	warn := func(c *types.Call, _ []types.Value) (types.Value, error) {
		c.Warnings.Warn("NOT IN is never true, because its subquery returns a NULL: " +
			"add IS NOT NULL there, or use NOT EXISTS")
		return types.Value{}, nil
	}
	// coalesce calls warn only if the IN is NULL. The call has no flags, so it is skipped if x is
	// NULL.
	return node(tree.OpCoalesce, types.Bool, in.Offset, in,
		r.scalar("NOT IN", warn, 0, types.Bool, in.Offset, r.again(plain(in.Args[0]))))
}

// isNeverNull reports whether a query plainly returns no NULL in its first column.
func isNeverNull(q *tree.Query) bool {
	if q.Select == nil {
		return false
	}
	e := q.Select.Results[0]
	return e.Op == tree.OpColumn && e.Source == q.Select.From && e.Source.Table != nil &&
		e.Source.Columns[e.Index].NotNull
}
