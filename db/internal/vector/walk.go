package vector

import "juno/internal/sql/tree"

// walker visits the queries of a statement.
type walker struct {
	seen    map[*tree.Query]bool
	queries []*tree.Query
	scans   int
	joins   bool
	filters int // SELECTs with a condition
	// found says that a column of sought was met.
	sought *tree.Source
	found  bool
}

// reads reports whether a subquery refers to a source.
func reads(q *tree.Query, s *tree.Source) bool {
	w := walker{seen: map[*tree.Query]bool{}, sought: s}
	w.query(q)
	return w.found
}

func (w *walker) query(q *tree.Query) {
	if q == nil || w.seen[q] {
		return
	}
	w.seen[q], w.queries = true, append(w.queries, q)
	for _, c := range q.With {
		w.query(c.Query)
	}
	for _, row := range q.Values {
		w.exprs(row...)
	}
	if q.SetOp != nil {
		w.query(q.SetOp.Left)
		w.query(q.SetOp.Right)
	}
	if s := q.Select; s != nil {
		if s.Where != nil || s.Having != nil {
			w.filters++
		}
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
	if s.Join != nil {
		w.joins = true
		w.source(s.Join.Left)
		w.source(s.Join.Right)
		w.exprs(s.Join.On)
	}
	if s.Table != nil && HasColumns(s.Table.Name) {
		w.scans++
	}
	w.query(s.Query)
	w.exprs(s.Args...)
	w.exprs(s.AsOf, s.Call)
}

func (w *walker) order(list []tree.Order) {
	for _, o := range list {
		w.exprs(o.Expr)
	}
}

func (w *walker) exprs(list ...*tree.Expr) {
	for _, e := range list {
		if e == nil {
			continue
		}
		w.found = w.found || e.Op == tree.OpColumn && e.Source == w.sought
		w.exprs(e.Args...)
		w.query(e.Query)
		if a := e.Aggregate; a != nil {
			w.exprs(a.Filter, a.Currency)
			w.order(a.Order)
		}
		if over := e.Window; over != nil {
			w.exprs(over.Partition...)
			w.exprs(over.From.Offset, over.To.Offset)
			w.order(over.Order)
		}
	}
}
