package catalog

import (
	"context"
	"encoding/csv"
	"flag"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"juno"
	"juno/internal/sql/dialect"
	"juno/internal/sql/texts"
	"juno/internal/test/pgreference"
	"juno/internal/test/testenv"
)

// testSchema is small, and has every kind of column and key.
var testSchema = juno.Schema{Tables: []juno.TableInfo{
	{
		Name: "accounts", Doc: "balances", Unique: []string{"name", "currency"},
		Columns: []juno.ColumnInfo{
			{Name: "name", Kind: juno.Text, Doc: "name of the account", NotNull: true},
			{Name: "currency", Kind: juno.Text},
			{Name: "balance", Kind: juno.Exact, NotNull: true},
			{Name: "opened_index", Kind: juno.LogIndex},
			{Name: "opened_at", Kind: juno.Instant},
		},
	},
	{
		Name: "transfers", Doc: "movements", Key: []string{"log_index", "op"},
		Columns: []juno.ColumnInfo{
			{Name: "log_index", Kind: juno.LogIndex, NotNull: true, Doc: "its entry"},
			{Name: "op", Kind: juno.Integer, NotNull: true},
			{Name: "amount", Kind: juno.Exact},
			{Name: "order", Kind: juno.Text},
			{Name: "late", Kind: juno.Boolean},
		},
	},
	{
		Name: "hold.holds", Doc: "a table of a contract", Key: []string{"key"},
		Columns: []juno.ColumnInfo{
			{Name: "key", Kind: juno.Text, NotNull: true},
			{Name: "rate", Kind: juno.Float},
			{Name: "seal", Kind: juno.Blob},
		},
	},
}}

// definition returns the schema as PostgreSQL makes it.
func definition(schema juno.Schema) string {
	var b strings.Builder
	b.WriteString("CREATE SCHEMA hold;\n")
	for _, t := range schema.Tables {
		fmt.Fprintf(&b, "CREATE TABLE %s (", t.Name)
		for _, c := range t.Columns {
			fmt.Fprintf(&b, "%s %s", texts.QuoteIdent(c.Name), typeName(TypeOf(c.Kind)))
			if c.NotNull {
				b.WriteString(" NOT NULL")
			}
			b.WriteString(", ")
		}
		if t.Key != nil {
			fmt.Fprintf(&b, "PRIMARY KEY (%s)", strings.Join(t.Key, ", "))
		} else {
			fmt.Fprintf(&b, "UNIQUE NULLS NOT DISTINCT (%s)", strings.Join(t.Unique, ", "))
		}
		fmt.Fprintf(&b, ");\nCOMMENT ON TABLE %s IS '%s';\n", t.Name, t.Doc)
		for _, c := range t.Columns {
			if c.Doc != "" {
				fmt.Fprintf(&b, "COMMENT ON COLUMN %s.%s IS '%s';\n", t.Name, c.Name, c.Doc)
			}
		}
	}
	return b.String()
}

// TestClients asks what clients ask, and compares names, types and rows with those of a PostgreSQL
// that has the same tables, keys and comments. Its answers are in testdata/clients. The
// answers of "query" are always PostgreSQL's, those of "juno" are ours, with the reason for the
// difference before it.
//
// accounts, transfers and holds with a $ before them are the oids of these tables. Rows are sorted,
// and oids of what users make are shown as "oid".
func TestClients(t *testing.T) {
	testenv.Slow(t)
	compareClients(t, nil)
}

// TestClientsWithPostgreSQL compares with the answers of a real server; -rewrite records them.
func TestClientsWithPostgreSQL(t *testing.T) {
	testenv.Long(t)
	real := pgreference.Start(t)
	if _, err := real.Query(definition(testSchema)); err != nil {
		t.Fatal(err)
	}
	compareClients(t, real)
}

// compareClients compares the catalog's answers with a server's, or with the recorded ones if nil.
func compareClients(t *testing.T, real *pgreference.Server) {
	c, err := New(testSchema, "PostgreSQL 15.0 (Juno)")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	d, oids := dialect.New(testSchema), map[string]string{}
	datadriven.Walk(t, "testdata/clients", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, test *datadriven.TestData) string {
			ours := ask(c, d, test.Input)
			if test.Cmd == "juno" {
				return ours
			}
			want := test.Expected
			if real != nil {
				want = askReal(real, oids, test.Input)
			}
			if ours != want {
				complain := t.Errorf
				if flag.Lookup("rewrite").Value.String() == "true" {
					complain = t.Logf // goes on
				}
				complain("%s: %s\ngot:\n%s\nPostgreSQL:\n%s", test.Pos, test.Input, ours, want)
			}
			return want
		})
	})
}

