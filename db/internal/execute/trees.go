package execute

import (
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file builds and takes apart trees.

// leaves appends to list the items of a FROM that are not joins.
func leaves(list []*tree.Source, s *tree.Source) []*tree.Source {
	switch {
	case s == nil:
		return list
	case s.Join != nil:
		return leaves(leaves(list, s.Join.Left), s.Join.Right)
	}
	return append(list, s)
}

// conjuncts appends the operands of the ANDs in some conditions, which may be nil.
func conjuncts(list []*tree.Expr, conditions ...*tree.Expr) []*tree.Expr {
	for _, e := range conditions {
		if e != nil && e.Op == tree.OpAnd {
			list = conjuncts(list, e.Args...)
		} else if e != nil {
			list = append(list, e)
		}
	}
	return list
}

// partition splits expressions by a test. An empty part is nil. A part may share memory with the
// list, but appending to it does not change the list.
func partition(list []*tree.Expr, test func(*tree.Expr) bool) (yes, no []*tree.Expr) {
	for i, e := range list {
		part := &no
		if test(e) {
			part = &yes
		}
		// As long as a part is a prefix of the list, it needs no memory of its own.
		if len(*part) == i {
			*part = list[: i+1 : i+1]
		} else {
			*part = append(*part, e)
		}
	}
	return yes, no
}

func every[T any](list []T, holds func(T) bool) bool {
	return !slices.ContainsFunc(list, func(item T) bool { return !holds(item) })
}

// bare returns an expression without the operations that only change its type or collation.
func bare(e *tree.Expr) *tree.Expr {
	for e.Op == tree.OpRelabel || e.Op == tree.OpCollate {
		e = e.Args[0]
	}
	return e
}

// queryOf returns the subquery or the WITH query that a source reads, or nil.
func queryOf(s *tree.Source) *tree.Query {
	if s.CTE != nil {
		return s.CTE.Query
	}
	return s.Query
}

// resultOf returns an expression with the type and the collation of a column of a query.
func resultOf(q *tree.Query, i int) *tree.Expr {
	switch {
	case q.SetOp != nil:
		return resultOf(q.SetOp.Left, i)
	case q.Select != nil:
		return q.Select.Results[i]
	}
	return &tree.Expr{Type: q.Columns[i].Type}
}

func columnOf(s *tree.Source, i int) *tree.Expr {
	return &tree.Expr{Op: tree.OpColumn, Type: s.Columns[i].Type, Source: s, Index: i}
}

func comparison(a *tree.Expr, operator string, b *tree.Expr) *tree.Expr {
	return &tree.Expr{
		Op: tree.OpCompare, Type: types.Bool, Name: operator, Args: []*tree.Expr{a, b},
	}
}

func isEquality(e *tree.Expr) bool { return e.Op == tree.OpCompare && e.Name == "=" }
func isNullLiteral(e *tree.Expr) bool {
	return bare(e).Op == tree.OpConst && bare(e).Value.IsNull()
}

func callOf(f *types.Signature, args ...*tree.Expr) *tree.Expr {
	return &tree.Expr{Op: tree.OpCall, Type: f.Result, Func: f, Args: args}
}

// selectAll returns SELECT * FROM (q).
func selectAll(q *tree.Query) *tree.Select {
	s := &tree.Select{From: &tree.Source{Query: q, Columns: q.Columns}}
	for i := range q.Columns {
		s.Results = append(s.Results, columnOf(s.From, i))
	}
	return s
}

// isPlain reports whether a query has none of WITH, ORDER BY, LIMIT and OFFSET.
func isPlain(q *tree.Query) bool {
	return len(q.With) == 0 && q.Order == nil && q.Limit == nil && q.Offset == nil
}

// replaced returns an expression in which each node n of the given kind is replaced by with(n). It
// copies the nodes above those, and leaves e unchanged. It does not look into subqueries.
func replaced(e *tree.Expr, kind tree.Op, with func(*tree.Expr) *tree.Expr) *tree.Expr {
	if e.Op == kind {
		return with(e)
	}
	args := make([]*tree.Expr, len(e.Args))
	for i, a := range e.Args {
		args[i] = replaced(a, kind, with)
	}
	if slices.Equal(args, e.Args) {
		return e
	}
	copied := *e
	copied.Args = args
	return &copied
}

// equal reports whether two expressions, which may be nil, are the same.
func (a *analysis) equal(x, y *tree.Expr) bool {
	a.spend(1)
	if x == y || x == nil || y == nil {
		return x == y
	}
	if x.Op != y.Op || x.Type != y.Type || x.Index != y.Index || x.Source != y.Source ||
		x.Func != y.Func || x.Op != tree.OpParam && x.Name != y.Name || x.Value != y.Value ||
		x.Query != y.Query || x.Window != y.Window || x.Owner != y.Owner ||
		!slices.EqualFunc(x.Args, y.Args, a.equal) {
		return false
	}
	f, g := x.Aggregate, y.Aggregate
	return f == g || f != nil && g != nil && f.Distinct == g.Distinct &&
		a.equal(f.Filter, g.Filter) && a.equal(f.Currency, g.Currency) &&
		slices.EqualFunc(f.Order, g.Order, a.equalOrder)
}

func (a *analysis) equalOrder(x, y tree.Order) bool {
	return x.Descending == y.Descending && x.NullsFirst == y.NullsFirst && a.equal(x.Expr, y.Expr)
}

// indexOf returns the position of an expression in a list, or -1.
func (a *analysis) indexOf(list []*tree.Expr, e *tree.Expr) int {
	return slices.IndexFunc(list, func(other *tree.Expr) bool { return a.equal(e, other) })
}
