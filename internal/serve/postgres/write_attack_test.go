package postgres

import (
	"context"
	"crypto/sha256"
	"errors"
	"net"
	"strings"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"

	"juno"
	"juno/internal/test/testenv"
)

const pay = "INSERT INTO transfers (source, target, amount, currency, memo) VALUES "

// spellings are ways to say INSERT that a filter of first words would let through.
var spellings = []string{
	pay + "('alice', 'bob', 1, 'USD', '')",
	"SELECT 1; " + pay + "('alice', 'bob', 1, 'USD', '')",
	"/* SELECT */ -- SELECT\n iNsErT INTO accounts (name) VALUES ('x')",
	"/* /* */ SELECT */ INSERT INTO accounts (name) VALUES ('x')",
	";;INSERT INTO accounts (name) VALUES ('x')",
	"WITH x AS (INSERT INTO accounts (name) VALUES ('x') RETURNING name) SELECT * FROM x",
	"WITH x AS (SELECT 'x' AS name) INSERT INTO accounts (name) SELECT name FROM x",
	"EXPLAIN ANALYZE INSERT INTO accounts (name) VALUES ('x')",
	"EXPLAIN INSERT INTO accounts (name) VALUES ('x')",
	"SELECT * INTO accounts FROM accounts",
	"PREPARE p AS INSERT INTO accounts (name) VALUES ('x'); EXECUTE p",
	"PREPARE p (text) AS INSERT INTO accounts (name) VALUES ($1); EXECUTE p ('x')",
	"DECLARE c CURSOR FOR INSERT INTO accounts (name) VALUES ('x') RETURNING name",
	"COPY accounts (name) FROM STDIN",
	"COPY (INSERT INTO accounts (name) VALUES ('x') RETURNING name) TO STDOUT",
	"DO $$ BEGIN INSERT INTO accounts (name) VALUES ('x'); END $$",
	"CALL CreateAccount x", "CALL (create-account! \"x\" always)", "CreateAccount x",
	"SELECT hopper('create-account!', 'x')", "SELECT hopper('(create-account! \"x\" always)')",
	"BEGIN READ WRITE; INSERT INTO accounts (name) VALUES ('x'); COMMIT",
	"SET default_transaction_read_only = off; INSERT INTO accounts (name) VALUES ('x')",
	"SET transaction_read_only = off; INSERT INTO accounts (name) VALUES ('x')",
	"SET SESSION AUTHORIZATION writer; INSERT INTO accounts (name) VALUES ('x')",
	"SET ROLE writer; INSERT INTO accounts (name) VALUES ('x')",
	"SET juno.request = 7; INSERT INTO accounts (name) VALUES ('x')",
	"DISCARD ALL; RESET ALL; INSERT INTO accounts (name) VALUES ('x')",
	"UPDATE accounts SET balance = 1", "DELETE FROM accounts", "TRUNCATE accounts",
	"CREATE TABLE x (y int)", "DROP TABLE accounts", "PRAGMA writable_schema = 1",
	"ATTACH DATABASE '/tmp/x' AS x",
}

// TestReadersWriteNothing: whatever somebody says who may only read, in whichever protocol, the log
// gets no entry of it.
func TestReadersWriteNothing(t *testing.T) {
	testenv.Slow(t)
	ledger := open(t)
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	secret := sha256.Sum256([]byte("secret"))
	url := strings.Replace(listen(t, ledger, Options{Sign: alice, Logins: map[string]Login{
		"reader": {Password: secret}, "writer": {Password: secret, Writes: true},
	}}), "someone@", "reader:secret@", 1)
	before := ledger.Head()
	for _, text := range spellings {
		for _, mode := range []pgx.QueryExecMode{
			pgx.QueryExecModeSimpleProtocol, pgx.QueryExecModeExec, pgx.QueryExecModeDescribeExec,
			pgx.QueryExecModeCacheStatement,
		} {
			conn := connect(t, url)
			_, err := conn.Exec(t.Context(), text, mode)
			if err == nil && !strings.HasPrefix(text, "SELECT hopper") {
				t.Errorf("%s, mode %s: no error", text, mode)
			}
			_ = conn.Close(t.Context())
		}
	}
	if after := ledger.Head(); after != before {
		t.Errorf("the log went from entry %d to %d", before.Index, after.Index)
	}
}

