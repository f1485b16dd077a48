//go:build linux

package postgres

import (
	"bytes"
	"context"
	"maps"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
)

// output runs a program against the database books, and returns what it prints.
func (s *server) output(t *testing.T, login, input string, program ...string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), clientTime)
	defer cancel()
	run := exec.CommandContext(ctx, program[0], program[1:]...)
	var stderr strings.Builder
	run.Env, run.Stdin, run.Stderr = s.environment("books", login), strings.NewReader(input),
		&stderr
	out, err := run.Output()
	if err != nil {
		t.Fatalf("%s on %s: %v\n%s", program, s.name, err, last(stderr.String(), 2000))
	}
	return string(out)
}

// rowsOf returns the sorted rows of each table of the database books, in their text form.
func rowsOf(t *testing.T, conn *pgx.Conn) map[string]string {
	t.Helper()
	read := func(text string) (lines []string) {
		result := conn.PgConn().ExecParams(t.Context(), text, nil, nil, nil, nil).Read()
		if result.Err != nil {
			t.Fatalf("%s: %v", text, result.Err)
		}
		for _, row := range result.Rows {
			for i := range row {
				if row[i] == nil {
					row[i] = []byte(`\N`)
				}
			}
			lines = append(lines, string(bytes.Join(row, []byte("|"))))
		}
		return slices.Sorted(slices.Values(lines))
	}
	tables := map[string]string{}
	for _, name := range read(`SELECT format('%I.%I', schemaname, tablename) FROM pg_tables
		WHERE schemaname NOT IN ('pg_catalog', 'information_schema')`) {
		columns := "*"
		if name == "public.nodes" { // which also says when each was last seen
			columns = "node, role"
		}
		tables[name] = strings.Join(read("SELECT "+columns+" FROM "+name), "\n")
	}
	return tables
}

// dumpAndRestore empties PostgreSQL's copy of the ledger, and fills it again from a dump of Juno.
func dumpAndRestore(t *testing.T, servers pair) {
	conn, source := servers.postgres.connect(t, "books"), servers.juno.connect(t, "books")
	defer conn.Close(context.Background())
	defer source.Close(context.Background())
	want, now := rowsOf(t, conn), rowsOf(t, source)
	for _, name := range []string{"public.log", "public.proofs"} { // each start adds an entry
		want[name] = now[name]
	}
	if want["public.transfers"] == "" {
		t.Fatal("there are no transfers to compare")
	}
	for _, c := range []struct{ flags, only string }{
		{"-t transfers -t hold.*", "public.transfers"},
		{"--column-inserts -t public.accounts", "public.accounts"},
		{"--inserts", ""},
		{"", ""},
	} {
		program := []string{postgresProgram(t, "pg_dump"), "--data-only"}
		program = append(program, strings.Fields(c.flags)...)
		dump := servers.juno.output(t, "auditor", "", program...)
		for name := range want {
			must(t, conn, "DELETE FROM "+name)
		}
		servers.postgres.output(t, "owner", dump, "psql", "-X", "-v", "ON_ERROR_STOP=1")
		for name, got := range rowsOf(t, conn) {
			expected := want[name]
			if c.only != "" && c.only != name {
				expected = ""
			}
			if a, b := differ(expected, got); got != expected {
				t.Errorf("pg_dump %s, table %s\nwant %s\n got %s", c.flags, name, a, b)
			}
		}
	}
	parallel := filepath.Join(t.TempDir(), "dump")
	servers.juno.output(t, "auditor", "", postgresProgram(t, "pg_dump"), "--data-only", "-j", "2",
		"-Fd", "-f", parallel)
	for name := range want {
		must(t, conn, "DELETE FROM "+name)
	}
	servers.postgres.output(t, "owner", "", postgresProgram(t, "pg_restore"), "-e", "-d",
		conn.Config().Database, parallel)
	if got := rowsOf(t, conn); !maps.Equal(got, want) {
		t.Error("pg_dump -j 2 has written other rows")
	}
	whole := servers.juno.output(t, "auditor", "", postgresProgram(t, "pg_dump"))
	if !strings.Contains(whole, "CREATE TABLE public.accounts") ||
		regexp.MustCompile(`(?m)^(CREATE (FUNCTION|EXTENSION)|REVOKE)`).MatchString(whole) {
		t.Errorf("pg_dump should write the tables and nothing else:\n%.2000s", whole)
	}
}

// inspectWithDjango compares the models that Django makes of the two servers.
func inspectWithDjango(t *testing.T, servers pair) {
	program := []string{python, "-B", "check_inspectdb.py"}
	want := servers.postgres.output(t, "auditor", "", program...)
	if !strings.Contains(want, "class Transfers(") || strings.Contains(want, "Unable to inspect") {
		t.Fatalf("the check itself fails: %s", want)
	}
	if got := servers.juno.output(t, "auditor", "", program...); got != want {
		a, b := differ(want, got)
		t.Errorf("PostgreSQL %s\nJuno       %s", a, b)
	}
}
