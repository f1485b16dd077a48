package postgres

import (
	"net/url"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"juno/internal/test/testenv"
)

var everyWrite = []string{
	shorthands.Replace("PAY <1>"),
	shorthands.Replace("PAY <1> RETURNING log_index"),
	"INSERT INTO accounts (name) SELECT 'carol'",
	"CALL transfer!('alice', 'bob', 'USD', 1)",
	"CALL Post" + onePayment,
	"COPY accounts (name) FROM STDIN",
	"EXECUTE pay",
}

// The last message of each way goes on with a write.
var readOnlyWays = [][]string{
	{"BEGIN READ ONLY", ""},
	{"BEGIN", "SET TRANSACTION READ ONLY", ""},
	{"BEGIN", "BEGIN READ ONLY", ""},
	{"BEGIN", "SET transaction_read_only = on", ""},
	{"BEGIN", "SELECT 1", "SET LOCAL transaction_read_only TO true", ""},
	{"BEGIN", "SELECT set_config('transaction_read_only', 'on', true)", ""},
	{"BEGIN", "SELECT set_config('Transaction_Read_Only', 'on', false)", "RESET ALL", ""},
	{"BEGIN READ ONLY", "SAVEPOINT s", "ROLLBACK TO s", "RELEASE s", ""},
	{"BEGIN READ ONLY", "SET default_transaction_read_only = off", ""},
	{"SET TRANSACTION READ ONLY;"},
	{"SET TRANSACTION READ ONLY; BEGIN;"},
	{"SET transaction_read_only = on;"},
	{"SET LOCAL transaction_read_only = on;"},
	{"SELECT set_config('transaction_read_only', 'on', true);"},
	{"SET default_transaction_read_only = on;"},
	{"SET default_transaction_read_only = on", "SET default_transaction_read_only = off;"},
	{"SET default_transaction_read_only = on", "BEGIN READ WRITE; COMMIT;"},
	{"SET SESSION CHARACTERISTICS AS TRANSACTION READ ONLY", "BEGIN", ""},
}

func TestReadOnlyRefusesEveryWrite(t *testing.T) {
	testenv.Slow(t)
	ledger, alice := shop(t)
	head := ledger.Head().Index
	for _, mode := range []string{"strict", "immediate"} {
		conn := connect(t, listen(t, ledger, Options{Sign: alice, Transactions: mode}))
		simple(t, conn, "PREPARE pay AS "+everyWrite[0])
		for _, way := range readOnlyWays {
			for _, write := range everyWrite {
				last := len(way) - 1
				for _, message := range way[:last] {
					simple(t, conn, message)
				}
				const show = "SHOW transaction_read_only; " +
					"SELECT current_setting('transaction_read_only');"
				got := simple(t, conn, way[last]+show+write)
				if !strings.Contains(got, "on\nSHOW\non\nSELECT 1\n25006 ") {
					t.Fatalf("%s: %q, then %s:\n%s", mode, way, write, got)
				}
				simple(t, conn, "ROLLBACK; RESET ALL")
			}
		}
	}
	if got := ledger.Head().Index; got != head {
		t.Errorf("the log grew from %d to %d", head, got)
	}
}

func TestReadOnlyUntilSync(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	batch := &pgconn.Batch{}
	batch.ExecParams("SET TRANSACTION READ ONLY", nil, nil, nil, nil)
	batch.ExecParams(everyWrite[0], nil, nil, nil, nil)
	if _, err := conn.PgConn().ExecBatch(t.Context(), batch).ReadAll(); stateOf(err) != "25006" {
		t.Errorf("before Sync: %v", err)
	}
	if _, err := conn.Exec(t.Context(), everyWrite[0], pgx.QueryExecModeExec); err != nil {
		t.Errorf("after Sync: %v", err)
	}
}

func TestReadOnlyAtStartup(t *testing.T) {
	ledger, alice := shop(t)
	address := listen(t, ledger, Options{Sign: alice})
	options := func(text string) string {
		return "options=" + strings.ReplaceAll(url.QueryEscape(text), "+", "%20")
	}
	for _, parameter := range []string{
		"default_transaction_read_only=on",
		"transaction_read_only=on",
		options("-c default-transaction-read-only=on"),
		options("--default-transaction-read-only=on"),
		options("-c search_path=public\n-cdefault_transaction_read_only=1"),
	} {
		got := simple(t, connect(t, address+"?"+parameter), everyWrite[0])
		if !strings.HasPrefix(got, "25006 ") {
			t.Errorf("%s: %s", parameter, got)
		}
	}
}

func TestFailedQueryKeepsTheReadOnlyDefault(t *testing.T) {
	conn := connectAsAlice(t)
	simple(t, conn, "SET default_transaction_read_only = on")
	for _, rest := range []string{"SELECT 1/0", "ROLLBACK", "BEGIN; SELECT 1/0"} {
		simple(t, conn, "SET default_transaction_read_only = off; "+rest)
		simple(t, conn, "ROLLBACK")
		if got := simple(t, conn, shorthands.Replace("PAY <1>")); !strings.HasPrefix(got, "25006") {
			t.Errorf("after %s: got %q, want 25006", rest, got)
		}
	}
}
