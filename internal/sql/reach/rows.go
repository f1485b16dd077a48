package reach

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/statekey"
	"juno/internal/sql/parse"
)

// Lock returns the locking clauses of the query, and whether it has one.
func (q *Query) Lock() (parse.Lock, bool) {
	if q == nil {
		return parse.Lock{}, false
	}
	return q.parsed.Lock, q.parsed.Locking
}

// Rows describes the tables whose rows a query locks with FOR UPDATE or FOR SHARE. A row is locked
// by its key. If Listed is true, and either Named does not give all those keys or the query has
// SKIP LOCKED, the caller runs the query that Naming returns, which has them in extra columns, and
// passes each result row to Append. For SKIP LOCKED, the caller then runs the query that Without
// returns, which leaves out the rows that others have locked.
type Rows struct {
	*Query
	tables []lockedTable
	// Keyless is set if some locked rows cannot be found that way. For example, a locked table has
	// no key column or is read with AS OF, or the result does not list its rows, as after GROUP BY
	// or for a lock in a subquery.
	Keyless bool
}

// lockedTable is a locked table with its first key column. expression names that column in SQL.
type lockedTable struct {
	keyColumn
	table, expression string
}

// Row is the key of a locked row, with the name of its table.
type Row struct {
	Key   statekey.Key
	Table string
	place int // the position of its table in Rows.tables
	// value is the text of the row's key column. Named leaves it empty.
	value string
}

// Rows returns the locked tables of the query.
func (q *Query) Rows() *Rows {
	r, outer := &Rows{Query: q, Keyless: true}, q.parsed.Query
	s := outer.Body.Select
	// The keys can be listed only if the outermost query is a locking SELECT in which each result
	// row comes from one row of each table.
	if !q.Valid() || s == nil || s.Distinct || len(s.Results) == 0 || s.FromEnd == 0 ||
		!slices.Contains(q.parsed.Lock.Queries, outer) ||
		q.resolved.Query.Select == nil || q.resolved.Query.Select.Grouped {
		return r
	}
	r.Keyless = len(q.parsed.Lock.Queries) > 1
	for _, from := range s.From {
		r.add(from, len(s.From) > 1)
	}
	return r
}

// add adds the locked tables in an item of FROM. joined says that the query has several tables, so
// that a column needs its table's name.
func (r *Rows) add(from *parse.Source, joined bool) {
	if from.Left != nil && from.Alias == nil {
		r.add(from.Left, true)
		r.add(from.Right, true)
		return
	}
	name, lock := cmp.Or(from.Alias, from.Table), r.parsed.Lock
	isNamed := func(of string) bool { return name != nil && strings.EqualFold(of, name.Text) }
	if !lock.All && !slices.ContainsFunc(lock.Of, isNamed) {
		return
	}
	table := r.tableOf(from)
	columns := keyColumnsOf(table)
	if len(columns) == 0 {
		r.Keyless = true
		return
	}
	t := lockedTable{columns[0], table, `"` + columns[0].name + `"`}
	if joined {
		t.expression = r.parsed.Text[name.Start:name.End] + "." + t.expression
	}
	r.tables = append(r.tables, t)
}

// tableOf returns the name of the table that a source reads. It returns "" if the source is
// something else, such as a WITH query, or if it reads the table at an earlier position or renames
// its columns.
func (r *Rows) tableOf(from *parse.Source) string {
	isCTE := func(c *parse.CTE) bool { return strings.EqualFold(c.Name.Text, from.Table.Text) }
	switch {
	case from.Table == nil || from.AsOf != nil || len(from.Columns) > 0,
		from.Schema == nil && slices.ContainsFunc(r.parsed.Query.With, isCTE):
		return ""
	case from.Schema == nil || strings.EqualFold(from.Schema.Text, "public"),
		r.parsed.Profile.SQLiteTokens && strings.EqualFold(from.Schema.Text, "main"):
		return strings.ToLower(from.Table.Text)
	}
	return strings.ToLower(from.Schema.Text + "." + from.Table.Text)
}

