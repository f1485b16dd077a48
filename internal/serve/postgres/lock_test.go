package postgres

import (
	"fmt"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"juno/internal/test/testcluster"
	"juno/internal/write/transaction"
)

// lockers are sessions of one server.
type lockers struct {
	t           *testing.T
	coordinator transaction.Coordinator
	url         string
}

func newLockers(t *testing.T) *lockers {
	ledger, alice := shop(t)
	ledger.send(t, `Open "job:1"`, `Open "job:2"`, `Open "job:it's"`)
	l := &lockers{t: t}
	l.url = listen(t, ledger, Options{Sign: coordinated{alice, &l.coordinator}})
	return l
}

// begin returns a new session that has run some statements in a block.
func (l *lockers) begin(text, want string) *pgx.Conn {
	l.t.Helper()
	conn := connect(l.t, l.url)
	wantAnswer(l.t, conn, "BEGIN; "+text, "BEGIN\n"+want)
	return conn
}

// blocked starts statements that wait for a lock, and returns what waits for their answer.
func (l *lockers) blocked(conn *pgx.Conn, text, want string) (wait func()) {
	var running sync.WaitGroup
	before := l.coordinator.Waiting()
	running.Go(func() { wantAnswer(l.t, conn, text, want) })
	testcluster.Await(l.t, "a blocked statement", func() bool {
		return l.coordinator.Waiting() != before || l.t.Failed()
	})
	return running.Wait
}

const lockBob = "SELECT name FROM accounts WHERE name = 'bob' AND currency = 'USD' FOR UPDATE"

func TestLockersWaitInOrder(t *testing.T) {
	l := newLockers(t)
	first := l.begin("BALANCE FOR UPDATE; PAY <1>", "87.5\n…")
	second := l.begin("SELECT 1", "…")
	locked := l.blocked(second, "BALANCE FOR UPDATE", "86.5\nSELECT 1\n")
	paid := l.blocked(connect(t, l.url), "PAY <2>", "INSERT 0 1\n")
	wantAnswer(t, first, "COMMIT", "COMMIT\n")
	locked()
	wantAnswer(t, second, "PAY <4>; COMMIT", "INSERT 0 1\nCOMMIT\n")
	paid()
	wantAnswer(t, first, "BALANCE", "80.5\n…")
}

func TestLockOptions(t *testing.T) {
	l := newLockers(t)
	holder := l.begin("BALANCE FOR SHARE; SAVEPOINT s; "+lockBob, "…")
	l.begin("BALANCE FOR SHARE NOWAIT; ROLLBACK", "87.5\n…")
	l.begin("BALANCE FOR UPDATE NOWAIT", "55P03 could not obtain lock …")
	l.begin("SET LOCAL lock_timeout = 1; "+lockBob, "SET\n55P03 … lock timeout\n")
	l.begin("SET LOCAL lock_timeout = 1; PAY <1>; COMMIT", "…55P03 … lock timeout\n")
	l.begin("SET LOCAL statement_timeout = 1; "+lockBob, "SET\n57014 …")
	wantAnswer(t, holder, "ROLLBACK TO s", "ROLLBACK\n")
	l.begin(lockBob+" NOWAIT; BALANCE FOR UPDATE NOWAIT", "bob\nSELECT 1\n55P03 …")
	l.begin(lockBob+" NOWAIT", "bob\n…") // the error has released it
	locked := l.blocked(l.begin("SELECT 1", "…"), "BALANCE FOR UPDATE", "87.5\n…")
	if err := holder.PgConn().Conn().Close(); err != nil {
		t.Error(err)
	}
	locked()
}

func TestSkipLocked(t *testing.T) {
	l := newLockers(t)
	const next = "SELECT upper(a.name) n FROM accounts a WHERE name LIKE 'job:%' OR false " +
		"ORDER BY 1 DESC LIMIT 1 FOR UPDATE SKIP LOCKED"
	first := l.begin(next, "JOB:IT'S\nSELECT 1\n")
	l.begin(next, "JOB:2\nSELECT 1\n")
	l.begin(next, "JOB:1\nSELECT 1\n")
	last := l.begin(next, "SELECT 0\n")
	l.begin("SELECT DISTINCT name FROM accounts WHERE name = 'x' FOR UPDATE SKIP LOCKED",
		"SELECT 0\n")
	wantAnswer(t, first, "PAY ('alice', 'job:it''s', 1, 'USD'); COMMIT", "…COMMIT\n")
	wantAnswer(t, last, next, "JOB:IT'S\nSELECT 1\n")
}

