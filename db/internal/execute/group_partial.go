package execute

import (
	"slices"

	"juno/db/internal/vector"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file groups a table before it is joined. That is possible if the aggregates read only the
// first table, and the other sides and any subqueries read only columns of it that have few values.
// Package vector then computes partial groups of that table, and the join runs once for each
// partial group instead of once for each row. The final groups merge the partial results.
//
// For example, to sum postings by a column of a side that is joined on the account, the postings
// are first summed by account, and then only these sums are joined.

// partialGroups has the keys and the aggregate calls of the partial groups, with their slots.
type partialGroups struct {
	keys, calls computed
}

// groupBeforeJoin returns a step that produces the groups of a join from partial groups, or nil if
// the query does not allow that.
func (c *compiler) groupBeforeJoin(g *groupBy, keys []*tree.Expr) step {
	f, p := c.level.from, &partialGroups{}
	if !c.hasBlocks(f) || f.sides[0].table.Kept || len(g.bare) > 0 || g.sets != nil {
		return nil
	}
	// needed collects what is computed after the partial grouping. The columns of the first table
	// among it become further keys of the partial groups.
	t, needed, keyValues := f.sides[0], &facts{}, slices.Clone(g.keys)
	// The conditions on the first table are divided. The early ones, without a subquery, go into
	// the fragment. The late ones are checked for each partial group.
	late, early := partition(slices.Concat(f.first, t.on), c.hasSubquery)
	c.includeExprs(needed, late...)
	for _, other := range f.sides[1:] {
		c.include(needed, c.sourceFacts(other.source))
		c.includeExprs(needed, slices.Concat(other.on, other.where)...)
	}
	for i, e := range keys {
		if !c.hasOneForm(e) { // the first row of a group decides how its key looks
			return nil
		} else if c.isOwn(t, e) {
			keyValues[i] = reading(c.slotIn(&p.keys, e))
		} else {
			c.includeExprs(needed, e)
		}
	}
	// merges has one item for each aggregate that can be computed from partial groups. read has the
	// columns of the first table that are needed afterwards.
	merges := c.partialAggregates(p, g, needed)
	read, _ := partition(needed.columns, t.owns)
	// isConfirmed reports whether confirm computes a condition a second time after the join, to
	// raise its error (filter.go). That needs the single rows, so such a condition cannot go into
	// the fragment.
	isConfirmed := func(e *tree.Expr) bool { return c.mayFail(e) && slices.Contains(f.written, e) }
	// A join filter (join_filter.go) lets the fragment skip rows that will be dropped later, but it
	// needs a complete hash table first. It is used in two cases:
	//   - The first table has no condition, so that all its rows would be grouped, and some key has
	//     many values. The filter then has the keys of the second side.
	//   - Its only condition has a subquery. The filter then has the rows of that subquery.
	var filter *joinFilter
	if early == nil && late == nil && !every(p.keys.calls, t.hasFewValues) {
		filter, early = c.joinFilterOf(f)
	} else if early == nil && len(late) == 1 {
		filter, early = c.memberFilterOf(t, late[0])
	}
	if len(p.keys.calls)+len(read) == 0 { // without a key, an empty input would have a group
		c.slotIn(&p.keys, &tree.Expr{Op: tree.OpConst, Type: types.Int8, Value: types.Int(0)})
	}
	exprs := slices.Concat(p.keys.calls, read)
	fragment := vector.Filtering(t.source, early).Groups(exprs, p.calls.calls, nil)
	// Give up if package vector cannot compute the fragment, if an aggregate cannot be merged, if
	// the later work is volatile or needs a column with many values, or if an early condition may
	// fail.
	if fragment == nil || len(merges) < len(g.aggregates) || needed.has(isVolatile) ||
		!every(read, t.hasFewValues) || slices.ContainsFunc(early, isConfirmed) {
		return nil
	}
	// The groups are computed by one of two methods: byRows joins the single rows, and byResult
	// joins the partial groups. Both share the compiled join, so its consumer, add, is switched at
	// run time.
	add := g.add
	join := c.afterFirstSide(f, func() bool { return add() })
	v, slots := c.vectorize(fragment, append(exprs, p.calls.calls...)), p.keys.slots
	for _, e := range read {
		slots = append(slots, c.slotOf(e))
	}
	byResult := g.around(v.rows(append(slots, p.calls.slots...), c.filter(late, join)))
	byRows := g.around(c.filter(f.first, c.access(t, t.on, c.repeated, join)))
	v.filter = filter
	return v.instead(byRows, func() bool {
		defer func() { add, g.partial = g.add, false }()
		g.partial, add = true, func() bool { return g.addPartial(keyValues, merges) }
		return byResult()
	})
}

// hasFewValues reports whether an expression is a column of the side's table that the column blocks
// store with a dictionary.
func (t *side) hasFewValues(e *tree.Expr) bool {
	if !t.owns(e) {
		return false
	}
	stored, ok := vector.ColumnOf(t.source.Table.Name, columnName(e))
	return ok && vector.IsCoded(stored)
}

// addPartial is like add, for a joined row that stands for a partial group. merges has the result
// of partialAggregates.
func (g *groupBy) addPartial(keys []eval, merges [][]*value) bool {
	fill(g.row, keys)
	for i, a := range g.aggregates {
		if a.sorted != nil {
			a.read(g.row)
		} else {
			save(g.row[a.at:], merges[i])
		}
	}
	g.assign()
	return true
}

// partialAggregates adds the aggregates of the partial groups to p. For each aggregate of g it
// returns the slots that aggregate.merge needs. It leaves out an aggregate that cannot be computed
// from partial groups, so that the result is then shorter than g.aggregates. count(DISTINCT x)
// needs no slots: it ignores how many rows a group has, so x is read like a column of the join.
func (c *compiler) partialAggregates(p *partialGroups, g *groupBy, needed *facts) (all [][]*value) {
	for _, a := range g.aggregates {
		e, currency := a.call, a.call.Aggregate.Currency
		isExtreme := a.direction != 0 && c.hasOneForm(e)
		if a.counts && e.Aggregate.Distinct && !c.mayFail(e.Args[0]) && e.Aggregate.Filter == nil {
			c.includeExprs(needed, e.Args...)
			all = append(all, nil)
			continue
		}
		// Only count, sum, and a min or max whose equal values are identical can be merged.
		if a.sorted != nil || !isExtreme && e.Func.Name != "count" && e.Func.Name != "sum" {
			continue
		}
		inputs := []*value{c.slotIn(&p.calls, e)}
		if currency != nil {
			// The partial group also needs its currency. That is the greatest currency of its
			// amounts that are not zero. It is computed from the single amounts, because amounts
			// that cancel each other out still have a currency.
			unit := callOf(&types.Signature{Name: "max", Result: types.Text},
				callOf(unlessZero, e.Args[0], currency))
			unit.Aggregate = &tree.Aggregate{Filter: e.Aggregate.Filter}
			inputs = append(inputs, c.slotIn(&p.calls, unit))
			c.includeExprs(needed, currency)
		}
		all = append(all, inputs)
	}
	return all
}

// unlessZero returns its second argument, a currency, or NULL if its first, an amount, is zero.
var unlessZero = &types.Signature{
	Name: types.CurrencyUnlessZero, Result: types.Text,
	Scalar: func(_ *types.Call, args []types.Value) (none types.Value, _ error) {
		if types.IsZero(&args[0]) {
			return none, nil
		}
		return args[1], nil
	},
}

// merge adds the result of the aggregate for a partial group, and its currency, to a state.
func (a *aggregate) merge(s *state, row []value) {
	partial := row[a.at:]
	switch {
	case a.call.Func.Name == "count":
		s.count += partial[0].n
	case !partial[0].isNull():
		if a.call.Aggregate.Currency != nil {
			a.countCurrency(s, partial[1], 1)
		}
		a.accumulate(s, partial[:1])
	}
}
