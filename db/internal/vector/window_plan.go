package vector

import (
	"cmp"
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// The result of a Window fragment has the rows in the order of their window, as SQLite has them.

// planWindows plans a SELECT whose window functions all have one partitioning and order.
func (f *Fragment) planWindows(statement *tree.Query) bool {
	f.Kind, f.output = Window, &tree.Source{Alias: "columns"}
	f.window = firstWindow(f.query.Select.Results...)
	for _, o := range sortOrder(f.window) {
		f.keys = append(f.keys, o.Expr)
	}
	// If SQLite knows that the result is in the order of the partitions, it groups without a sort.
	for _, e := range f.window.Partition {
		if e.Type != types.Text || f.written == statement {
			break
		}
		f.shown, f.partitions = append(f.shown, e), f.partitions+1
		f.addOutput(e.Type)
	}
	var c *copier
	c = newCopier(f.Source, func(e *tree.Expr) *tree.Expr {
		same := func(other *tree.Expr) bool { return equal(e, other) }
		switch {
		case e.Window != nil:
			c.ok = f.supportsWindow(e)
		case e.Op == tree.OpColumn && e.Source == f.Source:
			c.ok = f.supports(e)
		case readsRow(e) && slices.ContainsFunc(f.keys, same): // which is computed anyway
		default:
			c.ok = !f.passesAmount(e) && (e.Func == nil || e.Func.Rows == nil)
			return nil
		}
		if i := slices.IndexFunc(f.shown, same); i >= 0 {
			return f.outputAt(i)
		}
		f.shown = append(f.shown, e)
		return f.addOutput(e.Type)
	})
	f.rewritten = *c.query(f.query)
	q := &f.rewritten
	q.Select.From, q.Select.Where = f.output, nil
	switch own := f.orderKeys(); {
	case !c.ok:
		return false
	case statement.Limit != nil && statement.Order == nil && !f.sorts(f.keys):
		return false // SQLite stops after the first rows
	case len(own) > 0 && len(f.keys) > 0 && equal(own[0], f.keys[0]) &&
		!all(q.Select.Results, cannotFail):
		return false // it may not sort again, and then returns rows before it computes later ones
	case f.written == statement:
		return true
	case q.Offset == nil && !all(q.Select.Results, cannotFail):
		// SQLite merges neither windows nor an OFFSET into the enclosing query, whose conditions
		// would then keep it from the rows that fail.
		q.Offset = integer(types.Int8, 0)
	}
	return (q.Order == nil || q.Limit != nil) && f.isReadWhole(statement)
}

// firstWindow returns the first window in some expressions, or nil.
func firstWindow(list ...*tree.Expr) (w *tree.Window) {
	for i := 0; i < len(list) && w == nil; i++ {
		w = cmp.Or(list[i].Window, firstWindow(list[i].Args...))
	}
	return w
}

// sortOrder returns the order in which the rows of a window come.
func sortOrder(w *tree.Window) (order []tree.Order) {
	for _, e := range w.Partition {
		order = append(order, tree.Order{Expr: e, NullsFirst: true})
	}
	return append(order, w.Order...)
}

// supportsWindow reports whether windows.compute knows a call.
func (f *Fragment) supportsWindow(e *tree.Expr) bool {
	w, order := e.Window, sortOrder(e.Window)
	same := func(a, b tree.Order) bool {
		return a.Descending == b.Descending && a.NullsFirst == b.NullsFirst && equal(a.Expr, b.Expr)
	}
	operands := slices.Concat(f.keys, e.Args)
	if len(w.Partition) != len(f.window.Partition) ||
		!slices.EqualFunc(order, sortOrder(f.window), same) || !f.supports(operands...) ||
		!all(operands, func(e *tree.Expr) bool { return isOrdered(e.Type) }) || w.Exclude != "" ||
		w.Units != "" && (w.From.Words != "UNBOUNDED PRECEDING" || w.To.Offset != nil) {
		return false
	}
	switch e.Func.Name {
	case "row_number", "rank", "dense_rank", "first_value", "last_value":
		return true
	case "lag", "lead":
		return all(e.Args[1:], f.isFixed)
	}
	return e.Aggregate != nil && e.Aggregate.Order == nil && f.supportsAggregate(e)
}

// isReadWhole reports whether the fragment is a derived table of which SQLite computes the same
// cells with and without its windows.
func (f *Fragment) isReadWhole(statement *tree.Query) bool {
	isResult := func(s *tree.Source) bool {
		return s.Query == f.written || s.CTE != nil && s.CTE.Query == f.written
	}
	around, inside := newWalker(), newWalker()
	around.Query(statement)
	inside.Query(f.written)
	// Without a window, it skips the columns that nobody reads.
	for i, result := range f.rewritten.Select.Results {
		isRead := func(e *tree.Expr) bool { return e.Index == i && isResult(e.Source) }
		if !cannotFail(result) && !slices.ContainsFunc(around.columns, isRead) {
			return false
		}
	}
	// With one, it skips the partitions that a condition around it rules out.
	var needsWindow func(e *tree.Expr) bool
	needsWindow = func(e *tree.Expr) bool {
		if e.Op == tree.OpColumn {
			return isResult(e.Source) && firstWindow(f.query.Select.Results[e.Index]) != nil
		}
		return e.Aggregate != nil || slices.ContainsFunc(e.Args, needsWindow)
	}
	for _, q := range around.queries {
		if s := q.Select; s != nil && !inside.seen[q] && len(f.window.Partition) > 0 &&
			!all(Conjuncts(s.Where, s.Having), needsWindow) {
			return false
		}
	}
	return slices.ContainsFunc(around.sources, isResult)
}
