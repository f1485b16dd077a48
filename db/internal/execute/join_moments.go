package execute

import (
	"slices"

	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
)

// withSharedMoments returns the conditions together with those that follow from equalities between
// as_of columns. The moment of a table is the log index as of which it is read, and an equality on
// its column as_of sets it.
//
// For example, given a.as_of = 8 AND a.as_of = p.as_of, the function adds p.as_of = 8, so that p
// can come first in the join. The equalities between two tables, called links here, go last, since
// a scan takes its moment from the first condition that sets it.
func (c *compiler) withSharedMoments(f *from, conditions []*tree.Expr) []*tree.Expr {
	links, others := partition(conditions, func(e *tree.Expr) bool {
		return isEquality(e) && f.momentOf(e.Args[0]) != nil && f.momentOf(e.Args[1]) != nil
	})
	if links == nil {
		return conditions
	}
	// given maps each side to a condition that sets its moment.
	given := map[*side]*tree.Expr{}
	for _, e := range others {
		for _, operand := range e.Args {
			if t := f.momentOf(operand); t != nil && given[t] == nil && c.setsParameter(t, e) {
				given[t] = e
			}
		}
	}
	// Follow each link in both directions, until no further side gets a moment.
	for before := -1; before < len(given); {
		before = len(given)
		for i := range 2 * len(links) {
			c.spend(len(f.sides))
			from, to := bare(links[i/2].Args[i%2]), bare(links[i/2].Args[1-i%2])
			source, target := f.momentOf(from), f.momentOf(to)
			known := given[source]
			// A moment that the FROM item gives, as with AS OF 8, counts like a condition.
			if index := source.argumentOf(from.Index); index != nil {
				known = comparison(from, "=", index)
			}
			// Skip a target that has its moment already, or from which the known moment is
			// computed.
			if known == nil || given[target] != nil || target.argumentOf(to.Index) != nil ||
				c.reads(target, known) {
				continue
			}
			// The new condition is the known one, with the target's as_of in place of the source's.
			given[target] = replaced(known, tree.OpColumn, func(e *tree.Expr) *tree.Expr {
				if c.equal(e, from) {
					return to
				}
				return e
			})
			others = append(others, given[target])
		}
	}
	return append(others, links...)
}

// momentOf returns the side of f that is the table whose as_of column e is, or nil if there is
// none.
func (f *from) momentOf(e *tree.Expr) *side {
	source := asOfSource(e)
	if i := slices.IndexFunc(f.sides, func(t *side) bool { return t.source == source }); i >= 0 {
		return f.sides[i]
	}
	return nil
}

// asOfSource returns the table to which e belongs if e is an as_of column, and otherwise nil.
func asOfSource(e *tree.Expr) *tree.Source {
	e = bare(e)
	if !e.IsLedgerColumn() || columnName(e) != schema.AsOfColumn {
		return nil
	}
	return e.Source
}

// setsMoment reports whether any of the conditions has the as_of of a table in from as an operand.
func setsMoment(from *tree.Source, conditions []*tree.Expr) bool {
	isOwn := func(e *tree.Expr) bool {
		return asOfSource(e) != nil && slices.Contains(leaves(nil, from), asOfSource(e))
	}
	return slices.ContainsFunc(conditions,
		func(e *tree.Expr) bool { return slices.ContainsFunc(e.Args, isOwn) })
}
