package dialect

import (
	"slices"
	"strconv"
	"strings"
	"sync"

	"juno"
	"juno/internal/journal"
	"juno/postgres/system"
)

// Dialect reads statements that ask the tables of one schema. It may be used by many goroutines at
// once.
type Dialect struct {
	tables  map[string]*item // by [schema.]name
	catalog map[string]*item // by schema.name
}

// systemTables returns the relations of pg_catalog and information_schema.
var systemTables = sync.OnceValue(readSystemTables)

func readSystemTables() map[string]*item {
	tables := map[string]*item{}
	for _, r := range system.Relations() {
		t := &item{name: r.Name, oid: r.OID}
		for _, c := range r.Columns {
			t.columns = append(t.columns, column{name: c.Name, kind: c.Type, notNull: c.NotNull})
		}
		tables[r.Schema+"."+r.Name] = t
	}
	return tables
}

// New returns a Dialect for a schema. What it knows of the columns it uses to say what PostgreSQL
// would: types of results and parameters, text forms of times, the place of NULL in an order.
func New(schema juno.Schema) *Dialect {
	d := &Dialect{tables: map[string]*item{}, catalog: systemTables()}
	for i := range schema.Tables {
		info := &schema.Tables[i]
		t := &item{name: info.Name[strings.IndexByte(info.Name, '.')+1:]}
		for _, c := range info.Columns {
			kind := kindNames[c.Kind]
			if journal.IsDateColumn(info.Name, c.Name) {
				kind = "date"
			}
			t.columns = append(t.columns,
				column{name: c.Name, kind: kind, notNull: c.NotNull, stored: true})
		}
		d.tables[info.Name] = t
	}
	return d
}

// kindNames are PostgreSQL's types for those of the ledger.
var kindNames = map[juno.ValueKind]string{
	juno.Integer: "int8", juno.LogIndex: "int8", juno.Text: "text", juno.Exact: "numeric",
	juno.Float: "float8", juno.Blob: "bytea", juno.Boolean: "bool", juno.Instant: "timestamptz",
}

// column is a column that an expression can name.
type column struct {
	name    string
	kind    string // its type as pg_type has it, "" if it is not known
	notNull bool
	stored  bool            // in a table of the ledger
	of      string          // the alias of its table
	joined  bool            // USING has made it one with a column further left
	make    func(w *writer) // writes what stands for it; nil: its name
}

// item is a table of a FROM clause.
type item struct {
	name    string
	columns []column
	open    bool   // there may be others
	oid     uint32 // of a relation of the catalog
}

// scope is what the expressions of one SELECT can name.
type scope struct {
	outer   *scope
	items   []*item
	shown   []*column // what * stands for
	results []column  // after SELECT, for ORDER BY
	with    *names
}

// names are the queries that WITH has named, the innermost first.
type names struct {
	outer *names
	name  string
	table *item
}

func (n *names) find(name string) *item {
	for ; n != nil; n = n.outer {
		if n.name == name {
			return n.table
		}
	}
	return nil
}

// find returns the column that an expression names, nil if none does.
func (sc *scope) find(e *expr) *column {
	name := e.names[len(e.names)-1].text
	for s := sc; s != nil; s = s.outer {
		for _, t := range s.items {
			if len(e.names) > 1 && t.name != e.names[len(e.names)-2].text {
				continue
			}
			for i := range t.columns {
				if c := &t.columns[i]; c.name == name && (!c.joined || len(e.names) > 1) {
					return c
				}
			}
		}
	}
	return nil
}

// hidden returns a column that every relation of the catalog has and * does not show.
func (sc *scope) hidden(e *expr) *column {
	name := e.names[len(e.names)-1].text
	if name != "tableoid" && name != "xmin" {
		return nil
	}
	for _, t := range sc.items {
		if t.oid != 0 && (len(e.names) == 1 || t.name == e.names[len(e.names)-2].text) {
			value := uint64(1)
			if name == "tableoid" {
				value = uint64(t.oid)
			}
			return &column{
				name: name, kind: "oid", notNull: true,
				make: func(w *writer) { w.raw(strconv.FormatUint(value, 10)) },
			}
		}
	}
	return nil
}

