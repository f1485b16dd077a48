package emit

import (
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Set-returning calls in a select list run after grouping and windows, and before DISTINCT and
// ORDER BY. So the SELECT becomes a subquery that computes all else, and is joined with the rows of
// the calls. Calls at the same depth of nesting run side by side, the shorter padded with NULL.

func isSetCall(e *tree.Expr) bool { return e.Op == tree.OpCall && e.Func.Rows != nil }

// setDepth returns how deep set-returning calls are nested in an expression.
func (w *writer) setDepth(e *tree.Expr) int {
	w.spend("")
	depth := 0
	for _, a := range e.Args {
		depth = max(depth, w.setDepth(a))
	}
	if isSetCall(e) {
		depth++
	}
	return depth
}

func (w *writer) returnsSets(q *tree.Query) bool {
	has := func(e *tree.Expr) bool { return w.setDepth(e) > 0 }
	return slices.ContainsFunc(q.Select.Results, has) ||
		slices.ContainsFunc(q.Order, func(o tree.Order) bool { return has(o.Expr) })
}

// projection moves the parts of a select list to the subquery and to the levels of calls.
type projection struct {
	w      *writer
	input  *tree.Source
	levels []*tree.Source
	moved  map[*tree.Expr]*tree.Expr
}

// sideBySide marks the Call of a source whose Args are set-returning calls, one for each column.
var sideBySide = &types.Signature{Name: "a set-returning function"}

func (w *writer) projectSets(q *tree.Query) *tree.Query {
	if i := slices.IndexFunc(q.Select.GroupBy, func(e *tree.Expr) bool {
		return w.setDepth(e) > 0
	}); i >= 0 {
		fail(q.Select.GroupBy[i].Offset, types.Unsupported("a set-returning function in GROUP BY"))
	}
	s := *q.Select
	s.Results, s.Distinct = nil, false
	p := projection{
		w: w, input: &tree.Source{Query: &tree.Query{Select: &s}},
		moved: map[*tree.Expr]*tree.Expr{},
	}
	outer := &tree.Query{
		Select: &tree.Select{From: p.input, Distinct: q.Select.Distinct},
		Order:  slices.Clone(q.Order), Limit: q.Limit, Offset: q.Offset,
	}
	for _, e := range q.Select.Results {
		addResult(outer, p.move(e))
	}
	for i, o := range outer.Order {
		if bare(o.Expr).Op != tree.OpOutput {
			outer.Order[i].Expr = p.move(o.Expr)
		}
	}
	for _, level := range p.levels {
		outer.Select.From = &tree.Source{
			Join: &tree.Join{Kind: "CROSS", Left: outer.Select.From, Right: level},
		}
	}
	return outer
}

// move returns an expression over the subquery and the levels.
func (p *projection) move(e *tree.Expr) *tree.Expr {
	if p.moved[e] == nil {
		p.moved[e] = p.moveOnce(e)
	}
	return p.moved[e]
}

func (p *projection) moveOnce(e *tree.Expr) *tree.Expr {
	depth := p.w.setDepth(e)
	if depth == 0 && !p.staysOutside(e) {
		at := addResult(p.input.Query, e)
		p.input.Columns = p.input.Query.Columns
		return columnOf(p.input, at)
	}
	if e.Aggregate != nil || e.Window != nil {
		fail(e.Offset, types.Unsupported("a set-returning function as this argument"))
	}
	moved := *e
	moved.Args = make([]*tree.Expr, len(e.Args))
	for i, a := range e.Args {
		moved.Args[i] = p.move(a)
	}
	if !isSetCall(e) {
		return &moved
	}
	if len(p.levels) < depth {
		p.levels = append(p.levels, &tree.Source{Alias: e.Func.Name, Call: callOf(sideBySide)})
	}
	level := p.levels[depth-1]
	level.Call.Args = append(level.Call.Args, &moved)
	level.Columns = append(level.Columns, tree.Column{Type: e.Type})
	return columnOf(level, len(level.Columns)-1)
}

// staysOutside reports whether an expression is a constant, or must be computed for each row of the
// sets because it is volatile.
func (p *projection) staysOutside(e *tree.Expr) bool {
	p.w.spend("")
	switch {
	case e.Op == tree.OpConst, e.Op == tree.OpParam:
		return true
	case e.Aggregate != nil, e.Window != nil, e.Query != nil:
		return false
	case e.Op == tree.OpCall && e.Func.Flags&types.Volatile != 0:
		return true
	}
	return slices.ContainsFunc(e.Args, func(a *tree.Expr) bool {
		return a.Op != tree.OpConst && a.Op != tree.OpParam && p.staysOutside(a)
	})
}
