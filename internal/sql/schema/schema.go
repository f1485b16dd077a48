// Package schema describes the tables that SQL statements can name.
//
// There are three kinds: the ledger's own tables, the tables of contracts, and the relations of
// PostgreSQL's catalog. The package is pure and needs no executor, so that a client or a gateway
// can resolve a statement by itself. The ledger's tables come from ledger.txt, which a test of
// db/sql generates from their implementations. Callers must not modify the descriptions. Read
// schema.go first.
//
// A contract is a program that is deployed in the ledger as a module; its tables are named
// module.table. A hidden column is left out of *. AS OF reads a table as it was at a log index,
// which is the number of an entry in the ledger's log.
package schema

import (
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/sql/types"
)

// AsOfColumn is the hidden column that holds the log index at which a table is read.
const AsOfColumn = "as_of"

// Table describes a table or a table-valued function.
type Table struct {
	Name    string // as the executor knows it: "accounts", "hold.holds", "pg_catalog.pg_class"
	Columns []Column
	// Usage shows how the table is called. The first ArgsMin of Args are required.
	Usage   string     `json:",omitzero"`
	ArgsMin int        `json:",omitzero"`
	Args    []Argument `json:",omitzero"`
	// Unique are the sets of columns that identify a row.
	Unique [][]string `json:",omitzero"`
	// Key identifies a row if none of its columns is NULL, and may be nil. Unlike Unique, it does
	// not decide which statements are valid. It tells the rows apart when the query of a write
	// counts their uses.
	Key   []string `json:",omitzero"`
	Flags Flags
	OID   uint32 `json:",omitzero"` // for a relation of the catalog
}

// Flags are properties of a table.
type Flags uint8

// The flags.
const (
	Past     Flags = 1 << iota // AS OF applies, which may also be written as the one argument
	PastArgs                   // a function to which AS OF applies
	Local                      // each node has its own rows
	Foreign                    // SQLite implements it
	Catalog                    // a relation of PostgreSQL's catalog
	Amounts                    // its numeric columns are in the currency of CurrencyColumn
)

// Argument says what a table-valued function takes.
type Argument string

// The arguments.
const (
	Integer Argument = "integer"
	Text    Argument = "text"
	Date    Argument = "date"
	Moment  Argument = "moment" // a log index or a time
	Value   Argument = "value"  // anything
)

// Column describes a column.
type Column struct {
	Name    string
	Type    types.Type
	Kind    juno.ValueKind
	Hidden  bool `json:",omitzero"`
	NotNull bool `json:",omitzero"`
	// Declared is the oid of the column's type in the catalog if that type is a pseudo-type or one
	// that Juno lacks, and is therefore read as Type, and otherwise 0.
	Declared uint32 `json:",omitzero"`
}

// Column returns the position of a column, or -1.
func (t *Table) Column(name string) int {
	return slices.IndexFunc(t.Columns, func(c Column) bool { return c.Name == name })
}

// CurrencyColumn returns the position of the column that names the currency of a row's amounts, or
// -1.
func (t *Table) CurrencyColumn() int {
	switch t.Name {
	case "currencies":
		return t.Column("name")
	case "journal":
		return t.Column("refunded_currency")
	}
	return t.Column("currency")
}

// TypeOf returns the type of the values of a kind; Dynamic for Null.
func TypeOf(k juno.ValueKind) types.Type {
	switch k {
	case juno.Integer, juno.LogIndex:
		return types.Int8
	case juno.Text:
		return types.Text
	case juno.Exact:
		return types.Numeric
	case juno.Float:
		return types.Float8
	case juno.Blob:
		return types.Bytea
	case juno.Boolean:
		return types.Bool
	case juno.Instant:
		return types.Timestamptz
	}
	return types.Dynamic
}

// KindOf returns the kind of the cells of a type.
func KindOf(t types.Type) juno.ValueKind {
	switch t {
	case types.Int2, types.Int4, types.Int8:
		return juno.Integer
	case types.Numeric:
		return juno.Exact
	case types.Float4, types.Float8:
		return juno.Float
	case types.Bytea:
		return juno.Blob
	case types.Bool:
		return juno.Boolean
	case types.Timestamptz:
		return juno.Instant
	case types.Dynamic:
		return juno.Null
	}
	return juno.Text
}

// Contracts finds the tables of contracts.
type Contracts interface {
	// Table returns the table module.table, whose name is in lower case, or nil. The error says why
	// its module cannot be read.
	Table(name string) (*Table, error)
	// Names returns the names of all tables, sorted.
	Names() []string
}

// ContractsOf selects the tables of contracts from the tables that a ledger lists.
func ContractsOf(tables []juno.TableInfo) Contracts {
	set := contractList{}
	for i := range tables {
		if t := &tables[i]; strings.Contains(t.Name, ".") {
			set[strings.ToLower(t.Name)] = t
		}
	}
	return set
}

type contractList map[string]*juno.TableInfo

// Table implements Contracts.
func (l contractList) Table(name string) (*Table, error) {
	if info := l[name]; info != nil {
		return Contract(info), nil
	}
	return nil, nil
}

// Names implements Contracts.
func (l contractList) Names() []string { return slices.Sorted(maps.Keys(l)) }

// Contract describes the table of a contract. It adds the hidden columns as_of and set_index, which
// is the log index of the entry that wrote the row.
func Contract(info *juno.TableInfo) *Table {
	t := &Table{Name: strings.ToLower(info.Name), Flags: Past}
	t.Usage = t.Name + " AS OF index"
	for _, c := range info.Columns {
		t.Columns = append(t.Columns,
			Column{Name: c.Name, Type: TypeOf(c.Kind), Kind: c.Kind, NotNull: c.NotNull})
	}
	for _, name := range []string{AsOfColumn, "set_index"} {
		t.Columns = append(t.Columns,
			Column{Name: name, Type: types.Int8, Kind: juno.LogIndex, Hidden: true})
	}
	return t
}
