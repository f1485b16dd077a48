package vector

import (
	"slices"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// walker visits the queries of a statement.
type walker struct {
	tree.Walker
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
	unstable, volatile bool
	// With follows, the WITH queries that are read are visited too. needed are those of them that
	// are not defined, each after those that it reads.
	follows         bool
	defined, needed []*tree.CTE
}

func newWalker() *walker { return (&walker{follows: true}).start() }

func (w *walker) start() *walker {
	w.seen = map[*tree.Query]bool{}
	w.OnQuery, w.OnSource, w.OnExpr = w.addQuery, w.addSource, w.addExpr
	w.AfterQuery = func(q *tree.Query) { w.queries = append(w.queries, q) }
	return w
}

func (w *walker) follow(c *tree.CTE) {
	if !w.seen[c.Query] && !slices.Contains(w.defined, c) {
		w.Query(c.Query)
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

// SourcesOf returns the sources that an expression reads outside its own subqueries, and whether it
// has a volatile call.
func SourcesOf(e *tree.Expr) (_ []*tree.Source, volatile bool) {
	w := newWalker()
	w.Exprs(e)
	return w.outer(), w.volatile
}

// OuterColumns returns the columns of enclosing queries that a subquery reads, each once. It
// returns nil if its result may depend on more, such as an aggregate of an enclosing query.
func OuterColumns(q *tree.Query) (list []*tree.Expr) {
	w := newWalker()
	var aggregates []*tree.Expr
	w.OnExpr = func(e *tree.Expr) bool {
		w.unstable = w.unstable || e.Op == tree.OpGroupKey
		if e.Aggregate != nil {
			aggregates = append(aggregates, e)
		}
		return w.addExpr(e)
	}
	w.Query(q)
	outer := w.outer()
	isOuter := func(e *tree.Expr) bool { return readsOnly(e, outer...) }
	if w.unstable || slices.ContainsFunc(aggregates, isOuter) {
		return nil
	}
	for _, e := range w.columns {
		same := func(other *tree.Expr) bool { return equal(e, other) }
		if slices.Contains(outer, e.Source) && !slices.ContainsFunc(list, same) {
			list = append(list, e)
		}
	}
	return list
}

// ReadsArgument reports whether a query reads as_of, or the argument of a table-valued function. A
// condition on those chooses which rows a table has, so the table cannot be read by itself.
func ReadsArgument(q *tree.Query) bool {
	w := newWalker()
	w.Query(q)
	return slices.ContainsFunc(w.columns, func(e *tree.Expr) bool {
		name := e.Source.Columns[e.Index].Name
		return name == "as_of" || e.Source.Table != nil && strings.HasPrefix(name, "argument")
	})
}

// reads reports whether a subquery refers to a source.
func reads(q *tree.Query, s *tree.Source) bool {
	w := (&walker{sought: s}).start()
	w.Query(q)
	return w.found
}

func (w *walker) addQuery(q *tree.Query) bool {
	if w.seen[q] {
		return false
	}
	w.seen[q], w.defined = true, append(w.defined, q.With...)
	if s := q.Select; s != nil && (s.Where != nil || s.Having != nil) {
		w.filters++
	}
	return true
}

func (w *walker) addSource(s *tree.Source) {
	w.sources, w.joins = append(w.sources, s), w.joins || s.Join != nil
	if s.Table != nil && HasColumns(s.Table.Name) {
		w.scans++
	}
	if s.CTE != nil && w.follows {
		w.follow(s.CTE)
	}
}

func (w *walker) addExpr(e *tree.Expr) bool {
	w.found = w.found || e.Op == tree.OpColumn && e.Source == w.sought
	if e.Op == tree.OpColumn && w.follows {
		w.columns = append(w.columns, e)
	}
	w.volatile = w.volatile || e.Func != nil && e.Func.Flags&types.Volatile != 0
	w.unstable = w.unstable || w.volatile || e.Op == tree.OpCollate
	return true
}
