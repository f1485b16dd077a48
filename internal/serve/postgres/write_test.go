package postgres

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgtype"

	"juno"
)

// TestWrite: what is committed stands, and what is refused is told.
func TestWrite(t *testing.T) {
	ledger := open(t)
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	const pay = "INSERT INTO transfers (source, target, amount, currency) VALUES "
	for _, c := range []struct{ text, want string }{
		{pay + "('alice', 'bob', 1.25, 'USD')", "INSERT 0 1\n"},
		{
			"SELECT balance FROM accounts WHERE name = 'bob' AND currency = 'USD'",
			"13.75\nSELECT 1\n",
		},
		{
			"SET juno.transactions = immediate; " + pay +
				"('alice', 'bob', 1, 'USD'), ('alice', 'bob', 1000, 'USD') " +
				"RETURNING status, amount; RESET juno.transactions",
			"SET\napplied|1\nrefused|1000\nINSERT 0 1\nRESET\n",
		},
		{pay + "('alice', 'nobody', 1, 'USD')", "23503 no account nobody; create it with " +
			"Open \"nobody\"\n"},
		{
			"BEGIN; SELECT count(*) FROM accounts; INSERT INTO accounts (name) VALUES ('carol'); " +
				"SELECT count(*) FROM accounts WHERE name = 'carol'; ROLLBACK",
			"BEGIN\n6\nSELECT 1\nINSERT 0 1\n1\nSELECT 1\nROLLBACK\n",
		},
		{"SELECT name FROM accounts WHERE name = 'carol'", "SELECT 0\n"},
		{
			"BEGIN READ ONLY; INSERT INTO accounts (name) VALUES ('dave')",
			"BEGIN\n25006 cannot execute INSERT in a read-only transaction\n",
		},
		{
			"ROLLBACK; SET juno.as_of = 5; INSERT INTO accounts (name) VALUES ('dave')",
			"ROLLBACK\nSET\n25006 cannot execute INSERT at entry 5\n",
		},
		{"RESET juno.as_of; DELETE FROM accounts", "RESET\n0A000 DELETE is not supported\n"},
	} {
		if got := simple(t, conn, c.text); got != c.want {
			t.Errorf("%s:\ngot  %q\nwant %q", c.text, got, c.want)
		}
	}

	// The same number twice is one payment.
	number := strings.Split(simple(t, conn, "SHOW juno.request"), "\n")[0]
	again := "SET juno.request = " + number + "; " + pay +
		"('alice', 'bob', 2, 'USD') RETURNING log_index, replayed"
	first, second := simple(t, conn, again), simple(t, conn, again)
	if want := strings.Replace(first, "|f", "|t", 1); first == second || second != want {
		t.Errorf("got %q, then %q", first, second)
	}

	// Parameters have the types that the ledger wants.
	tag, err := conn.Exec(t.Context(), pay+"($1, $2, $3, $4)", "alice", "bob", "0.5", "USD")
	if err != nil || tag.String() != "INSERT 0 1" {
		t.Errorf("got %v, %v", tag, err)
	}
}

// TestWriteManyParameters: drivers put the values of many rows into one statement.
func TestWriteManyParameters(t *testing.T) {
	ledger := open(t)
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	const rows = 1000
	text, args := strings.Builder{}, make([]any, 0, 4*rows)
	text.WriteString("INSERT INTO transfers (source, target, amount, currency) VALUES ")
	for i := range rows {
		fmt.Fprintf(&text, "($%d, $%d, $%d, $%d), ", 4*i+1, 4*i+2, 4*i+3, 4*i+4)
		args = append(args, "alice", "bob", 0.01, "USD")
	}
	tag, err := conn.Exec(t.Context(), strings.TrimSuffix(text.String(), ", "), args...)
	if err != nil || tag.RowsAffected() != rows {
		t.Errorf("got %v, %v", tag, err)
	}
}

// TestReturning: what an INSERT answers has the types of a query, in binary form as well.
func TestReturning(t *testing.T) {
	ledger := open(t)
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	var index, request int64
	var status, amount, target string
	var code *string
	var at time.Time
	var replayed bool
	err = conn.QueryRow(t.Context(), "INSERT INTO transfers (source, target, amount, currency) "+
		"VALUES ($1, $2, $3, $4) RETURNING log_index, request, status, amount, target, "+
		"error_code, committed_at, replayed", "alice", "bob", 1.5, "USD").
		Scan(&index, &request, &status, &amount, &target, &code, &at, &replayed)
	if err != nil || index < 2 || request < 1 || status != "applied" || amount != "1.5" ||
		target != "bob" || code != nil || time.Since(at) > time.Minute || replayed {
		t.Errorf("got %d, %d, %s, %s, %s, %v, %s, %t, %v", index, request, status, amount, target,
			code, at, replayed, err)
	}
}