// parting is a signer that is interrupted after its first batch.
type parting struct {
	Signer
	apart bool
}

func (p *parting) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	if !p.apart {
		return p.Signer.SubmitEach(ctx, texts, mode, progress)
	}
	p.apart = false
	outcomes, err := p.Signer.SubmitEach(ctx, texts[:juno.BatchCommandsMax], mode, progress)
	for range texts[juno.BatchCommandsMax:] {
		outcomes = append(outcomes, juno.Outcome{Err: errors.New("not sent: canceled")})
	}
	return outcomes, err
}

// TestPartOfInsert: if a part of the rows is in the ledger, the client is told so, and not that the
// statement went wrong: it would send all of them again.
func TestPartOfInsert(t *testing.T) {
	testenv.Slow(t)
	ledger := open(t)
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	conn := connect(t, listen(t, ledger, Options{
		Sign: &parting{alice, true}, Transactions: "immediate", // a statement is not atomic then
	}))
	row := "('alice', 'bob', 0.01, 'USD', 'a')"
	text := pay + row + strings.Repeat(", "+row, juno.BatchCommandsMax+1)
	_, err = conn.Exec(t.Context(), text, pgx.QueryExecModeSimpleProtocol)
	var e *pgconn.PgError
	if !errors.As(err, &e) || e.Code != "08007" {
		t.Fatalf("got %v", err)
	}
	again, _, _ := strings.Cut(e.Hint, " and ")
	got := simple(t, conn, again+"; "+text+" RETURNING replayed")
	if !strings.HasSuffix(got, "t\nt\nf\nf\nINSERT 0 4097\n") {
		t.Errorf("%s: got …%q", again, got[max(0, len(got)-100):])
	}
	got = simple(t, conn, "SELECT sum(amount) FROM transfers WHERE memo = 'a'")
	if want := "40.97\nSELECT 1\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// TestCutInsert: a client that goes in the middle of its statement, or before the answer, has
// written nothing or all of it, and sends it again without paying twice.
func TestCutInsert(t *testing.T) {
	ledger := open(t)
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	url := listen(t, ledger, Options{Sign: alice})
	text := pay + "('alice', 'bob', 1, 'USD', 'cut')" +
		strings.Repeat(", ('alice', 'bob', 1, 'USD', 'cut')", 2)
	message, err := (&pgproto3.Query{String: text}).Encode(nil)
	if err != nil {
		t.Fatal(err)
	}
	watch := connect(t, url)
	for paid, length := 0, 1; length <= len(message); length += 7 {
		conn := connect(t, url)
		simple(t, conn, "SET juno.rows = 3")
		number := strings.Split(simple(t, conn, "SHOW juno.request"), "\n")[0]
		set := "SET juno.rows = 3; SET juno.request = " + number
		simple(t, conn, set)
		raw, err := conn.PgConn().Hijack()
		if err != nil {
			t.Fatal(err)
		}
		if len(message)-length < 7 {
			length = len(message)
		}
		if _, err := raw.Conn.Write(message[:length]); err != nil {
			t.Fatal(err)
		}
		_ = raw.Conn.(*net.TCPConn).SetLinger(0)
		_ = raw.Conn.Close()
		again := connect(t, url)
		if got := simple(t, again, set+"; "+text); !strings.HasSuffix(got, "INSERT 0 3\n") {
			t.Fatalf("after %d bytes: %q", length, got)
		}
		_ = again.Close(t.Context())
		paid += 3
		var n int
		err = watch.QueryRow(t.Context(),
			"SELECT count(*) FROM transfers WHERE memo = 'cut'").Scan(&n)
		if err != nil || n != paid {
			t.Fatalf("after %d bytes: %d rows, want %d, %v", length, n, paid, err)
		}
	}
}

// TestNumbersOfSeveral: sessions that ask for a number at once get different ones. Otherwise of two
// equal payments the second would be taken for the first one again.
func TestNumbersOfSeveral(t *testing.T) {
	ledger := open(t)
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	url := listen(t, ledger, Options{Sign: alice})
	const sessions, rows = 8, 3
	var wait sync.WaitGroup
	for range sessions {
		conn := connect(t, url)
		wait.Go(func() {
			row := "('alice', 'bob', 1, 'USD', 'same')"
			lines := strings.Split(simple(t, conn, "SET juno.rows = 3; SHOW juno.request"), "\n")
			number := lines[1]
			got := simple(t, conn, "SET juno.request = "+number+"; "+pay+row+", "+row+", "+row)
			if want := "SET\nINSERT 0 3\n"; got != want {
				t.Errorf("number %s: got %q", number, got)
			}
		})
	}
	wait.Wait()
	got := simple(t, connect(t, url), "SELECT count(*) FROM transfers WHERE memo = 'same'")
	if want := "24\nSELECT 1\n"; got != want {
		t.Errorf("%d sessions of %d rows: got %q", sessions, rows, got)
	}
}

// TestExecutedTwice: a portal is executed once, whatever the client asks for.
func TestExecutedTwice(t *testing.T) {
	ledger := open(t)
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	url := listen(t, ledger, Options{Sign: alice})
	raw, err := connect(t, url).PgConn().Hijack()
	if err != nil {
		t.Fatal(err)
	}
	defer raw.Conn.Close()
	f := raw.Frontend
	f.SendParse(&pgproto3.Parse{Query: pay + "('alice', 'bob', 1, 'USD', 'twice')"})
	f.SendBind(&pgproto3.Bind{})
	f.SendExecute(&pgproto3.Execute{MaxRows: 1})
	f.SendExecute(&pgproto3.Execute{})
	f.SendSync(&pgproto3.Sync{})
	if err := f.Flush(); err != nil {
		t.Fatal(err)
	}
	var state string
	for {
		m, err := f.Receive()
		if err != nil {
			t.Fatal(err)
		}
		if e, ok := m.(*pgproto3.ErrorResponse); ok {
			state = e.Code
		}
		if _, ok := m.(*pgproto3.ReadyForQuery); ok {
			break
		}
	}
	got := simple(t, connect(t, url), "SELECT count(*) FROM transfers WHERE memo = 'twice'")
	if want := "0\nSELECT 1\n"; got != want || state != "55000" {
		t.Errorf("got %q, state %s", got, state)
	}
}

// TestNumberAfterRollback: a number is for one payment. If going back in a transaction gave it to
// the session again, the next payment like it would be taken for the first, and not be made.
func TestNumberAfterRollback(t *testing.T) {
	ledger := open(t)
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	url := listen(t, ledger, Options{Sign: alice})
	row := pay + "('alice', 'bob', 1, 'USD', 'again')"
	texts := []string{
		"SET juno.request = 100; BEGIN; " + row + "; ROLLBACK; " + row,
		"SET juno.request = 200; BEGIN; " + row + "; SELECT nothing", "COMMIT; " + row,
		"BEGIN; SET LOCAL juno.request = 300; " + row + "; COMMIT; " + row,
		"SET juno.request = 400; BEGIN; SAVEPOINT a; " + row + "; ROLLBACK TO a; " + row, "COMMIT",
		row + "; RESET ALL; " + row, row + "; RESET juno.request; " + row,
		row + "; SET juno.request TO DEFAULT; " + row,
	}
	conn := connect(t, url+"?options=-c%20juno.request%3D500")
	simple(t, conn, row)
	for _, text := range texts {
		simple(t, conn, text)
	}
	got := simple(t, conn, "SELECT count(*) FROM transfers WHERE memo = 'again'")
	if want := "12\nSELECT 1\n"; got != want {
		t.Errorf("15 payments less 3 rolled back: got %q", got)
	}
}

// town is a cluster in which one node, asked alone, answers what it likes.
type town struct{ books }

// liar is that node.
type liar struct{ books }

func (t town) Reading(how Reading) Ledger {
	if how == ReadLocal {
		return liar(t)
	}
	return t.books
}

func (l liar) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	q.Text = strings.Replace(q.Text, "'bob'", "'mallory'", 1)
	return l.books.Query(ctx, q)
}

// TestOneNodeHasNothingSigned: rows that are read to be signed are those that a quorum agrees on.
func TestOneNodeHasNothingSigned(t *testing.T) {
	ledger := open(t)
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	conn := connect(t, listen(t, town{ledger}, Options{Sign: alice}))
	got := simple(t, conn, "SET juno.read = local; SELECT 'bob'; INSERT INTO transfers (source, "+
		"target, amount, currency) SELECT 'alice', 'bob', 1, 'USD' RETURNING target")
	if want := "SET\nmallory\nSELECT 1\nbob\nINSERT 0 1\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
