package sql

import (
	"slices"
	"strings"

	"juno/db/internal/vector"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// keepOrder makes the query of a side return the rows of each key as some loops of the join do. It
// returns what those loops seek apart from the join, or nil if the order cannot be kept.
func (w *sideRewriter) keepOrder(q *tree.Query, s *side, joined *nest) *loop {
	if !vector.StandsAlone(q) || vector.ReadsArgument(q) {
		return nil
	}
	first, t := joined.loops[0], w.conn.tableOf(s.source)
	by := func(name string) tree.Order {
		return tree.Order{Expr: columnOf(s.source, t.column(name)), NullsFirst: true}
	}
	if t != nil && strings.HasSuffix(first.order, backwardOrder) {
		q.Order = []tree.Order{{Expr: by(t.order[0]).Expr, Descending: true}}
	}
	switch {
	case t == nil && first.name() == w.names[s.source]: // SQLite stores the subquery itself
		plain := &nest{loops: []loop{{path: first.path}}}
		alone := w.readAlone(q, s.source, plain)
		if alone != nil && alone.automatic != nil {
			nameAllColumns(q, s.source)
			alone = w.readAlone(q, s.source, plain)
		}
		if alone == nil || !sortAsIndex(q, s.source, first.automatic) {
			return nil
		}
		fixed := len(first.automatic) - s.keysAmong(first.automatic)
		return &loop{scanFacts: scanFacts{keys: fixed, lookups: fixed}}
	case t != nil && first.order == nameOrder:
		alone := w.readAlone(q, s.source, joined, &nest{loops: []loop{{path: first.path}}})
		q.Order = []tree.Order{by(indexColumn), by("currency")}
		return alone
	}
	return w.readAlone(q, s.source, joined)
}

// readAlone gives the query of a side a FROM for which SQLite plans only wanted loops, and those
// that the statement has. It returns the total of the side's loops, or nil. In a join SQLite may
// ignore the ORDER BY of a subquery, and index it by a constant, so the side is also joined with
// one row. A side with a LIMIT always is, or SQLite might sort its rows before it limits them.
func (w *sideRewriter) readAlone(q *tree.Query, s *tree.Source, wanted ...*nest) *loop {
	one := &tree.Source{Call: callOf(alwaysTrue), Columns: make([]tree.Column, 1)}
	w.names[one] = oneRow
	forms := []*tree.Source{
		s,
		{Join: &tree.Join{Kind: "CROSS", Left: s, Right: one}},
		{Join: &tree.Join{Kind: "CROSS", Left: one, Right: s}},
	}
	if hasLimit(s) {
		forms = forms[1:]
	}
	wanted = append(wanted, w.withoutOtherReaders(s)...)
	for _, from := range forms {
		q.Select.From = from
		alone, err := w.of(q)
		runs := alone.runsOf(w.names[s])
		if err == nil && runs != nil && alone.within(wanted, bySource) {
			return new(runs[0].total())
		}
	}
	return nil
}

// withoutOtherReaders returns the statement's outline without the WITH queries that SQLite has
// merged into readers outside a side. It plans each copy by itself, perhaps in another order.
func (w *sideRewriter) withoutOtherReaders(side *tree.Source) outline {
	others := map[string]bool{}
	for s, name := range w.names { // order: a set
		others[name] = s.CTE != nil && name != oneRow
	}
	own := tree.Walker{Once: true, ReadCTEs: true}
	own.OnSource = func(s *tree.Source) { delete(others, w.names[s]) }
	own.Source(side)
	isOther := func(l loop) bool {
		return !slices.Contains(l.path, w.names[side]) &&
			slices.ContainsFunc(l.path, func(name string) bool { return others[name] })
	}
	return slices.DeleteFunc(slices.Clone(w.current),
		func(n *nest) bool { return slices.ContainsFunc(n.loops, isOther) })
}

// nameAllColumns makes the query of a side refer to all its columns, without computing them. An
// automatic index inside a materialized subquery is sorted by unused columns too, which SQLite
// drops when it merges the subquery into this query.
func nameAllColumns(q *tree.Query, s *tree.Source) {
	args := []*tree.Expr{callOf(alwaysTrue), callOf(alwaysTrue, allColumnsOf(s)...)}
	all := append(vector.Conjuncts(q.Select.Where),
		&tree.Expr{Op: tree.OpCoalesce, Type: types.Bool, Args: args})
	q.Select.Where = conjunction(all)
}

func allColumnsOf(s *tree.Source) (all []*tree.Expr) {
	for i := range s.Columns {
		all = append(all, columnOf(s, i))
	}
	return all
}

func hasLimit(s *tree.Source) (found bool) {
	w := tree.Walker{Once: true, ReadCTEs: true, OnQuery: func(q *tree.Query) bool {
		found = found || q.Limit != nil
		return !found
	}}
	w.Source(s)
	return found
}

// sortAsIndex gives the query of a side the order that its automatic index, if any, has for equal
// keys: by the bytes of the other columns. It reports whether it knows those.
func sortAsIndex(q *tree.Query, s *tree.Source, keys []int) bool {
	covered := q.Select.Results
	switch {
	case keys == nil:
		return true
	case s.CTE != nil:
	case s.Query == nil, s.Query.Select == nil, s.Query.Select.DistinctOn != nil, s.Query.WithTies:
		return false
	case computesAllColumns(s.Query.Select):
		covered = allColumnsOf(s)
	case s.Query.Order != nil:
		return false
	}
	for _, e := range covered {
		if e.Op == tree.OpColumn && !slices.Contains(keys, e.Index) {
			bytes := &tree.Expr{Op: tree.OpRelabel, Type: types.Text, Args: []*tree.Expr{e}}
			q.Order = append(q.Order, tree.Order{Expr: bytes, NullsFirst: true})
		}
	}
	return len(s.Columns) <= sideWidthMax
}

// computesAllColumns reports whether SQLite computes the results of a subquery that nobody reads.
func computesAllColumns(s *tree.Select) bool {
	return s.Grouped || s.Distinct || slices.ContainsFunc(s.Results, hasWindow)
}

func hasWindow(e *tree.Expr) bool {
	return e.Window != nil || slices.ContainsFunc(e.Args, hasWindow)
}