// open reports whether a name can be that of a column that is not known.
func (sc *scope) open(e *expr) bool {
	for s := sc; s != nil; s = s.outer {
		for _, t := range s.items {
			if t.open && (len(e.names) == 1 || t.name == e.names[len(e.names)-2].text) {
				return true
			}
		}
	}
	return false
}

// resolver finds out the type of every expression of a query.
type resolver struct {
	*Dialect
	inCatalog bool
	params    map[int]string // types of parameters that something tells
	resolveBudget
}

// query resolves a query and returns its columns, nil if they are not known.
func (r *resolver) query(q *query, outer *scope, with *names) []column {
	for _, c := range q.with {
		entry := &names{outer: with, name: c.name.text, table: &item{name: c.name.text, open: true}}
		inner := with
		if q.recursive {
			inner = entry
		}
		columns := r.body(c.query, outer, inner, func(first []column) {
			entry.table.columns, entry.table.open = rename(first, c.columns), first == nil
		})
		entry.table.columns, entry.table.open = rename(columns, c.columns), columns == nil
		with = entry
	}
	return r.body(q, outer, with, nil)
}

// body resolves a query without its WITH, or all of a query that has none. known is told the
// columns of the first SELECT of a UNION, which a recursive query refers to.
func (r *resolver) body(q *query, outer *scope, with *names, known func([]column)) []column {
	if known != nil && q.with != nil {
		return r.query(q, outer, with)
	}
	columns, sc := r.parts(q.body, outer, with, known)
	if sc == nil {
		sc = &scope{outer: outer, with: with, items: []*item{{columns: columns}}}
	}
	sc.results = columns
	for _, t := range q.order {
		r.expr(t.expr, sc)
		if e := t.expr; e.op == opName && len(e.names) == 1 { // names of the result go first
			for _, c := range columns {
				if c.name == e.names[0].text {
					e.column, e.kind, e.notNull = nil, c.kind, c.notNull
				}
			}
		} else if n := atoi(e.text); e.op == opInteger && n > 0 && n <= len(columns) {
			e.notNull = columns[n-1].notNull
		}
	}
	for _, limit := range []*expr{q.limit, q.offset} {
		if limit != nil {
			r.expr(limit, sc)
			r.param(limit, "int8")
			r.literals("int8", limit)
		}
	}
	return columns
}

// parts resolves the SELECTs of a query. The scope is that of the only one, nil if there are more.
func (r *resolver) parts(b *body, outer *scope, with *names, known func([]column),
) ([]column, *scope) {
	switch {
	case b.setOp != "":
		first, _ := r.parts(b.first, outer, with, nil)
		if known != nil {
			known(first)
		}
		second, _ := r.parts(b.second, outer, with, nil)
		if first == nil {
			return nil, nil
		}
		r.copyColumns(b.start, len(first))
		columns := make([]column, len(first))
		for i, c := range first {
			columns[i] = column{name: c.name, kind: c.kind}
			if i < len(second) {
				columns[i].kind = common(c.kind, second[i].kind)
				columns[i].notNull = c.notNull && second[i].notNull
				shown := b.shown(i)
				r.search(b.start, len(shown)+b.selects()*max(len(first), len(second)))
				r.literals(columns[i].kind, shown...)
			}
		}
		return columns, nil
	case b.query != nil:
		return r.query(b.query, outer, with), nil
	case b.core.values != nil:
		return r.values(b.core, outer, with), nil
	}
	return r.core(b.core, outer, with)
}

