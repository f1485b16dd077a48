//go:build linux

package serve

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// push is one way to take a limit of docs/reference/REFERENCE.md to its end. It returns the last
// result. What it leaves open in its session stays open.
type push func(h *hosted, conn *pgconn.PgConn) string

// sending returns a push that sends a text, and then another n times with a new number for #.
func sending(first string, n int, repeated string) push {
	return func(h *hosted, conn *pgconn.PgConn) string {
		result := discarding(h, conn, first)
		for i := 0; i < n && result == ""; i++ {
			result = discarding(h, conn, strings.ReplaceAll(repeated, "#", fmt.Sprint(i)))
		}
		return result
	}
}

func discarding(h *hosted, conn *pgconn.PgConn, text string) string {
	return stateOf(conn.Exec(h.Context(), text).Close())
}

func copying(first string, rows, memoBytes int) push {
	return func(h *hosted, conn *pgconn.PgConn) string {
		discarding(h, conn, first)
		_, err := conn.CopyFrom(h.Context(), payments(rows, memoBytes), copyPayments)
		return stateOf(err)
	}
}

func posting(path, body string) push {
	return func(h *hosted, _ *pgconn.PgConn) string {
		status, _, _ := strings.Cut(h.ask("north", "POST /north/v1/"+path+" "+body), " ")
		return status
	}
}

func list(item string, n int) string { return strings.Repeat(item+",", n-1) + item }

func pushes() map[string]push {
	const insert = "INSERT INTO transfers (source, target, amount, currency) "
	values := func(n int) string { return insert + "VALUES " + list("('shop','till',1,'USD')", n) }
	series := insert + "SELECT 'shop', 'till', 1, 'USD' FROM generate_series(1, 50000000)"
	text := "'" + strings.Repeat("x", 500_000) + "'"
	sqlBody := func(text string) string { return fmt.Sprintf(`{"sql":%q}`, text) }
	return map[string]push{
		"open COPY":         copying("BEGIN", 100_000, 20),
		"open COPY of text": copying("BEGIN", 15_000, 900),
		"COPY":              copying("", 60_000, 20),
		"longest COPY":      copying("", 1_700_000, 0),
		"INSERT":            sending(values(43_000), 0, ""),
		"RETURNING":         sending("BEGIN", 3, values(30_000)+" RETURNING reference, date"),
		"INSERT SELECT":     sending(series, 0, ""),
		"long query":        sending("SELECT 1 IN ("+list("1", 250_000)+")", 0, ""),
		"longest query":     sending("SELECT 1 IN ("+list("1", 2_000_000)+")", 0, ""),
		"constants":         sending("SELECT 'x' IN ("+list("repeat('x', 8000000)", 30)+")", 0, ""),
		"script":            sending(strings.Repeat("x;", 2_000_000), 0, ""),
		"prepared":          sending("", 20, "PREPARE p# AS SELECT "+text),
		"cursors":           sending("", 100, "DECLARE c# CURSOR WITH HOLD FOR SELECT "+text),
		"checked reads": sending("BEGIN ISOLATION LEVEL SERIALIZABLE", 35,
			"SELECT # FROM accounts WHERE name > "+text),
		"savepoints": sending("BEGIN", 1000,
			"SET my.setting = '#"+strings.Repeat("x", 4000)+"'; SAVEPOINT s#"),
		"backward": sending("BEGIN; DECLARE c SCROLL CURSOR FOR SELECT repeat('x', 100000) || i "+
			"FROM generate_series(1, 1500) i; MOVE ALL IN c", 1, "FETCH BACKWARD ALL FROM c"),
		"sort": sending("SELECT count(DISTINCT repeat('x', 100000) || i) "+
			"FROM generate_series(1, 400) i", 0, ""),
		"wide rows": sending("SELECT repeat('x', 8000000) FROM generate_series(1, 4)", 0, ""),
		"batch":     posting("batches", `{"entries":[`+list(entryJSON, 100_000)+"]}"),
		"each":      posting("batches/each", `{"entries":[`+list(entryJSON, 10_000)+"]}"),
		"signed":    posting("batches", `{"batch":"`+strings.Repeat("A", 60<<20)+`"}`),
		"postings":  posting("journal", `{"postings":[`+list("{}", 690_000)+"]}"),
		"batch entry": posting("batches",
			`{"entries":[{"postings":[`+list("{}", 690_000)+"]}]}"),
		"HTTP INSERT":        posting("commands", sqlBody(values(43_000))),
		"HTTP INSERT SELECT": posting("commands", sqlBody(series)),
		"HTTP arguments": posting("query",
			`{"sql":"SELECT 1","args":[`+list("1", 1_000_000)+"]}"),
		"connections": func(h *hosted, _ *pgconn.PgConn) string {
			for range 150 {
				if _, err := h.connect("north", "north"); err != nil {
					return stateOf(err)
				}
			}
			return ""
		},
	}
}

