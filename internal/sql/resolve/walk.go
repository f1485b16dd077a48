package resolve

import (
	"slices"

	"juno/internal/sql/tree"
)

// clone returns a copy of e whose operands can be replaced.
func clone(e *tree.Expr) *tree.Expr {
	c := *e
	c.Args = slices.Clone(e.Args)
	if e.Aggregate != nil {
		c.Aggregate = new(*e.Aggregate)
		c.Aggregate.Order = slices.Clone(e.Aggregate.Order)
	}
	if e.Window != nil {
		c.Window = new(*e.Window)
		c.Window.Partition = slices.Clone(e.Window.Partition)
		c.Window.Order = slices.Clone(e.Window.Order)
	}
	return &c
}

// walker returns a walker within the resolver's budget. It calls f with each expression and, where
// f returns true, with everything below it, also in subqueries.
func (r *resolver) walker(f func(*tree.Expr) bool) *tree.Walker {
	return &tree.Walker{
		OnSource: func(*tree.Source) { r.step(-1, 1) },
		OnExpr: func(e *tree.Expr) bool {
			r.step(e.Offset, 1)
			return f(e)
		},
	}
}

func (r *resolver) walk(e *tree.Expr, f func(*tree.Expr) bool) { r.walker(f).Exprs(e) }

func (r *resolver) walkList(f func(*tree.Expr) bool, list ...*tree.Expr) {
	r.walker(f).Exprs(list...)
}

func (r *resolver) walkQuery(q *tree.Query, f func(*tree.Expr) bool) { r.walker(f).Query(q) }

func (r *resolver) walkSource(s *tree.Source, f func(*tree.Expr) bool) { r.walker(f).Source(s) }

// contains reports whether f holds for e or for something below it.
func (r *resolver) contains(e *tree.Expr, f func(*tree.Expr) bool) (found bool) {
	r.walk(e, func(part *tree.Expr) bool {
		found = found || f(part)
		return !found
	})
	return found
}

// isFixed reports whether an expression is the same in all rows.
func (r *resolver) isFixed(e *tree.Expr) bool {
	return !r.contains(e, variesByRow)
}

func variesByRow(e *tree.Expr) bool {
	return e.Op == tree.OpColumn || e.Op == tree.OpOutput || e.Aggregate != nil || e.Window != nil
}

// equal reports whether two expressions mean the same.
func (r *resolver) equal(a, b *tree.Expr) bool {
	if r.step(-1, 1); a == b || a == nil || b == nil {
		return a == b
	}
	if a.Op != b.Op || a.Type != b.Type || a.Index != b.Index || a.Source != b.Source ||
		a.Func != b.Func || a.Owner != b.Owner || a.Op != tree.OpParam && a.Name != b.Name {
		return false
	}
	r.scan(-1, a.Value.Text)
	return a.Value == b.Value && slices.EqualFunc(a.Args, b.Args, r.equal) &&
		r.equalQueries(a.Query, b.Query) && r.equalAggregates(a.Aggregate, b.Aggregate) &&
		r.equalWindows(a.Window, b.Window)
}

// equalQueries compares subqueries by their text, since the subqueries of one SELECT see the same
// names.
func (r *resolver) equalQueries(a, b *tree.Query) bool {
	r.scan(-1, r.subqueries[a])
	return a == b || r.subqueries[a] != "" && r.subqueries[a] == r.subqueries[b]
}

func (r *resolver) equalOrders(a, b tree.Order) bool {
	return a.Descending == b.Descending && a.NullsFirst == b.NullsFirst && r.equal(a.Expr, b.Expr)
}

func (r *resolver) equalAggregates(a, b *tree.Aggregate) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Distinct == b.Distinct && r.equal(a.Filter, b.Filter) &&
		slices.EqualFunc(a.Order, b.Order, r.equalOrders)
}

func (r *resolver) equalWindows(a, b *tree.Window) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Units == b.Units && a.Exclude == b.Exclude && a.From.Words == b.From.Words &&
		a.To.Words == b.To.Words && r.equal(a.From.Offset, b.From.Offset) &&
		r.equal(a.To.Offset, b.To.Offset) && slices.EqualFunc(a.Partition, b.Partition, r.equal) &&
		slices.EqualFunc(a.Order, b.Order, r.equalOrders)
}

// position returns the index of the first expression of a list that equals e, or -1.
func (r *resolver) position(list []*tree.Expr, e *tree.Expr) int {
	return slices.IndexFunc(list, func(other *tree.Expr) bool { return r.equal(other, e) })
}
