package postgres

import (
	"context"
	"flag"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/query"
	"juno/internal/test/testenv"
)

var transactionRows = flag.Int("rows", 3000, "rows of TestLargeTransaction")

// payroll returns lines of CSV that pay 1 USD each from payer to bob.
func payroll(run string, n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "payer,bob,1,USD,%s-%d\n", run, i)
	}
	return b.String()
}

func copyPayments(t *testing.T, conn *pgx.Conn, lines string) string {
	tag, err := conn.PgConn().CopyFrom(t.Context(), strings.NewReader(lines),
		"COPY transfers (source, target, amount, currency, reference) FROM STDIN csv")
	if err != nil {
		return stateOf(err) + " " + err.Error()
	}
	return tag.String()
}

func payer(t *testing.T, funds int) (books, *pgx.Conn) {
	ledger, alice := shop(t)
	ledger.send(t, `Open "payer"`, fmt.Sprintf("AdjustAccount payer %d USD", funds))
	return ledger, connect(t, listen(t, ledger, Options{Sign: alice}))
}

const payerPaid = "SELECT count(*) FROM transfers WHERE source = 'payer'"

func TestLargeTransaction(t *testing.T) {
	testenv.Slow(t)
	n := *transactionRows
	ledger, conn := payer(t, 2*n+1)
	wantCopy := func(lines, want string) {
		t.Helper()
		if got := copyPayments(t, conn, lines); !fits(got, want) {
			t.Fatalf("got %.300s, want %s", got, want)
		}
	}
	wantCopy(payroll("a", n)+"payer,nobody,1,USD,x\n",
		fmt.Sprintf("23503 …row %d was refused…", n+1))
	wantAnswer(t, conn, payerPaid, "0\n…")
	wantCopy(payroll("a", n), fmt.Sprint("COPY ", n))
	wantCopy(payroll("a", n), "23505 …row 1 was refused…")

	simple(t, conn, "BEGIN ISOLATION LEVEL SERIALIZABLE")
	wantCopy(payroll("b", n), fmt.Sprint("COPY ", n))
	wantAnswer(t, conn, payerPaid, fmt.Sprint(2*n, "\n…"))
	wantAnswer(t, conn, "SAVEPOINT s; PAYREF ('payer', 'bob', 1, 'USD', 'b-7')", "…23505 …")
	wantAnswer(t, conn, "ROLLBACK TO s; PAY ('payer', 'bob', 2, 'USD')", "…23514 …")
	wantAnswer(t, conn, "ROLLBACK TO s; COMMIT; "+payerPaid, fmt.Sprint("…COMMIT\n", 2*n, "\n…"))

	ledger.send(t, fmt.Sprintf("AdjustAccount payer %d USD", n-1))
	simple(t, conn, "BEGIN")
	wantCopy(payroll("c", n), fmt.Sprint("COPY ", n))
	ledger.send(t, "transfer(payer->alice, 1 USD)")
	wantAnswer(t, conn, "COMMIT", fmt.Sprintf("23514 row %d was refused…", n))
	wantAnswer(t, conn, payerPaid, fmt.Sprint(2*n+1, "\n…"))
}

func TestPastTheLimit(t *testing.T) {
	testenv.Long(t)
	const n = juno.AtomicCommandsMax + 5000
	ledger, conn := payer(t, n)
	lines, before := payroll("a", n), ledger.Head()
	for _, begin := range []string{"BEGIN", "ROLLBACK"} {
		simple(t, conn, begin)
		if got := copyPayments(t, conn, lines); !fits(got, "54000 …") {
			t.Errorf("%s: got %s", begin, got)
		}
	}
	if ledger.Head() != before {
		t.Error("a statement that was refused as a whole is in the log")
	}
	simple(t, conn, "SET juno.transactions = immediate")
	if got := copyPayments(t, conn, lines); got != fmt.Sprint("COPY ", n) {
		t.Errorf("got %s", got)
	}
}

