package postgres

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"

	"juno/internal/test/testenv"
)

// simple executes texts as psql does, and returns what comes back: a line for each row, and for
// each tag or error.
func simple(t testing.TB, conn *pgx.Conn, text string) string {
	t.Helper()
	var b strings.Builder
	results := conn.PgConn().Exec(t.Context(), text)
	for results.NextResult() {
		r := results.ResultReader()
		for r.NextRow() {
			for i, v := range r.Values() {
				if i > 0 {
					b.WriteByte('|')
				}
				b.Write(v)
			}
			b.WriteByte('\n')
		}
		if tag, err := r.Close(); err == nil {
			fmt.Fprintln(&b, tag)
		}
	}
	if err := results.Close(); err != nil {
		fmt.Fprintln(&b, stateOf(err), err.(*pgconn.PgError).Message)
	}
	return b.String()
}

// TestSimple: what clients read of each statement, in one session.
func TestSimple(t *testing.T) {
	testenv.Slow(t)
	conn := connect(t, listen(t, open(t), Options{Version: "test"}))
	for _, c := range []struct{ text, want string }{
		{"", "\n"},
		{"-- ping", "\n"},
		{"SELECT 1; SELECT 'a;b'", "1\nSELECT 1\na;b\nSELECT 1\n"},
		{
			"SELECT balance FROM accounts WHERE name = 'bob' AND currency = 'USD'",
			"12.5\nSELECT 1\n",
		},
		{
			"SELECT 1; SELECT nam FROM accounts; SELECT 2",
			"1\nSELECT 1\n42703 column \"nam\" does not exist\n",
		},
		{"SHOW server_version", "15.0 (Juno test)\nSHOW\n"},
		{"SET statement_timeout = '2s'; SHOW statement_timeout", "SET\n2000\nSHOW\n"},
		{"RESET statement_timeout; SHOW statement_timeout", "RESET\n0\nSHOW\n"},
		{"SHOW juno.nothing", `42704 unrecognized configuration parameter "juno.nothing"` + "\n"},
		{"SET default_transaction_read_only = off", "25006 the ledger can only be read on this " +
			"connection\n"},

		// What clients ask about the database.
		{
			"SELECT current_user, current_database(), inet_client_addr()",
			"someone|juno|127.0.0.1\nSELECT 1\n",
		},
		{"SELECT relname FROM pg_class WHERE oid = 'accounts'::regclass", "accounts\nSELECT 1\n"},
		{"SELECT typname FROM pg_type WHERE typ = 1", "42703 column \"typ\" does not exist\n"},

		// The types of columns decide what a text looks like, and where NULL stands.
		{"SELECT committed_at::text LIKE '2% %+00' FROM transfers LIMIT 1", "t\nSELECT 1\n"},
		{
			"SELECT memo IS NULL FROM transfers ORDER BY committed_at DESC, memo LIMIT 1",
			"t\nSELECT 1\n",
		},

		// An amount is a number, or nothing but its text.
		{"SELECT balance FROM accounts WHERE name = 'bob' AND currency = 'GOLD'", "0." +
			"33333333333333333333\nSELECT 1\n"},
		{"SET juno.exact = 'text'; SELECT balance FROM accounts WHERE name = 'bob' " +
			"AND currency = 'GOLD'; RESET juno.exact", "SET\n1%3\nSELECT 1\nRESET\n"},

		// A transaction sees one entry; its settings end with it.
		{
			"BEGIN; SET LOCAL juno.exact = 'text'; SHOW juno.exact; COMMIT; SHOW juno.exact",
			"BEGIN\nSET\ntext\nSHOW\nCOMMIT\nnumeric\nSHOW\n",
		},
		{
			"BEGIN; SET juno.exact = 'text'; ROLLBACK; SHOW juno.exact",
			"BEGIN\nSET\nROLLBACK\nnumeric\nSHOW\n",
		},
		{
			"BEGIN; SAVEPOINT a; SELECT nothing",
			"BEGIN\nSAVEPOINT\n42703 column \"nothing\" does not exist\n",
		},
		{"SELECT 1", "25P02 current transaction is aborted, commands ignored until end of " +
			"transaction block\n"},
		{"ROLLBACK TO a; SELECT 1; COMMIT", "ROLLBACK\n1\nSELECT 1\nCOMMIT\n"},
		{"SAVEPOINT a", "25P01 SAVEPOINT can only be used in transaction blocks\n"},

		// The past.
		{
			"SET juno.as_of = 5; SELECT count(*) FROM accounts; SHOW juno.head",
			"SET\n3\nSELECT 1\n5\nSHOW\n",
		},
		{"SET juno.as_of = 'now'; SELECT count(*) > 3 FROM accounts", "SET\nt\nSELECT 1\n"},
		{
			"SET juno.as_of = 100000",
			"22023 juno.as_of: there is no entry 100000, the newest is 9\n",
		},

		// What SQLite answers, and PostgreSQL refuses.
		{
			"SELECT (SELECT balance FROM accounts)",
			"21000 more than one row returned by a subquery used as an expression\n",
		},
		{"SELECT 1 / 0", "22012 division by zero\n"},
		{
			"SELECT (SELECT relname FROM pg_class)",
			"21000 more than one row returned by a subquery used as an expression\n",
		},
		{"SELECT (SELECT relname FROM pg_class WHERE oid = 'log'::regclass)", "log\nSELECT 1\n"},
		{"SELECT 7 / 2, 7 % 2, 1 / (relnatts * 0) FROM pg_class", "22012 division by zero\n"},
		{"SELECT 'nothing'::regclass", "42P01 relation \"nothing\" does not exist\n"},
		{"SELECT mod(7, relnatts - relnatts) FROM pg_class", "22012 division by zero\n"},
		{"SELECT 7.0 / 2, 7 / 2, 7 % 2 FROM pg_database", "3.5000000000000000|3|1\nSELECT 1\n"},

		// A text in quotes has the type of what stands in its column elsewhere.
		{"SELECT '1' UNION SELECT 1", "1\nSELECT 1\n"},
		{"SELECT 1 UNION SELECT '1' UNION SELECT '01'", "1\nSELECT 1\n"},
		{"SELECT count(DISTINCT column1) FROM (VALUES (1), ('1'), (' 1 ')) v", "1\nSELECT 1\n"},
		{"(SELECT 1, '2' UNION VALUES (1)) UNION SELECT 1, 2", "42601 SELECTs to the left and " +
			"right of UNION have 2 and 1 columns\n"},
		{"SELECT 'a' UNION SELECT 1", "22P02 invalid input syntax for type integer: \"a\"\n"},
		{"SELECT 'a' = 1", "22P02 invalid input syntax for type integer: \"a\"\n"},
		{
			"SELECT DISTINCT x FROM (SELECT '12.50' AS x UNION ALL SELECT balance FROM accounts " +
				"WHERE name = 'bob' AND currency = 'USD') t",
			"12.50\nSELECT 1\n",
		},

		// Cursors.
		{
			"DECLARE c CURSOR FOR SELECT 1",
			"25P01 DECLARE CURSOR can only be used in transaction blocks\n",
		},
		{
			"DECLARE c CURSOR WITH HOLD FOR SELECT generate_series FROM generate_series(1, 5)",
			"DECLARE CURSOR\n",
		},
		{
			"FETCH 2 FROM c; FETCH 0 FROM c; FETCH PRIOR FROM c; FETCH PRIOR FROM c; FETCH c",
			"1\n2\nFETCH 2\n2\nFETCH 1\n1\nFETCH 1\nFETCH 0\n1\nFETCH 1\n",
		},
		{
			"MOVE 3 IN c; FETCH ALL FROM c; FETCH c; FETCH BACKWARD ALL FROM c; FETCH LAST FROM c",
			"MOVE 3\n5\nFETCH 1\nFETCH 0\n5\n4\n3\n2\n1\nFETCH 5\n5\nFETCH 1\n",
		},
		{
			"FETCH RELATIVE -2 FROM c; FETCH RELATIVE 0 FROM c; FETCH RELATIVE 2 IN c; FETCH c",
			"3\nFETCH 1\n3\nFETCH 1\n5\nFETCH 1\nFETCH 0\n",
		},
		{
			"FETCH RELATIVE -1 FROM c; FETCH RELATIVE -9 FROM c; MOVE RELATIVE 2 IN c; " +
				"FETCH PRIOR FROM c; FETCH RELATIVE 9 FROM c; FETCH RELATIVE -5 FROM c",
			"5\nFETCH 1\nFETCH 0\nMOVE 1\n1\nFETCH 1\nFETCH 0\n1\nFETCH 1\n",
		},
		{"CLOSE c; FETCH c", "CLOSE CURSOR\n34000 cursor \"c\" does not exist\n"},

		{
			"PREPARE p AS SELECT name FROM accounts WHERE name = $1; EXECUTE p('bob')",
			"PREPARE\nbob\nbob\nSELECT 2\n",
		},
		{
			"DEALLOCATE p; EXECUTE p('bob')",
			"DEALLOCATE\n26000 prepared statement \"p\" does not exist\n",
		},
		{"COPY accounts FROM STDIN", "25006 cannot execute COPY: this connection only reads\n"},
	} {
		if got := simple(t, conn, c.text); got != c.want {
			t.Errorf("%s:\ngot  %q\nwant %q", c.text, got, c.want)
		}
	}
}

