package postgres

import (
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"juno"
	"juno/internal/node"
)

func timeOf(t *testing.T, conn *pgx.Conn, expression string) time.Time {
	t.Helper()
	var at time.Time
	if err := conn.QueryRow(t.Context(), "SELECT "+expression).Scan(&at); err != nil {
		t.Fatal(err)
	}
	return at
}

// after returns the first millisecond of this machine's clock that is later than a time.
func after(at time.Time) time.Time {
	for {
		if now := time.Now().Truncate(time.Millisecond); now.After(at) {
			return now
		}
	}
}

func TestNowIsNotTheLastEntry(t *testing.T) {
	ledger, alice := shop(t)
	for _, setup := range []string{"BEGIN", "SET juno.as_of = 2", "SET juno.as_of = 2; BEGIN"} {
		conn := connect(t, listen(t, ledger, Options{Sign: alice}))
		start := after(ledger.Head().Time.Time())
		simple(t, conn, setup)
		for _, clock := range []string{"now()", "clock_timestamp()", "'now'::timestamptz"} {
			if got := timeOf(t, conn, clock); got.Before(start) || got.After(time.Now()) {
				t.Errorf("%s: %s is %s, the test began at %s", setup, clock, got, start)
			}
		}
	}
}

func TestNowFollowsALeaderWhoseClockIsAhead(t *testing.T) {
	stopped := open(t)
	if err := stopped.Close(); err != nil {
		t.Fatal(err)
	}
	ahead := func() juno.Millis { return juno.Millis(time.Now().Add(time.Hour).UnixMilli()) }
	ledger, err := node.Open(stopped.Directory().Path, node.Options{Clock: ahead})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = ledger.Close() })
	books{ledger}.send(t, "transfer(alice->bob, 1 USD)")
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	conn := connect(t, listen(t, books{ledger}, Options{Sign: alice}))
	const pay = "INSERT INTO transfers (source, target, currency, amount) " +
		"VALUES ('alice', 'bob', 'USD', 1)"
	for _, level := range []string{"READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"} {
		for _, first := range []string{"", "SELECT count(*) FROM accounts", pay} {
			simple(t, conn, "BEGIN ISOLATION LEVEL "+level+"; "+first)
			if now, head := timeOf(t, conn, "now()"), ledger.Head().Time.Time(); !now.After(head) {
				t.Errorf("%s, %q: now() is %s, the newest entry is of %s", level, first, now, head)
			}
			simple(t, conn, "ROLLBACK")
		}
	}
}

func TestNowIsFixedForATransaction(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	simple(t, conn, "BEGIN ISOLATION LEVEL SERIALIZABLE")
	began := timeOf(t, conn, "now()")
	later := after(began)
	simple(t, conn, shorthands.Replace("PAY <1>"))
	for _, clock := range []string{"current_timestamp", "now() FROM pg_class LIMIT 1"} {
		if got := timeOf(t, conn, clock); !got.Equal(began) {
			t.Errorf("%s is %s, want %s", clock, got, began)
		}
	}
	if got := timeOf(t, conn, "statement_timestamp()"); got.Before(later) {
		t.Errorf("statement_timestamp() is %s, want %s or later", got, later)
	}
	got := simple(t, conn, "INSERT INTO transfers (source, target, amount, currency, memo) "+
		"VALUES ('alice', 'bob', 1, 'USD', instant(now())); COMMIT; "+
		"SELECT instant(memo) FROM transfers ORDER BY log_index DESC, memo LIMIT 1")
	if want := began.UTC().Format("2006-01-02 15:04:05.999+00"); !strings.Contains(got, want) {
		t.Errorf("got %q, want the memo %s", got, want)
	}
	if got := timeOf(t, conn, "now()"); got.Before(later) {
		t.Errorf("after COMMIT, now() is %s, want %s or later", got, later)
	}
}

func TestReceiptHasTheTimeOfItsEntry(t *testing.T) {
	ledger, _ := shop(t)
	want := ledger.Head().Time
	after(want.Time())
	r, err := ledger.QueryReceipt(t.Context(), juno.Query{Text: "SELECT now()"})
	if err != nil || r.Rows[0][0].Plain() != want.String() || len(r.Settings) > 0 {
		t.Errorf("got %+v, %v, want %s", r, err, want)
	}
	if _, err := ledger.QueryReceipt(t.Context(), juno.Query{
		Text: "SET STATEMENT transaction_time = '2030-01-01T00:00:00Z' FOR SELECT now()",
	}); err == nil {
		t.Error("a time of the caller's choice is proven")
	}
}