// besidePayingBook starts a process that may have 1 GiB, and calls strain, which uses the book
// north. The process must survive, and the book south must keep its sessions and pay meanwhile.
func besidePayingBook(t *testing.T, strain func(h *hosted)) {
	h := newHosted(t, "north", "south").
		start("env", "-u", "GOGC", "prlimit", "--data=1073741824", "--nofile=2048:2048")
	h.furnish("north")
	idle, open := h.furnish("south"), h.session("south")
	h.want(h.sql(open, "BEGIN; "+invoice("open", 1)), "[]")
	var stopped atomic.Bool
	var paid atomic.Int64
	var neighbour sync.WaitGroup
	neighbour.Go(func() { h.payEveryWay(&stopped, &paid) })

	t.Cleanup(neighbour.Wait)
	t.Cleanup(func() { stopped.Store(true) })

	strain(h)
	if t.Failed() {
		return
	}
	stopped.Store(true)
	neighbour.Wait()
	h.want(h.sql(open, "COMMIT"), "[]")
	h.want(h.sql(idle, "SELECT count(*) FROM transfers"), fmt.Sprintf("[[%d]]", paid.Load()+1))
	h.gateway.Kill()
}

// TestGreedyTenantStopsNoOther lets many sessions of one book push every limit at once.
func TestGreedyTenantStopsNoOther(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "prlimit")
	besidePayingBook(t, func(h *hosted) {
		all := pushes()
		names := slices.Sorted(maps.Keys(all))
		rounds := map[string][]string{"mixed": slices.Repeat(names, 3)}
		rand.New(rand.NewPCG(1, 1)).Shuffle(3*len(names), reflect.Swapper(rounds["mixed"]))
		for _, name := range names {
			rounds[name] = slices.Repeat([]string{name}, 16)
		}
		for _, round := range append(names, "mixed") {
			if !t.Run(round, func(t *testing.T) { h.pushAtOnce(t, all, rounds[round]) }) {
				return
			}
		}
	})
}

// pushAtOnce runs the named pushes, each in a session of the book north, and ends the sessions.
func (h *hosted) pushAtOnce(t *testing.T, all map[string]push, names []string) {
	var tenant sync.WaitGroup
	results := make([]string, len(names))
	for i, name := range names {
		conn, err := h.connect("north", "north")
		if err != nil {
			results[i] = stateOf(err)
			continue
		}
		defer conn.Close(t.Context())
		tenant.Go(func() { results[i] = fmt.Sprintf("%.40s", all[name](h, conn)) })
	}
	tenant.Wait()
	h.wantAlive(t, results)
}

// wantAlive ends a test if the gateway has ended, and otherwise logs the results of a round.
func (h *hosted) wantAlive(t *testing.T, results []string) {
	if got := h.ask("", "GET /livez"); !strings.HasPrefix(got, "200") {
		_, crash, _ := strings.Cut(h.logged(), "fatal error")
		t.Fatalf("the gateway has ended: %s\n%.3000s", got, crash)
	}
	_, data := h.usage("VmData")
	// The heap's limit is 512 MiB. A process near its cap would survive only by luck.
	if data > 850 {
		t.Errorf("%.0f MiB of 1 GiB are mapped", data)
	}
	slices.Sort(results)
	t.Logf("%.0f MiB are mapped; the results are %q", data, slices.Compact(results))
}

