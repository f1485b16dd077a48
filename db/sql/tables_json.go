package sql

import (
	"slices"
	"strings"

	"juno/db/internal/columns"
	"juno/db/internal/execute"
	"juno/internal/sql/types"
)

// jsonTables returns json_each and json_tree, two of SQLite's table-valued functions.
func jsonTables() []*tableInfo {
	columns := []columnInfo{
		{name: "key", doc: "name or place of the element"},
		{name: "value", doc: "its value"},
		{name: "type", kind: kindText, doc: "its JSON type"},
		{name: "atom", doc: "its value, NULL for arrays and objects"},
		{name: "id", kind: kindInteger},
		{name: "parent", kind: kindInteger},
		{name: "fullkey", kind: kindText},
		{name: "path", kind: kindText},
		{name: "json", hidden: true, push: pushArg},
		{name: "root", kind: kindText, hidden: true, push: pushArg},
	}
	each := &tableInfo{
		name: "json_each", doc: "the elements of a JSON value", foreign: true,
		usage: "json_each(json [, path])", args: [2]int{1, 2}, columns: columns,
		access: accessPublic,
	}
	tree := &tableInfo{
		name: "json_tree", doc: "a JSON value and everything in it", foreign: true,
		usage: "json_tree(json [, path])", args: [2]int{1, 2}, columns: columns,
		access: accessPublic,
	}
	return []*tableInfo{each, tree}
}

// jsonRows is a scan of such a table.
type jsonRows struct{ liteRows }

// openJSON runs the function in SQLite. Columns that the query does not read are selected as NULL,
// so that all keep their positions. The bounds are the function's arguments, which SQLite takes as
// equalities on hidden columns.
func (r *run) openJSON(t *tableInfo, q *execute.Request) (execute.Rows, error) {
	results := slices.Repeat([]string{"NULL"}, len(t.columns))
	for _, i := range q.Columns {
		results[i] = t.columns[i].name
	}
	text := "SELECT " + strings.Join(results, ", ") + " FROM " + t.name + " WHERE true"
	var args []types.Value
	for _, b := range q.Bounds {
		text, args = text+" AND "+t.columns[b.Column].name+" = ?", append(args, b.Value)
	}
	rows, err := r.conn.query(text, args)
	if err != nil {
		return nil, err
	}
	return &jsonRows{rows}, nil
}

// Long implements execute.Rows.
func (*jsonRows) Long() bool { return false }

// Kept implements execute.Rows.
func (*jsonRows) Kept() bool { return false }

// SetFilter implements execute.Rows.
func (*jsonRows) SetFilter(func(columns.Scan) columns.RowFilter) {}
