package postgres

import (
	"context"
	"errors"
	"net"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/datadir"
	"juno/db/sql"
	"juno/internal/node"
	"juno/internal/test/oldrules"
)

// books is a ledger in this process.
type books struct{ *node.Ledger }

func (b books) Genesis() *juno.Genesis { return b.Directory().Genesis }

func (b books) Schema(context.Context) (juno.Schema, error) {
	return juno.Schema{Tables: sql.Tables(), Functions: sql.FunctionUsages()}, nil
}

func (b books) Describe(ctx context.Context, text string, given []juno.ValueKind) (
	[]juno.ValueKind, []juno.Column, error,
) {
	return b.Engine().Describe(ctx, text, given)
}

func (books) ConfirmsByDefault() bool { return false }

func (books) Confirm(ctx context.Context) (context.Context, error) { return ctx, nil }

func (b books) ParseWrite(text string, args []juno.Arg) (*juno.Write, error) {
	return sql.ParseWrite(text, args)
}

func (b books) DescribeWrite(text string) (*juno.Write, error) { return sql.DescribeWrite(text) }

// open returns a ledger in which alice has paid bob.
func open(t testing.TB, others ...string) books {
	return openUnder(t, juno.RulesVersion(), others...)
}

// openUnder is open for a ledger with a given rules version. others are the clients besides alice.
func openUnder(t testing.TB, rules uint8, others ...string) books {
	t.Helper()
	path := t.TempDir()
	o := datadir.Options{Clients: append([]string{"alice"}, others...)}
	if _, err := oldrules.Create(path, o, rules); err != nil {
		t.Fatal(err)
	}
	ledger, err := node.Open(path, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := ledger.Close(); err != nil {
			t.Error(err)
		}
	})
	b := books{ledger}
	b.send(t,
		"CreateCurrency USD 2", "CreateCurrency GOLD any", "CreateAccount alice",
		"CreateAccount bob", "AdjustAccount alice 100 USD", "AdjustAccount alice 10 GOLD",
		"transfer(alice->bob, 12.50 USD)", "transfer(alice->bob, 1%3 GOLD)")
	return b
}

// send has alice sign commands.
func (b books) send(t testing.TB, texts ...string) {
	t.Helper()
	alice, err := b.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range texts {
		outcomes, err := alice.SubmitEach(t.Context(), []string{text}, juno.Single, nil)
		if err != nil || outcomes[0].Result.Status != juno.StatusOK {
			t.Fatalf("%s: %+v, %v", text, outcomes, err)
		}
	}
}

// listen serves a ledger, and returns how it is reached.
func listen(t testing.TB, ledger Ledger, o Options) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := New(ledger, o)
	served := make(chan error, 1)
	go func() { served <- server.Serve(l) }()
	t.Cleanup(func() {
		if err := server.Close(); err != nil {
			t.Error(err)
		}
		if err := <-served; !errors.Is(err, net.ErrClosed) {
			t.Error(err)
		}
	})
	return "postgresql://someone@" + l.Addr().String() + "/juno"
}

func connect(t testing.TB, url string) *pgx.Conn {
	t.Helper()
	conn, err := pgx.Connect(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		_ = conn.Close(ctx)
	})
	return conn
}

// stateOf returns the SQLSTATE of an error.
func stateOf(err error) string {
	var e *pgconn.PgError
	if errors.As(err, &e) {
		return e.Code
	}
	return ""
}

func TestQuery(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{Version: "test"}))
	var name string
	var at time.Time
	var index int64
	err := conn.QueryRow(t.Context(), "SELECT name, updated_index, updated_at FROM accounts "+
		"WHERE name = $1 AND updated_index > $2", "bob", 1).Scan(&name, &index, &at)
	if err != nil || name != "bob" || index == 0 || time.Since(at) > time.Minute {
		t.Errorf("got %s, %d, %v, %v", name, index, at, err)
	}
}
