package resolve

import (
	"slices"
	"strconv"
	"strings"

	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// from resolves a FROM clause, and fills the scope.
func (r *resolver) from(list []*parse.Source, sc *scope) (all *tree.Source) {
	for _, s := range list {
		if next := r.source(s, sc); all == nil {
			all = next
		} else {
			all = &tree.Source{Join: &tree.Join{Kind: "INNER", Left: all, Right: next}}
		}
	}
	return all
}

// source resolves an item of FROM, and adds it to the scope.
func (r *resolver) source(s *parse.Source, sc *scope) (source *tree.Source) {
	r.visit(s.Start, 1)
	if s.Join != "" {
		return r.join(s, sc)
	}
	var it *item
	switch {
	case s.Query != nil:
		// A LATERAL subquery can see the earlier items of this FROM. It is marked as lateral in the
		// tree only if it may read one of their columns; see scope.references.
		outer, before := sc.outer, sc.references
		if sc.clause = (clause{name: "FROM clause of their own query level"}); s.Lateral {
			outer = sc
		}
		rel := r.settled(r.query(s.Query, outer, sc.ctes, nil))
		source = &tree.Source{Query: rel.query, Lateral: sc.references > before}
		it = r.derive(rel, source, sc, s.Start)
	case s.Call != nil:
		source, it = r.function(s, sc)
	default:
		source, it = r.table(s, sc)
	}
	r.addItem(it, s, sc)
	source.Alias = it.name
	return source
}

// addItem gives an item its aliases, and adds it to the scope.
func (r *resolver) addItem(it *item, s *parse.Source, sc *scope) {
	if s.Alias != nil {
		it.name = s.Alias.Text
		r.rename(it, s.Columns, *s.Alias)
	}
	if !r.LooseNames && it.name != "" {
		r.search(s.Start, it.name, len(sc.items))
		if slices.ContainsFunc(sc.items, func(other *item) bool { return other.name == it.name }) {
			r.fail(stateDuplicateAlias, s.Start, "", "table name %.80q specified more than once",
				it.name)
		}
	}
	sc.items, sc.columns = append(sc.items, it), append(sc.columns, it.columns...)
}

// checkNames refuses more names than a table has columns.
func (r *resolver) checkNames(columns int, names []parse.Ident, table parse.Ident) {
	if len(names) > columns {
		r.fail(stateReference, table.Start, "", "table %.80s has %d columns but %d names",
			table.Text,
			columns, len(names))
	}
}

// rename gives the first columns of an item other names.
func (r *resolver) rename(it *item, names []parse.Ident, table parse.Ident) {
	n := 0
	for _, c := range it.columns {
		if !c.hidden && n < len(names) {
			c.name, c.repeated = names[n].Text, false
			n++
		}
	}
	r.checkNames(n, names, table)
}

// newItem returns the item that has the columns of a source.
func (r *resolver) newItem(source *tree.Source, sc *scope, at int) *item {
	r.visit(at, len(source.Columns))
	r.owners[source] = sc
	it := &item{columns: make([]*column, len(source.Columns))}
	columns := make([]column, len(source.Columns))
	for i, c := range source.Columns {
		columns[i] = column{name: c.Name, hidden: c.Hidden, source: source, position: i}
		columns[i].money, columns[i].declared = c.Type == types.Numeric, c.Declared
		if t := source.Table; c.Type == types.Name ||
			t != nil && t.Catalog && isCollatable(c.Type) {
			columns[i].collation = implicitASCII
		}
		it.columns[i] = &columns[i]
	}
	return it
}

// derive returns the item of a source that reads a settled relation, such as a subquery. Its
// columns take the facts and the currencies of the relation's results.
func (r *resolver) derive(rel *relation, source *tree.Source, sc *scope, at int) *item {
	source.Columns = slices.Clone(rel.query.Columns)
	rel.readers = append(rel.readers, source)
	it := r.newItem(source, sc, at)
	it.columns = it.columns[:len(rel.outputs)]
	for i, c := range it.columns {
		c.facts, c.repeated = rel.outputs[i].facts, rel.outputs[i].repeated
		c.collation = c.collation.ofColumn()
		r.deriveCurrency(c, rel, i)
	}
	if r.LooseNames {
		r.numberDuplicates(it.columns, at)
	}
	return it
}

// numberDuplicates renames columns that have the name of an earlier one to name:1, name:2 and so
// on. SQLite does the same up to name:4, and then uses random numbers.
func (r *resolver) numberDuplicates(columns []*column, at int) {
	seen, first := make(map[string]int, len(columns)), make(map[string]*column, len(columns))
	for _, c := range columns {
		r.scan(at, c.name)
		key := strings.ToLower(c.name)
		if seen[key]++; seen[key] == 1 {
			first[key] = c
		} else {
			first[key].repeated = true
			check(r.Keep(len(c.name)))
			c.name += ":" + strconv.Itoa(seen[key]-1)
		}
	}
}

// function resolves a function in FROM.
func (r *resolver) function(s *parse.Source, sc *scope) (*tree.Source, *item) {
	defer sc.enter(clause{name: "functions in FROM"})()
	e, name := s.Call, parse.ImpliedName(s.Call)
	var call value
	if e.Op == parse.OpCall {
		// The ledger's own table-valued functions are resolved as tables.
		if source, it := r.tableFunction(s, sc); it != nil {
			return source, it
		}
		sc.topCall = e
	}
	if s.AsOf != nil {
		r.fail(stateWrongObject, s.AsOf.Start, "", "%.80s(…) takes no AS OF", name)
	}
	if e.Op == parse.OpCall && r.folded(name) == "unnest" && len(e.Args) > 1 {
		arrays := r.list(e.Args, sc)
		call = r.zip(arrays, e.Start)
		call.former = r.packed(arrays)
	} else {
		call = r.typed(r.expr(e, sc))
	}
	source := &tree.Source{Call: call.Expr, Ordinality: s.Ordinality}
	// scalar says that the function has no columns of its own. Its one column is then named after
	// the alias, or else after the function.
	scalar := call.Op != tree.OpCall || len(call.Func.Columns) == 0
	if scalar {
		if call.Type == types.Record {
			r.fail(stateSyntax, e.Start, "",
				"a column definition list is required for functions returning \"record\"")
		}
		source.Columns = []tree.Column{call.column(name)}
		if s.Alias != nil {
			source.Columns[0].Name = s.Alias.Text
		}
	} else {
		for _, f := range r.resultColumns(call) {
			source.Columns = append(source.Columns, null(f.Type, -1).column(f.Name))
		}
	}
	single := len(source.Columns) == 1 && !s.Ordinality
	if s.Ordinality {
		source.Columns = append(source.Columns, null(types.Int8, -1).column("ordinality"))
	}
	it := r.newItem(source, sc, s.Start)
	it.name, it.scalar = name, single
	r.holdFormer(it, call)
	if scalar {
		it.columns[0].money, it.columns[0].collation = call.money, call.collation.ofColumn()
		it.columns[0].printed = call.printed
	}
	return source, it
}
