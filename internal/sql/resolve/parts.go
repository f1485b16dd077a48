package resolve

import "juno/internal/sql/tree"

// parts has each expression and query of a tree once, after those below it.
type parts struct {
	r       *resolver
	exprs   []*tree.Expr
	queries []*tree.Query
	seen    map[any]bool
}

func (r *resolver) partsOf(root *tree.Query) *parts {
	p := &parts{r: r, seen: map[any]bool{}}
	p.query(root)
	return p
}

func (p *parts) isNew(part any) bool {
	p.r.step(-1, 1)
	seen := p.seen[part]
	p.seen[part] = true
	return !seen
}

func (p *parts) list(list ...*tree.Expr) {
	for _, e := range list {
		if e == nil || e.Op != tree.OpCall && e.Args == nil && e.Query == nil || !p.isNew(e) {
			continue
		}
		operands(e, func(operand **tree.Expr) { p.list(*operand) })
		p.query(e.Query)
		p.exprs = append(p.exprs, e)
	}
}

func (p *parts) query(q *tree.Query) {
	if q == nil || !p.isNew(q) {
		return
	}
	for _, cte := range q.With {
		p.query(cte.Query)
	}
	if s := q.Select; s != nil {
		p.source(s.From)
		p.list(s.Results...)
		p.list(s.GroupBy...)
		p.list(s.DistinctOn...)
		p.list(s.Where, s.Having)
	}
	for _, row := range q.Values {
		p.list(row...)
	}
	if q.SetOp != nil {
		p.query(q.SetOp.Left)
		p.query(q.SetOp.Right)
	}
	for _, o := range q.Order {
		p.list(o.Expr)
	}
	p.list(q.Limit, q.Offset)
	p.queries = append(p.queries, q)
}

func (p *parts) source(s *tree.Source) {
	if s == nil {
		return
	}
	if s.Join != nil {
		p.source(s.Join.Left)
		p.source(s.Join.Right)
		p.list(s.Join.On)
	}
	p.list(s.Args...)
	p.list(s.AsOf, s.Call)
	p.query(s.Query)
}
