package vector

import (
	"slices"
	"strconv"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// addOutput adds a column to the result, and returns a reference to it.
func (f *Fragment) addOutput(t types.Type) *tree.Expr {
	name := "c" + strconv.Itoa(len(f.output.Columns)+1)
	f.output.Columns = append(f.output.Columns, tree.Column{Name: name, Type: t})
	return f.outputAt(len(f.output.Columns) - 1)
}

func (f *Fragment) outputAt(i int) *tree.Expr {
	return &tree.Expr{Op: tree.OpColumn, Type: f.output.Columns[i].Type, Source: f.output, Index: i}
}

// rewriteAsLookup adds the condition log_index IN (the result). The rows are then read from the
// log, so all their columns are there.
func (f *Fragment) rewriteAsLookup() {
	f.output = &tree.Source{Alias: "columns"}
	index := &tree.Expr{
		Op: tree.OpColumn, Type: types.Int8, Source: f.Source,
		Index: slices.IndexFunc(f.Source.Columns,
			func(c tree.Column) bool { return c.Name == "log_index" }),
	}
	s := *f.query.Select
	s.Where = conjunctionOf(append(slices.Clone(f.conditions), among(index, f.output)))
	f.rewritten = *f.query
	f.rewritten.Select = &s
}

// among returns the condition that a value is in a result, and gives that its only column.
func among(e *tree.Expr, result *tree.Source) *tree.Expr {
	result.Columns = []tree.Column{{Name: "c1", Type: e.Type}}
	found := []*tree.Expr{{Op: tree.OpColumn, Type: e.Type, Source: result}}
	return &tree.Expr{
		Op: tree.OpAny, Type: types.Bool, Name: "=", Args: []*tree.Expr{e},
		Query: selection(result, nil, found),
	}
}

// rewriteGroups makes the SELECT read keys and aggregates from the result. It keeps its GROUP BY or
// DISTINCT, although each group is now one row, so that SQLite plans all around it as before and
// returns the groups in the same order.
func (f *Fragment) rewriteGroups() bool {
	f.output = &tree.Source{Alias: "columns"}
	var keys []*tree.Expr
	if f.sets != nil {
		keys = append(keys, f.addOutput(types.Int8))
	}
	for i, key := range f.keys {
		if keys = append(keys, f.addOutput(key.Type)); key.Op == tree.OpColumn && f.sets == nil {
			f.output.Columns[i].NotNull = key.Source.Columns[key.Index].NotNull
		}
	}
	var c *copier
	c = newCopier(f.Source, func(e *tree.Expr) *tree.Expr {
		column, ok := f.outputOf(e, len(keys))
		c.ok = ok
		return column
	})
	f.rewritten = *c.query(f.query)
	s := f.rewritten.Select
	if s.From, s.Where, s.Sets = f.output, nil, nil; f.Kind == Groups {
		s.GroupBy = keys
	}
	return c.ok && f.Width() > 0
}

// outputOf returns what stands for an expression in the result, or nil if that has only its parts.
// The aggregates begin at a column.
func (f *Fragment) outputOf(e *tree.Expr, aggregatesAt int) (_ *tree.Expr, ok bool) {
	same := func(other *tree.Expr) bool { return equal(e, other) }
	switch key := slices.IndexFunc(f.keys, same); {
	case e.Op == tree.OpGroupKey && f.sets != nil:
		return f.outputAt(1 + e.Index), true
	case e.Op == tree.OpGrouping && f.sets != nil:
		return f.grouping(e), true
	case key >= 0 && f.sets == nil && readsRow(e):
		return f.outputAt(key), true
	case e.Aggregate != nil && e.Window == nil:
		if i := slices.IndexFunc(f.aggregates, same); i >= 0 {
			return f.outputAt(aggregatesAt + i), true
		}
		f.aggregates = append(f.aggregates, e)
		return f.addOutput(e.Type), f.supportsAggregate(e)
	}
	return nil, !f.passesAmount(e)
}

// passesAmount reports whether a native function is called with an amount of the table. It gets a
// fraction as it is only from the column itself.
func (f *Fragment) passesAmount(e *tree.Expr) bool {
	isAmount := func(a *tree.Expr) bool { return a.Source == f.Source && a.Type == types.Numeric }
	return e.Func != nil && e.Func.Native != "" && e.Window == nil &&
		slices.ContainsFunc(e.Args, isAmount)
}

func integer(t types.Type, n int) *tree.Expr {
	return &tree.Expr{Op: tree.OpConst, Type: t, Value: types.Int(int64(n))}
}

// conjunctionOf returns the AND of some conditions, or nil.
func conjunctionOf(list []*tree.Expr) *tree.Expr {
	if len(list) == 0 {
		return nil
	}
	return &tree.Expr{Op: tree.OpAnd, Type: types.Bool, Args: list}
}

// equal reports whether an expression equals a supported one.
func equal(a, b *tree.Expr) bool {
	if a == b || a == nil || b == nil {
		return a == b
	}
	if a.Op != b.Op || a.Type != b.Type || a.Index != b.Index || a.Source != b.Source ||
		a.Func != b.Func || a.Op != tree.OpParam && a.Name != b.Name || a.Value != b.Value ||
		a.Query != b.Query || a.Window != b.Window || !slices.EqualFunc(a.Args, b.Args, equal) {
		return false
	}
	x, y := a.Aggregate, b.Aggregate
	if x == nil || y == nil {
		return x == y
	}
	return x.Distinct == y.Distinct && equal(x.Filter, y.Filter) && equal(x.Currency, y.Currency) &&
		slices.EqualFunc(x.Order, y.Order, func(a, b tree.Order) bool {
			return a.Descending == b.Descending && equal(a.Expr, b.Expr)
		})
}
