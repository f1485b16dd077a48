//go:build linux

package postgres

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"juno/internal/test/testenv"
)

// scenario is something that every program does with alice's 100 USD.
type scenario struct {
	name  string
	title string // for the page
	// What PostgreSQL makes of it, in every library: the balances of alice, bob and carol, and the
	// SQLSTATEs of the errors that reach the application. It shows that a program does its job.
	balances, states string
}

var scenarios = []scenario{
	{"commit", "two payments", "70 10 20", ""},
	{"rollback", "rollback", "100 0 0", ""},
	{"exception", "exception in the block", "100 0 0", ""},
	{"retry", "second payment refused, then retried", "0 60 40", "23514 23514"},
	{"autocommit", "refusal in autocommit", "90 10 0", "23514"},
	{"savepoint", "refusal in a nested block", "85 10 5", ""},
	{"own writes", "reading its own writes", "90 10 0", ""},
	{"bulk", "bulk insert", "50 50 0", ""},
	{"bulk refusal", "bulk insert, one row refused", "100 0 0", "23514"},
	{"bulk autocommit", "the same in autocommit", "100 0 0", "23514"},
	{"duplicate", "duplicate reference", "90 10 0", "23505 23505"},
	{"on conflict", "`ON CONFLICT DO NOTHING`", "70 10 20", ""},
	{"get or create", "get or create", "90 10 0", ""},
	{"generated key", "generated key", "90 10 0", ""},
	{"key refusal", "the same, refused", "100 0 0", "23514"},
	{"key second", "the same, second payment refused", "100 0 0", "23514"},
	{"key rollback", "the same, exception in the block", "100 0 0", ""},
	{"returning all", "`RETURNING *`", "90 10 0", ""},
	{"log_index key", "`log_index` as key", "70 10 20", ""},
	{"postings", "balanced and unbalanced `postings`", "70 10 20", "23514"},
	{"serializable", "`SERIALIZABLE` conflict", "90 10 0", "40001"},
	{"lost connection", "connection lost before `COMMIT`", "100 0 0", ""}, // the last
}

// printedResults are what every program prints for the scenarios that read something.
var printedResults = map[string]string{
	"own writes": "[90,1]", "get or create": "[true,false]", "generated key": "10",
	"returning all": `["bob",10]`, "log_index key": "20",
}

const (
	namesColumns = "the library names the columns that it wants back"
	returnsNone  = "`to_sql` returns no rows"
)

var (
	lacksAll  = map[string]string{"returning all": namesColumns}
	lacksKeys = map[string]string{
		"get or create": returnsNone, "generated key": returnsNone, "returning all": returnsNone,
		"log_index key": returnsNone, "key refusal": returnsNone, "key second": returnsNone,
		"key rollback": returnsNone,
	}
)

func pythonProgram(name string, args ...string) []string {
	return append([]string{python, "-B", "programs/" + name}, args...)
}

var libraries = []client{
	{name: "Django", program: pythonProgram("with_django.py"), lacks: lacksAll},
	{name: "SQLAlchemy ORM", program: pythonProgram("with_sqlalchemy_orm.py"), lacks: lacksAll},
	{name: "SQLAlchemy Core", program: pythonProgram("with_sqlalchemy_core.py"), lacks: lacksAll},
	{name: "pandas", program: pythonProgram("with_pandas.py"), lacks: lacksKeys},
	{name: "pandas multi", program: pythonProgram("with_pandas.py", "multi"), lacks: lacksKeys},
	{name: "knex", program: []string{"node", "programs/with_knex.js"}},
	{name: "Drizzle", program: []string{"node", "programs/with_drizzle.js"}, lacks: lacksAll},
	{name: "JDBC", program: []string{"programs/WithJDBC"}, java: true},
}

// outcome is what a program printed for a scenario, and the balances after it.
type outcome struct{ printed, balances, messages string }

// fits reports whether an outcome is an expected one, whose messages are a part of the real ones.
func (o outcome) fits(expected outcome) bool {
	return o.printed == expected.printed && o.balances == expected.balances &&
		strings.Contains(o.messages, expected.messages)
}

// TestClientsTransactions runs the same programs against PostgreSQL and Juno.
func TestClientsTransactions(t *testing.T) {
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
	juno, postgres := testenv.Juno(t), startPostgres(t)
	ledger := makeShop(t, juno)
	marks := make([]map[string]string, len(libraries))
	t.Run("library", func(t *testing.T) {
		for i, c := range libraries {
			t.Run(c.name, func(t *testing.T) {
				t.Parallel()
				if c.java {
					c.compile(t)
				}
				want := c.outcomes(t, postgres, createShop(t, postgres, i))
				checkBaseline(t, want)
				marks[i] = make(map[string]string)
				for name, got := range c.outcomes(t, startShop(t, juno, ledger), "shop") {
					expected, mark := expectOutcome(c.name, name, want[name])
					if marks[i][name] = mark; !got.fits(expected) {
						t.Errorf("%s\nPostgreSQL %v\nexpected   %v\nJuno       %v", name,
							want[name], expected, got)
					}
				}
			})
		}
	})
	skipped := slices.ContainsFunc(marks, func(m map[string]string) bool { return m == nil })
	if !skipped && !t.Failed() {
		comparePage(t, "Transactions", transactionsTable(marks))
	}
}

