package parse

// Walker visits a tree from the outside in. Each func may be nil.
type Walker struct {
	// Expr reports whether to visit what is inside of the expression.
	Expr   func(*Expr) bool
	Source func(*Source)
	Query  func(*Query)
}

// WalkQuery visits a query, which may be nil.
func (w *Walker) WalkQuery(q *Query) {
	if q == nil {
		return
	}
	if w.Query != nil {
		w.Query(q)
	}
	for _, c := range q.With {
		w.WalkQuery(c.Query)
	}
	w.walkBody(q.Body)
	w.walkOrder(q.Order)
	w.WalkExprs(q.Limit, q.Offset)
}

func (w *Walker) walkBody(b *Body) {
	for _, row := range b.Values {
		w.WalkExprs(row...)
	}
	w.WalkQuery(b.Query)
	if b.SetOp != "" {
		w.walkBody(b.Left)
		w.walkBody(b.Right)
	}
	if b.Select != nil {
		w.walkSelect(b.Select)
	}
}

func (w *Walker) walkSelect(c *Select) {
	for _, s := range c.From {
		w.walkSource(s)
	}
	w.WalkExprs(c.DistinctOn...)
	for _, r := range c.Results {
		w.WalkExprs(r.Expr)
	}
	w.WalkExprs(c.Where, c.Having)
	w.WalkExprs(c.GroupBy...)
	for _, named := range c.Windows {
		w.walkWindow(named.Window)
	}
}

func (w *Walker) walkSource(s *Source) {
	if w.Source != nil {
		w.Source(s)
	}
	if s.Join != "" {
		w.walkSource(s.Left)
		w.walkSource(s.Right)
	}
	w.WalkExprs(s.On, s.Call)
	w.WalkQuery(s.Query)
	if s.AsOf != nil {
		w.WalkExprs(s.AsOf.Moment)
	}
}

func (w *Walker) walkOrder(terms []OrderTerm) {
	for _, t := range terms {
		w.WalkExprs(t.Expr)
	}
}

func (w *Walker) walkWindow(d *Window) {
	if d == nil {
		return
	}
	w.WalkExprs(d.Partition...)
	w.walkOrder(d.Order)
	w.WalkExprs(d.From.Offset, d.To.Offset)
}

// WalkExprs visits expressions, which may be nil.
func (w *Walker) WalkExprs(all ...*Expr) {
	for _, e := range all {
		if e == nil || w.Expr != nil && !w.Expr(e) {
			continue
		}
		w.WalkExprs(e.Args...)
		w.WalkExprs(e.Base, e.Else)
		w.WalkExprs(e.Whens...)
		w.WalkExprs(e.Thens...)
		w.WalkQuery(e.Query)
		if c := e.Call; c != nil {
			w.walkOrder(c.Order)
			w.WalkExprs(c.Filter)
			w.walkWindow(c.Over)
		}
	}
}