// TestPosition: the caret of a client points to what is wrong, in characters and in its own text.
func TestPosition(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{}))
	const text = "SELECT 'äöü'; SELECT 'ä' || nothing"
	_, err := conn.PgConn().Exec(t.Context(), text).ReadAll()
	want := int32(len([]rune(text[:strings.Index(text, "nothing")])) + 1)
	if e, ok := err.(*pgconn.PgError); !ok || e.Position != want {
		t.Errorf("got %v at %d, want %d", err, e.Position, want)
	}
}

// TestLimit: an argument of LIMIT and OFFSET means what it does in PostgreSQL, here and for the
// catalog.
func TestLimit(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{}))
	count := func(table, clause string, arg *int) (n int, state string) {
		rows, err := conn.Query(t.Context(), "SELECT 1 FROM "+table+" "+clause, arg)
		if err == nil {
			for rows.Next() {
				n++
			}
			err = rows.Err()
		}
		if err != nil {
			return 0, stateOf(err)
		}
		return n, ""
	}
	two, negative := 2, -1
	for _, table := range []string{"accounts", "pg_database, generate_series(1, 4)"} {
		all, _ := count(table, "LIMIT $1", nil)
		if all < 4 {
			t.Errorf("%s: LIMIT NULL shows %d rows", table, all)
		}
		for _, c := range []struct {
			clause string
			arg    *int
			want   int
			state  string
		}{
			{"LIMIT $1", &two, 2, ""},
			{"LIMIT $1", &negative, 0, "2201W"},
			{"OFFSET $1", nil, all, ""},
			{"OFFSET $1", &two, all - 2, ""},
			{"OFFSET $1", &negative, 0, "2201X"},
			{"FETCH FIRST ($1) ROWS ONLY", &negative, 0, "2201W"},
		} {
			if got, state := count(table, c.clause, c.arg); got != c.want || state != c.state {
				t.Errorf("%s %s of %v: %d rows %s, want %d %s", table, c.clause, c.arg, got, state,
					c.want, c.state)
			}
		}
	}
}

