package schema

import (
	"slices"

	"juno"
)

// Writable describes a table that an INSERT can name, such as transfers. The parser of INSERT and
// PostgreSQL's catalog both read it, so that the catalog marks a column as updatable only if the
// parser accepts a value for it.
type Writable struct {
	// Given are the columns that take a value. The ledger fills the others.
	Given []juno.WrittenColumn
	// Conflicts are the columns that ON CONFLICT can name, the usual one first.
	Conflicts []string
	// ID is the column among Conflicts that identifies a row even before its commit, or "".
	ID string
	// Returned are the columns that RETURNING can name although the statement gives no value.
	Returned []string
}

var writables = map[string]Writable{
	"accounts": {Conflicts: []string{"name"}},
	"postings": {
		Conflicts: []string{"reference"},
		Returned:  []string{"memo", "reference", "date", "actor", "op"},
	},
	"transfers": {
		Conflicts: []string{"reference", "payment_id"}, ID: "payment_id",
		Returned: []string{"memo", "reference", "date", "actor", "transfer_id", "payment_id", "op"},
	},
}

// WritableOf describes a table. The result is empty if the table cannot be written.
func WritableOf(table string) Writable {
	w := writables[table]
	w.Given = juno.WrittenTables[table]
	return w
}

// Takes reports whether an INSERT can give a value to a column.
func (w Writable) Takes(column string) bool {
	return slices.ContainsFunc(w.Given, func(c juno.WrittenColumn) bool { return c.Name == column })
}
