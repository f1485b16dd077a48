package resolve

import "juno/internal/sql/tree"

// parts lists each expression and query of a tree once, with the inner ones first. The passes that
// run after a statement is resolved, such as watchAmounts, loop over these lists.
type parts struct {
	exprs   []*tree.Expr // without constants, parameters and columns
	queries []*tree.Query
}

func (r *resolver) partsOf(root *tree.Query) *parts {
	p := &parts{}
	w := tree.Walker{
		Once: true,
		OnExpr: func(e *tree.Expr) bool {
			return e.Op == tree.OpCall || e.Args != nil || e.Query != nil
		},
		AfterExpr: func(e *tree.Expr) {
			r.step(-1, 1)
			p.exprs = append(p.exprs, e)
		},
		AfterQuery: func(q *tree.Query) {
			r.step(-1, 1)
			p.queries = append(p.queries, q)
		},
	}
	w.Query(root)
	return p
}
