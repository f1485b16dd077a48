package serve

import (
	"testing"

	"juno/internal/access/budget"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// endless holds enough memory for budget.Used to show that it runs somewhere in this process.
const endless = "WITH RECURSIVE c(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM c), " +
	"kept AS MATERIALIZED (SELECT repeat('x', 500000) || i AS x FROM generate_series(1, 8) i) " +
	"SELECT count(*) FROM c WHERE n::text NOT IN (SELECT x FROM kept)"

func TestQueryEndsWithItsConnection(t *testing.T) {
	testenv.Slow(t)
	for _, voters := range []int{0, 4} {
		w := newPrivate(t, voters, hiddenA).served("bank", voters > 0)
		idle := budget.Used()
		runs := func() bool { return budget.Used() > idle+3<<20 }
		for token, text := range map[string]string{
			"reader": endless,
			"all":    "INSERT INTO accounts (name) SELECT 'n' || (" + endless + ")",
		} {
			conn := w.session(token)
			conn.Exec(t.Context(), text)
			testcluster.Await(t, "the query", runs)
			w.wantSQL(w.session("all"), "SELECT * FROM generate_series(1, 20000)", "")
			_, err := conn.Conn().Write([]byte("X\x00\x00\x00\x04"))
			w.must(err)
			w.must(conn.Conn().Close())
			testcluster.Await(t, "the end of the query", func() bool { return !runs() })
		}
		watched := w.session("all")
		w.wantSQL(watched, "SELECT pg_sleep(0.3)", "")
		w.wantSQL(watched, "SELECT 1", "")
	}
}
