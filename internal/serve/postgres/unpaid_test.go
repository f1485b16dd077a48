package postgres

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"

	"juno/internal/test/testenv"
)

// These tests have sequences of messages after which PostgreSQL has written nothing.

const unpaid = "87.5\nSELECT 1\n"

func TestReturningAllInBatch(t *testing.T) {
	testenv.Slow(t)
	const (
		pay, refused = "PAY <1> RETURNING *", "PAY <99>"
		position     = "PAY <1> RETURNING log_index"
		named        = "INSERT INTO transfers (source, target, amount, currency, reference) " +
			"VALUES ('alice', 'bob', 1, 'USD', 'r') RETURNING *"
		lines = "INSERT INTO postings (account, side, amount, currency, reference) " +
			"VALUES ('alice', 'D', 1, 'USD', 'p'), ('bob', 'C', 1, 'USD', 'p') RETURNING *"
		newest = "SELECT max(log_index) FROM transfers"
	)
	for _, c := range []struct {
		script         string
		state, balance string
		indexes        string // the first column of all rows, if nothing fails
	}{
		{pay + ";" + refused, "23514", unpaid, ""},
		{pay + ";" + refused + " RETURNING *", "23514", unpaid, ""},
		{"PAY <1>;" + refused + " RETURNING *", "23514", unpaid, ""},
		{pay + ";ROLLBACK", "", unpaid, ""},
		{pay + ";COMMIT", "", "86.5\n…", "10"},
		{pay, "", "86.5\n…", "10"},
		{pay + ";SELECT missing", "42703", unpaid, ""},
		{pay + ";" + pay, "", "85.5\n…", "11 12"},
		{pay + ";SELECT 7", "", "86.5\n…", "10 7"},
		{pay + ";PAY <1>;PAY <1>, <1> RETURNING *", "", "83.5\n…", "11 13 14"},
		{pay + ";" + newest, "", "86.5\n…", "10 "},
		{pay + ";BEGIN;PAY <1>;ROLLBACK", "", unpaid, ""},
		{pay + ";BEGIN;COMMIT", "", "86.5\n…", ""},
		{position + ";" + position, "", "85.5\n…", "11 12"},
		{position + ";SELECT 1 / 0", "22012", unpaid, ""},
		{position + ";BEGIN;COMMIT", "0A000", unpaid, ""},
		{lines + ";" + lines, "23505", unpaid, ""},
		{named + ";" + named, "", "86.5\n…", "10 10"},
		{named + ";COMMIT;" + lines + ";" + named, "", "85.5\n…", "10 11 11 10"},
		{lines + ";COMMIT;" + lines + ";" + named, "", "85.5\n…", "10 10 10 10 11"},
	} {
		for _, simple := range []bool{false, true} {
			ledger, alice := shop(t)
			conn := connect(t, listen(t, ledger, Options{Sign: alice}))
			indexes, err := firstCells(t, conn.PgConn(), shorthands.Replace(c.script), simple)
			if err != nil && stateOf(err) != c.state ||
				err == nil && (c.state != "" || indexes != c.indexes) {
				t.Errorf("simple %t: %+v: got %q, %v", simple, c, indexes, err)
			}
			wantAnswer(t, conn, "BALANCE", c.balance)
		}
	}
}

// firstCells sends a script as one query or as a batch, and returns the first cell of each row.
func firstCells(t *testing.T, conn *pgconn.PgConn, script string, simple bool) (string, error) {
	send := func() *pgconn.MultiResultReader {
		if simple {
			return conn.Exec(t.Context(), script)
		}
		var batch pgconn.Batch
		for text := range strings.SplitSeq(script, ";") {
			batch.ExecParams(text, nil, nil, nil, nil)
		}
		return conn.ExecBatch(t.Context(), &batch)
	}
	results, err := send().ReadAll()
	var cells []string
	for _, r := range results {
		for _, row := range r.Rows {
			cells = append(cells, string(row[0]))
		}
	}
	return strings.Join(cells, " "), err
}

// The answers of this batch are longer than the output that a session usually collects.
func TestReturningAllInLongBatch(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	script := shorthands.Replace(strings.Repeat("PAY <0.01> RETURNING *;", flushBytes/256))
	_, err := firstCells(t, conn.PgConn(), script+shorthands.Replace("PAY <99>"), false)
	if stateOf(err) != "23514" {
		t.Errorf("got %v, want 23514", err)
	}
	wantAnswer(t, conn, "BALANCE", unpaid)
}

// Nothing commits before Sync, so a client that waits for its row before then gets no position.
func TestReturningBeforeFlush(t *testing.T) {
	messages := map[string]string{"*": "12DC", "replayed": "12DC", "log_index": "12E"}
	for columns, want := range messages {
		ledger, alice := shop(t)
		url := listen(t, ledger, Options{Sign: alice})
		got := newRaw(t, url).ask(want[len(want)-1],
			&pgproto3.Parse{Query: shorthands.Replace("PAY <1> RETURNING " + columns)},
			&pgproto3.Bind{}, &pgproto3.Execute{}, &pgproto3.Flush{})
		if got != want {
			t.Errorf("RETURNING %s: got the messages %s, want %s", columns, got, want)
		}
		wantAnswer(t, connect(t, url), "BALANCE", unpaid)
	}
}

// The rows wait for their positions even if a long result follows.
func TestReturningBeforeLongResult(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	wantAnswer(t, conn, fmt.Sprintf("PAY <1> RETURNING log_index; "+
		"SELECT repeat('x', 256) FROM generate_series(1, %d)", flushBytes/128),
		"10\nINSERT 0 1\nx…")
}