// Listed reports whether the query of Naming can return keys: the result lists the rows of some
// locked table, and that table has a key column.
func (r *Rows) Listed() bool { return len(r.tables) > 0 }

// Named returns the keys that the query's conditions name, such as the account in WHERE name = 'a',
// whether or not rows with them exist. all reports that these keys cover every row that the query
// can lock. Named returns no keys if Keys finds no list, or if the query is Listed and reads
// several tables.
func (r *Rows) Named() (rows []Row, all bool) {
	keys, all := r.Keys()
	if r.Listed() && r.reads.tables > 1 {
		return nil, false
	}
	for _, k := range keys {
		if k == statekey.Labels {
			continue
		}
		row := Row{Key: k, Table: "accounts"}
		if r.Listed() {
			row.Table, all = r.tables[0].table, all && k.Kind() == r.tables[0].kind
		}
		rows = append(rows, row)
	}
	return rows, all
}

// Without returns the query with a condition that leaves out the given rows.
func (r *Rows) Without(rows []Row) juno.Query { return r.filtered(rows, "NOT IN") }

// Only returns the text of the query restricted to the given rows, or "" if there are no rows or
// the query has an OFFSET.
func (r *Rows) Only(rows []Row) string {
	if len(rows) == 0 || r.parsed.Query.Offset != nil {
		return ""
	}
	return r.filtered(rows, "IN").Text
}

// filtered returns the query with the condition "key column operator (values of rows)" for each
// locked table that has some of the rows. operator is IN or NOT IN.
func (r *Rows) filtered(rows []Row, operator string) juno.Query {
	out := r.query
	var conditions []string
	for place, t := range r.tables {
		var quoted []string
		for _, row := range rows {
			if row.place == place {
				quoted = append(quoted, "'"+strings.ReplaceAll(row.value, "'", "''")+"'")
			}
		}
		condition := fmt.Sprintf("%s %s (%s)", t.expression, operator, strings.Join(quoted, ", "))
		if operator != "IN" {
			// NOT IN alone would also drop the rows whose key column is NULL.
			condition = "(" + condition + " OR " + t.expression + " IS NULL)"
		}
		if len(quoted) > 0 {
			conditions = append(conditions, condition)
		}
	}
	s, all := r.parsed.Query.Body.Select, strings.Join(conditions, " AND ")
	switch {
	case all == "":
	case s.Where != nil:
		out.Text = insert(insert(out.Text, s.Where.End, ")"), s.Where.Start, " "+all+" AND (")
	default:
		out.Text = insert(out.Text, s.FromEnd, " WHERE "+all)
	}
	return out
}

// Naming is like Without, but adds a result column with the key of each locked table that has a key
// column. The query must be Listed.
func (r *Rows) Naming(without []Row) juno.Query {
	results := r.parsed.Query.Body.Select.Results
	last := results[len(results)-1]
	end := last.Expr.End
	if last.Alias != nil {
		end = last.Alias.End
	}
	var columns []byte
	for i, t := range r.tables {
		columns = fmt.Appendf(columns, `, %s AS "locked key %d" `, t.expression, i)
	}
	out := r.Without(without)
	out.Text = insert(out.Text, end, string(columns))
	return out
}

// Append takes the values of one result row of the query that Naming returns, and appends the keys
// in its extra columns to rows. complete reports whether each locked table has given a key.
func (r *Rows) Append(rows []Row, values []juno.Value) (_ []Row, complete bool) {
	before := len(rows)
	for place, v := range values[len(values)-len(r.tables):] {
		t, value := r.tables[place], strings.Clone(v.Text)
		keys, _ := t.keys(value)
		if v.Kind != juno.Null && len(keys) > 0 && keys[0] != statekey.Labels {
			rows = append(rows, Row{keys[0], t.table, place, value})
		}
	}
	return rows, len(rows) == before+len(r.tables)
}

func insert(text string, at int, more string) string { return text[:at] + more + text[at:] }
