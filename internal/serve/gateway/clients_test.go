package gateway

import (
	"flag"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"juno"
)

var clientsFlag = flag.Bool("clients", false, "test what is in clients, too")

// clients are the programs in other languages that talk to a gateway.
var clients = []struct {
	name     string
	run      []string // runs the program that follows
	inREADME string   // finds that in the client's README
	prints   string   // finds what it prints there, according to its comments
	sends    string   // sends a command, goes on if nobody answers, and asks a wrong query
	follows  string   // prints the numbers of the first six entries
}{
	{
		"python",
		[]string{"python3", "-B", "-c"},
		"(?s)```python\n(.*?)```",
		`print\(.*\)  # (.*)`, `
import juno
ledger = juno.Ledger("http://127.0.0.1:7180", key="books/keys/alice.key")
try:
    outcome = ledger.send("transfer(alice->bob, 1 USD)", tries=3)
except juno.Unknown as err:
    print("unknown")
    outcome = ledger.submit(err.payload)
print(outcome["status"], str(outcome["replayed"]).lower())
try:
    ledger.query("SELECT name FROM nowhere")
except juno.Problem as err:
    print(str(err)[:3])
`, `
import juno
for entry in juno.Ledger("http://127.0.0.1:7180").follow():
    print(entry["index"])
    if entry["index"] == 6:
        break
`,
	},
	{
		"typescript",
		[]string{"node", "--input-type=module", "-e"},
		"(?s)```js\n(.*?)```",
		`console\.log\(.*\); // (.*)`, `
import { readFileSync } from "node:fs";
import { Ledger, Problem, readKey, Unknown } from "./juno.js";
const key = readKey(readFileSync("books/keys/alice.key", "utf8"));
const ledger = await Ledger.open("http://127.0.0.1:7180", { key });
const outcome = await ledger.send("transfer(alice->bob, 1 USD)", 3).catch((err) => {
  if (!(err instanceof Unknown)) throw err;
  console.log("unknown");
  return ledger.submit(err.payload);
});
console.log(outcome.status, outcome.replayed);
await ledger.query("SELECT name FROM nowhere").catch((err) => {
  console.log(err instanceof Problem && err.message.slice(0, 3));
});
`, `
import { Ledger } from "./juno.js";
const ledger = await Ledger.open("http://127.0.0.1:7180");
for await (const entry of ledger.follow()) {
  console.log(entry.index);
  if (entry.index === 6) break;
}
`,
	},
}

// runClient runs a program in the directory of its client, and returns what it prints.
func runClient(t *testing.T, name string, run []string, program string) string {
	t.Helper()
	c := exec.CommandContext(t.Context(), run[0], append(run[1:len(run):len(run)], program)...)
	c.Dir = filepath.Join("..", "..", "..", "clients", name)
	c.Stderr = os.Stderr
	out, err := c.Output()
	if err != nil {
		t.Fatalf("%v; it printed\n%s", err, out)
	}
	return string(out)
}

