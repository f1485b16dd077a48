package serve

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno/internal/access/budget"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

const copyPayments = "COPY transfers (source, target, amount, currency, memo) FROM STDIN"

const entryJSON = `{"postings":[{"account":"shop","debit":"1","currency":"USD"},` +
	`{"account":"till","credit":"1","currency":"USD"}]}`

// payments returns the data of copyPayments.
func payments(rows, memoBytes int) io.Reader {
	row := "shop\ttill\t1\tUSD\tm" + strings.Repeat("x", memoBytes) + "\n"
	return strings.NewReader(strings.Repeat(row, rows))
}

// smallWorld has 1 MiB for buffered writes, and the accounts of invoice.
func smallWorld(t *testing.T) *world {
	w := newWorldWith(t, false, func(o *Options) {
		o.buffers = budget.NewBuffers(func() int64 { return 1 << 20 })
	}, "loader submit", "web admin")
	for _, text := range []string{`CreateCurrency USD 2`, `Open "shop" floor none`, `Open "till"`} {
		w.wantHTTP("web", text, 200)
	}
	return w
}

// load begins a transaction of a token, and copies some payments into it.
func (w *world) load(name string, rows int) (*pgconn.PgConn, error) {
	conn := w.session(name)
	w.wantSQL(conn, "BEGIN", "")
	_, err := conn.CopyFrom(w.Context(), payments(rows, 0), copyPayments)
	return conn, err
}

func (w *world) wantPayments(want int) {
	w.Helper()
	results, err := w.session("web").Exec(w.Context(), "SELECT count(*) FROM transfers").ReadAll()
	w.must(err)
	if got := string(results[0].Rows[0][0]); got != fmt.Sprint(want) {
		w.Errorf("%s payments, want %d", got, want)
	}
}

func (w *world) awaitReleased() {
	w.Helper()
	testcluster.Await(w, "no buffers", func() bool { return w.budget.BufferBytes.Load() == 0 })
}

func TestEveryBufferHasOneBudget(t *testing.T) {
	t.Parallel()
	w := smallWorld(t)
	first, err := w.load("loader", 800)
	w.must(err)

	const usedUp = `token "loader" has used up its share of the 1 MiB of memory for buffered writes`
	long := "'" + strings.Repeat("x", 60_000) + "'"
	setting := "'" + strings.Repeat("x", 4000) + "'"
	values := "INSERT INTO transfers (source, target, amount, currency) VALUES " +
		strings.Repeat("('shop', 'till', 1, 'USD'), ", 300) + "('shop', 'till', 1, 'USD')"
	series := "INSERT INTO transfers (source, target, amount, currency) " +
		"SELECT 'shop', 'till', i, 'USD' FROM generate_series(1, 400) i"
	refused := func(what string, err error) {
		t.Helper()
		if stateOf(err) != "53400" || !strings.Contains(err.Error(), usedUp) {
			t.Errorf("%s: %.200v", what, err)
		}
	}
	// Each statement is repeated with another number for #, until the memory is used up.
	for _, texts := range [][2]string{
		{"", values},
		{"", series},
		{"BEGIN", values},
		{"", "SELECT " + strings.Repeat(long+" || ", 2) + long},
		{"", "PREPARE p# AS SELECT " + long},
		{"", "DECLARE c# CURSOR WITH HOLD FOR SELECT " + long},
		{"", "SET my.setting# = " + setting},
		{"BEGIN; SET my.setting = " + setting, "SAVEPOINT s#"},
		{"BEGIN ISOLATION LEVEL SERIALIZABLE", "SELECT # FROM accounts WHERE name > " + long},
		{
			"BEGIN; DECLARE c SCROLL CURSOR FOR SELECT repeat('x', 1000) " +
				"FROM generate_series(1, 500); MOVE ALL IN c", "FETCH BACKWARD ALL FROM c",
		},
	} {
		conn := w.session("loader")
		w.wantSQL(conn, texts[0], "")
		var err error
		for i := 0; i < 100 && err == nil; i++ {
			text := strings.ReplaceAll(texts[1], "#", fmt.Sprint(i))
			_, err = conn.Exec(t.Context(), text).ReadAll()
		}
		refused(fmt.Sprintf("%.40s", texts[1]), err)
		w.wantSQL(conn, "COMMIT", "")
		w.wantSQL(conn, "DISCARD ALL", "")
	}
	conn := w.session("loader")
	for _, data := range []io.Reader{payments(400, 0), payments(200, 900)} {
		_, err = conn.CopyFrom(t.Context(), data, copyPayments)
		refused("COPY", err)
	}
	_, err = conn.ExecParams(t.Context(), "SELECT $1::text", [][]byte{make([]byte, 100_000)},
		nil, nil, nil).Close()
	refused("Bind", err)

	for _, request := range [][2]string{
		{"/v1/commands", fmt.Sprintf(`{"sql":%q}`, values)},
		{"/v1/commands", fmt.Sprintf(`{"sql":%q}`, series)},
		{"/v1/query", fmt.Sprintf(`{"sql":%q}`, "SELECT "+long)},
		{"/v1/batches", `{"entries":[` + strings.Repeat(entryJSON+",", 3000) + entryJSON + "]}"},
	} {
		answer := w.request("loader", request[0], strings.NewReader(request[1]))
		body, _ := io.ReadAll(answer.Body)
		if answer.StatusCode != http.StatusTooManyRequests ||
			!strings.Contains(string(body), strings.ReplaceAll(usedUp, `"`, `\"`)) {
			t.Errorf("%s %.40s: %d %.200s", request[0], request[1], answer.StatusCode, body)
		}
	}
	w.wantPayments(0)

	// Small payments go on, also those of the token that has used up the memory.
	w.wantSQL(conn, "BEGIN; "+invoice("a", 1)+"; COMMIT", "")
	small := w.request("loader", "/v1/journal", strings.NewReader(entryJSON))
	if got := small.StatusCode; got != 200 {
		t.Errorf("status %d for a small payment", got)
	}
	w.wantSQL(first, "COMMIT", "")
	w.wantSQL(conn, values, "")
	w.wantPayments(2 + 800 + 301)
	w.awaitReleased()
}

