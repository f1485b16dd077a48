package postgres

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"juno/internal/test/pgreference"
	"juno/internal/test/testenv"
)

var recordedCall = regexp.MustCompile(`\bcall\(([^()]*)\)`)

// effectsOf runs a statement of testdata/effects.txt. It returns the arguments of the calls in the
// order in which they ran, or the SQLSTATE of a statement that fails.
func effectsOf(t *testing.T, conn *pgx.Conn, statement string) string {
	t.Helper()
	statement = recordedCall.ReplaceAllString(statement,
		"set_config('test.calls', current_setting('test.calls') || ' ' || ($1)::text, false)")
	statement = strings.ReplaceAll(statement, "numbers", "unnest(ARRAY[3, 1, 4, 2]) x")
	if _, err := conn.Exec(t.Context(), "SET test.calls = 'calls:'"); err != nil {
		t.Fatal(err)
	}
	if _, err := conn.Exec(t.Context(), statement); err != nil {
		return "error: " + stateOf(err)
	}
	var calls string
	err := conn.QueryRow(t.Context(), "SELECT current_setting('test.calls')").Scan(&calls)
	if err != nil {
		t.Fatal(err)
	}
	return calls
}

// checkEffects checks that a server has the effects that testdata/effects.txt lists.
func checkEffects(t *testing.T, url string, inPostgres bool) {
	text, err := os.ReadFile("testdata/effects.txt")
	if err != nil {
		t.Fatal(err)
	}
	conn := connect(t, url)
	for line := range strings.Lines(string(text)) {
		if line == "\n" || line[0] == '#' {
			continue
		}
		statement, want, _ := strings.Cut(strings.TrimSpace(line), " => ")
		want, ofPostgres, differs := strings.Cut(want, "; PostgreSQL ")
		if differs && inPostgres {
			want = ofPostgres
		}
		if got := effectsOf(t, conn, statement); got != want {
			t.Errorf("%s\n got %s\nwant %s", statement, got, want)
		}
	}
}

// checkTerminations checks which of three sessions a statement ends.
func checkTerminations(t *testing.T, url string) {
	const (
		terminate = "pg_terminate_backend(pid, 60000) FROM pg_stat_activity " +
			"WHERE application_name LIKE 'idle %'"
		left = "SELECT coalesce(string_agg(right(application_name, 1), '' " +
			"ORDER BY application_name), '') FROM pg_stat_activity " +
			"WHERE application_name LIKE 'idle %'"
	)
	conn := connect(t, url)
	for _, c := range []struct{ statement, left string }{
		{"SELECT count(*) FROM (SELECT " + terminate + ") s", ""},
		{"WITH w AS (SELECT " + terminate + ") SELECT count(*) FROM w", ""},
		{"SELECT DISTINCT ON (usename) " + terminate + " ORDER BY usename, application_name", "bc"},
		{"SELECT FROM (SELECT application_name n, " + terminate + ") s WHERE n = 'idle b'", "ac"},
		{"WITH w AS (SELECT " + terminate + " ORDER BY application_name) TABLE w LIMIT 1", "bc"},
		{"SELECT EXISTS (SELECT " + terminate + ")", "abc"},
		// The condition fails for every row, so the statement ends before the first call.
		{"SELECT FROM (SELECT application_name AS n, " + terminate + ") s WHERE n::int = 1", "abc"},
		{"SELECT " + terminate + " AND application_name::int = 1", "abc"},
		{
			"SELECT FROM pg_stat_activity WHERE application_name LIKE 'idle %' " +
				"AND application_name::int = 1 AND pg_terminate_backend(pid + 0 + 0 + 0, 60000)",
			"abc",
		},
	} {
		for _, name := range []string{"a", "b", "c"} {
			_, err := connect(t, url).Exec(t.Context(), "SET application_name = 'idle "+name+"'")
			if err != nil {
				t.Fatal(err)
			}
		}
		_, err := conn.Exec(t.Context(), c.statement)
		if fails := strings.Contains(c.statement, "::int"); fails != (err != nil) {
			t.Errorf("%s: error %v", c.statement, err)
		}
		var got string
		if err := conn.QueryRow(t.Context(), left).Scan(&got); err != nil || got != c.left {
			t.Errorf("%s left the sessions %q, want %q; error %v", c.statement, got, c.left, err)
		}
		if _, err := conn.Exec(t.Context(), "SELECT "+terminate); err != nil {
			t.Fatal(err)
		}
	}
}

// TestEffects checks for which rows, how often and in which order functions with effects run.
func TestEffects(t *testing.T) {
	url := listen(t, open(t), Options{})
	checkEffects(t, url, false)
	checkTerminations(t, url)
}

// TestEffectsInPostgres checks the expectations of TestEffects against a real PostgreSQL.
func TestEffectsInPostgres(t *testing.T) {
	testenv.Long(t)
	url := pgreference.Start(t).URL()
	checkEffects(t, url, true)
	checkTerminations(t, url)
}
