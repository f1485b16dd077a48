package postgres

import (
	"slices"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// CALL returns no row, so only a warning can say that a payee got nothing.
func TestUnclaimedMoneyIsAWarning(t *testing.T) {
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
	defer conn.Close(t.Context())
	wantAnswer(t, conn, `CALL (module keep always (defpub pay! ({c Text} (money (Asset c))) Unit `+
		`(deposit! (vault "~unclaimed") money)))`, "CALL\n")
	const pay = `CALL (keep.pay! (withdraw! "alice" "USD" 1))`
	wantAnswer(t, conn, pay, "CALL\n")
	wantAnswer(t, conn, "BEGIN; "+pay+"; COMMIT", "BEGIN\nCALL\nCOMMIT\n")
	const want = `WARNING unclaimed: 1 USD in "v:keep/~unclaimed"`
	if !slices.Equal(notices, []string{want, want}) {
		t.Errorf("got %q", notices)
	}
}