// TestAnswersReserveMemory asks for answers that exceed the budget, and for ones that fit.
func TestAnswersReserveMemory(t *testing.T) {
	t.Parallel()
	w := smallWorld(t)
	conn := w.session("loader")
	for length, want := range map[int]struct {
		status int
		state  string
	}{50_000: {http.StatusOK, ""}, 2_000_000: {http.StatusTooManyRequests, "53400"}} {
		text := fmt.Sprintf("SELECT repeat('x', %d) AS account", length)
		link, posted := "?sql="+url.QueryEscape(text), fmt.Sprintf(`{"sql":%q}`, text)
		for path, body := range map[string]io.Reader{
			"/v1/query/receipt":                   strings.NewReader(posted),
			"/v1/query" + link:                    nil,
			"/v1/query" + link + "&format=csv":    nil,
			"/v1/query" + link + "&format=ndjson": nil,
			"/sql" + link + "&format=csv":         nil,
			"/sql" + link:                         nil,
		} {
			answer := w.request("loader", path, body)
			if _, err := io.ReadAll(answer.Body); err != nil || answer.StatusCode != want.status {
				t.Errorf("%s of %d bytes: status %d, %v", path, length, answer.StatusCode, err)
			}
			w.awaitReleased()
		}
		w.wantSQL(conn, text, want.state)
		w.wantSQL(conn, text+" FROM pg_class LIMIT 1", want.state)
		w.wantSQL(conn, fmt.Sprintf("COPY (SELECT %s NULL) TO STDOUT (NULL '%s')",
			strings.Repeat("NULL,", 99), strings.Repeat("x", length/100)), want.state)
		w.wantSQL(conn, fmt.Sprintf("INSERT INTO transfers (source, target, amount, currency, "+
			"memo) VALUES ('shop', 'till', 1, 'USD', '%s') RETURNING %s memo",
			strings.Repeat("x", length/1000), strings.Repeat("memo,", 499)), want.state)
	}
	w.wantPayments(1)

	var err error
	for i := 0; i < 30 && err == nil; i++ {
		_, err = conn.Prepare(t.Context(), fmt.Sprint(i, strings.Repeat("x", 50_000)), "BEGIN", nil)
	}
	if stateOf(err) != "53400" {
		t.Errorf("statements with long names: %v", err)
	}
}

