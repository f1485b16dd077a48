package postgres

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// shop returns a ledger in which alice has 87.50 USD, and her signer.
func shop(t *testing.T) (books, Signer) {
	t.Helper()
	ledger := open(t)
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	return ledger, alice
}

var shorthands = strings.NewReplacer(
	"PAY ", "INSERT INTO transfers (source, target, amount, currency) VALUES ",
	"PAYREF ", "INSERT INTO transfers (source, target, amount, currency, reference) VALUES ",
	"POST ", "INSERT INTO postings (account, side, amount, currency, reference) VALUES ",
	"BALANCE", "SELECT balance FROM accounts WHERE name = 'alice' AND currency = 'USD'",
	"FUNDS", "SELECT balance, available FROM accounts WHERE name = 'alice' AND currency = 'USD'",
	"STATES", "SELECT reference, state FROM pending_entries ORDER BY reference",
	"NEWEST", "SELECT body FROM commands ORDER BY log_index DESC LIMIT 1",
	"<", "('alice', 'bob', ", ">", ", 'USD')", "|", ", 'USD', ",
)

// TestTransactionScripts runs testdata/transactions. A line is "SESSION: STATEMENTS => ANSWER",
// with shorthands. The lines of the answer are joined by " / ", and … stands for any text. Sessions
// are on different servers.
func TestTransactionScripts(t *testing.T) {
	testenv.Slow(t)
	paths, _ := filepath.Glob("testdata/transactions/*.txt")
	if len(paths) == 0 {
		t.Fatal("no scripts")
	}
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) { runScript(t, path) })
	}
}

func runScript(t *testing.T, path string) {
	script, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	ledger, alice := shop(t)
	sessions := map[string]*pgx.Conn{}
	for n, line := range strings.Split(string(script), "\n") {
		if line == "" || line[0] == '#' {
			continue
		}
		name, rest, _ := strings.Cut(line, ": ")
		text, want, _ := strings.Cut(rest, " => ")
		if sessions[name] == nil {
			sessions[name] = connect(t, listen(t, ledger, Options{Sign: alice}))
		}
		got := simple(t, sessions[name], shorthands.Replace(text))
		got = strings.ReplaceAll(strings.TrimSuffix(got, "\n"), "\n", " / ")
		if !fits(got, want) {
			t.Errorf("line %d: %s\n got %s\nwant %s", n+1, text, got, want)
		}
	}
}

func fits(got, want string) bool {
	head, rest, open := strings.Cut(want, "…")
	got, found := strings.CutPrefix(got, head)
	if !found || !open {
		return found && got == ""
	}
	for i := range len(got) + 1 {
		if fits(got[i:], rest) {
			return true
		}
	}
	return false
}

func wantAnswer(t *testing.T, conn *pgx.Conn, text, want string) {
	t.Helper()
	if got := simple(t, conn, shorthands.Replace(text)); !fits(got, want) {
		t.Errorf("%.200s:\n got %.300q\nwant %q", text, got, want)
	}
}

func TestBrokenConnectionDiscardsWrites(t *testing.T) {
	ledger, alice := shop(t)
	before := ledger.Head()
	t.Run("server", func(t *testing.T) { // whose cleanup waits for the session to end
		conn := connect(t, listen(t, ledger, Options{Sign: alice}))
		wantAnswer(t, conn, "BEGIN; PAY <1>", "BEGIN\nINSERT 0 1\n")
		if err := conn.PgConn().Conn().Close(); err != nil {
			t.Error(err)
		}
	})
	if after := ledger.Head(); after != before {
		t.Errorf("the log went from entry %d to %d", before.Index, after.Index)
	}
}

// A transaction with a request number is one command.
func TestTransactionSize(t *testing.T) {
	testenv.Slow(t)
	ledger, alice := shop(t)
	ledger.send(t, `Open "wallets:000001" floor none`, `Open "wallets:000002"`)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	const row = "('wallets:000001', 'wallets:000002', 1234.56, 'USD')"
	rows := row + strings.Repeat(", "+row, 499)
	wantAnswer(t, conn, "BEGIN; SET juno.request = 1000; PAY "+rows+
		" RETURNING reference; SAVEPOINT a", "…500\nSAVEPOINT\n")
	wantAnswer(t, conn, "PAY "+rows, "54000 the writes of the transaction take …")
	wantAnswer(t, conn, "ROLLBACK TO a; COMMIT; SELECT count(*), count(DISTINCT log_index) FROM "+
		"transfers WHERE target = 'wallets:000002'", "ROLLBACK\nCOMMIT\n500|1\n…")

	// At the limit, there is room for the nonce and the precondition.
	const limit = juno.CommandTextBytesMax - 128
	const frame = len(`Group { Open "x"; Post memo "" debit "alice" 1 USD, credit "bob" 1 USD }`)
	for _, c := range []struct {
		bytes int
		want  string
	}{{limit + 1, "…CALL\n54000 …"}, {limit, "…CALL\nCALL\nCOMMIT\n"}} {
		wantAnswer(t, conn, `ROLLBACK; BEGIN ISOLATION LEVEL SERIALIZABLE; BALANCE; `+
			`SET juno.request = 2000; CALL Open "x"; CALL Post memo "`+
			strings.Repeat("m", c.bytes-frame)+`"`+onePayment+"; COMMIT", c.want)
	}
}

