package tree

// Walker visits the parts of a tree, each before those below it. Every hook may be nil.
type Walker struct {
	// OnQuery and OnExpr return whether to visit the parts below.
	OnQuery  func(*Query) bool
	OnExpr   func(*Expr) bool
	OnSource func(*Source)
	// AfterQuery and AfterExpr are called after the parts below.
	AfterQuery func(*Query)
	AfterExpr  func(*Expr)

	// Once skips a query or an expression that was visited before, unless it is a constant. Parts
	// may be shared, so a walk without it can take exponential time, and its caller must limit the
	// work.
	Once bool
	// ReadCTEs visits a WITH query where it is read, and not where it is defined. It needs Once.
	ReadCTEs bool

	seen map[any]bool
}

// repeats reports whether Once requires skipping a part, and notes the part as visited.
func (w *Walker) repeats(part any) bool {
	if !w.Once || w.seen[part] {
		return w.Once
	}
	if w.seen == nil {
		w.seen = make(map[any]bool)
	}
	w.seen[part] = true
	return false
}

// Query visits a query, which may be nil.
func (w *Walker) Query(q *Query) {
	if q == nil || w.repeats(q) || w.OnQuery != nil && !w.OnQuery(q) {
		return
	}
	for i := 0; i < len(q.With) && !w.ReadCTEs; i++ {
		w.Query(q.With[i].Query)
	}
	if s := q.Select; s != nil {
		w.Source(s.From)
		w.Exprs(s.Results...)
		w.Exprs(s.GroupBy...)
		w.Exprs(s.DistinctOn...)
		w.Exprs(s.Where, s.Having, s.Extreme)
	}
	for _, row := range q.Values {
		w.Exprs(row...)
	}
	if q.SetOp != nil {
		w.Query(q.SetOp.Left)
		w.Query(q.SetOp.Right)
	}
	for _, o := range q.Order {
		w.Exprs(o.Expr)
	}
	w.Exprs(q.Limit, q.Offset)
	if w.AfterQuery != nil {
		w.AfterQuery(q)
	}
}

// Source visits a part of FROM, which may be nil.
func (w *Walker) Source(s *Source) {
	if s == nil {
		return
	}
	if w.OnSource != nil {
		w.OnSource(s)
	}
	if s.Join != nil {
		w.Source(s.Join.Left)
		w.Source(s.Join.Right)
		w.Exprs(s.Join.On)
	}
	if s.CTE != nil && w.ReadCTEs {
		w.Query(s.CTE.Query)
	}
	w.Exprs(s.Args...)
	w.Exprs(s.AsOf, s.Call)
	w.Query(s.Query)
}

// Exprs visits expressions, some of which may be nil. A constant is visited at each of its uses,
// even with Once.
func (w *Walker) Exprs(all ...*Expr) {
	for _, e := range all {
		if e == nil || e.Op != OpConst && w.repeats(e) || w.OnExpr != nil && !w.OnExpr(e) {
			continue
		}
		e.Operands(func(p **Expr) { w.Exprs(*p) })
		w.Query(e.Query)
		if w.AfterExpr != nil {
			w.AfterExpr(e)
		}
	}
}

// Operands calls f with a pointer to each expression directly below e, except those in its query.
func (e *Expr) Operands(f func(**Expr)) {
	each := func(p **Expr) {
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
