//go:build linux

package backend

import (
	"bytes"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/pgserver"
	"juno/internal/test/testenv"
	"juno/shell"
)

var (
	psqlSeed    = flag.Uint64("psql-seed", 1, "the seed of the scripts that psql runs too")
	psqlScripts = flag.Int("psql-scripts", 400, "the number of those scripts")
)

// TestScriptsAgainstPsql runs generated scripts in psql on PostgreSQL, and in the shell. Both must
// leave the same rows, or else the shell must fail and write nothing.
func TestScriptsAgainstPsql(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "psql", filepath.Join(pgserver.Programs, "initdb"))
	reference, books := startPsql(t), newQuotedBooks(t)
	g := scriptGenerator{rand.New(rand.NewPCG(*psqlSeed, 0))}
	valid, refused, paid := 0, 0, 0
	for range *psqlScripts {
		s := g.script()
		want, isValid := reference.run(s)
		got, accepted, output := books.runScript(s)
		// The shell keeps the evident meaning of two forms on which psql fails: psql takes the
		// value of :name for an unknown column, and 200--5 for the beginning of a comment.
		if !isValid && accepted {
			meant := s
			meant.file = strings.NewReplacer(":name", ":'name'", "-:b", "- :b").Replace(s.file)
			want, isValid = reference.run(meant)
		}
		if !slices.Equal(got, want) && (accepted || len(got) > 0) {
			t.Errorf("%+v\nthe shell left %q, and psql %q (success: %t)\n%s", s, got, want,
				isValid, output)
		}
		if isValid {
			valid++
		}
		if isValid && !accepted {
			refused++
		}
		paid += min(len(got), 1)
	}
	t.Logf("psql ran %d scripts; the shell refused %d, and paid in %d", valid, refused, paid)
	if refused > valid/5 || paid < valid/2 {
		t.Error("too few scripts were compared")
	}
}

// comparedScript is a file with variables from the command line, or else the texts of several -c.
// psql replaces no variable in the latter.
type comparedScript struct {
	dialect   string
	file      string
	variables []string
	commands  []string
}

type scriptGenerator struct{ *rand.Rand }

func (g scriptGenerator) of(choices ...string) string { return choices[g.IntN(len(choices))] }

// rarely returns one of the odd choices in one of twelve cases, and otherwise the usual one.
func (g scriptGenerator) rarely(usual string, odd ...string) string {
	if g.IntN(12) > 0 {
		return usual
	}
	return g.of(odd...)
}

func (g scriptGenerator) script() comparedScript {
	s := comparedScript{dialect: g.of(juno.DialectJuno, juno.DialectPostgres)}
	if g.IntN(4) == 0 {
		for range 1 + g.IntN(2) {
			s.commands = append(s.commands, g.command())
		}
		return s
	}
	for _, name := range []string{"a", "b"} {
		switch number := g.of("9", "100", "20", "2.50", "10.25", "1", "30"); g.IntN(4) {
		case 0:
			// Unlike psql's -v, --arg keeps the spelling of 010 and +7 in a text.
			s.variables = append(s.variables, name+"="+g.rarely(number, "-5"))
		case 1:
			s.file += fmt.Sprintf("SELECT %s AS %s \\gset\n",
				g.rarely(g.of("9", "100", "20.25", "'30'"), "NULL", "-5", "'009'", "'1 + 1'"), name)
		default:
			s.file += fmt.Sprintf("\\set %s %s\n", name, g.rarely(number, "-5", "1e2", "1E-1",
				"010", ".5", "+7", "NULL", "'1 + 1'", "10-5", "`echo 5`", "1 0", "'9'", "", "5;",
				"'''8'''"))
		}
	}
	s.file += `\set name ` + g.rarely(g.of("alice", "inv-17", "'Rent for March'", "42", "1.10"),
		"0042", "1e3", "2026-03-31", "2026-03", "NULL", "current_user", "'''x'''", `"x"`, "a'b c'",
		`'a\tb'`, "x:a", "'x':a", ":'a'", "'x'' || ''y'", "upper('x')", "label", "`echo x`",
		`x \set a 3`, "'it''s'") + "\n"
	s.file += `\set on ` + g.rarely(g.of("true", "false", "TRUE"), "NULL", "'1 = 1'", "on") + "\n"
	s.file += g.rarely("", "", "\\unset b\n", "\\set b :a\n", "\\if false\n\\set a 1\n\\endif\n")
	s.file += "BEGIN;\n"
	for range 1 + g.IntN(2) {
		s.file += g.payment() + ";\n"
	}
	s.file += "COMMIT;\n"
	return s
}

const insertPayment = "INSERT INTO transfers (source, target, currency, amount, memo) "