func (r *resolver) values(c *core, outer *scope, with *names) []column {
	columns := make([]column, len(c.values[0]))
	sc := &scope{outer: outer, with: with}
	for n, row := range c.values {
		if len(row) != len(columns) {
			fail(StateSyntax, row[0].start, "", "VALUES lists must all be the same length")
		}
		for i, e := range row {
			kind := r.expr(e, sc)
			if n > 0 {
				kind = common(columns[i].kind, kind)
			}
			columns[i] = column{name: "column" + itoa(i+1), kind: kind}
		}
	}
	for _, row := range c.values {
		for i, e := range row {
			r.literals(columns[i].kind, e)
		}
	}
	return columns
}

// shown returns the expressions that make column i of a query, one for each SELECT, as far as there
// are some.
func (b *body) shown(i int) (all []*expr) {
	switch {
	case b.setOp != "":
		return append(b.first.shown(i), b.second.shown(i)...)
	case b.query != nil:
		return b.query.body.shown(i)
	}
	for _, row := range b.core.values {
		if i < len(row) {
			all = append(all, row[i])
		}
	}
	star := slices.ContainsFunc(b.core.results, func(r result) bool { return r.expr.op == opStar })
	if !star && i < len(b.core.results) {
		all = append(all, b.core.results[i].expr)
	}
	return all
}

func (r *resolver) core(c *core, outer *scope, with *names) ([]column, *scope) {
	sc := &scope{outer: outer, with: with}
	c.scope = sc
	for _, s := range c.from {
		r.source(s, sc)
		sc.shown = append(sc.shown, s.shown...)
	}
	columns, open := []column{}, false
	for i := range c.results {
		result := &c.results[i]
		if max(i, len(columns)) > columnsMax {
			fail("54011", result.expr.start, "", "more than %d columns", columnsMax)
		}
		if result.expr.op == opStar {
			all, known := sc.star(result.expr)
			r.search(result.expr.start, len(sc.items))
			r.copyColumns(result.expr.start, len(all))
			open = open || !known
			for _, c := range all {
				columns = append(columns, column{name: c.name, kind: c.kind, notNull: c.notNull})
			}
			continue
		}
		kind := r.expr(result.expr, sc)
		name, _ := implied(result.expr)
		if result.alias != nil {
			name = result.alias.text
		}
		columns = append(columns, column{name: name, kind: kind, notNull: result.expr.notNull})
	}
	if open {
		columns = nil
	}
	sc.results = columns
	for _, e := range append([]*expr{c.where, c.having}, append(c.group, c.distinctOn...)...) {
		if e != nil {
			r.expr(e, sc)
		}
	}
	r.literals("bool", c.where, c.having)
	for _, w := range c.windows {
		r.window(w.def, sc)
	}
	return columns, sc
}

// columnsMax is how many columns a query has at most, as in PostgreSQL.
const columnsMax = 1664

// merged reports whether USING has made one column of two.
func (sc *scope) merged() bool {
	for _, t := range sc.items {
		for _, c := range t.columns {
			if c.joined {
				return true
			}
		}
	}
	return false
}

// star returns the columns that * or table.* stands for; known is false if there may be others.
func (sc *scope) star(e *expr) (columns []*column, known bool) {
	if len(e.names) == 0 {
		open := slices.ContainsFunc(sc.items, func(t *item) bool { return t.open })
		return sc.shown, !open && len(sc.shown) > 0
	}
	for _, t := range sc.items {
		if t.name != e.names[len(e.names)-1].text {
			continue
		}
		for i := range t.columns {
			columns = append(columns, &t.columns[i])
		}
		if t.open {
			return nil, false
		}
	}
	return columns, len(columns) > 0
}

// rename gives columns other names, as AS t(a, b) does.
func rename(columns []column, names []ident) []column {
	if columns == nil {
		return nil // they are not known
	}
	renamed := make([]column, len(columns))
	for i, c := range columns {
		renamed[i] = column{name: c.name, kind: c.kind, notNull: c.notNull}
		if i < len(names) {
			renamed[i].name = names[i].text
		}
	}
	return renamed
}
