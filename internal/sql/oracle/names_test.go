package oracle

import (
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/embedded"
	"juno/internal/sql/expand"
	"juno/internal/sql/schema"
	"juno/internal/test/testenv"
)

// collidingBooks has few rows, because the generated statements nest their subqueries.
var collidingBooks = []string{
	"CreateCurrency USD 2", `Open "cash" kind asset floor none tag "region" "north"`,
	`Open "shop" kind income`, `Open "tax" kind liability ceiling 900 USD`,
	`Post id "p1" ref "1001" date 2025-03-03 memo "roof" tag "project" "roof" ` +
		`debit "cash" 10 USD, credit "shop" 10 USD`,
	`Group { Post id "p2" ref "1002" date 2025-03-04 debit "cash" 20 USD, credit "shop" 20 USD; ` +
		`Post date 2025-03-03 memo "vat" debit "cash" 4 USD, credit "tax" 4 USD }`,
	`Post ref "hold" pending debit "shop" 25 USD, credit "cash" 25 USD`,
	`Post ref "hold2" pending debit "tax" 1 USD, credit "shop" 1 USD`,
	`Post ref "1003" debit "cash" 3 USD, credit "shop" 3 USD`, `Reverse "1003"`,
}

// grownTables are the tables that have gained columns, with rows in collidingBooks.
var grownTables = []string{
	"accounts", "accounts", "transfers", "transfers", "postings", "journal", "journal_tags",
	"entry_references", "accounts_history",
}

// TestCollidingNames generates statements whose own names are those of the ledger's columns, and
// runs them on PostgreSQL with plain tables. Juno must return the same rows, or warn about a newer
// column. Qualifying each name by its nearest table must change no result in either dialect, unless
// the unqualified statement warns, and must end the warnings.
func TestCollidingNames(t *testing.T) {
	testenv.Long(t)
	c := newCollisionTest(t)
	for seed := *firstSeed; seed < *firstSeed+uint64(*queries/3) && c.different < 20; seed++ {
		g := collider{
			Rand:   rand.New(rand.NewPCG(seed, 0)),
			ledger: c.tables, files: c.files, values: c.values,
		}
		c.seed = seed
		c.check(g.statement())
	}
	n := *queries / 3
	t.Logf("%d statements: %d with PostgreSQL's rows, %d with a warning, %d different",
		n, c.same, c.warned, c.different)
	if 2*c.same < n || 100*c.warned < n {
		t.Errorf("want half with PostgreSQL's rows, and a hundredth with a warning")
	}
}

// collisionTest has a ledger and some CSV files, and a PostgreSQL with copies of both.
type collisionTest struct {
	*testing.T
	ledger        *embedded.Ledger
	theirs        *pgconn.PgConn
	tables, files []table
	values        map[string][]string // by the name and type of their column

	seed                    uint64
	same, warned, different int
}

// The schema "shown" of PostgreSQL has the columns that * shows, and "whole" the hidden ones too.
func newCollisionTest(t *testing.T) *collisionTest {
	c := &collisionTest{
		T: t, ledger: openWith(t, collidingBooks), theirs: Start(t).conn,
		values: map[string][]string{},
	}
	c.exec("SET jit = off; CREATE SCHEMA shown; CREATE SCHEMA whole")
	for _, name := range grownTables {
		c.tables = append(c.tables, c.copyTable(name))
	}
	r := rand.New(rand.NewPCG(0, 0))
	for i := range 40 {
		c.files = append(c.files, c.writeFile(r, fmt.Sprintf("file%d", i)))
	}
	c.exec("ANALYZE")
	return c
}

func (c *collisionTest) exec(text string) {
	if o := ask(c.T, c.theirs, text); o.code != "" {
		c.Fatalf("%s: %s", text, o.message)
	}
}

// create makes a table in PostgreSQL.
func (c *collisionTest) create(name string, fields []field, rows [][]string) {
	var columns []string
	for _, f := range fields {
		columns = append(columns, f.name+" "+f.typ)
	}
	c.exec("DROP TABLE IF EXISTS " + name + "; CREATE TABLE " + name +
		" (" + strings.Join(columns, ", ") + ")")
	for _, row := range rows {
		text := "('" + strings.Join(row, "', '") + "')"
		c.exec("INSERT INTO " + name + " VALUES " + strings.ReplaceAll(text, "'"+Null+"'", "NULL"))
	}
}

// copyTable copies a table of the ledger to both schemas, and returns the columns to generate with.
func (c *collisionTest) copyTable(name string) table {
	var all []field
	for _, column := range schema.Ledger(name).Columns {
		if column.Name != schema.AsOfColumn {
			all = append(all, field{column.Name, column.Type.Name(), column.Hidden})
		}
	}
	shown := slices.DeleteFunc(slices.Clone(all), func(f field) bool { return f.hidden })
	for _, part := range []struct {
		schema string
		fields []field
	}{{"shown", shown}, {"whole", all}} {
		var names []string
		for _, f := range part.fields {
			names = append(names, f.name)
		}
		o, _ := c.askJuno("SELECT "+strings.Join(names, ", ")+" FROM "+name, juno.DialectPostgres)
		if len(o.rows) == 0 {
			c.Fatalf("%s has no rows: %s", name, o.message)
		}
		c.create(part.schema+"."+name, part.fields, o.rows)
		for _, row := range o.rows {
			for i, f := range part.fields {
				if key := f.name + " " + f.typ; row[i] != Null {
					c.values[key] = append(c.values[key], row[i])
				}
			}
		}
	}
	return table{name, slices.DeleteFunc(all, func(f field) bool {
		return strangeValues[f.typ] == ""
	})}
}

