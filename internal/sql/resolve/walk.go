package resolve

import (
	"slices"

	"juno/internal/sql/tree"
)

// operands calls f with the place of each expression directly below e, except in its query.
func operands(e *tree.Expr, f func(**tree.Expr)) {
	each := func(p **tree.Expr) {
		if *p != nil {
			f(p)
		}
	}
	for i := range e.Args {
		f(&e.Args[i])
	}
	if a := e.Aggregate; a != nil {
		for i := range a.Order {
			f(&a.Order[i].Expr)
		}
		each(&a.Filter)
		each(&a.Currency)
	}
	if w := e.Window; w != nil {
		for i := range w.Partition {
			f(&w.Partition[i])
		}
		for i := range w.Order {
			f(&w.Order[i].Expr)
		}
		each(&w.From.Offset)
		each(&w.To.Offset)
	}
}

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

// walk calls f with e and, where f returns true, with everything below it, also in subqueries.
func (r *resolver) walk(e *tree.Expr, f func(*tree.Expr) bool) {
	if e == nil {
		return
	}
	if r.step(e.Offset, 1); !f(e) {
		return
	}
	operands(e, func(p **tree.Expr) { r.walk(*p, f) })
	r.walkQuery(e.Query, f)
}

func (r *resolver) walkList(f func(*tree.Expr) bool, list ...*tree.Expr) {
	for _, e := range list {
		r.walk(e, f)
	}
}

func (r *resolver) walkQuery(q *tree.Query, f func(*tree.Expr) bool) {
	if q == nil {
		return
	}
	for _, cte := range q.With {
		r.walkQuery(cte.Query, f)
	}
	if s := q.Select; s != nil {
		r.walkSource(s.From, f)
		r.walkList(f, s.Results...)
		r.walkList(f, s.GroupBy...)
		r.walkList(f, s.DistinctOn...)
		r.walkList(f, s.Where, s.Having)
	}
	for _, row := range q.Values {
		r.walkList(f, row...)
	}
	if q.SetOp != nil {
		r.walkQuery(q.SetOp.Left, f)
		r.walkQuery(q.SetOp.Right, f)
	}
	for _, o := range q.Order {
		r.walk(o.Expr, f)
	}
	r.walkList(f, q.Limit, q.Offset)
}

func (r *resolver) walkSource(s *tree.Source, f func(*tree.Expr) bool) {
	if s == nil {
		return
	}
	if r.step(-1, 1); s.Join != nil {
		r.walkSource(s.Join.Left, f)
		r.walkSource(s.Join.Right, f)
		r.walk(s.Join.On, f)
	}
	r.walkList(f, s.Args...)
	r.walkList(f, s.AsOf, s.Call)
	r.walkQuery(s.Query, f)
}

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
		a.Func != b.Func || a.Op != tree.OpParam && a.Name != b.Name {
		return false
	}
	r.scan(-1, a.Value.Text)
	return a.Value == b.Value && slices.EqualFunc(a.Args, b.Args, r.equal) &&
		r.equalQueries(a.Query, b.Query) && r.equalAggregates(a.Aggregate, b.Aggregate) &&
		r.equalWindows(a.Window, b.Window)
}

// equalQueries compares subqueries by their text: those of one SELECT see the same names.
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

// position returns the place of the first expression of a list that equals e, or -1.
func (r *resolver) position(list []*tree.Expr, e *tree.Expr) int {
	return slices.IndexFunc(list, func(other *tree.Expr) bool { return r.equal(other, e) })
}
