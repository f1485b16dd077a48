package gateway

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"juno"
)

// named are the keyword arguments of a call, in Python's spelling.
type named map[string]any

// driver is a process that calls a client library: testdata/driver.py or driver.mjs.
type driver struct {
	t       *testing.T
	to      io.Writer
	from    *json.Decoder
	process *os.Process
}

var drivers = map[string][]string{
	"python":     {"python3", "-B", "testdata/driver.py"},
	"typescript": {"node", "testdata/driver.mjs"},
}

func newDriver(t *testing.T, language string, flags ...string) *driver {
	t.Helper()
	c := exec.CommandContext(t.Context(), drivers[language][0], drivers[language][1:]...)
	c.Args = append(c.Args, flags...)
	c.Env, c.Stderr = append(os.Environ(), "PYTHONPATH=../../../clients/python"), os.Stderr
	to, err := c.StdinPipe()
	must(t, err)
	from, err := c.StdoutPipe()
	must(t, err)
	must(t, c.Start())
	t.Cleanup(func() { _ = c.Wait() }) // the end of the test's context kills it
	return &driver{t, to, json.NewDecoder(from), c.Process}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func needClients(t *testing.T) {
	t.Helper()
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
}

// eachLibrary runs a test with the Python and with the TypeScript client.
func eachLibrary(t *testing.T, test func(t *testing.T, d *driver)) {
	t.Helper()
	needClients(t)
	for language := range drivers {
		t.Run(language, func(t *testing.T) {
			t.Parallel()
			test(t, newDriver(t, language))
		})
	}
}

// library is a Ledger object in a driver.
type library struct {
	*driver
	number int
}

// open connects to a handler, with alice's key if signs is set.
func (d *driver) open(s *site, h http.Handler, signs bool) library {
	d.t.Helper()
	return d.connect(s, d.serve(h), signs)
}

// serve returns the URL of a handler.
func (d *driver) serve(h http.Handler) string {
	server := httptest.NewServer(h)
	d.t.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
	})
	return server.URL
}

// connect is open for a URL, or a list of them.
func (d *driver) connect(s *site, urls any, signs bool) library {
	d.t.Helper()
	options := named{}
	if signs {
		options["key"] = filepath.Join(s.ledger.Directory().Path, "keys", "alice.key")
	}
	l := library{driver: d}
	l.get(&l.number, "open", urls, options)
	return l
}

// try calls a method, and returns its result or its exception: "Refused: …".
func (l library) try(method string, args ...any) (result json.RawMessage, exception string) {
	options := named{}
	if n := len(args) - 1; n >= 0 {
		if last, ok := args[n].(named); ok {
			options, args = last, args[:n]
		}
	}
	var answer struct {
		Result json.RawMessage
		Error  string
	}
	err := json.NewEncoder(l.to).Encode(map[string]any{
		"ledger": l.number, "method": method, "args": append([]any{}, args...), "options": options,
	})
	if err == nil {
		err = l.from.Decode(&answer)
	}
	if err != nil {
		return nil, "the driver failed: " + err.Error()
	}
	return answer.Result, answer.Error
}

// get decodes the result of a call. The outcome of a logged refusal must come in the exception
// Declined, and counts as the result. Any other exception fails the test.
func (l library) get(into any, method string, args ...any) {
	l.t.Helper()
	result, exception := l.try(method, args...)
	var o told
	refused := json.Unmarshal(result, &o) == nil && o.Status == statusRefused && o.Index != 0
	if refused && !strings.HasPrefix(exception, "Declined") || !refused && exception != "" {
		l.t.Fatalf("%s %.300q: %.300s%s", method, asJSON(args), result, exception)
	}
	must(l.t, json.Unmarshal(result, into))
}

// fails wants a call to raise an exception that begins with a text.
func (l library) fails(want, method string, args ...any) {
	l.t.Helper()
	if result, got := l.try(method, args...); !strings.HasPrefix(got, want) {
		l.t.Errorf("%s %.200s: %.200s%s, want %s", method, asJSON(args), result, got, want)
	}
}

// told is the outcome that a library returns.
type told struct {
	Status   string `json:"status"`
	Index    int    `json:"index"`
	Client   string `json:"client"`
	Code     string `json:"code,omitempty"`
	Value    string `json:"value,omitempty"`
	Replayed bool   `json:"replayed,omitempty"`
	Command  []byte `json:"command,omitempty"`
}

// applied wants a write to be applied.
func (l library) applied(method string, args ...any) (o told) {
	l.t.Helper()
	if l.get(&o, method, args...); o.Status != statusApplied {
		l.t.Fatalf("%s %.300s: %s %s", method, asJSON(args), o.Status, o.Code)
	}
	return o
}

func asJSON(v any) string {
	text, _ := json.Marshal(v)
	return string(text)
}

// pay returns the postings of a payment in USD.
func pay(from, to string, amount any) [][]any {
	return [][]any{{"debit", from, amount, "USD"}, {"credit", to, amount, "USD"}}
}

// count returns the number that a query selects.
func (s *site) count(text string) int {
	s.t.Helper()
	rows, err := s.ledger.Query(s.t.Context(), juno.Query{Text: text})
	must(s.t, err)
	defer rows.Close()
	row, _ := rows.Next()
	must(s.t, rows.Err())
	return int(row[0].Integer)
}