// writeFile writes a CSV file with some columns of a table of the ledger, and copies it.
func (c *collisionTest) writeFile(r *rand.Rand, name string) table {
	var fields []field
	like := choose(r, c.tables)
	for len(fields) < 2 || len(fields) < 3 && r.IntN(3) > 0 {
		// read_csv keeps a column of integers as text, because it may hold identifiers.
		if f := choose(r, like.fields); !has(fields, f.name) && f.typ != "int8" {
			fields = append(fields, field{name: f.name, typ: f.typ})
		}
	}
	rows := make([][]string, 5)
	for _, f := range fields {
		// The strange value makes read_csv infer the type of the column.
		rows[0], rows[1] = append(rows[0], f.name), append(rows[1], strangeValues[f.typ])
		for i := 2; i < len(rows); i++ {
			rows[i] = append(rows[i],
				choose(r, append(c.values[f.name+" "+f.typ], strangeValues[f.typ])))
		}
	}
	path := filepath.Join(c.TempDir(), name+".csv")
	var text strings.Builder
	check(c.T, csv.NewWriter(&text).WriteAll(rows))
	check(c.T, os.WriteFile(path, []byte(text.String()), 0o600))
	c.create("public."+name, fields, rows[1:])
	return table{"read_csv('" + path + "')", fields}
}

var fileCall = regexp.MustCompile(`read_csv\('[^']*(file\d+)\.csv'\)`)

// askJuno also reports whether the statement warns about a newer column.
func (c *collisionTest) askJuno(text, dialect string) (o outcome, warned bool) {
	s, err := expand.Scope{Dialect: dialect}.Expand(c.Context(), text)
	if err != nil {
		return outcome{code: "error", message: err.Error()}, false
	}
	o, warnings := cellsAndWarnings(c.T, c.ledger, juno.Query{Text: s.Text, Dialect: dialect})
	return o, strings.Contains(strings.Join(warnings, "\n"), "newer column")
}

func (c *collisionTest) askPostgres(text string, implicit bool) outcome {
	path := "whole"
	if implicit {
		path = "shown"
	}
	o := ask(c.T, c.theirs,
		"SET search_path = "+path+", public; "+fileCall.ReplaceAllString(text, "$1"))
	return outcome{rows: o.rows, code: o.code, message: o.message}
}

func (c *collisionTest) check(s collision) {
	text := s.unqualified()
	got, warned := c.askJuno(text, juno.DialectPostgres)
	want := c.askPostgres(text, s.implicit)
	switch {
	case warned:
		c.warned++
	case got.code != "" && want.code != "":
	case want.code == "42702" && !s.implicit && mayBeHidden(text, want.message):
	case want.code == "42883" && c.acceptsQualified(s, got):
	case same(got, want, false):
		c.same++
	default:
		c.differs("from PostgreSQL", text, got, want)
	}
	for _, dialect := range []string{juno.DialectPostgres, juno.DialectJuno} {
		got, warned = c.askJuno(text, dialect)
		want, stillWarned := c.askJuno(s.qualified(), dialect)
		switch {
		case stillWarned && !s.implicit && !s.bare:
			c.differs("by a warning", s.qualified(), want, outcome{})
		case warned, stillWarned, got.code != "", want.code != "":
		case !same(got, want, false):
			c.differs("from its qualified form in the dialect "+dialect, text, got, want)
		}
	}
}

// acceptsQualified reports whether the qualified form has the same rows. Then it is not because of
// a name that Juno accepts what PostgreSQL refuses: it compares a text column with an integer.
func (c *collisionTest) acceptsQualified(s collision, got outcome) bool {
	qualified, _ := c.askJuno(s.qualified(), juno.DialectPostgres)
	return same(got, qualified, false)
}

// mayBeHidden reports whether PostgreSQL's message about an ambiguous name quotes a hidden column.
// In Juno such a column yields to a visible one, which a plain table cannot imitate. It may do so
// without a warning if it is as old as its table, or if both columns describe the journal entry.
func mayBeHidden(statement, message string) bool {
	switch strings.Split(message, `"`)[1] {
	case "account_key":
		return true
	case "tags":
		return strings.Contains(statement, "journal ")
	case "date":
		return strings.Contains(statement, "entry_references")
	}
	return false
}

func (c *collisionTest) differs(how, text string, got, want outcome) {
	c.different++
	c.Errorf("seed %d differs %s: %s\n got %s\nwant %s", c.seed, how,
		fileCall.ReplaceAllString(text, "$1"), got.from(want), want.from(got))
}
