package reference

import (
	"errors"
	"math"
	"slices"
	"sync"

	"juno/internal/sql/tree"
)

// query computes all rows of a query.
func (x *interpreter) query(q *tree.Query, f *frame) []row {
	f = x.with(q, f)
	var rows []*frame
	switch {
	case q.Select != nil:
		rows = x.selection(q, f)
	case q.SetOp != nil:
		for _, r := range x.setOperation(q, f) {
			rows = append(rows, &frame{outer: f, output: r})
		}
	default:
		for _, list := range q.Values {
			rows = append(rows, &frame{outer: f, output: x.cells(list, f)})
		}
	}
	return x.limited(q, x.sorted(q, rows), f)
}

func (x *interpreter) with(q *tree.Query, f *frame) *frame {
	for _, cte := range q.With {
		f = &frame{outer: f, cte: cte, read: sync.OnceValue(func() []row {
			if cte.Recursive {
				return x.recursive(cte, f)
			}
			return x.query(cte.Query, f)
		})}
	}
	return f
}

func (x *interpreter) sorted(q *tree.Query, rows []*frame) [][]*frame {
	return sortIntoTies(x, rows, func(f *frame) []key {
		keys := x.keys(q.Order, f)
		for i, term := range q.Order {
			if term.Expr.Op == tree.OpOutput {
				keys[i].order = x.columnOrder(q, term.Expr.Index)
			}
		}
		return keys
	})
}

func (x *interpreter) rowCount(e *tree.Expr, f *frame, missing int) int {
	if e == nil || x.eval(e, f).IsNull() {
		return missing
	}
	n := x.eval(e, f).Int
	if n < 0 {
		check(errors.New("a negative number of rows"))
	}
	return int(min(n, math.MaxInt32))
}

func (x *interpreter) limited(q *tree.Query, ties [][]*frame, f *frame) (rows []row) {
	skip, limit := x.rowCount(q.Offset, f, 0), x.rowCount(q.Limit, f, math.MaxInt32)
	for _, tied := range ties {
		takesAll := q.WithTies && len(rows) < limit
		for _, r := range tied {
			skip--
			if skip < 0 && (len(rows) < limit || takesAll) {
				rows = append(rows, r.output)
			}
		}
	}
	return rows
}

// selection takes the steps of a SELECT up to DISTINCT, one after another.
func (x *interpreter) selection(q *tree.Query, outer *frame) (rows []*frame) {
	s := q.Select
	where := conjuncts(s.Where)
	for _, bindings := range x.from(s.From, outer, where) {
		if f := (&frame{outer: outer, bindings: bindings}); x.holds(where, f) {
			rows = append(rows, f)
		}
	}
	if s.Grouped {
		rows = slices.DeleteFunc(x.groups(s, rows, outer),
			func(f *frame) bool { return !x.holds(conjuncts(s.Having), f) })
	}
	late := slices.Concat(s.Results, s.DistinctOn)
	for _, term := range q.Order {
		late = append(late, term.Expr)
	}
	rows = x.expandSets(late, x.windows(s.ID, late, rows))
	for _, f := range rows {
		f.output = x.cells(s.Results, f)
	}
	switch {
	case s.DistinctOn != nil:
		var first []*frame
		for _, equal := range x.sortFrames(rows, ascending(s.DistinctOn, true)) {
			first = append(first, x.sorted(q, equal)[0][0])
		}
		return inAnyOrder(x, first)
	case s.Distinct:
		return distinct(x, rows, func(f *frame) []key { return x.rowKeys(q, f.output) })
	}
	return rows
}

func (x *interpreter) rowKeys(q *tree.Query, r row) (keys []key) {
	for i, c := range r {
		keys = append(keys, key{Value: c.use(), order: x.columnOrder(q, i), nullsFirst: true})
	}
	return keys
}

func (x *interpreter) setOperation(q *tree.Query, f *frame) (rows []row) {
	op := q.SetOp
	left := x.query(op.Left, f)
	both := slices.Concat(left, x.query(op.Right, f))
	if op.Op == "UNION" && op.All {
		return both
	}
	keysOf := func(i int) []key { return x.rowKeys(q, both[i]) }
	for _, equal := range sortIntoTies(x, positions(len(both)), keysOf) {
		m, _ := slices.BinarySearch(equal, len(left))
		n, shown, copies := len(equal)-m, equal[0], 0
		switch {
		case op.Op == "UNION":
			shown, copies = equal[m%len(equal)], 1
		case op.Op == "INTERSECT":
			copies = min(m, n)
		case op.All || n == 0:
			copies = m - n
		}
		if !op.All {
			copies = min(copies, 1)
		}
		for range copies {
			rows = append(rows, both[shown])
		}
	}
	return inAnyOrder(x, rows)
}

// recursive computes a recursive query as the standard describes it: each round reads all rows of
// the round before.
func (x *interpreter) recursive(cte *tree.CTE, f *frame) (all []row) {
	q, base := cte.Query, cte.Query
	if q.Order != nil || q.Limit != nil || q.Offset != nil || q.SetOp == nil {
		panic(abort{errUnsupported})
	}
	var terms []*tree.Query
	for ; base.SetOp != nil && readsCTE(base.SetOp.Right, cte); base = base.SetOp.Left {
		terms = slices.Insert(terms, 0, base.SetOp.Right)
	}
	var working []row
	f = x.with(q, &frame{outer: f, cte: cte, read: func() []row { return working }})
	for round := x.query(base, f); len(round) > 0; {
		before := len(all)
		all = append(all, inAnyOrder(x, round)...)
		if !q.SetOp.All {
			all = distinct(x, all, func(r row) []key { return x.rowKeys(q, r) })
		}
		working, round = all[before:], nil
		for i := 0; i < len(terms) && len(working) > 0; i++ {
			round = append(round, x.query(terms[i], f)...)
		}
	}
	return all
}

func readsCTE(q *tree.Query, cte *tree.CTE) (found bool) {
	w := tree.Walker{Once: true, OnSource: func(s *tree.Source) { found = found || s.CTE == cte }}
	w.Query(q)
	return found
}
