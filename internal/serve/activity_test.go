package serve

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/serve/backend"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// later calls f concurrently, and returns the channel of its result.
func later(f func() string) <-chan string {
	result := make(chan string, 1)
	go func() { result <- f() }()
	return result
}

// awaitRows repeats a query until it has some rows.
func (w *world) awaitRows(conn *pgconn.PgConn, text, rows string) {
	w.Helper()
	var got string
	if testcluster.Until(text, func() bool {
		got = w.exec(conn, text)
		return strings.HasPrefix(got, rows) || !strings.HasPrefix(got, "[")
	}) != nil || !strings.HasPrefix(got, rows) {
		w.Fatalf("%s: %s, want %s", text, got, rows)
	}
}

// again serves the tokens of a world on other ports, with a slow log.
func (w *world) again(b backend.Backend) {
	o := w.options
	o.HTTP, o.Postgres, o.LogSlow = "127.0.0.1:0", "127.0.0.1:0", 20*time.Millisecond
	w.must(w.Close())
	var err error
	w.Server, err = Start(b, o)
	w.must(err)
}

func TestMonitorEndsABlocker(t *testing.T) {
	w := newPrivate(t, 0, hiddenA).served("shop", false)
	w.again(w.backend)
	ops, holder, payer := w.session("ops"), w.session("all"), w.session("till")
	w.wantSQL(holder, "SET application_name = 'forgotten'; BEGIN; "+lockAccount("shop"), "")
	w.wantSQL(payer, "SET lock_timeout = '1h'", "")
	paid := later(func() string { return w.exec(payer, pay("shop:till")) })
	if e := w.event("", "lock_wait"); e["token"] != "till" || e["blocker_token"] != "all" ||
		e["blocker_pid"] != fmt.Sprint(holder.PID()) || e["sql"] != nil {
		t.Errorf("logged %v", e)
	}
	w.want(w.exec(ops, `SELECT a.usename, a.wait_event_type, b.application_name, b.state,
		b.client_addr, b.xact_start <= now(), b.query
		FROM pg_stat_activity a JOIN pg_stat_activity b ON b.pid = ANY (pg_blocking_pids(a.pid))
		WHERE a.datname = current_database()`),
		"[[till Lock forgotten idle in transaction 127.0.0.1 t "+lockAccount("shop")+"]]")
	w.want(w.exec(ops, `SELECT h.pid, h.relation::regclass, h.mode, w.mode FROM pg_locks w
		JOIN pg_locks h USING (locktype, relation, objid) WHERE h.granted AND NOT w.granted`),
		fmt.Sprintf("[[%d accounts ExclusiveLock RowExclusiveLock]]", holder.PID()))
	w.want(w.fetch("ops", "GET /metrics"), `juno_query_waiting{reason="lock"} 1`,
		"juno_query_running 1\n")
	w.want(w.exec(w.session("till"), fmt.Sprintf(`SELECT pg_blocking_pids(%d),
		pg_cancel_backend(%d), pg_terminate_backend(%[2]d), count(*) FROM pg_stat_activity`,
		payer.PID(), holder.PID())), "[[{0} f f 2]]")
	w.want(w.exec(ops, `SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity
		WHERE state = 'idle in transaction'`), "[[t]]")
	if e := w.event("", "session_signaled"); e["token"] != "all" || e["by_token"] != "ops" ||
		e["action"] != "terminate" || e["pid"] != float64(holder.PID()) {
		t.Errorf("logged %v", e)
	}
	w.want(<-paid, "INSERT 0 1")
	w.wantSQL(holder, "COMMIT", "57P01")

	w.want(w.exec(ops, "SELECT count(*) FROM pg_locks"), "[[0]]")
	w.reload("tokens", limitLines(map[string]string{"ops": "read"}), "reloaded")
	w.wantSQL(ops, "SELECT 1", "57P01")
	w.reload("tokens", limitLines(map[string]string{"ops": "monitor accounts=a read"}),
		"reload_failed")
}

func TestMonitorCancelsQueriesOfBothPorts(t *testing.T) {
	testenv.Slow(t)
	for _, voters := range []int{0, 1} {
		w := newPrivate(t, voters, hiddenA).served("bank", voters > 0)
		ops, reader := w.session("ops"), w.session("reader")
		const runaways = " FROM pg_stat_activity WHERE state = 'active' AND query LIKE 'WITH%'"
		bySQL := later(func() string { return w.exec(reader, endless) })
		byHTTP := later(func() string {
			return w.fetch("till", `POST /v1/query {"sql":"`+endless+`"}`)
		})
		w.awaitRows(ops, "SELECT usename"+runaways+" ORDER BY 1", "[[reader] [till]]")
		w.want(w.exec(ops, "SELECT pg_cancel_backend(pid)"+runaways), "[[t] [t]]")
		w.want(<-bySQL, "57014 canceling statement")
		w.want(<-byHTTP, "400\n", "57014")
		w.wantSQL(reader, "SELECT 1", "")
	}
}

