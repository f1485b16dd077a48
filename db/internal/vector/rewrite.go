package vector

import (
	"slices"
	"strconv"

	"juno/db/internal/columns"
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
	found := &tree.Select{From: f.output, Results: []*tree.Expr{f.addOutput(types.Int8)}}
	index := &tree.Expr{
		Op: tree.OpColumn, Type: types.Int8, Source: f.Source,
		Index: slices.IndexFunc(f.Source.Columns,
			func(c tree.Column) bool { return c.Name == "log_index" }),
	}
	among := &tree.Expr{
		Op: tree.OpAny, Type: types.Bool, Name: "=", Args: []*tree.Expr{index},
		Query: &tree.Query{Select: found, Columns: f.output.Columns},
	}
	s := *f.query.Select
	s.Where = &tree.Expr{
		Op: tree.OpAnd, Type: types.Bool, Args: append(slices.Clone(f.conditions), among),
	}
	f.rewritten = *f.query
	f.rewritten.Select = &s
}

// rewriteGroups makes the SELECT read keys and aggregates from the result. It keeps its GROUP BY or
// DISTINCT, although each group is now one row, so that SQLite plans all around it as before and
// returns the groups in the same order.
func (f *Fragment) rewriteGroups() bool {
	f.output, f.replaced = &tree.Source{Alias: "columns"}, map[*tree.Expr]*tree.Expr{}
	s := *f.query.Select
	s.From, s.Where, s.GroupBy = f.output, nil, nil
	for i, key := range f.keys {
		if column := f.addOutput(key.Type); f.Kind == Groups {
			s.GroupBy = append(s.GroupBy, column)
		}
		if key.Op == tree.OpColumn {
			f.output.Columns[i].NotNull = key.Source.Columns[key.Index].NotNull
		}
	}
	r := replacer{Fragment: f, ok: true}
	s.Results, s.DistinctOn, s.Having = r.list(s.Results), r.list(s.DistinctOn), r.expr(s.Having)
	f.rewritten = *f.query
	f.rewritten.Select, f.rewritten.Order = &s, r.order(f.query.Order)
	return r.ok && f.Width() > 0
}

// replacer copies expressions over the table as expressions over the result.
type replacer struct {
	*Fragment
	ok bool // nothing needed a single row of the table
}

func (r *replacer) list(list []*tree.Expr) []*tree.Expr {
	list = slices.Clone(list)
	for i, e := range list {
		list[i] = r.expr(e)
	}
	return list
}

func (r *replacer) order(list []tree.Order) []tree.Order {
	list = slices.Clone(list)
	for i := range list {
		list[i].Expr = r.expr(list[i].Expr)
	}
	return list
}

func (r *replacer) expr(e *tree.Expr) *tree.Expr {
	if e == nil || !r.ok {
		return e
	}
	if r.replaced[e] == nil { // what is shared stays shared
		r.replaced[e] = r.replace(e)
	}
	return r.replaced[e]
}

func (r *replacer) replace(e *tree.Expr) *tree.Expr {
	same := func(other *tree.Expr) bool { return equal(e, other) }
	if i := slices.IndexFunc(r.keys, same); i >= 0 && readsRow(e) {
		return r.outputAt(i)
	}
	if e.Aggregate != nil && e.Window == nil {
		if i := slices.IndexFunc(r.aggregates, same); i >= 0 {
			return r.outputAt(len(r.keys) + i)
		}
		r.ok, r.aggregates = r.supportsAggregate(e), append(r.aggregates, e)
		return r.addOutput(e.Type)
	}
	isAmount := func(a *tree.Expr) bool { return a.Source == r.Source && is(a, columns.Amount) }
	if e.Op == tree.OpColumn && e.Source == r.Source ||
		e.Query != nil && reads(e.Query, r.Source) ||
		// A native function gets a fraction as it is only from the column itself.
		e.Func != nil && e.Func.Native != "" && e.Window == nil &&
			slices.ContainsFunc(e.Args, isAmount) {
		r.ok = false
		return e
	}
	c := *e
	c.Args = r.list(e.Args)
	if a := e.Aggregate; a != nil {
		c.Aggregate = &tree.Aggregate{
			Distinct: a.Distinct, Order: r.order(a.Order), Filter: r.expr(a.Filter),
			Currency: r.expr(a.Currency),
		}
	}
	if e.Window != nil {
		over := *e.Window
		over.Partition, over.Order = r.list(over.Partition), r.order(over.Order)
		c.Window = &over
	}
	return &c
}

// equal reports whether an expression equals a supported one.
func equal(a, b *tree.Expr) bool {
	if a == b || a == nil || b == nil {
		return a == b
	}
	if a.Op != b.Op || a.Type != b.Type || a.Index != b.Index || a.Source != b.Source ||
		a.Func != b.Func || a.Op != tree.OpParam && a.Name != b.Name || a.Value != b.Value ||
		a.Window != b.Window || !slices.EqualFunc(a.Args, b.Args, equal) {
		return false
	}
	x, y := a.Aggregate, b.Aggregate
	if x == nil || y == nil {
		return x == y
	}
	return x.Distinct == y.Distinct && len(x.Order) == len(y.Order) && equal(x.Filter, y.Filter) &&
		equal(x.Currency, y.Currency)
}
