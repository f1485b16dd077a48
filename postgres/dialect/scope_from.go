package dialect

import (
	"strconv"
	"strings"

	"juno/internal/journal"
)

func itoa(n int) string { return strconv.Itoa(n) }

// atoi returns -1 for what is no small number.
func atoi(s string) int {
	n, err := strconv.Atoi(s)
	if err != nil {
		return -1
	}
	return n
}

// source resolves a table of a FROM clause, and adds it to the scope.
func (r *resolver) source(s *source, sc *scope) {
	if s.join != "" {
		before := len(sc.items)
		r.source(s.left, sc)
		middle := len(sc.items)
		r.source(s.right, sc)
		left, right := itemsWidth(sc.items[before:middle]), itemsWidth(sc.items[middle:])
		if r.search(s.start, 8*(left+right)); strings.HasPrefix(s.join, "NATURAL") {
			r.search(s.start, left*(left+right))
		}
		r.search(s.start, len(s.using)*(left+right))
		r.using(s, sc.items[before:middle], sc.items[middle:])
		r.nullable(s.join, sc.items[before:middle], sc.items[middle:])
		if s.on != nil {
			r.expr(s.on, sc)
			r.literals("bool", s.on)
		}
		s.shown = joined(s)
		return
	}
	t := &item{}
	switch {
	case s.query != nil:
		outer := sc.outer
		if s.lateral {
			outer = sc
		}
		t.columns = rename(r.query(s.query, outer, sc.with), nil)
		t.open = t.columns == nil
	case s.call != nil:
		r.function(s, t, sc)
	default:
		r.search(s.start, sc.with.count())
		found := r.table(s, sc)
		t.name, t.open, t.oid = s.table.text, found.open, found.oid
		t.columns = append(t.columns, found.columns...)
		if s.schema == "information_schema" && r.inCatalog {
			ofDatabase(s, t)
		}
	}
	if s.alias != nil {
		t.name = s.alias.text
	}
	r.copyColumns(s.start, len(t.columns))
	s.item = t
	for i := range t.columns {
		t.columns[i].of = t.name
		if i < len(s.columns) {
			t.columns[i].name = s.columns[i].text
		}
	}
	for i := range t.columns {
		s.shown = append(s.shown, &t.columns[i])
	}
	sc.items = append(sc.items, t)
	if s.call != nil && r.inCatalog {
		computed(s)
	}
}

// ofDatabase makes the columns that name the database say that of the session.
func ofDatabase(s *source, t *item) {
	alias := quoteName(s.table.text)
	if s.alias != nil {
		alias = quoteName(s.alias.text)
	}
	for i := range t.columns {
		switch t.columns[i].name {
		case "catalog_name", "table_catalog", "constraint_catalog", "udt_catalog",
			"specific_catalog", "view_catalog":
			t.columns[i].make = func(w *writer) {
				w.raw("iif(" + alias + ".rowid IS NULL, NULL, (SELECT database FROM juno_session))")
			}
		}
	}
}

// table finds a table by its name.
func (r *resolver) table(s *source, sc *scope) *item {
	if s.schema == "" {
		if t := sc.with.find(s.table.text); t != nil {
			s.named = true
			return t
		}
	}
	if r.inCatalog {
		schema := s.schema
		if schema == "" {
			schema = "pg_catalog"
		}
		if t := r.catalog[schema+"."+s.table.text]; t != nil {
			return t
		}
		if t := systemTables()[schema+"."+s.table.text]; t != nil {
			return t
		}
		fail(StateNoTable, s.start, "", "relation %.80q does not exist", s.table.text)
	}
	name := s.table.text
	if s.schema != "" && s.schema != "public" {
		name = s.schema + "." + name
	}
	if t := r.tables[name]; t != nil {
		return t
	}
	return &item{open: true} // the ledger knows
}