func TestClientsRefuseProtectedKeys(t *testing.T) {
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
	for text, want := range map[string]string{
		"-----BEGIN OPENSSH PRIVATE KEY-----\n":     "juno key decrypt",
		"juno key 1\npublic 00\nsigner ssh-agent\n": "SSH agent",
	} {
		path := filepath.Join(t.TempDir(), "alice.key")
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		got := runClient(t, "python", clients[0].run, "import juno\ntry:\n    juno.read_key("+
			strconv.Quote(path)+")\nexcept juno.Refused as err:\n    print(err)")
		if !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// serveBooks serves a site, and returns what a program has to say in place of the words of the
// README.
func serveBooks(s *site, h http.Handler) *strings.Replacer {
	server := httptest.NewServer(h)
	s.t.Cleanup(server.Close)
	return strings.NewReplacer("http://127.0.0.1:7180", server.URL, "books/keys",
		filepath.Join(s.ledger.Directory().Path, "keys"))
}

// lostAnswers are what a proxy, which forwards every command, says in place of the first answers of
// the gateway: a status, or 0 for a connection that it cuts.
var lostAnswers = []struct {
	name     string
	statuses []int
	prints   string
}{
	{"connections are cut", []int{0, 0}, "applied true\n"},
	{"an answer is cut", []int{http.StatusOK}, "applied true\n"},
	{"a proxy gives up", []int{504, 502}, "applied true\n"},
	{"for longer than a client tries", []int{504, 503, 429}, "unknown\napplied true\n"},
	{"a refusal does not say what came before", []int{504, 401}, "unknown\napplied true\n"},
}

// loser is a proxy that forwards commands and loses the first answers to them.
type loser struct {
	*site
	statuses []int
}

func (l *loser) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method == http.MethodGet || r.URL.Path == "/v1/query" || len(l.statuses) == 0 {
		l.site.ServeHTTP(w, r)
		return
	}
	status := l.statuses[0]
	l.statuses = l.statuses[1:]
	l.site.ServeHTTP(httptest.NewRecorder(), r)
	if status == 0 {
		panic(http.ErrAbortHandler)
	}
	w.WriteHeader(status)
	_, _ = io.WriteString(w, `{"status":`)
}

// TestClientsLostAnswer takes the answers to a command away: a client sends the same bytes again,
// and the command runs once.
func TestClientsLostAnswer(t *testing.T) {
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
	for _, c := range clients {
		for _, lost := range lostAnswers {
			t.Run(c.name+"/"+lost.name, func(t *testing.T) {
				l := &loser{newSite(t, Options{}), lost.statuses}
				got := runClient(t, c.name, c.run, serveBooks(l.site, l).Replace(c.sends))
				if want := lost.prints + "400\n"; got != want || len(l.statuses) > 0 {
					t.Errorf("it prints %q, want %q", got, want)
				}
				l.wantOnce()
			})
		}
	}
}

// The gateway goes away after a query, before the client has asked for a request number.
func TestClientsFirstWriteInAnOutage(t *testing.T) {
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
	s := newSite(t, Options{})
	var cuts atomic.Int32
	away := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if cuts.Add(-1) >= 0 {
			panic(http.ErrAbortHandler)
		}
		if r.URL.Path == "/v1/query" {
			cuts.Store(3)
		}
		s.ServeHTTP(w, r)
	})
	got := runClient(t, "python", clients[0].run, serveBooks(s, away).Replace(`
import juno
ledger = juno.Ledger("http://127.0.0.1:7180", key="books/keys/alice.key")
ledger.query("SELECT 1")
try:
    ledger.send("transfer(alice->bob, 1 USD)", tries=2)
except juno.Unknown as err:
    print(ledger.submit(err.payload)["status"])
`))
	if got != "applied\n" {
		t.Errorf("it prints %q", got)
	}
	s.wantOnce()
}

// wantOnce wants the command of the clients to be in the log once.
func (s *site) wantOnce() {
	s.t.Helper()
	rows, err := s.ledger.Query(s.t.Context(), juno.Query{
		Text: "SELECT count(*) FROM commands WHERE body LIKE '%, 1 USD)'",
	})
	if err != nil {
		s.t.Fatal(err)
	}
	defer rows.Close()
	if row, _ := rows.Next(); row == nil || row[0].Integer != 1 {
		s.t.Errorf("the command is in the log so often: %v", row)
	}
}

// TestClientsFeedCut ends the feed within a line, and refuses the next one: a client goes on behind
// the last whole entry.
func TestClientsFeedCut(t *testing.T) {
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
	for _, c := range clients {
		s := newSite(t, Options{})
		feeds := 0
		words := serveBooks(s, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path != "/v1/entries" {
				s.ServeHTTP(w, r)
				return
			}
			feeds++
			if feeds == 2 {
				w.WriteHeader(http.StatusBadGateway)
				return
			}
			r.URL.RawQuery = strings.Replace(r.URL.RawQuery, "follow=1", "limit=3", 1)
			answer := httptest.NewRecorder()
			s.ServeHTTP(answer, r)
			_, _ = w.Write(answer.Body.Bytes()[:answer.Body.Len()-20*(feeds%2)])
		}))
		got := runClient(t, c.name, c.run, words.Replace(c.follows))
		if got != "1\n2\n3\n4\n5\n6\n" || feeds < 4 {
			t.Errorf("%s: it prints %q after %d feeds", c.name, got, feeds)
		}
	}
}