// createShop creates a database with the tables of testdata/shop.sql, and returns its name.
func createShop(t *testing.T, postgres *server, number int) string {
	t.Helper()
	schema, err := os.ReadFile("testdata/shop.sql")
	if err != nil {
		t.Fatal(err)
	}
	name := fmt.Sprintf("shop%d", number)
	conn := postgres.connect(t, "postgres")
	defer conn.Close(context.Background())
	must(t, conn, "CREATE DATABASE "+name+" TEMPLATE template0")
	shop := postgres.connect(t, name)
	defer shop.Close(context.Background())
	must(t, shop, string(schema))
	return name
}

// makeShop returns the directory of a ledger with the rows of testdata/shop.sql. Alice owns all
// accounts, so that she can take her money back.
func makeShop(t *testing.T, program string) string {
	t.Helper()
	dir, _ := makeLedger(t, program, [][2]string{
		{"bank", "CreateCurrency USD 2"},
		{"alice", "CreateAccount alice"},
		{"alice", "CreateAccount bob"},
		{"alice", "CreateAccount carol"},
		{"bank", "AdjustAccount alice 100 USD"},
	}, -1)
	return dir
}

// startShop serves a copy of a ledger.
func startShop(t *testing.T, program, ledger string, flags ...string) *server {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "shop")
	if err := os.CopyFS(dir, os.DirFS(ledger)); err != nil {
		t.Fatal(err)
	}
	return startJuno(t, program, dir, append(flags, "--sign-as", "alice")...)
}

// outcomes runs the scenarios of a program. Another connection reads the balances after each, and
// pays everything back.
func (c *client) outcomes(t *testing.T, s *server, database string) map[string]outcome {
	t.Helper()
	p, conn := startProgram(t, c, s, database), s.connect(t, database)
	defer conn.Close(context.Background())
	outcomes := make(map[string]outcome)
	for _, scenario := range scenarios {
		if c.lacks[scenario.name] != "" {
			continue
		}
		printed, messages := p.run(t, scenario.name)
		outcomes[scenario.name] = outcome{printed, readBalances(t, conn), messages}
		must(t, conn, `INSERT INTO transfers (source, target, amount, currency)
			SELECT name, 'alice', balance, currency FROM accounts
			WHERE name IN ('bob', 'carol') AND balance > 0`)
	}
	return outcomes
}

func readBalances(t *testing.T, conn *pgx.Conn) string {
	t.Helper()
	var all []string
	for _, name := range []string{"alice", "bob", "carol"} {
		var balance float64
		err := conn.QueryRow(t.Context(), `SELECT coalesce(sum(balance), 0) FROM accounts
			WHERE name = $1 AND currency = 'USD'`, name).Scan(&balance)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, fmt.Sprint(balance))
	}
	return strings.Join(all, " ")
}

// sqlState matches an SQLSTATE, except those that a driver makes up for a lost connection.
var sqlState = regexp.MustCompile(`\b(0A|[2-5]\d)[0-9A-Z]{3}\b`)

// checkBaseline checks the outcomes on PostgreSQL.
func checkBaseline(t *testing.T, outcomes map[string]outcome) {
	t.Helper()
	for _, s := range scenarios {
		o, ran := outcomes[s.name]
		states := strings.Join(sqlState.FindAllString(o.printed, -1), " ")
		if ran && (o.balances != s.balances || states != s.states) {
			t.Errorf("%s on PostgreSQL: %v, want balances %s and errors %q", s.name, o, s.balances,
				s.states)
		}
		if want := printedResults[s.name]; ran && want != "" && o.printed != want {
			t.Errorf("%s on PostgreSQL: %s, want %s", s.name, o.printed, want)
		}
	}
}

// transactionsTable returns the table of scenarios and libraries.
func transactionsTable(marks []map[string]string) string {
	var text strings.Builder
	text.WriteString("| scenario")
	for _, c := range libraries {
		text.WriteString(" | " + c.name)
	}
	text.WriteString(" |\n|---" + strings.Repeat("|:-:", len(libraries)) + "|\n")
	var lacks []string
	for _, s := range scenarios {
		text.WriteString("| " + s.title)
		for i, c := range libraries {
			cell := "✓"
			if reason := c.lacks[s.name]; reason != "" {
				if !slices.Contains(lacks, reason) {
					lacks = append(lacks, reason)
				}
				cell = fmt.Sprintf("– %d", slices.Index(lacks, reason)+1)
			} else if mark := marks[i][s.name]; mark != "" {
				cell = mark
			}
			text.WriteString(" | " + cell)
		}
		text.WriteString(" |\n")
	}
	text.WriteString("\n")
	for i, d := range deviations {
		fmt.Fprintf(&text, "- %s: %s.\n", letter(i), d.reason)
	}
	for i, reason := range lacks {
		fmt.Fprintf(&text, "- %d: %s.\n", i+1, reason)
	}
	return text.String()
}