// Some drivers close their portal or send Flush between a statement and its Sync.
func TestReturningAllAloneHasItsPosition(t *testing.T) {
	ledger, alice := shop(t)
	r := newRaw(t, listen(t, ledger, Options{Sign: alice}))
	r.ask('2', &pgproto3.Parse{Query: shorthands.Replace("PAY <1> RETURNING *")}, &pgproto3.Bind{},
		&pgproto3.Execute{}, &pgproto3.Close{ObjectType: 'P'}, &pgproto3.Flush{}, &pgproto3.Sync{})
	m, err := r.Receive()
	if row, ok := m.(*pgproto3.DataRow); !ok || string(row.Values[0]) != "10" {
		t.Errorf("got %v, %v; want log_index 10", m, err)
	}
}

func TestRollbackToClosesLaterPortals(t *testing.T) {
	for _, c := range []struct{ before, after, want string }{
		{"SAVEPOINT a", "ROLLBACK TO a", "EZ"},
		{"SAVEPOINT a; SAVEPOINT b", "RELEASE b; ROLLBACK TO a", "EZ"},
		{"SAVEPOINT a", "SAVEPOINT b; ROLLBACK TO b", "CZ"},
		{"SAVEPOINT a", "RELEASE a; SAVEPOINT a; ROLLBACK TO a", "CZ"},
	} {
		ledger, alice := shop(t)
		head := ledger.Head()
		r := newRaw(t, listen(t, ledger, Options{Sign: alice}))
		r.ask('Z', &pgproto3.Query{String: "BEGIN; " + c.before})
		r.ask('Z', &pgproto3.Parse{Query: shorthands.Replace("PAY <1>")},
			&pgproto3.Bind{DestinationPortal: "p"}, &pgproto3.Sync{})
		r.ask('Z', &pgproto3.Query{String: c.after})
		got := r.ask('Z', &pgproto3.Execute{Portal: "p"}, &pgproto3.Sync{})
		r.ask('Z', &pgproto3.Query{String: "COMMIT"})
		if paid := ledger.Head() != head; got != c.want || paid != (c.want == "CZ") {
			t.Errorf("%+v: got %s, paid: %t", c, got, paid)
		}
	}
}

func TestIdleTransactionIsRolledBack(t *testing.T) {
	ledger, alice := shop(t)
	url := listen(t, ledger, Options{Sign: alice})
	conn := connect(t, url)
	wantAnswer(t, conn, "SET idle_in_transaction_session_timeout = 'soon'", "22023 …")
	wantAnswer(t, conn, "SET idle_in_transaction_session_timeout = 1; BEGIN; "+
		"BALANCE FOR UPDATE; PAY <1>", "…INSERT 0 1\n")
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if _, err := conn.PgConn().ReceiveMessage(ctx); stateOf(err) != "25P03" {
		t.Fatalf("got %v, want 25P03", err)
	}
	wantAnswer(t, connect(t, url), "BEGIN; BALANCE FOR UPDATE", "BEGIN\n"+unpaid)
}

// TestIdleTimeouts sends a query every 40 seconds of virtual time, and then nothing.
func TestIdleTimeouts(t *testing.T) {
	const inBlock, outside = settingIdleInTransaction, settingIdleSession
	for _, c := range []struct {
		setting         string
		queries, states []string
	}{
		{inBlock, []string{"BEGIN", "SAVEPOINT a", "RELEASE a"}, []string{"25P03"}},
		{inBlock, []string{"BEGIN", "SELEC"}, []string{"42601", "25P03"}},
		{inBlock, []string{"BEGIN", "COMMIT"}, nil},
		{inBlock, []string{"BEGIN", "SET LOCAL " + inBlock + " = 0"}, nil},
		{outside, []string{"BEGIN", "COMMIT"}, []string{"57P05"}},
		{outside, []string{"BEGIN"}, nil},
	} {
		synctest.Test(t, func(t *testing.T) {
			client, done := piped()
			received := make(chan []string)
			go func() { received <- errorStates(pgproto3.NewFrontend(client, nil)) }()
			_, _ = client.Write(startup("user", "u", c.setting, "1min"))
			for _, text := range c.queries {
				<-time.After(40 * time.Second)
				message, _ := (&pgproto3.Query{String: text}).Encode(nil)
				if _, err := client.Write(message); err != nil {
					t.Errorf("%+v: %s: %v", c, text, err)
				}
			}
			<-time.After(time.Hour)
			_ = client.Close()
			<-done
			if got := <-received; !slices.Equal(got, c.states) {
				t.Errorf("%+v: got %q", c, got)
			}
		})
	}
}

// errorStates returns the SQLSTATEs of the errors that come until a connection ends.
func errorStates(in *pgproto3.Frontend) (states []string) {
	for m, err := in.Receive(); err == nil; m, err = in.Receive() {
		if e, ok := m.(*pgproto3.ErrorResponse); ok {
			states = append(states, e.Code)
		}
	}
	return states
}

// slowUpload is the data of a COPY that never ends.
type slowUpload struct{}

// Read implements io.Reader.
func (slowUpload) Read(p []byte) (int, error) {
	<-time.After(time.Millisecond)
	return copy(p, "alice\tbob\t1\tUSD\n"), nil
}

func TestStatementTimeoutEndsUpload(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	wantAnswer(t, conn, "SET statement_timeout = 5", "SET\n")
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	_, err := conn.PgConn().CopyFrom(ctx, slowUpload{},
		"COPY transfers (source, target, amount, currency) FROM STDIN")
	if stateOf(err) != "57014" {
		t.Fatalf("got %v, want 57014", err)
	}
	wantAnswer(t, conn, "RESET statement_timeout; BALANCE", "RESET\n"+unpaid)
}