// TestObjects: what PostgreSQL sends as a number, and is known by its name here, is not sent as the
// letters of that name.
func TestObjects(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{}))
	const text = "SELECT 'accounts'::regclass"
	r := conn.PgConn().ExecParams(t.Context(), text, nil, nil, nil, []int16{1}).Read()
	if stateOf(r.Err) != "0A000" {
		t.Errorf("in binary form: %q, %v", r.Rows, r.Err)
	}
	if r = conn.PgConn().ExecParams(t.Context(), text, nil, nil, nil, nil).Read(); r.Err != nil ||
		string(r.Rows[0][0]) != "accounts" {
		t.Errorf("as text: %q, %v", r.Rows, r.Err)
	}
}

func TestCopy(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{}))
	const query = `COPY (SELECT 1 AS a, 'x,"y"' AS b, NULL AS c, E'\t\\' AS d, '' AS e) TO STDOUT `
	for options, want := range map[string]string{
		"":                              "1\tx,\"y\"\t\\N\t\\t\\\\\t\n",
		"(FORMAT csv, HEADER)":          "a,b,c,d,e\n1,\"x,\"\"y\"\"\",,\t\\,\"\"\n",
		"(FORMAT csv, FORCE_QUOTE (a))": "\"1\",\"x,\"\"y\"\"\",,\t\\,\"\"\n",
		"(DELIMITER '|', NULL '-')":     "1|x,\"y\"|-|\\t\\\\|\n",
		"(FORMAT binary)": copySignature + "\x00\x05\x00\x00\x00\x04\x00\x00\x00" +
			"\x01\x00\x00\x00\x05x,\"y\"\xff\xff\xff\xff\x00\x00\x00\x02\t\\\x00\x00\x00\x00" +
			"\xff\xff",
	} {
		var b bytes.Buffer
		tag, err := conn.PgConn().CopyTo(t.Context(), &b, query+options)
		if err != nil || b.String() != want || tag.String() != "COPY 1" {
			t.Errorf("%s: got %q, %v, %v, want %q", options, b.String(), tag, err, want)
		}
	}
}

// raw speaks the protocol message by message.
type raw struct {
	*pgproto3.Frontend
	t    testing.TB
	conn *pgconn.HijackedConn
}

func newRaw(t testing.TB, url string) *raw {
	t.Helper()
	conn, err := connect(t, url).PgConn().Hijack()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Conn.Close() })
	return &raw{conn.Frontend, t, conn}
}