// payEveryWay pays into the book south until it is stopped, and counts the payments.
func (h *hosted) payEveryWay(stopped *atomic.Bool, paid *atomic.Int64) {
	conn := h.session("south")
	for n := 0; !stopped.Load(); n++ {
		fresh, err := h.connect("south", "south")
		if err != nil {
			h.Errorf("south cannot connect: %v", err)
			return
		}
		got := h.sql(conn, invoice(fmt.Sprint("a", n), 1)) +
			h.sql(fresh, "BEGIN; "+invoice(fmt.Sprint("b", n), 1)+"; COMMIT") +
			h.ask("south", "POST /south/v1/journal "+entryJSON)
		_ = fresh.Close(h.Context())
		if !strings.HasPrefix(got, "[][]200") {
			h.Errorf("a payment of south has failed: %s", got)
			return
		}
		paid.Add(3)
		<-time.After(50 * time.Millisecond)
	}
}

// TestLargestTransactionFitsTheBudget commits the most commands with almost the most text, with the
// least memory that a gateway can be given, beside a large transaction of another book.
func TestLargestTransactionFitsTheBudget(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "prlimit")
	h := newHosted(t, "north", "south").
		start("env", "JUNO_MEMORY_BYTES=268435456", "prlimit", "--data=1073741824")
	north, south := h.furnish("north"), h.furnish("south")
	const rows = juno.AtomicCommandsMax - 1
	h.want("ok"+copying("", 1, 0)(h, north)+".", "ok.")
	shortest, err := strconv.Atoi(strings.Trim(h.sql(north,
		"SELECT length(body) FROM commands ORDER BY log_index DESC LIMIT 1"), "[]"))
	h.must(err)
	memoBytes := juno.AtomicTextBytesMax/rows - shortest
	h.want(copying("BEGIN", rows, memoBytes+1)(h, south), "54000")
	h.want(h.sql(south, "ROLLBACK"), "[")
	h.want("ok"+copying("BEGIN", 50_000, 0)(h, north)+".", "ok.")
	h.want("ok"+copying("BEGIN", rows, memoBytes)(h, south)+".", "ok.")
	h.want(h.sql(south, "COMMIT")+h.sql(north, "COMMIT"), "[][]")
	h.want(h.sql(south, "SELECT count(*) FROM transfers"), fmt.Sprintf("[[%d]]", rows))
	testcluster.Await(h, "no buffers", func() bool {
		metrics := h.ask("south", "GET /south/metrics")
		return strings.Contains(metrics, `juno_buffered_bytes{book="south"} 0`)
	})
}

// TestLoadsOfRelease8Complete sends statements that 0.8.0 completed in a process of 1 GiB, each to
// a new gateway. Most of them are within a fifth of the size that ended that process.
func TestLoadsOfRelease8Complete(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "prlimit")
	const immediate = "SET juno.transactions = immediate"
	payments := func(memo string, rows int) string {
		return fmt.Sprintf("%s; INSERT INTO transfers (source, target, amount, currency, memo) "+
			"SELECT 'shop', 'till', 1, 'USD', %s FROM generate_series(1, %d)",
			immediate, memo, rows)
	}
	const postings = "INSERT INTO postings (account, side, amount, currency, reference) " +
		"SELECT CASE i % 2 WHEN 0 THEN 'shop' ELSE 'till' END, " +
		"CASE i % 2 WHEN 0 THEN 'D' ELSE 'C' END, 1 + i / 2, 'USD', concat('r', i / 6) " +
		"FROM generate_series(0, 479999) i"
	for _, load := range []struct {
		name     string
		push     push
		postings int
	}{
		{"row by row", copying(immediate, 600_000, 0), 1_200_000},
		{"long memos", sending(payments("repeat('x', 900)", 250_000), 0, ""), 500_000},
		{"RETURNING", sending(payments("'m'", 360_000)+" RETURNING log_index", 0, ""), 720_000},
		{"transaction", sending("BEGIN; "+postings+"; COMMIT", 0, ""), 480_000},
	} {
		t.Run(load.name, func(t *testing.T) {
			h := newHosted(t, "north").start("env", "-u", "GOGC", "prlimit", "--data=1073741824")
			conn := h.furnish("north")
			h.want("ok"+load.push(h, conn)+".", "ok.")
			count := h.sql(conn, "SELECT count(*) FROM postings")
			h.want(count, fmt.Sprintf("[[%d]]", load.postings))
		})
	}
}
