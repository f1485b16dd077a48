package dialect

import (
	"slices"
	"strconv"
	"strings"

	"juno/postgres/system"
)

// Any client can add tables to the catalog by deploying contracts. Most queries of tools cannot see
// those: they ask for what is on the search path, or for one oid. This file proves that of a query,
// so that a catalog without the tables of contracts can answer it.
//
// Call an object public if it belongs to no contract. A table in FROM is confined if only its rows
// about public objects can reach the result: it has no others, or a condition ties one of its owner
// columns to a public object. A query is public if all its tables are confined, and its functions
// look up public objects only. What is not recognized is not public.

// owners are the relations that have rows about the tables of contracts, with the columns that name
// the object that a row is about, or its schema.
var owners = map[string]string{
	"pg_class": "oid relnamespace", "pg_attribute": "attrelid", "pg_type": "oid typnamespace",
	"pg_index": "indexrelid indrelid", "pg_constraint": "oid conrelid conindid connamespace",
	"pg_namespace": "oid nspname", "pg_description": "objoid", "schemata": "schema_name",
	"pg_tables": "schemaname", "pg_indexes": "schemaname",
	"pg_stat_all_tables": "relid schemaname", "pg_stat_user_tables": "relid schemaname",
	"pg_statio_all_tables": "relid schemaname", "pg_statio_user_tables": "relid schemaname",
	"tables": "table_schema", "columns": "table_schema", "table_privileges": "table_schema",
	"role_table_grants": "table_schema", "table_constraints": "table_schema",
	"key_column_usage": "table_schema", "constraint_column_usage": "table_schema",
}

// confinement is the proof for one query.
type confinement struct {
	tableOf map[*column]*source // of the columns of the catalog's own relations
	open    map[*source]bool    // the tables that are not known to be confined
	// follow has the tables that are confined if the key is; under nil, those that are anyway.
	follow  map[*source][]*source
	objects []uint32
	failed  bool
}

// publicObjects reports whether a query of the catalog is public, provided that the oids that it
// returns are. The query has been written, which makes casts and numbers of its literals.
func publicObjects(q *query) (objects []uint32, public bool) {
	c := &confinement{
		tableOf: map[*column]*source{}, open: map[*source]bool{}, follow: map[*source][]*source{},
	}
	(&walker{source: c.table}).walkQuery(q)
	(&walker{expr: c.lookup, query: func(q *query) { c.body(q.body) }}).walkQuery(q)
	for next := c.follow[nil]; len(next) > 0; next = next[1:] {
		if s := next[0]; c.open[s] {
			delete(c.open, s)
			next = append(next, c.follow[s]...)
		}
	}
	return c.objects, !c.failed && len(c.open) == 0
}

func (c *confinement) table(s *source) {
	c.failed = c.failed || strings.Contains(s.join, "RIGHT") || strings.Contains(s.join, "FULL")
	if s.table == nil || s.named || s.item == nil {
		return
	}
	if owners[s.table.text] != "" {
		c.open[s] = true
	}
	for i := 0; i < len(s.item.columns) && s.columns == nil; i++ {
		c.tableOf[&s.item.columns[i]] = s
	}
}

// body collects what the conditions of each SELECT imply.
func (c *confinement) body(b *body) {
	if b.setOp != "" {
		c.body(b.first)
		c.body(b.second)
	}
	if b.core == nil {
		return
	}
	var all []*source
	for _, s := range b.core.from {
		all = append(all, s.tables()...)
	}
	required := c.condition(b.core.where, all)
	for _, s := range b.core.from {
		c.join(s, required)
	}
}

// join collects what the conditions of a join imply. WHERE rejects NULL for the required tables.
func (c *confinement) join(s *source, required []*source) {
	if s.join == "" {
		return
	}
	if strings.Contains(s.join, "LEFT") && !slices.Contains(required, s.right) {
		c.condition(s.on, s.right.tables()) // the left rows stay, whatever it says
	} else {
		c.condition(s.on, s.tables())
	}
	c.join(s.left, required)
	c.join(s.right, nil)
}

// tables returns the tables that a source joins.
func (s *source) tables() []*source {
	if s.join == "" {
		return []*source{s}
	}
	return append(s.left.tables(), s.right.tables()...)
}

// condition collects what a condition implies for the tables whose rows it filters, and returns
// those for which it implies something.
func (c *confinement) condition(e *expr, filtered []*source) (tied []*source) {
	tie := func(owner, to *expr) {
		s := c.tableOf[owner.column]
		if s == nil || !slices.Contains(filtered, s) ||
			!slices.Contains(strings.Fields(owners[s.table.text]), owner.column.name) {
			return
		}
		if by, ok := c.public(to, owner.column.kind == "oid"); ok {
			c.follow[by], tied = append(c.follow[by], s), append(tied, s)
		}
	}
	switch {
	case e == nil:
	case e.op == opBinary && e.text == "AND":
		return append(c.condition(e.args[0], filtered), c.condition(e.args[1], filtered)...)
	case e.op == opBinary && e.text == "=":
		tie(e.args[0], e.args[1])
		tie(e.args[1], e.args[0])
	case e.op == opCall && len(e.args) == 1 &&
		(e.call.name.text == "pg_table_is_visible" || e.call.name.text == "pg_type_is_visible"):
		tie(e.args[0], &expr{op: opInteger})
	}
	return tied
}

// public reports whether a value is a public oid, or the name of a public schema, provided that the
// table which it returns is confined.
func (c *confinement) public(e *expr, isOID bool) (by *source, ok bool) {
	switch {
	case !isOID:
		return nil, e.op == opString && system.IsReservedSchema(e.text)
	case e.op == opInteger, e.op == opNull:
		return nil, true // see lookup
	case e.op == opString: // a number, or a name on the search path
		return nil, !strings.Contains(e.text, ".")
	case e.op == opCast && slices.Contains([]string{"oid", "regclass", "regtype"}, e.typ.name):
		return c.public(e.args[0], true)
	case e.op != opName || c.tableOf[e.column] == nil || e.column.kind != "oid":
		return nil, false
	case owners[c.tableOf[e.column].table.text] == "":
		return nil, true
	}
	return c.tableOf[e.column], true
}

// lookup notes the numbers that may be oids, and checks what a cast or a function looks up.
func (c *confinement) lookup(e *expr) {
	looks, bySchema := false, false
	switch e.op {
	case opInteger, opString:
		if n, err := strconv.ParseUint(strings.TrimSpace(e.text), 10, 32); err == nil {
			c.objects = append(c.objects, uint32(n))
		}
	case opParam:
		c.failed = true
	case opCast:
		looks, bySchema = strings.HasPrefix(e.typ.name, "reg"), e.typ.name == "regnamespace"
	case opCall:
		f, _ := catalogFunctionOf(e.call.name.text, len(e.args))
		bySchema = strings.Contains(f.sql, "pg_namespace")
		looks = bySchema || strings.Contains(f.sql, "juno_objects") ||
			strings.Contains(f.sql, "juno_definitions") || strings.Contains(f.sql, "pg_description")
	}
	if looks && len(e.args) > 0 {
		of := e.args[0]
		_, ok := c.public(of, !bySchema || of.op != opString)
		c.failed = c.failed || !ok
	}
}
