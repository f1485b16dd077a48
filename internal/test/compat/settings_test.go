package compat

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// Released nodes refuse settings that the current programs send: ddd072e all of them, and eb8a9c4
// the clock. The answers are the same at every stage of an upgrade.
func TestSettingsOnReleasedNodes(t *testing.T) {
	testenv.Long(t)
	eachRelease(t, func(t *testing.T, r release) {
		if r == "5d3b088" {
			t.Skip("the release has neither a PostgreSQL port nor parameters")
		}
		old, now := r.program(t), current(t)
		c := newCluster(t, old)
		c.start(t, old, 1, 2, 3, 4)
		openAccounts(t, old, c)
		address := testcluster.Address(t, 1)
		now.gateway(t, "--connect", c.dir, "--sign-as", "alice", "--pg", address)
		for upgraded := 0; upgraded <= 4 && !t.Failed(); upgraded++ {
			if upgraded > 0 {
				c.start(t, now, upgraded)
			}
			t.Logf("%d nodes upgraded", upgraded)
			var conn *pgx.Conn
			check(t, testcluster.Poll(t.Context(), func() (err error) {
				conn, err = pgx.Connect(t.Context(), "postgresql://juno@"+address+"/juno")
				return err
			}))
			checkDialect(t, conn, upgraded == 0)
			checkZone(t, conn)
			checkClock(t, conn)
			check(t, conn.Close(t.Context()))
			start := time.Now().Truncate(time.Millisecond)
			got := fmt.Sprint(now.shell(t, c.as("bob"), "SELECT now()")[0][0]["now()"])
			if at, err := time.Parse(time.RFC3339, got); err != nil || at.Before(start) {
				t.Errorf("the shell: now() is %s at %s", got, start)
			}
			old.shell(t, c.as("bob"), "SELECT now()")
		}
	})
}

func checkDialect(t *testing.T, conn *pgx.Conn, sameRelease bool) {
	t.Helper()
	var name string
	var rounded int
	var matches bool
	var day time.Time
	check(t, conn.QueryRow(t.Context(), "SELECT name, 2.7::int, name LIKE 'A%', updated_at::date "+
		"FROM accounts WHERE balance > $1 AND name = ANY ($2) AND updated_at < $3 ORDER BY 1",
		50, []string{"bob", "alice"}, time.Now()).Scan(&name, &rounded, &matches, &day))
	if name != "alice" || rounded != 3 || matches || day.IsZero() {
		t.Errorf("got %s, %d, %t, %s", name, rounded, matches, day)
	}
	if sameRelease {
		_, err := conn.Exec(t.Context(), "SELECT * FROM transfers WHERE log_index > $1", 0)
		check(t, err)
	}
}

// checkZone wants the local date or a refusal, and an answer where the zone does not matter.
func checkZone(t *testing.T, conn *pgx.Conn) {
	t.Helper()
	_, err := conn.Exec(t.Context(), "SET TIME ZONE 'Asia/Tokyo'; SELECT name FROM accounts")
	check(t, err)
	var day string
	err = conn.QueryRow(t.Context(), "SELECT timestamptz '2026-03-31 23:00Z'::date::text").
		Scan(&day)
	if day != "2026-04-01" && !strings.Contains(fmt.Sprint(err), "time zone Asia/Tokyo") {
		t.Errorf("the date in Tokyo: %q, %v", day, err)
	}
	_, err = conn.Exec(t.Context(), "RESET timezone")
	check(t, err)
}

// checkClock stores the time of a transaction, which begins after the last entry.
func checkClock(t *testing.T, conn *pgx.Conn) {
	t.Helper()
	start := time.Now().Truncate(time.Millisecond)
	tx, err := conn.Begin(t.Context())
	check(t, err)
	var began, stored time.Time
	check(t, tx.QueryRow(t.Context(), "SELECT now()").Scan(&began))
	_, err = tx.Exec(t.Context(), "INSERT INTO transfers (source, target, amount, currency, memo) "+
		"VALUES ('alice', 'bob', 1, 'USD', now()::text)")
	check(t, err)
	check(t, tx.Commit(t.Context()))
	check(t, conn.QueryRow(t.Context(),
		"SELECT memo::timestamptz FROM transfers ORDER BY log_index DESC LIMIT 1").Scan(&stored))
	if began.Before(start) || !stored.Equal(began) {
		t.Errorf("BEGIN at %s: now() is %s, and %s is stored", start, began, stored)
	}
}

// The Python client declares a time with microseconds in a prefix, which ddd072e refuses.
func TestPythonMicrosecondsOnReleasedGateway(t *testing.T) {
	testenv.Long(t)
	const script = `
import datetime, sys, juno
ledger = juno.Ledger(sys.argv[1], key=sys.argv[2])
(first,), = ledger.query("SELECT min(committed_at) FROM log")
t = datetime.datetime.fromisoformat(first) + datetime.timedelta(microseconds=1)
print(ledger.query("SELECT count(*) FROM log WHERE committed_at >= ? AND log_index = 1", t))
ledger.query("SELECT count(*) FROM accounts AS OF ?", t)
`
	eachRelease(t, func(t *testing.T, r release) {
		if r == "5d3b088" {
			t.Skip("the release has no gateway")
		}
		dir := r.unpack(t, "single")
		got := runIn(t, moduleRoot, "python", "python3", "-W", "ignore", "-c", script,
			r.program(t).gateway(t, dir), dir+"/keys/alice.key")
		if got != "[[0]]\n" {
			t.Errorf("entries at or after a later time: %s", got)
		}
	})
}