func TestDeadlock(t *testing.T) {
	l := newLockers(t)
	a, b := l.begin("BALANCE FOR UPDATE", "…"), l.begin(lockBob, "…")
	locked := l.blocked(a, lockBob, "bob\n…")
	wantAnswer(t, b, "BALANCE FOR UPDATE", "40P01 deadlock detected\n")
	locked()
}

func TestLockedPaymentsAllCommit(t *testing.T) {
	l := newLockers(t)
	var workers sync.WaitGroup
	for range 8 {
		conn := connect(t, l.url)
		workers.Go(func() {
			for range 10 {
				wantAnswer(t, conn, "BEGIN; BALANCE FOR UPDATE; PAY <1>; COMMIT", "…COMMIT\n")
			}
		})
	}
	workers.Wait()
	l.begin("BALANCE", "7.5\n…")
}

func TestLocksOfEntries(t *testing.T) {
	l := newLockers(t)
	const hold = "CALL Post ref '%s' pending debit 'alice' 1 USD, credit 'bob' 1 USD; "
	l.begin(fmt.Sprintf(hold+hold, "p1", "p2")+"PAYREF <1|'sale'); COMMIT", "…COMMIT\n")
	const next = "SELECT p.reference FROM pending_entries p JOIN accounts a ON a.name = p.source " +
		"AND a.currency = p.currency ORDER BY 1 LIMIT 1 FOR UPDATE OF p SKIP LOCKED"
	first := l.begin(next, "p1\nSELECT 1\n")
	l.begin(next, "p2\nSELECT 1\n")
	l.begin(next, "SELECT 0\n")
	l.begin("SELECT 1 FROM pending_postings WHERE account = 'bob' FOR UPDATE NOWAIT",
		"55P03 … \"pending_postings\"\n")
	voided := l.blocked(connect(t, l.url), "CALL Void 'p1'", "55000 …")
	wantAnswer(t, first, "CALL Capture 'p1'; COMMIT", "CALL\nCOMMIT\n")
	voided()

	const sale = "SELECT 1 FROM transfers t JOIN accounts a ON a.name = t.target " +
		"WHERE reference = 'sale' FOR UPDATE NOWAIT"
	l.begin(sale, "1\n…")
	l.begin("SELECT 1 FROM journal WHERE reference = 'sale' FOR SHARE NOWAIT", "55P03 …")
	l.begin("SET LOCAL lock_timeout = 1; "+fmt.Sprintf(hold, "p3")+"COMMIT", "…55P03 …")
}

func TestLockThatIsNotTakenWarns(t *testing.T) {
	config, err := pgx.ParseConfig(newLockers(t).url)
	if err != nil {
		t.Fatal(err)
	}
	var warning string
	config.OnNotice = func(_ *pgconn.PgConn, n *pgconn.Notice) { warning = n.Message }
	conn, err := pgx.ConnectConfig(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close(t.Context())
	const rows = transaction.RowsNotLocked
	// A cursor that goes back runs its query again, as one does after a pause.
	const rerun = "DECLARE c CURSOR FOR SELECT name FROM accounts FOR UPDATE; FETCH 2 c; " +
		"FETCH FIRST c"
	const inJuno = "SET STATEMENT dialect = 'juno' FOR "
	for text, want := range map[string]string{
		lockBob:                                "",
		"SELECT name FROM accounts FOR UPDATE": "",
		rerun:                                  "",
		inJuno + "SELECT name FROM main.accounts FOR UPDATE":     "",
		"LOCK TABLE accounts NOWAIT":                             transaction.TableNotLocked,
		"SELECT 1 FROM currencies FOR UPDATE":                    rows,
		"SELECT count(*) FROM accounts FOR UPDATE":               rows,
		"SELECT 1 FROM transfers FOR UPDATE":                     rows,
		"SELECT * FROM (SELECT name FROM accounts FOR UPDATE) a": rows,
	} {
		warning = ""
		wantAnswer(t, conn, "BEGIN; "+text+"; COMMIT", "…COMMIT\n")
		if warning != want {
			t.Errorf("%s: warning %q", text, warning)
		}
	}
}