// Beyond 1000 recorded reads, even an unrelated write is a conflict.
func TestRecordedReadsLimit(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	for reads, want := range map[int]string{1000: "COMMIT\n", 1001: "40001 …"} {
		wantAnswer(t, conn, "BEGIN ISOLATION LEVEL SERIALIZABLE; "+
			strings.Repeat("SELECT 1 FROM settings LIMIT 0;", reads)+"PAY <1>", "…INSERT 0 1\n")
		ledger.send(t, fmt.Sprint("CreateAccount other", reads))
		wantAnswer(t, conn, "COMMIT", want)
	}
}

func TestCopyInTransaction(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	copyIn := func(table, lines string) string {
		tag, err := conn.PgConn().CopyFrom(t.Context(), strings.NewReader(lines),
			"COPY "+table+" FROM STDIN csv")
		return tag.String() + stateOf(err)
	}
	const transfers, good = "transfers (source, target, amount, currency)", "alice,bob,1,USD\n"
	const bad = "alice,bob,99,USD\n"
	for _, c := range []struct{ before, table, lines, want, after, balance string }{
		{"BEGIN", transfers, good + good, "COPY 2", "ROLLBACK", "87.5"},
		{"BEGIN", transfers, good + bad, "23514", "COMMIT", "87.5"},
		{"BEGIN", transfers, good + good, "COPY 2", "COMMIT", "85.5"},
		{"", transfers, good + bad, "23514", "", "85.5"},
		{
			"", "postings (reference, account, side, amount, currency)",
			"a,alice,D,1,USD\nb,alice,D,2,USD\na,bob,C,1,USD\nb,bob,C,2,USD\n",
			"COPY 4", "", "82.5",
		},
	} {
		simple(t, conn, c.before)
		if got := copyIn(c.table, c.lines); got != c.want {
			t.Errorf("%s, %q: got %s, want %s", c.before, c.lines, got, c.want)
		}
		wantAnswer(t, conn, c.after+"; BALANCE", "…"+c.balance+"\nSELECT 1\n")
	}
}

// Several Executes before one Sync, as in a JDBC batch.
func TestPipeline(t *testing.T) {
	testenv.Slow(t)
	for _, c := range []struct{ second, message, balance string }{
		{"99", "insufficient funds", "87.5"},
		{"2", "", "84.5"},
	} {
		ledger, alice := shop(t)
		conn := connect(t, listen(t, ledger, Options{Sign: alice}))
		var batch pgconn.Batch
		for _, amount := range []string{"1", c.second} {
			batch.ExecParams(shorthands.Replace("PAY <$1>"), [][]byte{[]byte(amount)},
				nil, nil, nil)
		}
		_, err := conn.PgConn().ExecBatch(t.Context(), &batch).ReadAll()
		if (err == nil) != (c.message == "") ||
			err != nil && (stateOf(err) != "23514" || !strings.Contains(err.Error(), c.message)) {
			t.Errorf("%+v: got %v", c, err)
		}
		wantAnswer(t, conn, "BALANCE", c.balance+"\nSELECT 1\n")
	}
}

// On an idle ledger, a program is tried at the present time and not at that of the newest entry.
func TestTrialTime(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	newest := ledger.Head().Time
	testcluster.Await(t, "the clock", func() bool { return time.Now().UnixMilli() > int64(newest) })
	got := simple(t, conn, `BEGIN; CALL Post run (do (require (> (now) @`+newest.String()+
		`) "too early") (transfer! "alice" "bob" "USD" 1))`)
	if got != "BEGIN\nCALL\n" {
		t.Errorf("got %q", got)
	}
	wantAnswer(t, conn, "BALANCE; COMMIT", "86.5\nSELECT 1\nCOMMIT\n")
}

// deaf is a signer that hears no outcome, also of a resend.
type deaf struct{ lost }

func (deaf) SubmitEachAt(context.Context, juno.RequestID, []string, juno.Mode, juno.Progress) (
	[]juno.Outcome, error,
) {
	return nil, io.ErrClosedPipe
}

