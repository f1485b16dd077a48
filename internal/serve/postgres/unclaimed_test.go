package postgres

import (
	"context"
	"slices"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// connectNoting connects to the ledger of shop as alice, and collects the notices.
func connectNoting(t *testing.T) (*pgx.Conn, *[]string) {
	ledger, alice := shop(t)
	config, err := pgx.ParseConfig(listen(t, ledger, Options{Sign: alice}))
	if err != nil {
		t.Fatal(err)
	}
	var notices []string
	config.OnNotice = func(_ *pgconn.PgConn, n *pgconn.Notice) {
		notices = append(notices, n.Severity+" "+n.Message)
	}
	conn, err := pgx.ConnectConfig(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close(context.Background()) })
	return conn, &notices
}

// CALL returns no row, so only a warning can say that a payee got nothing.
func TestUnclaimedMoneyIsAWarning(t *testing.T) {
	conn, notices := connectNoting(t)
	wantAnswer(t, conn, `CALL (module keep always (defpub pay! ({c Text} (money (Asset c))) Unit `+
		`(deposit! (vault "~unclaimed") money)))`, "CALL\n")
	const pay = `CALL (keep.pay! (withdraw! "alice" "USD" 1))`
	wantAnswer(t, conn, pay, "CALL\n")
	wantAnswer(t, conn, "BEGIN; "+pay+"; COMMIT", "BEGIN\nCALL\nCOMMIT\n")
	const want = `WARNING unclaimed: 1 USD in "v:keep/~unclaimed"`
	if !slices.Equal(*notices, []string{want, want}) {
		t.Errorf("got %q", *notices)
	}
}

func TestSweptAmountsAreANotice(t *testing.T) {
	conn, notices := connectNoting(t)
	wantAnswer(t, conn, `CALL Open 'till'`, "CALL\n")
	const (
		fill  = `CALL Post debit 'alice' 2 USD, credit 'till' 2 USD`
		sweep = `CALL Post debit 'till' all USD, credit 'bob' 0.5 USD, credit 'alice' rest USD`
	)
	wantAnswer(t, conn, fill, "CALL\n")
	wantAnswer(t, conn, sweep, "CALL\n")
	wantAnswer(t, conn, "BEGIN; "+fill+"; "+sweep+"; COMMIT", "BEGIN\nCALL\nCALL\nCOMMIT\n")
	wantAnswer(t, conn, "BEGIN; "+fill+"; CALL Post debit 'till' fill USD, debit 'alice' rest "+
		"USD, credit 'bob' 3 USD; COMMIT", "BEGIN\nCALL\nCALL\nCOMMIT\n")
	const want = "NOTICE swept: all 2.00 USD, rest 1.50 USD"
	if !slices.Equal(*notices, []string{want, want, "NOTICE swept: fill 2.00 USD, rest 1.00 USD"}) {
		t.Errorf("got %q", *notices)
	}
}
