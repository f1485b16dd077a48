package postgres

import (
	"errors"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"
)

// TestRefusalIsNoSuccess: a client that has not asked for the status of its rows gets an error
// wherever the result would look as if a refused row had been applied.
func TestRefusalIsNoSuccess(t *testing.T) {
	ledger := open(t)
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	// In this mode a statement goes row by row.
	conn := connect(t, listen(t, ledger, Options{Sign: alice, Transactions: "immediate"}))
	const (
		table = "transfers (source, target, amount, currency)"
		good  = "('alice', 'bob', 1, 'USD')"
		bad   = "('alice', 'bob', 1000, 'USD')"
	)
	wantError := func(what string, err error, message string) {
		t.Helper()
		var e *pgconn.PgError
		if !errors.As(err, &e) || e.Code != "23514" || !strings.Contains(e.Message, message) {
			t.Errorf("%s: got %v, want 23514 and %q", what, err, message)
		}
	}
	for _, c := range []struct{ rows, message string }{
		{bad, "insufficient funds"},
		{bad + " RETURNING log_index", "insufficient funds"},
		{bad + " RETURNING log_index AS status, message", "insufficient funds"},
		{bad + ", " + bad, "row 1 was refused"},
		{bad + ", " + bad + " RETURNING log_index", "row 1 was refused"},
		{good + ", " + bad + " RETURNING log_index", "1 of 2 rows were applied"},
	} {
		text := "INSERT INTO " + table + " VALUES " + c.rows
		if got := simple(t, conn, text); !strings.HasPrefix(got, "23514 ") {
			t.Errorf("%s: got %q", c.rows, got)
		}
		rows, _ := conn.Query(t.Context(), text) // the extended protocol; Err has the error
		if rows.Next() {
			t.Errorf("%s: got a row", c.rows)
		}
		rows.Close()
		wantError(c.rows, rows.Err(), c.message)
	}
	for _, c := range []struct{ rows, want string }{
		{"VALUES " + bad + " RETURNING status AS s", "refused\nINSERT 0 0\n"},
		{"VALUES " + bad + ", " + bad + " RETURNING error_code", "E-FUNDS\nE-FUNDS\nINSERT 0 0\n"},
		{"VALUES " + good + ", " + bad, "INSERT 0 1\n"},
		{"VALUES " + good + " RETURNING target", "bob\nINSERT 0 1\n"},
		{"SELECT 'alice', 'bob', 1, 'USD' WHERE false RETURNING target", "INSERT 0 0\n"},
	} {
		if got := simple(t, conn, "INSERT INTO "+table+" "+c.rows); got != c.want {
			t.Errorf("%s: got %q, want %q", c.rows, got, c.want)
		}
	}

	copyIn := func(lines string) (pgconn.CommandTag, error) {
		return conn.PgConn().CopyFrom(t.Context(), strings.NewReader(lines),
			"COPY "+table+" FROM STDIN")
	}
	const goodLine, badLine = "alice\tbob\t1\tUSD\n", "alice\tbob\t1000\tUSD\n"
	for _, lines := range []string{badLine, badLine + badLine} {
		_, err := copyIn(lines)
		wantError("COPY "+lines, err, "insufficient funds")
	}
	for lines, want := range map[string]string{"": "COPY 0", goodLine + badLine: "COPY 1"} {
		if tag, err := copyIn(lines); err != nil || tag.String() != want {
			t.Errorf("COPY %q: got %v, %v, want %s", lines, tag, err, want)
		}
	}
}
