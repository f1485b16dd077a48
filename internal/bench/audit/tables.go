package audit

import (
	"fmt"
	"slices"
	"strings"

	"juno/internal/sql/schema"
	"juno/internal/sql/types"
)

// table is one of Juno's tables, of which other databases get a copy.
type table struct {
	name string
	// indexes are those that a user of PostgreSQL would create for the generated queries. Spaces
	// separate them. The first column of the first one is the order of the table's pages.
	indexes string
	// few has conditions that leave few rows, in the notation of the grammar.
	few string
}

const (
	byIndex     = `log_index BETWEEN <indexes>`
	byReference = `reference = <invoice> ¦ reference BETWEEN <references>`
)

// copiedTables are the tables whose rows follow from the log.
var copiedTables = []table{
	{"accounts", "name,currency", `name = <customer> ¦ name LIKE '<customers>%'`},
	{
		"accounts_history", "log_index name,currency,log_index",
		byIndex + ` ¦ name = <customer> ¦ name LIKE '<customers>%'`,
	},
	{"trial_balance", "account,currency", `account = <customer> ¦ account LIKE '<customers>%'`},
	{"account_changes", "log_index account", byIndex + ` ¦ account = <customer>`},
	{
		"journal", "log_index,entry reference date reverses",
		byIndex + ` ¦ ` + byReference + ` ¦ date = <date>`,
	},
	{
		"postings", "log_index,op account,log_index,op reference date",
		byIndex + ` ¦ ` + byReference + ` ¦ date = <date> ¦ account = <customer>`,
	},
	{
		"journal_tags", "log_index,entry key,value",
		byIndex + ` ¦ key = 'project' AND value = <project>`,
	},
	{
		"transfers", "log_index,op source,log_index target,log_index reference date",
		byIndex + ` ¦ ` + byReference + ` ¦ source = <customer> ¦ target = <customer>`,
	},
	{"entry_references", "reference,actor", byReference},
	{
		"pending_entries", "log_index reference source state",
		byIndex + ` ¦ reference = <hold> ¦ source = <card>`,
	},
	{
		"pending_postings", "log_index reference account",
		byIndex + ` ¦ reference = <hold> ¦ account = <card>`,
	},
	{
		"pending_changes", "log_index reference account,log_index",
		byIndex + ` ¦ reference = <hold> ¦ account = <card>`,
	},
	{"commands", "log_index client,request_id", byIndex},
	{"callers", "log_index", byIndex},
	{"log", "log_index", byIndex},
	{"proofs", "log_index", byIndex},
	{"operations", "log_index,op", byIndex},
	{"events", "log_index,op", byIndex},
	{"diffs", "log_index", byIndex},
	{"prices", "date", `date = <date>`},
	{"assertions", "account,date", `account = <customer>`},
	{"imports", "log_index", `account = '` + Savings + `'`},
	{"import_links", "date", `date = <date>`},
	{"restatements", "log_index", `change = 'price'`},
	{"currencies", "name", `name = 'USD'`},
	{"keys", "key_id", `subject = 'operator'`},
	{"settings", "name", `name = 'closed_through'`},
	{"modules", "name", `name = 'orders'`},
	{"functions", "name", `module = 'orders'`},
	{"guards", "name", `name = 'audit'`},
}

// columns returns the table's columns, including the hidden ones that hold data.
func (t table) columns() []schema.Column {
	return slices.DeleteFunc(slices.Clone(schema.Ledger(t.name).Columns),
		func(c schema.Column) bool { return c.Name == schema.AsOfColumn })
}

// source returns the FROM and WHERE clauses that select the same rows in every copy of the table.
func (t table) source() string {
	if t.name == "log" || t.name == "proofs" { // each opening of a ledger adds to these
		return " FROM " + t.name + " WHERE log_index <= <entries>"
	}
	return " FROM " + t.name + " WHERE true"
}

// pageOrder returns a complete order of the table that begins with an indexed column.
func (t table) pageOrder(direction string) string {
	first := t.indexes[:strings.IndexAny(t.indexes+" ", ", ")]
	key := slices.Clone(schema.Ledger(t.name).Key)
	rest := slices.DeleteFunc(key, func(c string) bool { return c == first })
	return strings.Join(append([]string{first}, rest...), direction+", ") + direction
}

// quoted returns a list of columns for a query. Some of their names are keywords.
func quoted(columns ...schema.Column) string {
	names := make([]string, len(columns))
	for i, c := range columns {
		names[i] = `"` + c.Name + `"`
	}
	return strings.Join(names, ", ")
}

// anyColumn draws one of the columns of all tables. The columns come from the schema, so a new one
// is drawn at once.
func (g *generator) anyColumn() (table, schema.Column) {
	var owners []table
	var columns []schema.Column
	for _, t := range copiedTables {
		for _, c := range t.columns() {
			owners, columns = append(owners, t), append(columns, c)
		}
	}
	i := g.rng.IntN(len(columns))
	return owners[i], columns[i]
}

// scanOfColumn returns the pattern of a query that reads all values of one column.
func (g *generator) scanOfColumn() string {
	t, c := g.anyColumn()
	results, rest := "count(@), min(@), max(@)", ""
	described := schema.Ledger(t.name)
	switch currency := described.CurrencyColumn(); {
	case c.Type == types.Bool:
		results, rest = "@, count(*)", " GROUP BY 1"
	case c.Type == types.Numeric && currency >= 0:
		results, rest = quoted(described.Columns[currency])+", sum(@), max(@)", " GROUP BY 1"
	case c.Type == types.Text && g.rng.IntN(2) == 0:
		results, rest = "count(*)", " AND @ LIKE '%77%'"
	}
	return strings.ReplaceAll("SELECT "+results+t.source()+rest, "@", quoted(c))
}

// lookupOfColumns returns the pattern of a query that reads one or all columns of a few rows.
func (g *generator) lookupOfColumns() string {
	t, c := g.anyColumn()
	query := "SELECT " + pick(g.rng, quoted(c), quoted(t.columns()...)) + t.source()
	if g.rng.IntN(3) == 0 {
		return fmt.Sprint(query, " ORDER BY ", t.pageOrder(pick(g.rng, "", " DESC")), " LIMIT 50")
	}
	return query + " AND " + pick(g.rng, strings.Split(t.few, "¦")...)
}
