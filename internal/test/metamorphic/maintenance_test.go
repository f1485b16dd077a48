package metamorphic

import (
	"fmt"
	"slices"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/test/testenv"
)

// TestMaintenance pays through both ports of one gateway, which the drawn events would close, after
// each thing that an operator does to it. Each payment must be applied, and nothing else.
func TestMaintenance(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for _, nodes := range []int{1, 4} {
		c := reference(testenv.Juno(t), juno.RulesVersion())
		c.retention = slices.Repeat(c.retention, nodes)
		if failed := inWorld(t.Context(), c, (*world).maintain); failed != nil {
			t.Errorf("%d nodes: %v", nodes, failed)
		}
	}
}

const onePaymentToY = `Post debit "x" 1 XXX, credit "y" 1 XXX`

func (w *world) maintain() {
	w.create()
	must(runHTTP(w, operator, []string{`Open "x" floor none`, `Open "y"`}))
	rotate := func() { w.juno("key", "rotate", w.target(), "--as", operator) }
	for i, event := range []func(){w.drainGateway, rotate, w.endBlocker} {
		event()
		must(runHTTP(w, operator, []string{onePaymentToY}))
		got := must(runPostgres(w, operator, []string{
			"CALL " + onePaymentToY, "SELECT count(*) FROM transfers",
		}))
		if want := fmt.Sprint(2 * (i + 1)); got[0][0] != want {
			sameResults.failf("after event %d there are %s payments, want %s", i, got, want)
		}
	}
}

// leaveOpen returns a session that has locked an account, and has not committed its payment.
func (w *world) leaveOpen() *pgconn.PgConn {
	conn := must(pgconn.Connect(w.ctx, postgresURL(w.gateway(operator))))
	must(conn.Exec(w.ctx,
		"BEGIN; SELECT 1 FROM accounts WHERE name = 'x' FOR UPDATE; CALL "+onePaymentToY).ReadAll())
	return conn
}

func (w *world) drainGateway() {
	defer w.leaveOpen().Close(w.ctx)
	check(w.gateway(operator).Shutdown(nil))
	delete(w.gateways, operator)
}

func (w *world) endBlocker() {
	blocker := w.leaveOpen()
	defer blocker.Close(w.ctx)
	got := must(runPostgres(w, operator, []string{
		"SELECT pid, pg_terminate_backend(pid, 60000)::int FROM pg_stat_activity " +
			"WHERE state = 'idle in transaction' AND pid IN (SELECT pid FROM pg_locks)",
		"SELECT count(*) FROM pg_locks",
	}))
	if want := fmt.Sprintf("[[%d|1] [0]]", blocker.PID()); fmt.Sprint(got) != want {
		sameResults.failf("ending the blocker gives %s, want %s", got, want)
	}
}
