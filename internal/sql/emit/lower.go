package emit

import (
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// lower returns a query that means the same as q without its WITH, and lacks the outermost feature
// that SQLite does not have; nil if q has none. numbered says that LIMIT is such a feature.
func (w *writer) lower(q *tree.Query, numbered bool) *tree.Query {
	switch {
	case numbered:
		return limitByNumbers(q)
	case q.SetOp != nil && countsRows(q.SetOp):
		return countingSetOp(q)
	case q.Select == nil:
		return nil
	case len(q.Select.DistinctOn) > 0:
		return distinctOn(q)
	case w.returnsSets(q):
		return w.projectSets(q)
	}
	return nil
}

var (
	rowNumber = &types.Signature{Native: "row_number", Role: types.WindowRole, Result: types.Int8}
	rank      = &types.Signature{Native: "rank", Role: types.WindowRole, Result: types.Int8}
	minus     = &types.Signature{Native: "-", Args: []types.Type{types.Int8}, Result: types.Int8}
)

func callOf(f *types.Signature, args ...*tree.Expr) *tree.Expr {
	return &tree.Expr{Op: tree.OpCall, Type: f.Result, Func: f, Args: args}
}

func windowCall(f *types.Signature, partition []*tree.Expr, order []tree.Order) *tree.Expr {
	e := callOf(f)
	e.Window = &tree.Window{Partition: partition, Order: order}
	return e
}

func integer(n int64) *tree.Expr {
	return &tree.Expr{Op: tree.OpConst, Type: types.Int8, Value: types.Int(n)}
}

func comparison(a *tree.Expr, operator string, b *tree.Expr) *tree.Expr {
	e := logic(tree.OpCompare, a, b)
	e.Name = operator
	return e
}

func logic(op tree.Op, args ...*tree.Expr) *tree.Expr {
	return &tree.Expr{Op: op, Type: types.Bool, Args: args}
}

func columnOf(s *tree.Source, i int) *tree.Expr {
	return &tree.Expr{Op: tree.OpColumn, Type: s.Columns[i].Type, Source: s, Index: i}
}

// selectAll returns SELECT * FROM (q), with the first n columns.
func selectAll(q *tree.Query, n int) *tree.Query {
	from := &tree.Source{Query: q, Columns: q.Columns}
	outer := &tree.Query{Select: &tree.Select{From: from}}
	for i := range n {
		addResult(outer, columnOf(from, i))
	}
	return outer
}

// addResult appends a result to a SELECT that this package made, and returns its position.
func addResult(q *tree.Query, e *tree.Expr) int {
	q.Select.Results = append(q.Select.Results, e)
	q.Columns = append(q.Columns, tree.Column{Type: e.Type})
	return len(q.Columns) - 1
}

// unordered returns a copy of a query without WITH, ORDER BY and LIMIT, and the positions of keys
// among its results, to which it adds those that are missing.
func unordered(q *tree.Query, keys []*tree.Expr) (*tree.Query, []int) {
	inner := &tree.Query{Values: q.Values, SetOp: q.SetOp, Columns: slices.Clip(q.Columns)}
	if q.Select != nil {
		s := *q.Select
		s.Results, inner.Select = slices.Clip(s.Results), &s
	}
	at := make([]int, len(keys))
	for i, key := range keys {
		if at[i] = position(inner, key); at[i] >= 0 {
			continue
		}
		if inner.Select == nil {
			fail(key.Offset, types.Unsupported("this ORDER BY"))
		}
		at[i] = addResult(inner, key)
	}
	return inner, at
}

func keysOf(order []tree.Order) []*tree.Expr {
	keys := make([]*tree.Expr, len(order))
	for i, o := range order {
		keys[i] = o.Expr
	}
	return keys
}

// orderOver returns an order whose terms are columns of a source.
func orderOver(s *tree.Source, order []tree.Order, at []int) []tree.Order {
	moved := slices.Clone(order)
	for i := range moved {
		moved[i].Expr = columnOf(s, at[i])
	}
	return moved
}

// distinctOn keeps the first row of each partition.
func distinctOn(q *tree.Query) *tree.Query {
	inner, at := unordered(q, append(keysOf(q.Order), q.Select.DistinctOn...))
	inner.Select.Distinct, inner.Select.DistinctOn = false, nil
	numbered := selectAll(inner, len(inner.Columns))
	var partition []*tree.Expr
	for _, i := range at[len(q.Order):] {
		partition = append(partition, numbered.Select.Results[i])
	}
	order := orderOver(numbered.Select.From, q.Order, at)
	n := addResult(numbered, windowCall(rowNumber, partition, order))
	outer := selectAll(numbered, len(q.Columns))
	outer.Select.Where = comparison(columnOf(outer.Select.From, n), "=", integer(1))
	outer.Order = orderOver(outer.Select.From, q.Order, at)
	outer.Limit, outer.Offset = q.Limit, q.Offset
	return outer
}

// limitByNumbers makes LIMIT and OFFSET a condition on the numbers of the rows. So they can keep
// ties, and refer to an enclosing query.
func limitByNumbers(q *tree.Query) *tree.Query {
	inner, at := unordered(q, keysOf(q.Order))
	if inner.Select != nil && len(inner.Select.DistinctOn) > 0 {
		inner.Order = q.Order
	}
	numbered := selectAll(inner, len(q.Columns))
	order := orderOver(numbered.Select.From, q.Order, at)
	n := addResult(numbered, windowCall(rowNumber, nil, order))
	last := n
	if q.WithTies {
		last = addResult(numbered, windowCall(rank, nil, order))
	}
	outer := selectAll(numbered, len(q.Columns))
	from, offset := outer.Select.From, integer(0)
	if q.Offset != nil {
		offset = rowCount(offsetRows, q.Offset)
	}
	where := comparison(columnOf(from, n), ">", offset)
	if q.Limit != nil {
		limit := rowCount(limitRows, q.Limit)
		within := comparison(callOf(minus, columnOf(from, last), offset), "<=", limit)
		where = logic(tree.OpAnd, where, comparison(limit, "<>", integer(0)),
			logic(tree.OpOr, comparison(limit, "<", integer(0)), within))
	}
	outer.Select.Where = where
	outer.Order = []tree.Order{{Expr: columnOf(from, n), NullsFirst: true}}
	return outer
}

// countsRows reports whether a set operation is INTERSECT ALL or EXCEPT ALL.
func countsRows(op *tree.SetOp) bool { return op.All && op.Op != "UNION" }

// countingSetOp numbers equal rows on each side, which makes them distinct.
func countingSetOp(q *tree.Query) *tree.Query {
	number := func(side *tree.Query) *tree.Query {
		numbered := selectAll(side, len(q.Columns))
		addResult(numbered, windowCall(rowNumber, slices.Clone(numbered.Select.Results), nil))
		return numbered
	}
	op := &tree.SetOp{Op: q.SetOp.Op, Left: number(q.SetOp.Left), Right: number(q.SetOp.Right)}
	outer := selectAll(&tree.Query{SetOp: op, Columns: op.Left.Columns}, len(q.Columns))
	outer.Order, outer.Limit, outer.Offset = q.Order, q.Limit, q.Offset
	return outer
}
