package postgres

import (
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/embedded"
	"juno/postgres/catalog"
)

// TestDateIsTheEndOfItsDay has one entry before a day in Berlin, one in it, and one after it that
// is still of that day in UTC.
func TestDateIsTheEndOfItsDay(t *testing.T) {
	path := t.TempDir()
	if _, err := datadir.Create(path, datadir.Options{Clients: []string{"alice"}}); err != nil {
		t.Fatal(err)
	}
	var now atomic.Int64
	now.Store(time.Date(2025, 3, 30, 12, 0, 0, 0, time.UTC).UnixMilli())
	ledger, err := embedded.Open(path,
		embedded.Options{Clock: func() juno.Millis { return juno.Millis(now.Load()) }})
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
			"DATE '2025-03-31'": "2", "(DATE '2025-03-31')": "2", "('2025-03-31'::date)": "2",
			"TIMESTAMP '2025-03-31'": "1",
		} {
			if got := extended(t, conn, count+"AS OF "+moment, 0); got != want {
				t.Errorf("%s: AS OF %s: got %s, want %s", dialect, moment, got, want)
			}
		}
		for _, moment := range []string{"$1", "DATE $1", "($1::date)"} {
			got := extended(t, conn, count+"AS OF "+moment, catalog.Date, "2025-03-31")
			if got != "2" {
				t.Errorf("%s: AS OF %s: got %s, want 2", dialect, moment, got)
			}
		}
	}
	simple(t, conn, "SET juno.as_of = '2025-03-31'")
	if got := extended(t, conn, count, 0); got != "2" {
		t.Errorf("juno.as_of: got %s, want 2", got)
	}
}