func TestUnknownCommit(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: lost{alice}}))
	wantAnswer(t, conn, "BEGIN; PAYREF <1|'r'), <2|NULL); COMMIT; BALANCE", "…COMMIT\n84.5\n…")

	// The resend is not refused, although the first attempt has spent the money.
	const block = "BEGIN; PAY <40>; PAY <40>; COMMIT"
	conn = connect(t, listen(t, ledger, Options{Sign: deaf{lost{alice}}}))
	_, err := conn.PgConn().Exec(t.Context(), shorthands.Replace(block)).ReadAll()
	e, _ := errors.AsType[*pgconn.PgError](err)
	if stateOf(err) != "08007" {
		t.Fatalf("got %v", err)
	}
	set, _, _ := strings.Cut(e.Hint, " and ")
	wantAnswer(t, connect(t, listen(t, ledger, Options{Sign: alice})), set+"; "+block+"; BALANCE",
		"…COMMIT\n4.5\n…")
}

// overtaken is a signer whose first commands are each preceded by an unrelated one.
type overtaken struct {
	Signer
	times *atomic.Int32
}

func (o overtaken) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	if o.times.Add(-1) >= 0 {
		_, err := o.Signer.SubmitEach(ctx, []string{"AdjustAccount bob 1 GOLD"}, mode, nil)
		if err != nil {
			return nil, err
		}
	}
	return o.Signer.SubmitEach(ctx, texts, mode, progress)
}

func TestSerializableAttempts(t *testing.T) {
	ledger, alice := shop(t)
	signer := overtaken{alice, new(atomic.Int32)}
	conn := connect(t, listen(t, ledger, Options{Sign: signer}))
	for times, want := range map[int32]string{19: "…COMMIT\n", 20: "…40001 …"} {
		signer.times.Store(times)
		wantAnswer(t, conn, "BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT count(*) FROM transfers "+
			"WHERE memo = 'x'; PAY <1>; COMMIT", want)
	}
	// A read of other accounts needs one attempt.
	signer.times.Store(20)
	wantAnswer(t, conn, "BEGIN ISOLATION LEVEL SERIALIZABLE; BALANCE; PAY <1>; COMMIT", "…COMMIT\n")
	if left := signer.times.Swap(0); left != 19 {
		t.Errorf("%d attempts", 20-left)
	}
	wantAnswer(t, conn, "BALANCE", "85.5\n…")
}

// Workers on two servers race to pay each invoice, among unrelated writes.
func TestInvoicesArePaidOnce(t *testing.T) {
	ledger, alice := shop(t)
	options := Options{Sign: alice}
	urls := []string{listen(t, ledger, options), listen(t, ledger, options)}
	const invoices = 8
	var workers sync.WaitGroup
	for w, begin := range []string{
		"BEGIN ISOLATION LEVEL SERIALIZABLE", "BEGIN ISOLATION LEVEL SERIALIZABLE",
		"BEGIN; LOCK TABLE transfers", "BEGIN; LOCK TABLE transfers",
	} {
		conn := connect(t, urls[w%2])
		workers.Go(func() {
			for n := 0; n < invoices && !t.Failed(); {
				got := simple(t, conn, fmt.Sprintf("%s; SELECT count(*) FROM transfers WHERE "+
					"memo = 'invoice %d'", begin, n))
				if strings.HasSuffix(got, "\n0\nSELECT 1\n") {
					simple(t, conn, fmt.Sprintf(pay+"('alice', 'bob', 1, 'USD', 'invoice %d')", n))
				}
				switch got := simple(t, conn, "COMMIT"); {
				case got == "COMMIT\n":
					n++
				case !strings.HasPrefix(got, "40001 "):
					t.Error(got)
				}
				simple(t, conn, pay+"('alice', 'bob', 0.01, 'GOLD', '')")
			}
		})
	}
	workers.Wait()
	wantAnswer(t, connect(t, urls[0]), "SELECT count(*), count(DISTINCT memo) FROM transfers "+
		"WHERE memo LIKE 'invoice%'", "8|8\n…")
}

// behind is a cluster whose server has not heard of the newest entries.
type behind struct {
	Ledger
	known juno.Head
}

func (b behind) Head() juno.Head        { return b.known }
func (b behind) Reading(Reading) Ledger { return b }

func TestSnapshotHasWritesOfOtherServers(t *testing.T) {
	ledger, _ := shop(t)
	conn := connect(t, listen(t, behind{ledger, ledger.Head()}, Options{}))
	ledger.send(t, "transfer(alice->bob, 1 USD)")
	const block = "BEGIN ISOLATION LEVEL REPEATABLE READ; BALANCE; COMMIT"
	wantAnswer(t, conn, block, "BEGIN\n86.5\n…")
	wantAnswer(t, conn, "SET juno.read = 'local'; "+block, "SET\nBEGIN\n87.5\n…")
}