// lost is a signer that does not hear what became of its commands.
type lost struct{ Signer }

func (l lost) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	outcomes, err := l.Signer.SubmitEach(ctx, texts, mode, progress)
	for i := range outcomes {
		outcomes[i] = juno.Outcome{Request: outcomes[i].Request, Err: juno.ErrUnknown}
	}
	return outcomes, err
}

// TestUnknown: the hint of an unknown outcome leads to the outcome.
func TestUnknown(t *testing.T) {
	ledger := open(t)
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	conn := connect(t, listen(t, ledger, Options{Sign: lost{alice}}))
	const insert = "INSERT INTO accounts (name) VALUES ('carol'), ('dave')"
	_, err = conn.Exec(t.Context(), insert, pgx.QueryExecModeSimpleProtocol)
	var e *pgconn.PgError
	if !errors.As(err, &e) || e.Code != "08007" {
		t.Fatalf("got %v", err)
	}
	set, _, _ := strings.Cut(e.Hint, " and ")
	got := simple(t, conn, set+"; "+insert+" RETURNING replayed")
	if want := "SET\nSET\nt\nt\nINSERT 0 2\n"; got != want {
		t.Errorf("%s: got %q, want %q", set, got, want)
	}
}

// TestUnknownWithGeneratedNames: the retry gets the ids and references of the first attempt.
func TestUnknownWithGeneratedNames(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: lost{alice}}))
	for i, returned := range []string{"payment_id", "reference", "payment_id, reference"} {
		for rows := 1; rows <= 2; rows++ {
			memo := fmt.Sprintf("'case %d with %d'", i, rows)
			row := "('alice', 'bob', 1, 'USD', " + memo + ")"
			insert := "INSERT INTO transfers (source, target, amount, currency, memo) VALUES " +
				row + strings.Repeat(", "+row, rows-1) + " RETURNING " + returned
			_, err := conn.Exec(t.Context(), insert, pgx.QueryExecModeSimpleProtocol)
			e, ok := errors.AsType[*pgconn.PgError](err)
			if !ok || e.Code != "08007" {
				t.Fatalf("%s: got %v", insert, err)
			}
			set, _, _ := strings.Cut(e.Hint, " and ")
			got := simple(t, conn, set+"; "+insert)
			paid := simple(t, conn, "SELECT "+returned+" FROM transfers WHERE memo = "+memo)
			want := strings.Replace(paid, "SELECT", "INSERT 0", 1)
			if strings.TrimLeft(got, "SET\n") != want || strings.Count(paid, "\n") != rows+1 {
				t.Errorf("%s: the retry gives %q, and the ledger has %q", insert, got, paid)
			}
		}
	}
}

// TestReaders: whoever only reads is told who can write.
func TestReaders(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{}))
	for _, text := range []string{
		"INSERT INTO accounts (name) VALUES ('x')", "BEGIN READ WRITE", "COPY accounts FROM STDIN",
		"SET SESSION CHARACTERISTICS AS TRANSACTION READ WRITE",
	} {
		if got := simple(t, conn, text); !slices.Contains(strings.Fields(got), "25006") {
			t.Errorf("%s: got %q", text, got)
		}
	}
}

// TestCallOfProgram: a program has tokens that SQL lacks, such as times.
func TestCallOfProgram(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	const call = `CALL (require (> @2099-01-01T00:00:00Z (now)) "it's $1")`
	if got := simple(t, conn, call+"; SELECT 7"); got != "CALL\n7\nSELECT 1\n" {
		t.Errorf("got %s", got)
	}
	_, err := conn.PgConn().ExecParams(t.Context(), call, nil, nil, nil, nil).Close()
	if err != nil {
		t.Error(err)
	}
}

func TestReturnedAmountIsNumeric(t *testing.T) {
	conn := connectAsAlice(t)
	rows, err := conn.Query(t.Context(), shorthands.Replace("PAY <1> RETURNING amount"))
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	if got := rows.FieldDescriptions()[0].DataTypeOID; got != pgtype.NumericOID {
		t.Errorf("type %d", got)
	}
}