var testTables = []string{"accounts", "transfers", "holds"}

// ask returns the answer of the catalog.
func ask(c *Catalog, d *dialect.Dialect, text string) string {
	session := &Session{Database: "juno", User: "juno", Process: 7}
	for _, table := range testTables {
		if strings.Contains(text, "$"+table) {
			rows, err := c.Query(context.Background(), session,
				Query{Text: "SELECT oid FROM pg_class WHERE relname = '" + table + "'"})
			if err != nil {
				return err.Error()
			}
			row, _ := rows.Next()
			text = strings.ReplaceAll(text, "$"+table, strconv.FormatInt(row[0].Integer, 10))
		}
	}
	s, err := d.Read(text)
	if err != nil {
		return err.Error() + "\n"
	}
	rows, err := c.Query(context.Background(), session, Query{Text: s.Text, Types: s.Types})
	if err != nil {
		return err.Error() + "\n" + s.Text + "\n"
	}
	var names, types []string
	for _, column := range rows.Columns() {
		names = append(names, column.Name)
		types = append(types, typeName(column.Type))
	}
	var all [][]string
	for row, more := rows.Next(); more; row, more = rows.Next() {
		var cells []string
		for _, v := range row {
			switch v.Kind {
			case juno.Null:
				cells = append(cells, "NULL")
			case juno.Integer:
				cells = append(cells, strconv.FormatInt(v.Integer, 10))
			case juno.Float:
				cells = append(cells, strconv.FormatFloat(v.Float, 'g', -1, 64))
			default:
				cells = append(cells, v.Text)
			}
		}
		all = append(all, cells)
	}
	return show(names, types, all)
}

// askReal returns the answer of PostgreSQL.
func askReal(s *pgreference.Server, oids map[string]string, text string) string {
	for _, table := range testTables {
		if oids[table] == "" {
			out, err := s.Query("SELECT oid FROM pg_class WHERE relname = '" + table + "'")
			if err != nil {
				return err.Error()
			}
			oids[table] = strings.Fields(out)[1]
		}
		text = strings.ReplaceAll(text, "$"+table, oids[table])
	}
	text = strings.TrimRight(strings.TrimSpace(text), ";")
	const between = "--- rows ---\n"
	out, err := s.Query(text + " \\gdesc\n\\echo " + between + text + ";")
	if err != nil {
		return err.Error() + "\n"
	}
	described, out, _ := strings.Cut(out, between)
	var names, types []string
	columns, _ := csv.NewReader(strings.NewReader(described)).ReadAll()
	for _, c := range columns[1:] {
		names, types = append(names, c[0]), append(types, c[1])
	}
	all, err := csv.NewReader(strings.NewReader(out)).ReadAll()
	if err != nil {
		return err.Error() + "\n"
	}
	return show(names, types, all[min(1, len(all)):])
}

// show prints an answer. Domains of information_schema are shown as what they are made of.
func show(names, types []string, rows [][]string) string {
	var b strings.Builder
	for i := range names {
		typ := types[i]
		typ, _, _ = strings.Cut(typ, "(")
		switch strings.TrimPrefix(typ, "information_schema.") {
		case "sql_identifier":
			typ = "name"
		case "character_data", "yes_or_no":
			typ = "character varying"
		case "cardinal_number":
			typ = "integer"
		}
		fmt.Fprintf(&b, "%s %s; ", names[i], typ)
		for _, row := range rows {
			if n, err := strconv.Atoi(row[i]); typ == "oid" && err == nil && n >= firstOID {
				row[i] = "oid"
			}
		}
	}
	b.WriteString("\n")
	var lines []string
	for _, row := range rows {
		lines = append(lines, strings.ReplaceAll(strings.Join(row, " | "), "\n", "\\n"))
	}
	slices.Sort(lines)
	for _, line := range lines {
		b.WriteString(strings.TrimRight(line, " ") + "\n")
	}
	return b.String()
}
