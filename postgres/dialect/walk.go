package dialect

import "juno/internal/sql/tree"

// walker visits each part of a resolved query once, although parts may be shared.
type walker struct {
	seen     map[any]bool
	onExpr   func(*tree.Expr)
	onSource func(*tree.Source)
	onSelect func(*tree.Select)
}

func (w *walker) first(part any) bool {
	seen := w.seen[part]
	w.seen[part] = true
	return !seen
}

func (w *walker) query(q *tree.Query) {
	if q == nil || !w.first(q) {
		return
	}
	for _, row := range q.Values {
		w.exprs(row...)
	}
	if q.SetOp != nil {
		w.query(q.SetOp.Left)
		w.query(q.SetOp.Right)
	}
	if s := q.Select; s != nil {
		w.onSelect(s)
		w.source(s.From)
		w.exprs(s.Where, s.Having)
		w.exprs(s.Results...)
		w.exprs(s.GroupBy...)
		w.exprs(s.DistinctOn...)
	}
	w.order(q.Order)
	w.exprs(q.Limit, q.Offset)
}

func (w *walker) source(s *tree.Source) {
	if s == nil {
		return
	}
	if w.onSource(s); s.Join != nil {
		w.source(s.Join.Left)
		w.source(s.Join.Right)
		w.exprs(s.Join.On)
	}
	if s.CTE != nil {
		w.query(s.CTE.Query)
	}
	w.query(s.Query)
	w.exprs(s.Call)
	w.exprs(s.Args...)
}

func (w *walker) order(terms []tree.Order) {
	for _, t := range terms {
		w.exprs(t.Expr)
	}
}

func (w *walker) exprs(all ...*tree.Expr) {
	for _, e := range all {
		if e == nil || !w.first(e) {
			continue
		}
		w.onExpr(e)
		w.exprs(e.Args...)
		w.query(e.Query)
		if a := e.Aggregate; a != nil {
			w.order(a.Order)
			w.exprs(a.Filter)
		}
		if d := e.Window; d != nil {
			w.exprs(d.Partition...)
			w.order(d.Order)
			w.exprs(d.From.Offset, d.To.Offset)
		}
	}
}