func (g scriptGenerator) payment() string {
	amount := g.of(":a", "least(:a, :b)", "greatest(:a, :b)", ":a + :b", ":a * 2",
		"200 - :b", "200-:b", "coalesce(:a, :b)", "abs(:a)",
		"CASE WHEN :a < :b THEN 1 ELSE 2 END",
		"(SELECT max(x) FROM (SELECT :a AS x UNION SELECT :b) v)")
	memo := g.of(":'name'", "'x' || :name", ":'name' || ':a'", "'n' || :a", "CAST(:name AS text)",
		"concat('n', :b)", ":name")
	if g.IntN(2) == 0 {
		// Only VALUES has casts, because PostgreSQL refuses an invalid one even if no row needs it.
		amount = g.of(amount, amount, amount, ":'a'::numeric", "least(:'a', :'b')::numeric")
		return insertPayment + "VALUES ('cash', 'shop', 'USD', " + amount + ", " + memo + ")"
	}
	return insertPayment + "SELECT 'cash', 'shop', 'USD', " + amount + ", " + memo +
		" FROM (SELECT 'y' AS label, 20.0 AS n) one WHERE " +
		g.of(":a <= :b", ":a > :b", ":a <> :b", ":on", "NOT :on", ":a BETWEEN 5 AND :b", "n >= :a",
			"n IN (:a, :b)", ":a IN (:b, 9)", ":'a' < :'b'", ":a IS NOT NULL",
			`:"name" = 'y'`)
}

// command returns the text of a -c. The account other has no money.
func (g scriptGenerator) command() string {
	var statements []string
	for range 1 + g.IntN(4) {
		pay := insertPayment + "VALUES ('%s', 'shop', 'USD', " + fmt.Sprint(1+g.IntN(99)) + ", 'c')"
		paid, refused := fmt.Sprintf(pay, "cash"), fmt.Sprintf(pay, "other")
		statements = append(statements, g.of(paid, paid, paid,
			g.of("SELECT 1", "COMMIT", "ROLLBACK", "BEGIN; "+paid+"; "+g.of("COMMIT", "ROLLBACK")),
			g.of(paid, refused, "SELECT nonsense", "SAVEPOINT s")))
	}
	return strings.Join(statements, g.of("; ", ";\n"))
}

// leftRows begins the query for the payments of a script, in a form that both systems print alike.
const leftRows = "SELECT CAST(amount * 100 AS integer) || ' ' || coalesce(memo, '') FROM transfers "

// runScript returns the rows that a script leaves in the ledger, and whether it succeeded.
func (b quotedBooks) runScript(s comparedScript) (rows []string, ok bool, output string) {
	before := b.count("SELECT max(log_index) FROM log WHERE ? = ''", "")
	var errs bytes.Buffer
	code := shell.Run(b.t.Context(), shell.Options{
		Ledger: b.ledger, Dialect: s.dialect, Args: s.variables, Commands: s.commands,
		Stdin: strings.NewReader(s.file), Stdout: new(bytes.Buffer), Stderr: &errs,
	})
	left, err := b.ledger.Query(b.t.Context(),
		juno.Query{Text: fmt.Sprint(leftRows, "WHERE log_index > ", before)})
	mustSucceed(b.t, err)
	defer left.Close()
	for row, more := left.Next(); more; row, more = left.Next() {
		rows = append(rows, strings.Clone(row[0].Text))
	}
	mustSucceed(b.t, left.Err())
	slices.Sort(rows)
	return rows, code == shell.ExitFine, errs.String()
}

// psqlServer is PostgreSQL with a table that refuses what the ledger refuses.
type psqlServer struct {
	t   *testing.T
	url string
}

func startPsql(t *testing.T) psqlServer {
	dir, err := os.MkdirTemp("", "juno-psql") // the server's user cannot enter t.TempDir
	mustSucceed(t, err)
	t.Cleanup(func() { mustSucceed(t, os.RemoveAll(dir)) })
	server, err := pgserver.Start(dir)
	mustSucceed(t, err)
	t.Cleanup(func() { mustSucceed(t, server.Stop()) })
	p := psqlServer{t, server.URL("postgres")}
	_, err = p.psql("", "-c", "CREATE TABLE transfers (source text CHECK (source = 'cash'), "+
		"target text, currency text, amount numeric NOT NULL CHECK (amount > 0), memo text)")
	mustSucceed(t, err)
	return p
}

func (p psqlServer) psql(stdin string, args ...string) ([]byte, error) {
	cmd := exec.CommandContext(p.t.Context(), filepath.Join(pgserver.Programs, "psql"),
		append([]string{p.url, "-XAtq", "-v", "ON_ERROR_STOP=1"}, args...)...)
	cmd.Stdin = strings.NewReader(stdin)
	return cmd.Output()
}

// run returns the rows that a script leaves in the empty table, and whether it succeeded.
func (p psqlServer) run(s comparedScript) (rows []string, ok bool) {
	var args []string
	for _, v := range s.variables {
		args = append(args, "-v", v)
	}
	for _, c := range s.commands {
		args = append(args, "-c", c)
	}
	_, failed := p.psql(s.file, args...)
	out, err := p.psql("", "-c", leftRows, "-c", "DELETE FROM transfers")
	mustSucceed(p.t, err)
	for line := range strings.Lines(string(out)) {
		rows = append(rows, strings.TrimSuffix(line, "\n"))
	}
	slices.Sort(rows)
	return rows, failed == nil
}
