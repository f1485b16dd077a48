package resolve

import (
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Two valid forms of SQL give a plausible result that is rarely the one that was meant: NOT IN with
// a subquery that returns a NULL, and a total over a join with accounts by name alone. This file
// warns of them.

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

// watchAccountJoins looks for a sum, count or avg over a join with accounts by name. That table has
// a row for each currency of an account, so the join can repeat rows. There is no warning if the
// query reads the currency or an amount of that table. The warning is given when the statement
// runs, and only if the ledger has several currencies.
func (r *resolver) watchAccountJoins(all *parts) {
	for _, q := range all.queries {
		s := q.Select
		if s == nil || !s.Grouped || s.From == nil || s.From.Join == nil {
			continue
		}
		// byName has the uses of accounts whose name is joined with something. apart has the ones
		// whose currency or amounts the query reads, which shows that it expects a row for each
		// currency.
		var byName, apart []*tree.Source
		totals := false
		w := r.walker(func(e *tree.Expr) bool {
			switch {
			case isCallOf(e, "sum"), isCallOf(e, "count"), isCallOf(e, "avg"):
				totals = totals || e.Aggregate != nil && !e.Aggregate.Distinct
			case e.Op == tree.OpCompare && e.Name == "=":
				for i, side := range e.Args {
					if accountColumn(side) == "name" && !isGiven(e.Args[1-i]) {
						byName = append(byName, side.Source)
					}
				}
			case accountColumn(e) == "currency", accountColumn(e) != "" && e.Type == types.Numeric:
				apart = append(apart, e.Source)
			}
			return true
		})
		w.Once, w.OnQuery = true, func(other *tree.Query) bool { return other == q }
		w.Query(q)
		repeats := func(a *tree.Source) bool {
			return !slices.Contains(apart, a) && isIn(a, s.From)
		}
		if totals && slices.ContainsFunc(byName, repeats) {
			r.out.CurrencyWarning = "accounts has a row for each currency of an account, so a " +
				"join by name alone can count a row several times: join by currency too"
		}
	}
}

// accountColumn returns the name of a column of accounts, or "" for any other expression.
func accountColumn(e *tree.Expr) string {
	if e.Op != tree.OpColumn || e.Source.Table == nil || e.Source.Table.Name != "accounts" {
		return ""
	}
	return e.Source.Columns[e.Index].Name
}

// isIn reports whether the source s is from, or one of the tables that from joins.
func isIn(s, from *tree.Source) bool {
	return s == from || from.Join != nil && (isIn(s, from.Join.Left) || isIn(s, from.Join.Right))
}
