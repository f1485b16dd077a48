package vector

import (
	"slices"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// walker visits the queries of a statement.
type walker struct {
	seen    map[*tree.Query]bool
	queries []*tree.Query // each after those in it
	scans   int
	joins   bool
	filters int // SELECTs with a condition
	// found says that a column of sought was met.
	sought *tree.Source
	found  bool

	sources []*tree.Source // that were declared
	columns []*tree.Expr
	// unstable says that there is a volatile call or a collation.
	unstable bool
	// With follows, the WITH queries that are read are visited too. needed are those of them that
	// are not defined, each after those that it reads.
	follows         bool
	defined, needed []*tree.CTE
}

func newWalker() *walker { return &walker{seen: map[*tree.Query]bool{}, follows: true} }

func (w *walker) follow(c *tree.CTE) {
	if !w.seen[c.Query] && !slices.Contains(w.defined, c) {
		w.query(c.Query)
		w.needed = append(w.needed, c)
	}
}

// outer returns the sources of the visited columns that were not declared, each once.
func (w *walker) outer() (list []*tree.Source) {
	for _, e := range w.columns {
		if !slices.Contains(list, e.Source) && !slices.Contains(w.sources, e.Source) {
			list = append(list, e.Source)
		}
	}
	return list
}

// ReadsArgument reports whether a query reads as_of, or the argument of a table-valued function. A
// condition on those chooses which rows a table has, so the table cannot be read by itself.
func ReadsArgument(q *tree.Query) bool {
	w := newWalker()
	w.query(q)
	return slices.ContainsFunc(w.columns, func(e *tree.Expr) bool {
		name := e.Source.Columns[e.Index].Name
		return name == "as_of" || e.Source.Table != nil && strings.HasPrefix(name, "argument")
	})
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
	w.seen[q] = true
	defer func() { w.queries = append(w.queries, q) }()
	w.defined = append(w.defined, q.With...)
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
	if w.sources = append(w.sources, s); s.CTE != nil && w.follows {
		w.follow(s.CTE)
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
		if e.Op == tree.OpColumn && w.follows {
			w.columns = append(w.columns, e)
		}
		w.unstable = w.unstable || e.Op == tree.OpCollate ||
			e.Func != nil && e.Func.Flags&types.Volatile != 0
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
