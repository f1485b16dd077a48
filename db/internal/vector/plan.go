// Package vector filters, groups, ranks and computes windows over the ledger's column blocks.
//
// Find looks for fragments in a resolved statement: SELECTs over one such table that it can
// compute, and groups over its joins with others. Run computes one on several cores. Replace then
// makes the SELECT read that result as a table, and SQLite does the rest: HAVING, projection,
// ORDER BY and LIMIT. Where SQLite reads rows, a sieve drops those that its conditions would.
//
// A statement must return the same rows in the same order with and without this package. So it
// calls the functions that SQLite would call, on at least the rows that SQLite would call them on,
// and reports no SQL error itself. If a function fails, currencies are mixed, or the result would
// depend on the order in which rows are read, Run gives up and the caller reads rows.
package vector

import (
	"slices"

	"juno/db/internal/columns"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Kind says what a fragment computes.
type Kind uint8

// The kinds.
const (
	Groups   Kind = iota // the keys and aggregates of each group, in ascending order of the keys
	Distinct             // the distinct results, in order of their first occurrence
	Top                  // the log indexes of the rows that ORDER BY and LIMIT keep
	Filter               // the log indexes of the rows that WHERE keeps
	Window               // the columns and window functions of each row
)

// String returns the word that EXPLAIN shows.
func (k Kind) String() string {
	return [...]string{"group", "distinct", "top", "filter", "window"}[k]
}

// Fragment is a SELECT over one table that refers to no enclosing query while it reads rows.
type Fragment struct {
	Kind   Kind
	Source *tree.Source
	Table  columns.Table
	// Reorders says that SQLite may read the table piecewise, for the items of an IN or an OR.
	Reorders bool
	// Narrows says that a condition may let SQLite read only a part of the table.
	Narrows bool
	// Others have the same result, and scan another table of the join.
	Others []*Fragment

	written    *tree.Query // in the statement
	query      *tree.Query // the same, inlined
	sets       [][]int
	conditions []*tree.Expr
	keys       []*tree.Expr // of GROUP BY, DISTINCT, ORDER BY or window
	window     *tree.Window
	shown      []*tree.Expr // the columns of a Window
	partitions int          // how many of the first of them ascend
	aggregates []*tree.Expr
	// joins follow conditions, and are followed by crossed, which also read their columns.
	joins   []*join
	crossed []*tree.Expr
	// scalars are subqueries of the conditions. Their values are the parameters from params on.
	scalars []*tree.Query
	params  int
	nodes   int  // that were checked
	watched bool // see witnesses

	output    *tree.Source // the result, as a table
	rewritten tree.Query
}

// Plan is what Find found.
type Plan struct {
	Fragments []*Fragment
	// Scans counts the SELECTs' uses of the tables that have columns.
	Scans int
}

// HasColumns reports whether a table is stored by column too.
func HasColumns(table string) bool {
	_, ok := tables[table]
	return ok
}

func isColumnar(s *tree.Source) bool {
	return s.Table != nil && !s.Table.Catalog && HasColumns(s.Table.Name)
}

// Whole reports whether a statement is one fragment that needs every row that it selects.
func Whole(s *tree.Statement) bool {
	f := fragmentOf(s.Query, place{statement: s.Query, root: true})
	return f != nil && f.Kind != Window &&
		(f.Kind != Distinct || s.Query.Limit == nil || s.Query.Order != nil)
}

// Find returns the fragments of a statement, each after those in its subqueries.
func Find(s *tree.Statement) Plan {
	w := new(walker).start()
	w.Query(s.Query)
	p := Plan{Scans: w.scans}
	for _, q := range w.queries {
		at := place{
			statement: s.Query, root: q == s.Query, joined: w.joins, filtered: w.filters > 0,
		}
		if q.Select != nil && q.Select.Where != nil {
			at.filtered = w.filters > 1
		}
		f := fragmentOf(q, at)
		if f == nil {
			f = joinedFragment(q, len(s.Params))
		}
		if f != nil {
			p.Fragments = append(p.Fragments, f)
		}
	}
	return p
}

// place is what surrounds a SELECT. SQLite orders joins by estimates and moves conditions into
// subqueries, and both decide the order of rows. A rewritten SELECT must change neither.
type place struct {
	statement *tree.Query
	root      bool
	joined    bool // the statement has a join
	filtered  bool // another SELECT has a condition
}

func fragmentOf(written *tree.Query, at place) *Fragment {
	q := inlined(written, 0)
	if q == nil || len(q.Select.Sets) > setsMax {
		return nil
	}
	s := q.Select
	f := &Fragment{
		Source: s.From, Table: tables[s.From.Table.Name].Table, written: written, query: q,
		sets: s.Sets, conditions: conjuncts(nil, s.Where),
	}
	if !f.supports(f.conditions...) || !f.isFixed(s.From.AsOf) {
		return nil
	}
	for _, c := range f.conditions {
		f.Narrows = f.Narrows || narrows(c)
		f.Reorders = f.Reorders || narrows(c) && c.Op != tree.OpCompare
	}
	var ok bool
	switch {
	case s.Grouped:
		ok = f.planGroups(Groups, s.GroupBy)
	case s.DistinctOn != nil, q.WithTies, at.joined && !at.root:
	case firstWindow(s.Results...) != nil:
		ok = f.planWindows(at.statement)
	case s.Distinct:
		ok = !f.Reorders && (at.root || !at.filtered) && f.planGroups(Distinct, s.Results)
	case q != written && readsCTE(written): // whose source would appear twice in the statement
	case q.Limit != nil:
		ok = f.planTop()
	case at.root:
		ok = f.planFilter()
	}
	if !ok {
		return nil
	}
	return f
}

// readsCTE reports whether there is a WITH query among those that inlined has merged.
func readsCTE(q *tree.Query) bool {
	from := q.Select.From
	return from.CTE != nil || from.Query != nil && readsCTE(from.Query)
}

// conjuncts appends the operands of AND, without hints.
func conjuncts(list []*tree.Expr, e *tree.Expr) []*tree.Expr {
	if e == nil || e.Op == tree.OpCall && e.Func.Native == Hint {
		return list
	}
	if e.Op != tree.OpAnd {
		return append(list, e)
	}
	for _, a := range e.Args {
		list = conjuncts(list, a)
	}
	return list
}

// indexed are the columns whose comparisons narrow a scan of rows.
const indexed columns.Set = 1<<columns.LogIndex | 1<<columns.CommittedAt | 1<<columns.Date |
	1<<columns.Entry | 1<<columns.SourceName | 1<<columns.TargetName | 1<<columns.Account |
	1<<columns.Reference | 1<<columns.Captures | 1<<columns.TagKey | 1<<columns.TagValue

// narrows reports whether a scan of rows may use a condition.
func narrows(e *tree.Expr) bool {
	switch e.Op {
	case tree.OpAnd, tree.OpOr:
		return slices.ContainsFunc(e.Args, narrows)
	case tree.OpCompare, tree.OpIn:
		return e.Name != "<>" && e.Name != "IS NOT" &&
			slices.ContainsFunc(e.Args, func(a *tree.Expr) bool {
				c, ok := columnOf(a)
				return ok && (indexed.Has(c) || c == columns.Actor && isCommands(a))
			})
	}
	return false
}

// isCommands reports whether a column is of commands.
func isCommands(e *tree.Expr) bool {
	if e.Op == tree.OpRelabel {
		return isCommands(e.Args[0])
	}
	return e.Source.Table.Name == "commands"
}

func (f *Fragment) planGroups(kind Kind, keys []*tree.Expr) bool {
	f.Kind, f.keys = kind, keys
	if len(keys) == 0 && kind == Distinct || !f.supports(keys...) ||
		slices.ContainsFunc(keys, func(e *tree.Expr) bool {
			return !isOrdered(e.Type) || is(e, columns.LogIndex) // such groups are streamed
		}) || !f.rewriteGroups() {
		return false
	}
	// SQLite finds the least or greatest log index at one end of the table.
	return len(keys) > 0 || slices.ContainsFunc(f.aggregates, func(e *tree.Expr) bool {
		return direction(e) == 0 || !is(e.Args[0], columns.LogIndex)
	})
}

// orderKeys returns the expressions of ORDER BY.
func (f *Fragment) orderKeys() (keys []*tree.Expr) {
	for _, o := range f.query.Order {
		if o.Expr.Op == tree.OpOutput {
			o.Expr = f.query.Select.Results[o.Expr.Index]
		}
		keys = append(keys, o.Expr)
	}
	return keys
}

// sorts reports whether SQLite is certain to sort by some keys, and so keeps ties in the order of
// the table. Otherwise it may read the table in their order, also backward.
func (f *Fragment) sorts(keys []*tree.Expr) bool {
	for _, key := range keys {
		c, bare := columnOf(key)
		equated := func(e *tree.Expr) bool {
			return e.Op == tree.OpIn && is(e.Args[0], c) || e.Op == tree.OpCompare &&
				(e.Name == "=" || e.Name == "IS") && (is(e.Args[0], c) || is(e.Args[1], c))
		}
		if uses(key) != 0 && (!bare || !slices.ContainsFunc(f.conditions, equated)) {
			return !bare || c != columns.LogIndex && c != columns.Op &&
				(c != columns.Entry || f.Table < columns.Journal)
		}
	}
	return false
}

func (f *Fragment) planTop() bool {
	q := f.query
	f.Kind, f.keys = Top, f.orderKeys()
	if len(f.keys) > 0 && isWatched(f.keys[0]) {
		f.watched, f.keys[0] = true, f.keys[0].Args[0]
	}
	// SQLite also computes the results of rows that later ones displace.
	if !f.supports(f.keys...) || !f.sorts(f.keys) || !f.isFixed(q.Limit) || !f.isFixed(q.Offset) ||
		!all(f.keys, func(e *tree.Expr) bool { return isOrdered(e.Type) }) ||
		!all(q.Select.Results, cannotFail) {
		return false
	}
	f.rewriteAsLookup()
	return true
}

func (f *Fragment) planFilter() bool {
	q, keys := f.query, f.orderKeys()
	f.Kind = Filter
	backward := slices.ContainsFunc(q.Order, func(o tree.Order) bool { return o.Descending })
	if f.Reorders || all(f.conditions, narrows) || !f.supports(keys...) ||
		backward && !f.sorts(keys) {
		return false
	}
	// A sieve is faster, but a scan that carries balances cannot use one.
	if !slices.ContainsFunc(f.conditions, callsExecutor) && q == f.written &&
		!slices.ContainsFunc(q.Select.Results, readsBalance) {
		return false
	}
	f.rewriteAsLookup()
	return true
}

func readsBalance(e *tree.Expr) bool {
	return e.Op == tree.OpColumn && e.Source.Columns[e.Index].Name == "balance_after" ||
		slices.ContainsFunc(e.Args, readsBalance)
}

func all(list []*tree.Expr, holds func(*tree.Expr) bool) bool {
	return !slices.ContainsFunc(list, func(e *tree.Expr) bool { return !holds(e) })
}

// Joins reports whether the fragment reads more than its table, by Host.Select.
func (f *Fragment) Joins() bool { return f.joins != nil || f.scalars != nil }

// Narrow tells a scan of tags which key the conditions ask for, if they name one.
func (f *Fragment) Narrow(scan columns.Scan) {
	tags, ok := scan.(columns.TagScan)
	if !ok || !all(f.conditions, cannotFail) {
		return
	}
	for _, e := range f.conditions {
		if e.Op == tree.OpCompare && e.Name == "=" && is(e.Args[0], columns.TagKey) &&
			e.Args[1].Op == tree.OpConst && e.Args[1].Value.Text != "" {
			tags.Only(e.Args[1].Value.Text, "")
		}
	}
}

// Width returns the number of columns of the result.
func (f *Fragment) Width() int { return len(f.output.Columns) }

// Sorted returns by how many of its first columns the result is sorted.
func (f *Fragment) Sorted() int {
	if f.Kind == Groups {
		return f.Width()
	}
	return f.partitions
}

// Replace changes the statement so that it reads the result of the fragment from table(number),
// whose columns are c1, c2 and so on.
func (f *Fragment) Replace(table string, number int) {
	bind(f.output, table, number)
	*f.written = f.rewritten
}

func bind(result *tree.Source, table string, number int) {
	// Like those of the catalog, its columns declare no collation.
	result.Table = &tree.Table{Name: table, ArgsMax: 1, Catalog: true}
	result.Args = []*tree.Expr{integer(types.Int8, number)}
}