// These rows fit into the bytes of a transaction, but need more than its gas.
func TestPastTheGas(t *testing.T) {
	testenv.Long(t)
	ledger, alice := shop(t)
	ledger.send(t, `Open "cash" floor none`, `SetQuota "alice" 1000000000`)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	wantAnswer(t, conn, "INSERT INTO transfers (source, target, amount, currency, memo) SELECT "+
		"'cash', 'bob', 1, 'USD', repeat('x', 9000) FROM generate_series(1, 1500)", "54000 …gas…")
	wantAnswer(t, conn, "SELECT count(*) FROM transfers WHERE source = 'cash'", "0\nSELECT 1\n")
}

// metered is a ledger that counts the bytes of the uncommitted writes in its queries.
type metered struct {
	Ledger
	queries, bytes *atomic.Int64
}

func (m metered) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	for _, a := range q.Args {
		if a.Name == query.WritesArg {
			m.queries.Add(1)
			m.bytes.Add(int64(len(a.Value.Blob)))
		}
	}
	return m.Ledger.Query(ctx, q)
}

func TestCostOfATransactionIsLinear(t *testing.T) {
	testenv.Slow(t)
	ledger, alice := shop(t)
	m := metered{ledger, new(atomic.Int64), new(atomic.Int64)}
	conn := connect(t, listen(t, m, Options{Sign: alice}))
	const n = 500
	simple(t, conn, "BEGIN; CALL transfer!('alice', 'bob', 'USD', 1)")
	for i := range n {
		wantAnswer(t, conn, fmt.Sprintf("INSERT INTO accounts (name) VALUES ('w%d'); "+
			"PAYREF ('alice', 'w%[1]d', 0.01, 'USD', 'r%[1]d'); SELECT balance FROM accounts "+
			"WHERE name = 'w%[1]d'", i), "INSERT 0 1\nINSERT 0 1\n0.01\nSELECT 1\n")
	}
	wantAnswer(t, conn, "COMMIT; BALANCE", "COMMIT\n81.5\n…")
	if got := m.bytes.Load() / m.queries.Load(); got > 400 {
		t.Errorf("a trial takes %d bytes on average", got)
	}

	m.queries.Store(0)
	var batch pgconn.Batch
	for range n {
		batch.ExecParams(shorthands.Replace("PAY <0.01>"), nil, nil, nil, nil)
	}
	if _, err := conn.PgConn().ExecBatch(t.Context(), &batch).ReadAll(); err != nil {
		t.Fatal(err)
	}
	if got := m.queries.Load(); got > 0 {
		t.Errorf("a driver's batch takes %d trials", got)
	}
	wantAnswer(t, conn, "BALANCE", "76.5\n…")
}

// The error of a pipelined INSERT takes the place of its own answer, and nothing follows it.
func TestPipelineFailsAtItsStatement(t *testing.T) {
	testenv.Slow(t)
	for _, c := range []struct {
		name, first, last string
		n, refused        int
	}{
		{"implicit", "", "", 5, 2},
		{"in a block", "BEGIN", "", 5, 2},
		{"before COMMIT", "BEGIN", "COMMIT", 5, 0},
		{"before a query", "", "SELECT 1", 5, 4},
		{"beyond the output buffer", "", "", 4000, 3900},
	} {
		ledger, alice := shop(t)
		conn := connect(t, listen(t, ledger, Options{Sign: alice}))
		simple(t, conn, c.first)
		var batch pgconn.Batch
		for i := range c.n {
			amount := "0.01"
			if i == c.refused {
				amount = "99"
			}
			batch.ExecParams(shorthands.Replace("PAY <$1>"), [][]byte{[]byte(amount)},
				nil, nil, nil)
		}
		if c.last != "" {
			batch.ExecParams(c.last, nil, nil, nil, nil)
		}
		results, err := conn.PgConn().ExecBatch(t.Context(), &batch).ReadAll()
		if stateOf(err) != "23514" || len(results) != c.refused {
			t.Errorf("%s: %d results, then %v", c.name, len(results), err)
		}
		wantAnswer(t, conn, "COMMIT; BALANCE", "…87.5\nSELECT 1\n")
	}
}