// function resolves a function that stands for a table. Where its result is no row, the column has
// the name of the table.
func (r *resolver) function(s *source, t *item, sc *scope) {
	e := s.call
	kind := r.expr(e, sc)
	name, _ := implied(e)
	t.name = name
	if e.op == opCall && !r.inCatalog && name != "generate_series" {
		if table := r.tables[name]; table != nil {
			for i, a := range e.args {
				if journal.IsDateArgument(name, i) {
					r.param(a, "date")
					r.literals("date", a)
				}
			}
			t.columns = append(t.columns, table.columns...)
			return
		}
		t.open = true
		return
	}
	if records := recordColumns[name]; records != nil {
		t.columns = append(t.columns, records...)
		if name == "_pg_expandarray" {
			t.columns[0].kind = elementKind(e.args[0].kind)
		}
		return
	}
	if s.alias != nil {
		name = s.alias.text
	}
	t.columns = []column{{name: name, kind: kind}}
	if calls := unnested(e); len(calls) > 1 {
		t.columns = nil
		for _, call := range calls {
			t.columns = append(t.columns, column{name: "unnest", kind: call.kind})
		}
	}
	if s.ordinal {
		t.columns = append(t.columns, column{name: "ordinality", kind: "int8"})
	}
}

// recordColumns are the columns of functions that return rows.
var recordColumns = map[string][]column{
	"_pg_expandarray": {{name: "x"}, {name: "n", kind: "int4"}},
	"pg_get_keywords": {
		{name: "word", kind: "text"},
		{name: "catcode", kind: "char"},
		{name: "barelabel", kind: "bool"},
		{name: "catdesc", kind: "text"},
		{name: "baredesc", kind: "text"},
	},
}

// using marks the columns that USING and NATURAL make one.
func (r *resolver) using(s *source, left, right []*item) {
	names := map[string]bool{}
	for _, n := range s.using {
		names[n.text] = true
	}
	natural := len(s.join) > 7 && s.join[:7] == "NATURAL"
	for _, t := range right {
		for i := range t.columns {
			c := &t.columns[i]
			if (names[c.name] || natural) && hasColumn(left, c.name) {
				c.joined = true
			}
		}
	}
}

func hasColumn(items []*item, name string) bool {
	for _, t := range items {
		for _, c := range t.columns {
			if c.name == name && !c.joined {
				return true
			}
		}
	}
	return false
}

// nullable notes that an outer join makes NULL of columns.
func (r *resolver) nullable(join string, left, right []*item) {
	var items []*item
	switch join {
	case "LEFT JOIN", "NATURAL LEFT JOIN":
		items = right
	case "RIGHT JOIN", "NATURAL RIGHT JOIN":
		items = left
	case "FULL JOIN", "NATURAL FULL JOIN":
		items = append(append(items, left...), right...)
	}
	for _, t := range items {
		for i := range t.columns {
			t.columns[i].notNull = false
		}
	}
}

// joined returns the columns of a join: first those that USING or NATURAL makes one, with the value
// of the side that has a row, then the others of the left and of the right side.
func joined(s *source) []*column {
	var all []*column
	merged := map[string]bool{}
	merge := func(name string) {
		l, r := named(s.left.shown, name), named(s.right.shown, name)
		if l == nil || r == nil || merged[name] {
			return
		}
		merged[name] = true
		switch {
		case strings.HasSuffix(s.join, "RIGHT JOIN"):
			l = r
		case strings.HasSuffix(s.join, "FULL JOIN"):
			l = &column{name: name, kind: common(l.kind, r.kind), make: either(l, r)}
		}
		all = append(all, l)
	}
	for _, n := range s.using {
		merge(n.text)
	}
	if strings.HasPrefix(s.join, "NATURAL") {
		for _, c := range s.left.shown {
			merge(c.name)
		}
	}
	for _, side := range []*source{s.left, s.right} {
		for _, c := range side.shown {
			if !merged[c.name] {
				all = append(all, c)
			}
		}
	}
	return all
}

func named(columns []*column, name string) *column {
	for _, c := range columns {
		if c.name == name {
			return c
		}
	}
	return nil
}

// either writes the value of one column, or that of the other where it is NULL.
func either(a, b *column) func(w *writer) {
	return func(w *writer) {
		w.raw("coalesce(")
		w.catalogColumn(a)
		w.raw(", ")
		w.catalogColumn(b)
		w.raw(")")
	}
}
