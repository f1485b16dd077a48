package execute

import (
	"slices"

	"juno/db/internal/vector"
	"juno/internal/sql/tree"
)

// This file computes a correlated aggregate for all outer rows at once. For example,
//
//	(SELECT max(date) FROM postings p WHERE p.account = a.name)
//
// begins with a lookup for each account. Its join would then hash all postings. Instead, package
// vector groups them by account, which is many times faster, and only the groups are hashed.

// correlatedGroups has the results of a correlated aggregate by the values of its keys.
type correlatedGroups struct {
	*vectorized
	// table has a row for each group: the keys, which a probe loads into keys, and the aggregates.
	table      *hashTable
	keys       []value
	collations []*collation
	// probes compute the keys from the outer row, into sought.
	probes []eval
	sought []value
	// tried is true once the fragment has run, even if it gave up.
	tried bool
}

// groupByOuterKeys returns a step that produces the only group of a correlated query from the
// groups of a fragment, or nil if the query does not allow that.
func (c *compiler) groupByOuterKeys(g *groupBy, calls []*tree.Expr) step {
	f := c.level.from
	// If the beginning of the log is missing, only a lookup reports that.
	if !c.repeated || len(g.keys)+len(g.bare) > 0 || len(f.sides) != 1 || f.first != nil ||
		f.last != nil || c.First > 1 || c.Last < int64(c.Limits.EntriesMin) || c.hidesHandovers() {
		return nil
	}
	t := f.sides[0]
	own, keys := c.keysOfGroups(t)
	readsOnlySide := func(e *tree.Expr) bool { return every(c.factsOf(e).columns, t.owns) }
	if keys == nil || !every(calls, readsOnlySide) {
		return nil
	}
	s := &correlatedGroups{keys: make([]value, len(keys)), sought: make([]value, len(keys))}
	var columns []*tree.Expr
	for _, k := range keys {
		columns, s.probes = append(columns, k.own), append(s.probes, c.expr(k.probe))
	}
	own = append(own, c.impliedByOuterRows(t, own, keys)...)
	fragment := vector.Filtering(t.source, own).Groups(columns, calls, nil)
	if fragment == nil {
		return nil
	}
	a := c.newActual()
	c.note(a, "USE COLUMNS OF "+t.source.Table.Name+" (group) AFTER MANY LOOKUPS")
	byRows := g.around(c.joined(f)(g.add))
	// The lookups decide whether the result is long.
	defer func(long bool) { c.long = long }(c.long)
	s.vectorized = &vectorized{
		cursor: c.newScan(t, own, nil).newCursor(), fragment: fragment,
		exprs: slices.Concat(columns, calls), result: c.newSpool(), actual: a,
	}
	s.collations = c.collationsOf(columns)
	s.table = c.newHashTable(slices.Concat(slotsIn(s.keys), g.aggregateSlots()))
	withoutRows := g.around(func() bool { return true })
	return func() bool {
		// The groups take the place of the join's hash table, just before it would be built.
		j := t.join
		if !s.tried && j != nil && (j.atOnce || j.spent > j.hashThreshold) {
			s.build()
		}
		switch {
		case !s.table.sealed():
			return byRows()
		case s.find():
			return g.next()
		}
		return withoutRows()
	}
}

// keysOfGroups divides the conditions of a side into its own and its keys. It returns no keys
// unless the side is a table with column blocks whose rows do not depend on the outer row, and each
// other condition equates a column that has few values with an expression that cannot fail.
func (c *compiler) keysOfGroups(t *side) (own []*tree.Expr, keys []key) {
	if t.table == nil || !vector.HasColumns(t.source.Table.Name) ||
		!c.sourceFacts(t.source).isFixed() || c.takesParameters(t) {
		return nil, nil
	}
	own, outer := partition(t.on, func(e *tree.Expr) bool { return c.isOwn(t, e) })
	for _, e := range outer {
		k, ok := c.keyOf(t, e)
		if !ok || k.takesNull || !t.hasFewValues(k.own) || k.own.Type != k.probe.Type ||
			!c.hasOneForm(k.own) || !c.factsOf(k.probe).isPure() || c.mayFail(k.probe) {
			return nil, nil
		}
		keys = append(keys, k)
	}
	return own, keys
}

// build computes and hashes the groups. The table stays unsealed if the fragment gives up, as it
// does if an aggregate fails for any group.
func (s *correlatedGroups) build() {
	s.tried = true
	if !s.compute() {
		return
	}
	s.result.replay(s.table.slots, func() bool {
		s.table.add(hashOf(s.collations, s.keys), 0)
		return true
	})
	s.result.reset()
	s.table.seal()
}

// find loads the aggregates of the outer row's group, and reports whether there is such a group.
func (s *correlatedGroups) find() bool {
	fill(s.sought, s.probes)
	differs := func() bool { return !sameKeys(s.collations, s.sought, s.keys) }
	return !slices.ContainsFunc(s.sought, value.isNull) &&
		!s.table.probe(hashOf(s.collations, s.sought), 0, 0, differs)
}
