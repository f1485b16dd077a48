package catalog

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno/internal/access/activity"
	"juno/internal/sql/builtin"
	"juno/internal/sql/pgcatalog"
	"juno/internal/sql/pgsystem"
	"juno/internal/sql/schema"
	"juno/internal/sql/types"
)

// row is a row of a relation, with its values by column name. builder.value converts each to the
// type of its column. A missing column gets the value of builder.zero, usually NULL.
type row map[string]any

// builder fills the relations. After its first error, which it keeps, it adds no more rows. filling
// has the relations that it has begun, by name, and oids has the oids that it has given out.
type builder struct {
	relations *pgcatalog.Relations
	bytesMax  int
	env       *types.Env
	filling   map[string]*table
	oids      map[uint32]bool
	viewer    *activity.Session // of the statement that reads them; may be nil
	err       error
}

// table is a relation that is being filled.
type table struct {
	*pgcatalog.Table
	columns  []schema.Column
	defaults []types.Value
}

func newBuilder(bytesMax int) *builder {
	return &builder{
		relations: pgcatalog.NewRelations(), bytesMax: bytesMax,
		env:     builtin.NewEnv(types.Postgres),
		filling: map[string]*table{}, oids: map[uint32]bool{},
	}
}

// table returns a relation by its name, in which pg_catalog may be left out.
func (b *builder) table(name string) *table {
	if t := b.filling[name]; t != nil {
		return t
	}
	namespace, bare, qualified := strings.Cut(name, ".")
	if !qualified {
		namespace, bare = "pg_catalog", name
	}
	all, described := pgsystem.Relations(), schema.Relation(namespace, bare)
	declared := all[slices.IndexFunc(all, func(r pgsystem.Relation) bool {
		return r.OID == described.OID
	})]
	t := &table{columns: described.Columns}
	var names []string
	for i, c := range declared.Columns {
		names, t.defaults = append(names, c.Name), append(t.defaults, b.zero(c, t.columns[i].Type))
	}
	t.Table, b.filling[name] = b.relations.Table(described.Name, names), t
	return t
}

// zero returns the value of a column that a row does not give. That is the name of the database for
// the columns that name it, NULL if the column allows it, and otherwise an empty or zero value.
func (b *builder) zero(c pgsystem.Column, t types.Type) types.Value {
	switch c.Name {
	case "catalog_name", "table_catalog", "constraint_catalog", "udt_catalog":
		return pgcatalog.DatabaseCell
	}
	switch {
	case !c.NotNull:
		return types.Value{}
	case t.Category() == 'S', t == types.Char, t == types.Int2vector, t == types.Oidvector:
		return b.value(t, "")
	case t.Element() != 0:
		return b.value(t, "{}")
	}
	return b.value(t, "0")
}

// value converts a Go value to the type t. Most values are printed and then parsed as that type.
func (b *builder) value(t types.Type, given any) types.Value {
	switch given := given.(type) {
	case nil:
		return types.Value{}
	case types.Value:
		return given
	case bool:
		return types.Boolean(given)
	case string:
		// A string type is not parsed, because the type "name" would cut a long name of a
		// contract's table.
		if t.Category() == 'S' {
			return types.Str(given)
		}
	}
	v, err := b.env.Input(t, fmt.Sprint(given))
	if err != nil && b.err == nil {
		b.err = fmt.Errorf("the %s %v: %v", t, given, err)
	}
	return v
}

// insert adds a row to a relation.
func (b *builder) insert(name string, values row) {
	if b.err != nil {
		return
	}
	t := b.table(name)
	cells, used := slices.Clone(t.defaults), 0
	for i, c := range t.columns {
		if given, found := values[c.Name]; found {
			cells[i] = b.value(c.Type, given)
			used++
		}
	}
	switch t.Append(cells...); {
	case used != len(values):
		b.err = fmt.Errorf("%s lacks a column of %s", name, slices.Sorted(maps.Keys(values)))
	case b.relations.Bytes() > b.bytesMax:
		b.err = types.Errorf("54000", "the catalog needs more memory than %d MiB", b.bytesMax>>20)
	}
}

// define stores the text that a function such as pg_get_indexdef returns for an object. kind says
// which text it is, such as "index" or "constraint". place is the number of a column of the object,
// from 1, or 0 for the whole object.
func (b *builder) define(kind string, oid uint32, place int, definition string) {
	if b.err == nil {
		b.relations.Table(pgcatalog.Definitions, pgcatalog.DefinitionColumns).Append(
			types.Int(int64(oid)), types.Str(kind), types.Int(int64(place)), types.Str(definition))
	}
}

// typeName returns the SQL name of one of PostgreSQL's types.
func typeName(oid uint32) string { return pgcatalog.FormatType(int64(oid), types.Value{}) }

// firstOID is the first oid that PostgreSQL gives to objects that users create.
const firstOID = 16384

// oid returns a new oid for an object of the ledger. It is a hash of the name, and so stays the
// same when other tables come and go, unless two hashes collide.
func (b *builder) oid(name string) uint32 {
	const prime, span = 16777619, 1 << 30
	hash := uint32(2166136261) // FNV-1a
	for i := range len(name) {
		hash = (hash ^ uint32(name[i])) * prime
	}
	oid := firstOID + hash%span
	for b.oids[oid] {
		oid++
	}
	b.oids[oid] = true
	return oid
}