// TestPagesReserveMemory asks for a page of balances whose JSON would fit into the budget, but not
// together with the rows from which it is made.
func TestPagesReserveMemory(t *testing.T) {
	t.Parallel()
	w := smallWorld(t)
	conn := w.session("loader")
	for i := range 20 {
		names := fmt.Sprintf("repeat('x', 240) || ':%d:' || i FROM generate_series(1, 50) i", i)
		w.wantSQL(conn, "INSERT INTO accounts (name) SELECT "+names, "")
		w.wantSQL(conn, "INSERT INTO transfers (source, amount, currency, target) "+
			"SELECT 'shop', 1, 'USD', "+names, "")
	}
	for path, want := range map[string]int{
		"/v1/balances": http.StatusTooManyRequests, "/v1/balances?account=shop": http.StatusOK,
	} {
		answer := w.request("loader", path, nil)
		if body, _ := io.ReadAll(answer.Body); answer.StatusCode != want {
			t.Errorf("%s: status %d, %.200s", path, answer.StatusCode, body)
		}
	}
	w.awaitReleased()
}

// TestUnreadAnswerGivesWay has a receipt that nobody reads, and that holds the memory which another
// token needs.
func TestUnreadAnswerGivesWay(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	w := newWorldWith(t, false, func(o *Options) {
		o.buffers = budget.NewBuffers(func() int64 { return 56 << 20 })
	}, "loader submit", "web admin")
	w.wantHTTP("web", "CreateCurrency USD 2", 200)
	ask := func(name string, megabytes int) *http.Response {
		return w.request(name, "/v1/query/receipt", strings.NewReader(fmt.Sprintf(
			`{"sql":"SELECT repeat('x', 1000000) FROM generate_series(1, %d)"}`, megabytes)))
	}
	// The buffer of this document has 32 MB, and is far larger than the buffers of a socket.
	unread := ask("loader", 20)
	if got := ask("loader", 12).StatusCode; unread.StatusCode != 200 || got != 429 {
		t.Fatalf("statuses %d and %d, want 200 and 429", unread.StatusCode, got)
	}
	// This request has its 28 MiB only after the unread receipt has gone.
	conn := w.session("web")
	w.wantSQL(conn, "SELECT repeat('x', 5000000), repeat('y', 5000000)", "")
	if _, err := io.ReadAll(unread.Body); err == nil {
		t.Error("the unread receipt was kept")
	}
}

func TestLargestTransactionGivesWay(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	w := smallWorld(t)
	large, err := w.load("loader", 600)
	w.must(err)
	small, err := w.load("loader", 250)
	w.must(err)
	other, err := w.load("web", 300)
	w.must(err)
	if e := w.event("", "evicted"); e["token"] != "loader" || e["limit"] != "memory" {
		t.Errorf("the event is %v", e)
	}
	if _, err := large.ReceiveMessage(t.Context()); stateOf(err) != "53400" {
		t.Errorf("the largest transaction is told %v", err)
	}
	w.wantSQL(small, "COMMIT", "")
	w.wantSQL(other, "COMMIT", "")
	w.wantPayments(550)
	metrics, _ := io.ReadAll(w.request("web", "/metrics", nil).Body)
	if !strings.Contains(string(metrics), `juno_limit_evictions_total{limit="memory"} 1`) {
		t.Error("the eviction is not counted")
	}
}

// TestStalledUploadGivesWay has a body that never ends, and holds the memory that another token
// needs.
func TestStalledUploadGivesWay(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	w := smallWorld(t)
	conn, err := testcluster.Dial(t.Context(), "tcp", strings.TrimPrefix(w.URL(), "http://"))
	w.must(err)
	defer conn.Close()
	_, err = fmt.Fprintf(conn, "POST /v1/batches HTTP/1.1\r\nHost: localhost\r\nContent-Length: "+
		"999999\r\nContent-Type: application/json\r\nAuthorization: Bearer %s\r\n\r\n%s",
		secret("loader"), strings.Repeat(" ", 450_000))
	w.must(err)
	testcluster.Await(w, "the body", func() bool { return w.budget.BufferBytes.Load() == 900_000 })
	_, err = w.load("web", 300)
	w.must(err)
	if answer, _ := io.ReadAll(conn); !strings.HasPrefix(string(answer), "HTTP/1.1 429") {
		t.Errorf("the upload is told %q", answer)
	}
}
