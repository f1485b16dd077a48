package postgres

import (
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/serve/postgres/catalog"
	"juno/internal/test/oldrules"
)

func TestRulesDecideTheMomentOfADate(t *testing.T) {
	checkDates(t, juno.RulesJournal, "1")
	checkDates(t, juno.RulesAtomic, "2")
}

// checkDates has one entry before a day in Berlin, one in it, and one after it that
// is still of that day in UTC. bare is how many of them a date without DATE includes.
func checkDates(t *testing.T, rules uint8, bare string) {
	path := t.TempDir()
	options := datadir.Options{Clients: []string{"alice"}}
	if _, err := oldrules.Create(path, options, rules); err != nil {
		t.Fatal(err)
	}
	var now atomic.Int64
	now.Store(time.Date(2025, 3, 30, 12, 0, 0, 0, time.UTC).UnixMilli())
	ledger, err := node.Open(path,
		node.Options{Clock: func() juno.Millis { return juno.Millis(now.Load()) }})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = ledger.Close() })
	b := books{ledger}
	for i, hours := range []time.Duration{0, 24, 11, 24} {
		now.Add((hours * time.Hour).Milliseconds())
		b.send(t, fmt.Sprint("CreateAccount a", i))
	}
	conn := connect(t, listen(t, b, Options{}))
	const count = "SELECT count(DISTINCT name) FILTER (WHERE name LIKE 'a_') FROM accounts "
	for _, dialect := range []string{"postgres", "juno"} {
		simple(t, conn, "SET TIME ZONE 'Europe/Berlin'; SET juno.dialect = "+dialect)
		for moment, want := range map[string]string{
			"DATE '2025-03-31'": "2", "(DATE '2025-03-31')": bare, "('2025-03-31'::date)": bare,
			"TIMESTAMP '2025-03-31'": "1",
		} {
			if got := extended(t, conn, count+"AS OF "+moment, 0); got != want {
				t.Errorf("%s: AS OF %s: got %s, want %s", dialect, moment, got, want)
			}
		}
		for moment, want := range map[string]string{
			"$1": bare, "DATE $1": "2", "($1::date)": bare,
		} {
			got := extended(t, conn, count+"AS OF "+moment, catalog.Date, "2025-03-31")
			if got != want {
				t.Errorf("%s: AS OF %s: got %s, want %s", dialect, moment, got, want)
			}
		}
	}
	simple(t, conn, "SET juno.as_of = '2025-03-31'")
	if got := extended(t, conn, count, 0); got != bare {
		t.Errorf("juno.as_of: got %s, want %s", got, bare)
	}
}
