package dialect

import (
	"slices"
	"strconv"
	"strings"

	"juno/internal/sql/pgcatalog"
	"juno/internal/sql/pgsystem"
	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Any client can add tables to the catalog by deploying contracts. Most queries of tools cannot see
// those tables: they ask for what is on the search path, or for one oid. This file proves that a
// query cannot, so that a catalog without the tables of contracts can answer it.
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

// confinement is the state of the proof for one query.
type confinement struct {
	open map[*tree.Source]bool // the tables that are not known to be confined
	// follow maps a table to the tables that are confined if it is. The key nil has the tables that
	// are confined unconditionally.
	follow map[*tree.Source][]*tree.Source
	// objects has the constants of the query that may be oids. failed is true once the query has
	// something that the proof cannot handle.
	objects []uint32
	failed  bool
	// reaches is true if the query can refer to an object of the catalog. Otherwise its numbers and
	// parameters are not oids, as in pg_cancel_backend(4711).
	reaches bool
}

// publicObjects reports whether a query of the catalog is public, on the condition that the
// returned oids belong to public objects.
func publicObjects(q *tree.Query) (objects []uint32, public bool) {
	c := &confinement{open: map[*tree.Source]bool{}, follow: map[*tree.Source][]*tree.Source{}}
	w := tree.Walker{Once: true, ReadCTEs: true, AfterExpr: c.lookup, OnSource: c.table}
	w.OnQuery = func(q *tree.Query) bool {
		if q.Select != nil {
			c.selected(q.Select)
		}
		return true
	}
	w.Query(q)
	if !c.reaches {
		return nil, true
	}
	// Remove the unconditionally confined tables from open, then the tables that depend on them,
	// and so on. The query is public only if none is left.
	for next := c.follow[nil]; len(next) > 0; next = next[1:] {
		if s := next[0]; c.open[s] {
			delete(c.open, s)
			next = append(next, c.follow[s]...)
		}
	}
	return c.objects, !c.failed && len(c.open) == 0
}

// ownersOf returns the owner columns of a source, if it is such a relation.
func ownersOf(s *tree.Source) []string {
	if s.Table == nil {
		return nil
	}
	return strings.Fields(owners[s.Table.Name[strings.IndexByte(s.Table.Name, '.')+1:]])
}

// table notes a source of the query. The proof does not handle RIGHT and FULL joins.
func (c *confinement) table(s *tree.Source) {
	c.failed = c.failed || s.Join != nil && (s.Join.Kind == "RIGHT" || s.Join.Kind == "FULL")
	if len(ownersOf(s)) > 0 {
		c.open[s], c.reaches = true, true
	}
}

// selected records which tables the WHERE clause and the join conditions of a SELECT confine.
func (c *confinement) selected(s *tree.Select) {
	if s.From != nil {
		c.join(s.From, c.condition(s.Where, tables(s.From)))
	}
}

// join records which tables the ON conditions of a join confine. required lists the tables whose
// rows the WHERE clause ties to a value, so that it rejects NULL for them. A LEFT JOIN with such a
// table on its right acts like an inner join.
func (c *confinement) join(s *tree.Source, required []*tree.Source) {
	j := s.Join
	if j == nil {
		return
	}
	if j.Kind == "LEFT" && !slices.Contains(required, j.Right) {
		c.condition(j.On, tables(j.Right)) // the left rows stay, whatever it says
	} else {
		c.condition(j.On, tables(s))
	}
	if c.join(j.Left, required); j.Kind == "LEFT" {
		required = nil
	}
	c.join(j.Right, required)
}

// tables returns the tables that a source joins.
func tables(s *tree.Source) []*tree.Source {
	if s.Join == nil {
		return []*tree.Source{s}
	}
	return append(tables(s.Join.Left), tables(s.Join.Right)...)
}

// condition records in c.follow which of the tables in filtered a condition confines, and returns
// them. filtered has the tables whose rows must meet the condition to reach the result. Only
// equalities and tests of visibility count, alone or joined by AND.
func (c *confinement) condition(e *tree.Expr, filtered []*tree.Source) (tied []*tree.Source) {
	tie := func(owner, to *tree.Expr) {
		owner = uncast(owner)
		if owner.Op != tree.OpColumn || len(ownersOf(owner.Source)) == 0 ||
			!slices.Contains(filtered, owner.Source) {
			return
		}
		if by, ok := confines(owner, to); ok {
			c.follow[by], tied = append(c.follow[by], owner.Source), append(tied, owner.Source)
		}
	}
	switch {
	case e == nil:
	case e.Op == tree.OpAnd:
		for _, a := range e.Args {
			tied = append(tied, c.condition(a, filtered)...)
		}
	case e.Op == tree.OpCompare && e.Name == "=":
		tie(e.Args[0], e.Args[1])
		tie(e.Args[1], e.Args[0])
	// An object on the search path is public, so this counts as a comparison with a public oid.
	case e.Op == tree.OpCall && len(e.Args) == 1 &&
		(e.Func.Name == "pg_table_is_visible" || e.Func.Name == "pg_type_is_visible"):
		tie(e.Args[0], &tree.Expr{Op: tree.OpConst, Value: types.Int(0)})
	}
	return tied
}

// confines reports whether the condition column = value keeps only rows about public objects. If by
// is not nil, that holds only if the table by is confined.
func confines(column, value *tree.Expr) (by *tree.Source, ok bool) {
	name := columnName(column)
	if name == "contype" { // psql's \d asks for foreign keys, and no table of a contract has one
		return nil, value.Op == tree.OpConst && value.Value.Text == "f"
	}
	if !slices.Contains(ownersOf(column.Source), name) {
		return nil, false
	}
	return public(value, column.Type == types.Oid)
}

// columnName returns the name that a column of a relation has in the catalog, whatever its alias.
func columnName(e *tree.Expr) string {
	space, name, _ := strings.Cut(e.Source.Table.Name, ".")
	return schema.Relation(space, name).Columns[e.Index].Name
}

// isObject reports whether the values of a type, such as regclass, are looked up in the catalog
// when they are parsed or shown.
func isObject(t types.Type) bool {
	return strings.HasPrefix(strings.TrimPrefix(t.Name(), "_"), "reg")
}

// isCast reports whether an expression converts a value to an oid, or between strings.
func isCast(e *tree.Expr) bool {
	if e.Op != tree.OpCall || len(e.Args) != 1 {
		return e.Op == tree.OpRelabel
	}
	return e.Func.Name == e.Type.Name() && (e.Type == types.Oid || isObject(e.Type) ||
		e.Type == types.Text && e.Args[0].Type == types.Name)
}

func uncast(e *tree.Expr) *tree.Expr {
	for isCast(e) {
		e = e.Args[0]
	}
	return e
}

// public reports whether a value is a public oid or, if isOID is false, the name of a public
// schema. If by is not nil, that holds only if the table by is confined.
func public(e *tree.Expr, isOID bool) (by *tree.Source, ok bool) {
	for ; isCast(e); e = e.Args[0] {
		if e.Type == types.Regnamespace && e.Args[0].Type.Category() == 'S' {
			isOID = false
		}
	}
	text := e.Op == tree.OpConst && e.Value.Class == types.String
	switch {
	case !isOID:
		return nil, text && pgsystem.IsReservedSchema(e.Value.Text)
	// A text without a dot is a number or a name on the search path. A qualified name is accepted
	// only for a built-in relation or type.
	case text:
		name, _ := strings.CutPrefix(e.Value.Text, "pg_catalog.")
		space := schema.Relation("pg_catalog", name) != nil || types.Named(name) != 0
		return nil, !strings.Contains(e.Value.Text, ".") || space
	// A number is accepted on a condition: lookup records it in c.objects, and the caller of
	// publicObjects checks that it is public.
	case e.Op == tree.OpConst:
		return nil, true
	case e.Op != tree.OpColumn || e.Source.Table == nil || e.Type != types.Oid && !isObject(e.Type):
		return nil, false
	// The column belongs to a relation that has no rows about contracts.
	case len(ownersOf(e.Source)) == 0:
		return nil, true
	}
	return e.Source, true
}

// lookup is called for each expression of the query. It records the constants that may be oids. If
// the expression looks up an object, as a cast to regclass or pg_get_indexdef does, the proof fails
// unless that object is public. public's result by needs no check here, because the query is public
// only if all its tables are confined.
func (c *confinement) lookup(e *tree.Expr) {
	c.reaches = c.reaches || mayLookUp(e)
	switch {
	case e.Op == tree.OpConst:
		n, err := strconv.ParseUint(strings.TrimSpace(e.Value.Text), 10, 32)
		if e.Value.Class == types.Integer && e.Value.Int >= 0 {
			n, err = uint64(e.Value.Int), nil
		}
		if err == nil {
			c.objects = append(c.objects, uint32(n))
		}
		c.failed = c.failed || isObject(e.Type.Element())
	// A parameter could be any oid.
	case e.Op == tree.OpParam:
		c.failed = true
	case len(e.Args) == 0 || e.Op != tree.OpCall && e.Op != tree.OpRelabel:
	case isCast(e) && isObject(e.Type):
		_, ok := public(e, true)
		c.failed = c.failed || !ok
	case e.Op == tree.OpCall && e.Func.Name == pgcatalog.DescribeObject:
		_, ok := public(e.Args[1], true)
		c.failed = c.failed || !ok
	case isObject(e.Type) || e.Op == tree.OpCall && pgcatalog.LooksUp(e.Func.Name):
		of := e.Args[0]
		_, ok := public(of, e.Type != types.Regnamespace)
		c.failed = c.failed || !ok
	// This covers functions such as has_table_privilege, whose argument i names an object or a
	// schema.
	case e.Op == tree.OpCall:
		if i, isSchema := pgcatalog.SecuredObject(e.Func); i >= 0 {
			_, ok := public(e.Args[i], !isSchema || e.Args[i].Type == types.Oid)
			c.failed = c.failed || !ok
		}
	}
}

// mayLookUp reports whether the value of an expression can depend on an object of the catalog.
func mayLookUp(e *tree.Expr) bool {
	if e.Op == tree.OpCall {
		if i, _ := pgcatalog.SecuredObject(e.Func); i >= 0 || pgcatalog.LooksUp(e.Func.Name) {
			return true
		}
	}
	return isObject(e.Type) || isObject(e.Type.Element()) ||
		e.Type == types.Oid && e.Op != tree.OpColumn
}
