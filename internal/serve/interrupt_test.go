package serve

import (
	"fmt"
	"net/url"
	"testing"

	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
	"juno/internal/test/testenv"
)

func TestMonitorWorksWithoutAQuorum(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, func(t *testing.T) {
		c := servers.Start(t, 4, datadir.Options{Clients: []string{"bank"}})
		w := &world{T: t, dir: t.TempDir(), ledger: c.Nodes[0].Ledger}
		w.submit("bank", "CreateAccount shop")
		w = w.served("bank", true)
		c.Settle()
		c.Stop(c.Nodes[2].Ledger.NodeID())
		c.Stop(c.Nodes[3].Ledger.NodeID())
		ops := w.session("ops")
		w.want(w.exec(ops, "SELECT * FROM pg_stat_activity"), "SELECT 1")
		for action, state := range map[string]string{"cancel": "57014", "terminate": "57P01"} {
			conn := w.session("all")
			answer := later(func() string { return w.exec(conn, "SELECT name FROM accounts") })
			its := fmt.Sprint(" FROM pg_stat_activity WHERE pid = ", conn.PID())
			w.awaitRows(ops, "SELECT state, now() - query_start > '0.1 s'"+its, "[[active t]]")
			w.want(w.exec(ops, "SELECT pg_"+action+"_backend(pid)"+its), "[[t]]")
			w.want(<-answer, state)
		}

		// This statement waits for the schema until the server closes.
		waiting := w.session("all")
		answer := later(func() string { return w.exec(waiting, "SELECT 1 FROM a.b") })
		w.awaitRows(ops, "SELECT state FROM pg_stat_activity WHERE query LIKE '%a.b'", "[[active]]")
		local, err := w.login("ops", "sslmode=disable&juno.read=local")
		w.must(err)
		w.want(w.exec(local, "SELECT name FROM accounts"), "[shop]")
		w.want(w.exec(local, "SELECT count(*) > 0 FROM pg_class"), "[[t]]")
		w.must(w.Shutdown(nil))
		w.want(<-answer, "57P01")
	})
}

func TestTerminateEndsStalledClients(t *testing.T) {
	testenv.Slow(t)
	w := newPrivate(t, 0, hiddenA).served("shop", false)
	const large = "SELECT repeat('x', 100000) FROM generate_series(1, 100000)"
	ops, holder := w.session("ops"), w.session("all")
	w.wantSQL(holder, "BEGIN; "+lockAccount("shop"), "")
	holder.Exec(t.Context(), "COPY ("+large+") TO STDOUT")
	conn, err := testcluster.Dial(t.Context(), "tcp", w.http.listener.Addr().String())
	w.must(err)
	defer conn.Close()
	fmt.Fprintf(conn, "GET /v1/query?format=csv&sql=%s HTTP/1.1\r\nHost: localhost\r\n"+
		"Authorization: Bearer %s\r\n\r\n", url.QueryEscape(large), secret("all"))
	const stalled = " FROM pg_stat_activity WHERE usename = 'all' AND now() - query_start > '1 s'"
	w.awaitRows(ops, "SELECT count(*)"+stalled, "[[2]]")
	w.want(w.exec(ops, "SELECT pg_terminate_backend(pid, 14000)"+stalled), "[[t] [t]]")
	w.want(w.exec(ops, "SELECT count(*) FROM pg_locks"), "[[0]]")
}

func TestNodeListsAndEndsQueriesOfClients(t *testing.T) {
	testenv.Slow(t)
	w := newPrivate(t, 1, hiddenA)
	node, client := w.served("bank", false), w.served("bank", true).session("all")
	node.again(node.backend)
	ops := node.session("ops")
	answer := later(func() string { return w.exec(client, endless) })
	const runaway = " FROM pg_stat_activity WHERE query LIKE 'WITH%'"
	w.awaitRows(ops, "SELECT usename, application_name"+runaway, "[[bank client protocol]]")
	for logged := false; !logged; {
		logged = node.event("", "slow_statement")["client"] == "bank"
	}
	w.want(w.exec(node.session("all"), "SELECT count(*)"+runaway), "[[0]]")
	w.want(w.exec(ops, "SELECT pg_cancel_backend(pid)"+runaway), "[[t]]")
	w.want(<-answer, "57014 canceling statement due to administrator command")
	w.awaitRows(ops, "SELECT count(*)"+runaway, "[[0]]")
}