// ask sends messages and returns the types of those that come back, up to one of a type.
func (r *raw) ask(until byte, messages ...pgproto3.FrontendMessage) string {
	r.t.Helper()
	for _, m := range messages {
		r.Send(m)
	}
	if err := r.Flush(); err != nil {
		r.t.Fatal(err)
	}
	_ = r.conn.Conn.SetReadDeadline(time.Now().Add(time.Minute))
	var types []byte
	for {
		m, err := r.Receive()
		if err != nil {
			r.t.Fatalf("after %q: %v", types, err)
		}
		b, err := m.(interface{ Encode([]byte) ([]byte, error) }).Encode(nil)
		if err != nil {
			r.t.Fatal(err)
		}
		if types = append(types, b[0]); b[0] == until {
			return string(types)
		}
	}
}

// TestExtended: the order of messages, as PostgreSQL answers them.
func TestExtended(t *testing.T) {
	r := newRaw(t, listen(t, open(t), Options{}))
	type messages = []pgproto3.FrontendMessage
	parse := func(name, text string) *pgproto3.Parse {
		return &pgproto3.Parse{Name: name, Query: text}
	}
	bind := func(portal, name string) *pgproto3.Bind {
		return &pgproto3.Bind{DestinationPortal: portal, PreparedStatement: name}
	}
	execute, sync := &pgproto3.Execute{}, &pgproto3.Sync{}
	const three = "SELECT generate_series FROM generate_series(1, 3)"
	for _, c := range []struct {
		name  string
		send  messages
		until byte
		want  string
	}{
		{"a query", messages{parse("", "SELECT 1"), bind("", ""), execute, sync}, 'Z', "12DCZ"},
		{"a flush shows what there is", messages{parse("s", three), &pgproto3.Describe{
			ObjectType: 'S', Name: "s",
		}, &pgproto3.Flush{}}, 'T', "1tT"},
		{
			"rows in parts",
			messages{
				bind("p", "s"), &pgproto3.Execute{Portal: "p", MaxRows: 2},
				&pgproto3.Execute{Portal: "p", MaxRows: 2}, &pgproto3.Execute{Portal: "p"}, sync,
			},
			'Z',
			"2DDsDCCZ",
		},
		{"it ends with Sync", messages{&pgproto3.Execute{Portal: "p"}, sync}, 'Z', "EZ"},
		{"what follows an error is skipped", messages{
			parse("", "SELECT x"), bind("", ""), execute,
			parse("", "SELECT 1"), sync, parse("", "SELECT 1"), sync,
		}, 'Z', "EZ"},
		{"and then goes on", nil, 'Z', "1Z"},
		{"nothing to execute", messages{parse("", ""), bind("", ""), &pgproto3.Describe{
			ObjectType: 'P',
		}, execute, sync}, 'Z', "12nIZ"},
		{"a name twice", messages{parse("s", "SELECT 1"), sync}, 'Z', "EZ"},
		{
			"close",
			messages{&pgproto3.Close{ObjectType: 'S', Name: "s"}, bind("", "s"), sync},
			'Z',
			"3EZ",
		},
		{"two statements", messages{parse("", "SELECT 1; SELECT 2"), sync}, 'Z', "EZ"},
		{"no argument", messages{parse("", "SELECT $1"), bind("", ""), sync}, 'Z', "1EZ"},
	} {
		if got := r.ask(c.until, c.send...); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

// TestPause: an answer that is read in parts goes on with the next row, though its place has been
// given to others and the ledger has grown.
func TestPause(t *testing.T) {
	ledger := open(t)
	conn := connect(t, listen(t, ledger, Options{pause: 1}))
	if got := simple(t, conn, "BEGIN; DECLARE c CURSOR FOR SELECT log_index FROM log ORDER BY "+
		"log_index; FETCH 4 FROM c"); !strings.HasSuffix(got, "4\nFETCH 4\n") {
		t.Fatal(got)
	}
	ledger.send(t, "CreateAccount carol")
	if got, want := simple(t, conn, "FETCH ALL FROM c"), "5\n6\n7\n8\n9\nFETCH 5\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestCancel(t *testing.T) {
	url := listen(t, open(t), Options{})
	conn := connect(t, url)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	const long = "WITH RECURSIVE t(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM t) " +
		"SELECT count(*) FROM t"
	go func() {
		for ctx.Err() == nil { // there may be nothing to cancel yet
			_ = conn.PgConn().CancelRequest(ctx)
		}
	}()
	_, err := conn.PgConn().Exec(ctx, long).ReadAll()
	cancel()
	if stateOf(err) != "57014" {
		t.Errorf("got %v", err)
	}
	again := connect(t, url)
	if _, err := again.Exec(t.Context(), "SET statement_timeout = 20"); err != nil {
		t.Fatal(err)
	}
	if _, err := again.Exec(t.Context(), long); stateOf(err) != "57014" ||
		!strings.Contains(err.Error(), "statement timeout") {
		t.Errorf("got %v", err)
	}
}
