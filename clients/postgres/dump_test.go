//go:build linux

package postgres

import (
	"context"
	"os/exec"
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

// rowsOf returns the sorted rows of each table of a PostgreSQL database.
func rowsOf(t *testing.T, conn *pgx.Conn) map[string]string {
	t.Helper()
	found, _ := conn.Query(t.Context(), `SELECT format('%I.%I', schemaname, tablename)
		FROM pg_tables WHERE schemaname NOT IN ('pg_catalog', 'information_schema')`)
	names, err := pgx.CollectRows(found, pgx.RowTo[string])
	if err != nil {
		t.Fatal(err)
	}
	tables := map[string]string{}
	for _, name := range names {
		var rows string
		text := `SELECT coalesce(string_agg(r::text, E'\n' ORDER BY r::text), '') FROM ` + name +
			" r"
		if err := conn.QueryRow(t.Context(), text).Scan(&rows); err != nil {
			t.Fatal(err)
		}
		tables[name] = rows
	}
	return tables
}

// dumpAndRestore empties PostgreSQL's copy of the ledger, and fills it again from a dump of Juno.
// The last dump is whole, so that the copy ends as it began.
func dumpAndRestore(t *testing.T, servers pair) {
	conn := servers.postgres.connect(t, "books")
	defer conn.Close(context.Background())
	want := rowsOf(t, conn)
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
