//go:build linux

package postgres

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"juno/internal/test/testenv"
)

var clientsFlag = flag.Bool("clients", false, "run real clients, beside a PostgreSQL server")

// checks are what every client is asked to do, in the order of the table.
var checks = []string{
	"connect", "list", "describe", "keys", "parameters", "types", "NULL", "time travel", "cursor",
	"cancel", "copy", "insert", "refusal",
}

// client is a program or a library that speaks PostgreSQL's protocol.
type client struct {
	name    string
	program []string // takes the names of checks
	java    bool     // program is the name of a class, whose source is compiled first
	ask     func(t *testing.T, s *server, database, login string, names []string) map[string]string
	lacks   map[string]string // checks that it cannot do, with the reason
}

// python is Debian's, which knows Debian's packages.
const python = "/usr/bin/python3"

// jdbc is the driver for Java, as Debian installs it.
const jdbc = "/usr/share/java/postgresql.jar"

var clients = []client{
	{name: "psql", program: []string{python, "-B", "check_psql.py"}},
	{
		name: "pgcli", program: []string{python, "-B", "check_pgcli.py"},
		lacks: map[string]string{
			"parameters": "pgcli has none", "cursor": "pgcli reads whole answers",
			"copy": "as psql",
		},
	},
	{name: "psycopg 3", program: []string{python, "-B", "check_psycopg.py"}},
	{name: "psycopg 2", program: []string{python, "-B", "check_psycopg2.py"}},
	{name: "asyncpg", program: []string{python, "-B", "check_asyncpg.py"}},
	{
		name: "SQLAlchemy", program: []string{python, "-B", "check_sqlalchemy.py"},
		lacks: map[string]string{"copy": "SQLAlchemy leaves COPY to its driver"},
	},
	{
		name: "psqlODBC", program: []string{python, "-B", "check_odbc.py"},
		lacks: map[string]string{"copy": "ODBC has no COPY"},
	},
	{name: "JDBC", program: []string{"CheckJDBC"}, java: true},
	{name: "pgx", ask: askPGX},
	{name: "node-pg", program: []string{"node", "check_pg.js"}},
	{name: "postgres.js", program: []string{"node", "check_postgres.js"}},
}

// clientTime bounds all checks of a client: one that hangs, and not one on a busy machine.
const clientTime = 5 * time.Minute

// answers runs checks of a client against a server, and returns what each has printed.
func (c *client) answers(t *testing.T, s *server, database, login string, names []string,
) map[string]string {
	t.Helper()
	if c.ask != nil {
		return c.ask(t, s, database, login, names)
	}
	ctx, cancel := context.WithTimeout(t.Context(), clientTime)
	defer cancel()
	run := exec.CommandContext(ctx, c.program[0], append(c.program[1:], names...)...)
	run.Env = s.environment(database, login)
	run.WaitDelay = time.Second
	var stderr strings.Builder
	run.Stderr = &stderr
	out, err := run.Output()
	if absent(err, stderr.String()) {
		testenv.Missing(t, c.name)
	}
	answers := make(map[string]string)
	for line := range strings.Lines(string(out)) {
		var pair []json.RawMessage
		var name string
		if json.Unmarshal([]byte(line), &pair) != nil || len(pair) != 2 ||
			json.Unmarshal(pair[0], &name) != nil {
			t.Errorf("%s, %s: it printed %s", c.name, s.name, line)
			continue
		}
		answers[name] = string(pair[1])
	}
	if err != nil {
		t.Errorf("%s, %s: %v\n%s", c.name, s.name, err, last(stderr.String(), 2000))
	}
	return answers
}

// absent reports whether a program, or a library that it uses, is not installed.
func absent(err error, stderr string) bool {
	return errors.Is(err, exec.ErrNotFound) || errors.Is(err, os.ErrNotExist) ||
		strings.Contains(stderr, "ModuleNotFoundError") ||
		strings.Contains(stderr, "ERR_MODULE_NOT_FOUND")
}

// compile makes the classes of a program in Java, and its command.
func (c *client) compile(t *testing.T) {
	t.Helper()
	dir, name := t.TempDir(), c.program[0]
	out, err := exec.CommandContext(t.Context(), "javac", "-cp", jdbc, "-d", dir,
		name+".java").CombinedOutput()
	if absent(err, "") {
		testenv.Missing(t, "javac")
	}
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	c.program = []string{"java", "-cp", jdbc + ":" + dir, filepath.Base(name)}
}

// all returns the answers to all checks. An insert is for somebody who may write, and PostgreSQL
// has the past in another database.
func (c *client) all(t *testing.T, books, shop *server) map[string]string {
	t.Helper()
	var reading []string
	for _, name := range checks {
		if name != "insert" && name != "time travel" && c.lacks[name] == "" {
			reading = append(reading, name)
		}
	}
	answers := c.answers(t, books, "books", "auditor", reading)
	maps.Copy(answers, c.answers(t, books, "travel", "auditor", []string{"time travel"}))
	maps.Copy(answers, c.answers(t, shop, "shop", "alice", []string{"insert"}))
	return answers
}

// pair is the two servers that are compared. Each has databases books and shop; those of Juno are
// two ledgers.
type pair struct{ postgres, juno, shop *server }

func startPair(t *testing.T) pair {
	t.Helper()
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
	program := testenv.Juno(t)
	dir, past := makeBooks(t, program)
	p := pair{postgres: startPostgres(t)}
	fillPostgres(t, p.postgres, dir, past)
	if os.Getenv("JUNO_ORACLE") != "" {
		p.juno, p.shop = p.postgres, p.postgres
		return p
	}
	shop := filepath.Join(t.TempDir(), "shop")
	if err := os.CopyFS(shop, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	p.juno, p.shop = startJuno(t, program, dir), startJuno(t, program, shop, "--sign-as", "alice")
	p.juno.past = fmt.Sprintf("SET juno.as_of = %d", past)
	return p
}

// TestClients compares what clients make of the two servers.
func TestClients(t *testing.T) {
	servers := startPair(t)
	results := make(map[string]map[string]string)
	for _, c := range clients {
		t.Run(c.name, func(t *testing.T) {
			if c.java {
				c.compile(t)
			}
			want := c.all(t, servers.postgres, servers.postgres)
			got := c.all(t, servers.juno, servers.shop)
			results[c.name] = make(map[string]string)
			for _, name := range checks {
				if c.lacks[name] != "" {
					continue
				}
				t.Run(name, func(t *testing.T) {
					if want[name] == "" || strings.HasPrefix(want[name], `["failed"`) {
						t.Fatalf("the check itself fails: %s", want[name])
					}
					expected, reasons := expect(c.name, name, want[name])
					if got[name] != expected {
						a, b := differ(expected, got[name])
						t.Errorf("PostgreSQL %s\nJuno       %s", a, b)
					}
					results[c.name][name] = reasons
				})
			}
		})
	}
	askAsTools(t, servers)
	t.Run("inspectdb", func(t *testing.T) { inspectWithDjango(t, servers) })
	t.Run("pg_dump", func(t *testing.T) { dumpAndRestore(t, servers) })
	if len(results) == len(clients) && !t.Failed() {
		comparePage(t, "Clients", table(results))
	}
}

// differ returns what is around the first place where two answers differ.
func differ(a, b string) (string, string) {
	same := 0
	for same < len(a) && same < len(b) && a[same] == b[same] {
		same++
	}
	from := max(0, same-60)
	return a[from:min(len(a), same+200)], b[min(from, len(b)):min(len(b), same+200)]
}
