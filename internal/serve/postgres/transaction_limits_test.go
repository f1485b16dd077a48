package postgres

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

func wantHint(t *testing.T, conn *pgx.Conn, text, state, hint string) {
	t.Helper()
	_, err := conn.PgConn().Exec(t.Context(), shorthands.Replace(text)).ReadAll()
	e, ok := errors.AsType[*pgconn.PgError](err)
	if !ok || e.Code != state || !strings.Contains(e.Hint, hint) {
		t.Errorf("%.80s: got %#v, want %s and the hint %q", text, err, state, hint)
	}
}

// Each observation takes 1,000 of the 100,000 gas. With a request number, all writes share that.
func TestTransactionGas(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	group := "CALL Group { " + strings.Repeat(`Do "ObserveAccount alice"; `, 98) + `Open "x" }`
	const observe = "; CALL ObserveAccount alice"
	wantAnswer(t, conn, "BEGIN; SET juno.request = 1000; "+group+observe+observe+observe+"; COMMIT",
		"…54000 the transaction's gas is used up…")
	wantAnswer(t, conn, "BEGIN; SET juno.request = 2000; "+group+observe+observe+"; COMMIT",
		"…CALL\nCOMMIT\n")
}

// A transaction with a request number is one command. A transfer takes 45 bytes of it, the texts,
// and twice the amount and the currency.
func TestTransactionBytesPerTransfer(t *testing.T) {
	ledger, alice := shop(t)
	source, target := strings.Repeat("s", 26), strings.Repeat("t", 26)
	ledger.send(t, `Open "`+source+`" floor none`, `Open "`+target+`"`)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	rows := make([]string, 366)
	for i := range rows {
		rows[i] = fmt.Sprintf("('%s','%s',1234.56,'USD','%036d','%026d')", source, target, i, i)
	}
	const insert = "INSERT INTO transfers (source, target, amount, currency, reference, memo) " +
		"VALUES "
	wantAnswer(t, conn, "BEGIN; SET juno.request = 1000; "+insert+strings.Join(rows[:365], ","),
		"BEGIN\nSET\nINSERT 0 365\n")
	wantHint(t, conn, insert+rows[365], "54000", "no request number")
}

func TestReadTokenHint(t *testing.T) {
	ledger, alice := shop(t)
	logins := map[string]Login{"report": {Password: sha256.Sum256([]byte("secret"))}}
	config, err := pgx.ParseConfig(listen(t, ledger, Options{Sign: alice, Logins: logins}))
	if err != nil {
		t.Fatal(err)
	}
	config.User, config.Password = "report", "secret"
	conn, err := pgx.ConnectConfig(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close(t.Context())
	wantHint(t, conn, "PAY <1>", "25006", `"report" has the role read`)
}

func TestReplayedCallNotice(t *testing.T) {
	ledger, alice := shop(t)
	config, err := pgx.ParseConfig(listen(t, ledger, Options{Sign: alice}))
	if err != nil {
		t.Fatal(err)
	}
	var notices []string
	config.OnNotice = func(_ *pgconn.PgConn, n *pgconn.Notice) {
		notices = append(notices, n.Message)
	}
	conn, err := pgx.ConnectConfig(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close(t.Context())
	const post = `CALL Post ref "w"` + onePayment
	wantAnswer(t, conn, post+"; "+post, "CALL\nCALL\n")
	wantAnswer(t, conn, post, "CALL\n")
	wantAnswer(t, conn, "BEGIN; "+post+"; COMMIT; BALANCE", "…COMMIT\n86.5\nSELECT 1\n")
	const of = "replayed: nothing ran now, this is the result of "
	want := []string{of + "an earlier statement", of + "entry 10", of + "entry 10"}
	if !slices.Equal(notices, want) {
		t.Errorf("got %q", notices)
	}
}
