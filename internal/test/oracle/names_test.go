package oracle

import (
	"encoding/csv"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/node"
	"juno/internal/sql/schema"
	"juno/internal/test/testenv"
	"juno/shell/expand"
)

var collisions = flag.Int("collisions", 1000, "how many statements TestCollidingNames compares")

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
// runs them on PostgreSQL with plain tables. In both dialects Juno must return the same rows or an
// error, whatever it warns of. Qualifying each name by its nearest table must change no rows.
func TestCollidingNames(t *testing.T) {
	testenv.Long(t)
	c, n := newCollisionTest(t), *collisions
	tallies := []*tally{
		{dialect: juno.DialectPostgres, refusals: map[string]int{}},
		{dialect: juno.DialectJuno, refusals: map[string]int{}},
	}
	for seed := *firstSeed; seed < *firstSeed+uint64(n) && c.different < 20; seed++ {
		g := collider{
			Rand:   rand.New(rand.NewPCG(seed, 0)),
			ledger: c.tables, files: c.files, values: c.values,
		}
		c.seed = seed
		s := g.statement()
		want := c.askPostgres(s.unqualified(), s.implicit)
		for _, counts := range tallies {
			c.check(s, want, counts)
		}
	}
	for _, counts := range tallies {
		counts.report(t, n)
	}
}

// tally counts the outcomes of the generated statements in one dialect.
type tally struct {
	dialect          string
	same, bothRefuse int
	extended         int            // statements that only Juno accepts; see isExtension
	refusals         map[string]int // of statements that only PostgreSQL accepts, by their messages
}

// report logs the counts, and fails if too few of n statements have had their rows compared.
func (counts *tally) report(t *testing.T, n int) {
	refused := 0
	for _, cause := range slices.Sorted(maps.Keys(counts.refusals)) {
		refused += counts.refusals[cause]
		t.Logf("%s: %d refused by Juno alone: %s", counts.dialect, counts.refusals[cause], cause)
	}
	t.Logf("%s: of %d statements, %d have PostgreSQL's rows, %d are refused by both, %d by Juno "+
		"alone, and %d by PostgreSQL alone", counts.dialect, n, counts.same, counts.bothRefuse,
		refused, counts.extended)
	if 2*counts.same < n || 20*refused > n {
		t.Errorf("want half with PostgreSQL's rows, and at most a twentieth refused by Juno alone")
	}
}

// collisionTest has a ledger and some CSV files, and a PostgreSQL with copies of both.
type collisionTest struct {
	*testing.T
	ledger        *node.Ledger
	theirs        *pgconn.PgConn
	tables, files []table
	values        map[string][]string // by the name and type of their column

	seed      uint64
	different int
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
		o := c.askJuno("SELECT "+strings.Join(names, ", ")+" FROM "+name, juno.DialectPostgres)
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

func (c *collisionTest) askJuno(text, dialect string) outcome {
	s, err := expand.Scope{Dialect: dialect}.Expand(c.Context(), text)
	if err != nil {
		return outcome{code: "error", message: err.Error()}
	}
	o, _ := cellsAndWarnings(c.T, c.ledger, juno.Query{Text: s.Text, Dialect: dialect})
	return o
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

// check compares a statement in one dialect with want, which is PostgreSQL's outcome.
func (c *collisionTest) check(s collision, want outcome, counts *tally) {
	text, in := s.unqualified(), " in the dialect "+counts.dialect
	got := c.askJuno(text, counts.dialect)
	qualified := got
	if got.code == "" && s.qualified() != text {
		qualified = c.askJuno(s.qualified(), counts.dialect)
	}
	switch {
	case got.code != "" && want.code != "":
		counts.bothRefuse++
	case got.code != "":
		counts.refusals[got.message]++
	case qualified.code == "" && !same(got, qualified, false):
		c.differs("from its qualified form"+in, text, got, qualified)
	case qualified.code == "" && isExtension(want, counts.dialect):
		counts.extended++
	case same(got, want, false):
		counts.same++
	default:
		c.differs("from PostgreSQL"+in, text, got, want)
	}
}

// isExtension reports whether PostgreSQL refuses a statement for a reason that does not hold in a
// dialect. Both dialects compare a text with an integer. As in SQLite, a USING or NATURAL JOIN of
// Juno's dialect also joins other types, and takes the first of a subquery's columns of one name.
func isExtension(refusal outcome, dialect string) bool {
	return refusal.code == "42883" || dialect == juno.DialectJuno &&
		(refusal.code == "42804" || strings.HasPrefix(refusal.message, "common column name"))
}

func (c *collisionTest) differs(how, text string, got, want outcome) {
	c.different++
	c.Errorf("seed %d differs %s: %s\n got %s\nwant %s", c.seed, how,
		fileCall.ReplaceAllString(text, "$1"), got.from(want), want.from(got))
}