// pausedWrites is a backend whose writes wait, once they are applied, for two receives.
type pausedWrites struct {
	backend.Backend
	pause chan struct{}
}

func (p pausedWrites) Signer(name string) (backend.Signer, error) {
	s, err := p.Backend.Signer(name)
	return pausedSigner{s, p.pause}, err
}

type pausedSigner struct {
	backend.Signer
	pause chan struct{}
}

func (s pausedSigner) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	outcomes, err := s.Signer.SubmitEach(ctx, texts, mode, progress)
	s.pause <- struct{}{}
	s.pause <- struct{}{}
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	return outcomes, err
}

func TestEndedSessionsReportTheirSentWrites(t *testing.T) {
	w := newPrivate(t, 0, hiddenA).served("shop", false)
	pause := make(chan struct{})
	w.again(pausedWrites{w.backend, pause})
	ops := w.session("ops")
	for want, write := range map[string]func() string{
		"COMMIT": func() string {
			return w.exec(w.session("all"), "BEGIN; "+pay("shop:till")+"; COMMIT")
		},
		"INSERT 0 1 <nil>": func() string {
			r := w.session("all").ExecParams(t.Context(), pay("shop:till"), nil, nil, nil, nil)
			return fmt.Sprint(r.Close())
		},
		`"applied"`: func() string { return w.fetch("all", `POST /v1/accounts {"name":"shop:a"}`) },
	} {
		answer := later(write)
		<-pause
		w.want(w.exec(ops, `SELECT pg_cancel_backend(pid), pg_terminate_backend(pid)
			FROM pg_stat_activity WHERE usename = 'all' AND state = 'active'`), "[t t]")
		<-pause
		w.want(<-answer, want)
	}
}

// TestHiddenActivityChangesNoAnswer gives limited tokens the same random statements on two ledgers,
// while another token does different things outside their scope.
func TestHiddenActivityChangesNoAnswer(t *testing.T) {
	testenv.Slow(t)
	texts := []string{
		"BEGIN", "BEGIN", "BEGIN ISOLATION LEVEL REPEATABLE READ", "ROLLBACK",
		"SELECT name FROM accounts FOR SHARE SKIP LOCKED",
		"SELECT usename, state, query, wait_event, pg_blocking_pids(pid) FROM pg_stat_activity",
		"SELECT relation::regclass, objid, mode, granted FROM pg_locks",
	}
	for _, name := range []string{"shop", "own-1", hiddenA.name, hiddenB.name} {
		texts = append(texts, lockAccount(name), lockReference(name))
	}
	count := testenv.Size(t, 400, 4000)
	transcript := func(h hidden) (all []string) {
		w := newPrivate(t, 0, h).served("shop", false)
		shared, own := rand.New(rand.NewPCG(1, 1)), rand.New(rand.NewPCG(2, uint64(h.amount)))
		limited := []*pgconn.PgConn{w.session("reader"), w.session("till"), w.session("till")}
		other := w.session("all")
		hiddenTexts := []string{"ROLLBACK; BEGIN", lockAccount(h.name), lockReference(h.name)}
		for range count {
			w.wantSQL(other, hiddenTexts[own.IntN(len(hiddenTexts))], "")
			conn, text := limited[shared.IntN(len(limited))], texts[shared.IntN(len(texts))]
			all = append(all, text+": "+w.exec(conn, text))
			if conn.TxStatus() == 'E' {
				w.exec(conn, "ROLLBACK")
			}
		}
		return all
	}
	a, b := transcript(hiddenA), transcript(hiddenB)
	for i := range a {
		if a[i] != b[i] {
			t.Fatalf("statement %d:\n%s%s", i, a[i], b[i])
		}
	}
	for _, part := range []string{"55P03", "ExclusiveLock t", "till idle in transaction"} {
		if !strings.Contains(strings.Join(a, ""), part) {
			t.Errorf("no answer has %q", part)
		}
	}
}

func TestAnalyzeIsReadFromOneNode(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, func(t *testing.T) {
		w := newPrivate(t, 4, hiddenA).served("bank", true)
		const text = "EXPLAIN ANALYZE SELECT DISTINCT name FROM accounts"
		const body, result = ` {"sql":"` + text + `"}`, "RESULT (actual rows=3 loops=1 time="
		w.want(w.exec(w.session("reader"), text), result)
		w.want(w.fetch("reader", "POST /v1/query"+body), result)
		w.want(w.fetch("all", "POST /v1/query/receipt"+body), "400\n")
	})
}
