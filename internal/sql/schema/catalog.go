package schema

import (
	"strings"
	"sync"

	"juno/internal/sql/pgsystem"
	"juno/internal/sql/types"
)

// relations has the relations of the catalog by schema.name.
var relations = sync.OnceValue(func() map[string]*Table {
	tables := map[string]*Table{}
	for _, r := range pgsystem.Relations() {
		t := &Table{Name: r.Schema + "." + r.Name, Flags: Catalog, OID: r.OID}
		for _, c := range r.Columns {
			column := Column{Name: c.Name, NotNull: c.NotNull}
			column.Type, column.Declared = CatalogType(c.Type)
			column.Kind = KindOf(column.Type)
			t.Columns = append(t.Columns, column)
		}
		// An ordinary table, which has the kind "r", is unique by its oid if that is its first
		// column.
		if t.Column("oid") == 0 && r.Kind == "r" {
			t.Unique = [][]string{{"oid"}}
		}
		tables[t.Name] = t
	}
	return tables
})

// Relation returns a relation of pg_catalog or information_schema, or nil.
func Relation(schema, name string) *Table { return relations()[schema+"."+name] }

// CatalogType returns the type as which a catalog column is read, given the name of its type in
// pg_type. If Juno lacks that type or it is a pseudo-type, the result is text or an array of texts,
// and declared is the oid of the original type.
func CatalogType(name string) (t types.Type, declared uint32) {
	switch t = types.Named(name); {
	case t != 0 && t.Category() != 'P':
		return t, 0
	case strings.HasPrefix(name, "_"):
		return types.Text.Array(), pgsystem.OIDOf(name)
	}
	return types.Text, pgsystem.OIDOf(name)
}
