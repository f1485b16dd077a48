package postgres

import (
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"juno"
)

const payWithID = "INSERT INTO transfers (payment_id, source, target, amount, currency) VALUES "

func TestCopyGivesPaymentIDs(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	copyRows := func(rows string) error {
		_, err := conn.PgConn().CopyFrom(t.Context(), strings.NewReader(rows),
			"COPY transfers (payment_id, source, target, amount, currency) FROM STDIN (FORMAT csv)")
		return err
	}
	if err := copyRows("x,alice,bob,1,USD\n,alice,bob,1,USD\n"); err != nil {
		t.Fatal(err)
	}
	err := copyRows("y,alice,bob,1,USD\nx,alice,bob,1,USD\n")
	if err == nil || !strings.Contains(err.Error(), "23505") {
		t.Errorf("a used id: %v", err)
	}
	wantAnswer(t, conn, "SELECT payment_id FROM transfers WHERE payment_id != transfer_id",
		"x\nSELECT 1\n")
}

func TestPaymentIDLength(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	id := strings.Repeat("x", juno.NameBytesMax)
	wantAnswer(t, conn, payWithID+"('"+id+"', 'alice', 'bob', 1, 'USD')", "INSERT 0 1\n")
	wantAnswer(t, conn, payWithID+"('"+id+"x', 'alice', 'bob', 1, 'USD')", "…257 bytes…")
}

func TestReturnedPaymentIDCanBeReversed(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	wantAnswer(t, conn, `CALL Open "till" if not exists`, "…CALL\n")
	const insert = "INSERT INTO transfers (source, target, amount, currency) " +
		"VALUES ('alice', 'till', 1, 'USD') RETURNING payment_id"
	for _, mode := range []pgx.QueryExecMode{
		pgx.QueryExecModeSimpleProtocol, pgx.QueryExecModeDescribeExec,
	} {
		var id string
		if err := conn.QueryRow(t.Context(), insert, mode).Scan(&id); err != nil {
			t.Fatal(err)
		}
		if _, err := conn.Exec(t.Context(), "CALL Reverse id $1 force", id); err != nil {
			t.Errorf("%s: %v", mode, err)
		}
	}
}
