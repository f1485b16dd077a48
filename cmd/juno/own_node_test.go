package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/cluster"
	"juno/internal/cli"
	"juno/internal/serve"
	"juno/internal/serve/backend"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// ownNode is a cluster whose first node, which has the clients' keys, serves all front ends.
type ownNode struct {
	*village
	postgres string
	deaf     atomic.Bool // drops all frames to that node
}

func newOwnNode(t *testing.T) *ownNode { return newOwnNodeWith(t, serve.Flags{}) }

func newOwnNodeWith(t *testing.T, flags serve.Flags) *ownNode {
	o := &ownNode{village: newVillage(t, 4)}
	o.Stop(1)
	o.options[0].Transport = o.filter
	o.Start(1)
	s := o.Nodes[0]
	for _, s := range o.Nodes {
		stop, err := backend.Share(s.Ledger, func(error) {})
		o.check(err)
		t.Cleanup(stop)
	}
	node := backend.NewNode(backend.Options{}, s.Ledger, s.Report)
	t.Cleanup(node.Disconnect)
	flags.Postgres, flags.SignAs = "127.0.0.1:0", "bank"
	ports, err := serve.Start(node, serve.Options{HTTP: "127.0.0.1:0", Flags: flags})
	o.check(err)
	t.Cleanup(func() { _ = ports.Close() })
	o.url, o.postgres = ports.URL(), ports.PostgresURL()
	o.until(`"ready":true`, "/readyz")
	// A node can be ready before the first entry, and a transaction then has no snapshot to take.
	o.check(s.Ledger.AwaitExecuted(t.Context(), 1))
	return o
}

func (o *ownNode) filter(connect cluster.Connector) cluster.Connector {
	return func(c cluster.TransportConfig) (cluster.Transport, error) {
		deliver := c.Deliver
		c.Deliver = func(from juno.NodeID, frame []byte) {
			if !o.deaf.Load() {
				deliver(from, frame)
			}
		}
		return connect(c)
	}
}

func (o *ownNode) check(err error) {
	o.t.Helper()
	if err != nil {
		o.t.Fatal(err)
	}
}

// run wants a subcommand to print something that matches a pattern. Its exit code comes last.
func (o *ownNode) run(pattern string, words ...string) {
	o.t.Helper()
	var out, errs strings.Builder
	console := cli.Console{In: strings.NewReader(""), Out: &out, Err: &errs}
	code := program().Run(o.t.Context(), console, words)
	got := fmt.Sprintf("%s%sexit %d", &out, &errs, code)
	if !regexp.MustCompile("(?s)" + pattern).MatchString(got) {
		o.t.Errorf("juno %q: want %s\n%s", words, pattern, got)
	}
}

// sql wants a text among the rows, notices and errors of some statements.
func (o *ownNode) sql(want string, statements ...string) {
	o.t.Helper()
	got := ""
	config, err := pgconn.ParseConfig(o.postgres + "?user=bank&sslmode=disable")
	o.check(err)
	config.OnNotice = func(_ *pgconn.PgConn, n *pgconn.Notice) { got += n.Message }
	conn, err := pgconn.ConnectConfig(o.t.Context(), config)
	o.check(err)
	defer conn.Close(o.t.Context())
	for _, text := range statements {
		results, err := conn.Exec(o.t.Context(), text).ReadAll()
		for _, r := range results {
			got += fmt.Sprintf("%s", r.Rows)
		}
		got += fmt.Sprintln(err)
	}
	if !strings.Contains(got, want) {
		o.t.Errorf("%q: want %s\n%s", statements, want, got)
	}
}

func TestOwnNodeReads(t *testing.T) {
	testenv.Long(t)
	o := newOwnNode(t)
	const names, local = "SELECT name FROM accounts", "SET juno.read = local"
	const stale = "answer may be stale: node1 hears no quorum"
	dir := o.Paths[0]
	o.run("exit 0", "shell", dir, "--as", "bank", "-c", "CreateAccount first")
	o.deaf.Store(true)
	o.run("exit 0", "shell", "--connect", dir, "--as", "bank", "-c", "CreateAccount missed",
		"-c", "CreateCurrency USD 2")
	o.until("no quorum of voters", "/readyz")
	var refused, waiting sync.WaitGroup
	for _, path := range []string{
		"/v1/journal?reference=r&client=bank&", "/v1/pending?reference=r&client=bank&",
		"/v1/balances?", "/v1/accounts?", "/v1/query?sql=SELECT+1&", "/accounts?", "/entries?",
		"/journal?", "/pending?", "/open-items?", "/statement?",
	} {
		o.want(200, stale, path+"read=local", "")
		refused.Go(func() { o.want(503, "read=local", path, "") })
	}
	h := o.want(404, "", "/v1/entries/999?read=local", "")
	if !strings.Contains(h.Get("Juno-Warning"), stale) {
		t.Errorf("an absent entry has the headers %v", h)
	}
	o.want(404, stale, "/entries/999?read=local", "")
	o.sql(stale, local, names)
	o.run(stale+".*exit 0", "shell", dir, "--read", "local", "-c", names)
	o.run("exit 0", "shell", dir, "-c", "SET juno.as_of = 1", "-c", names)
	o.run(stale+".*exit 0", "export", dir, "--format", "ledger", t.TempDir()+"/journal")
	o.run(stale+".*exit 0", "status", dir)
	o.run(stale+".*exit 0", "archive", dir, "--to", t.TempDir())
	o.sql(stale, local, "BEGIN", names, "COMMIT")

	refused.Go(func() { o.sql("57P03", names) })
	refused.Go(func() { o.sql("57P03", "BEGIN", names) })
	refused.Go(func() { o.run("node1.*--read local.*exit 1", "shell", dir, "-c", names) })
	// The node would refuse this payment, since it lacks the payer. A transaction on its port
	// waits, and is then refused for the payee, or has to be repeated.
	const pay = "INSERT INTO transfers (source, target, amount, currency) " +
		"VALUES ('missed', 'nobody', 1, 'USD')"
	waiting.Go(func() { o.sql("nobody", "BEGIN", pay, "COMMIT") })
	waiting.Go(func() {
		o.sql("40001", local, "BEGIN ISOLATION LEVEL SERIALIZABLE", pay, "COMMIT")
	})
	refused.Go(func() {
		o.run("confirm that node1 is up to date", "shell", dir, "--as", "bank",
			"-c", "BEGIN", "-c", pay)
	})
	refused.Wait()

	o.deaf.Store(false)
	waiting.Wait()
	o.until(`"ready":true`, "/readyz")
	if h := o.want(200, "missed", "/v1/accounts", ""); h.Get("Juno-Warning") != "" {
		t.Errorf("a quorum read has the headers %v", h)
	}
	o.sql("missed", names)
	o.sql("missed", "BEGIN", names)
	for _, path := range o.Paths { // the others have no client's key
		o.run("missed.*exit 0", "shell", path, "-c", names)
	}
}

func TestClientsWarnOfStaleNode(t *testing.T) {
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
	o := newOwnNode(t)
	o.deaf.Store(true)
	o.until("no quorum of voters", "/readyz")
	for _, call := range []string{"balances()", "lookup('r')", "query('SELECT 1')"} {
		runWithLibraries(t, "may be stale", "python3", "-c",
			fmt.Sprintf("import juno; juno.Ledger(%q).with_options(read='local').%s", o.url, call))
		runWithLibraries(t, "may be stale", "node", "--input-type=module", "-e", fmt.Sprintf(
			"import { Ledger } from '../../clients/typescript/juno.js';"+
				"await (await Ledger.open(%q)).withOptions({read: 'local'}).%s", o.url, call))
	}
	runWithLibraries(t, "read=local", "python3", "-c", fmt.Sprintf("import juno\n"+
		"try: juno.Ledger(%q).lookup('r')\n"+
		"except juno.Unavailable as err: print(err)", o.url))
	runWithLibraries(t, "read=local", "node", "--input-type=module", "-e", fmt.Sprintf(
		"import { Ledger } from '../../clients/typescript/juno.js';"+
			"await (await Ledger.open(%q)).lookup('r').catch((err) => console.log(err))", o.url))
}

func TestOwnNodeWrites(t *testing.T) {
	testenv.Long(t)
	o := newOwnNode(t)
	shell := func(pattern string, words ...string) {
		t.Helper()
		o.run(pattern, append([]string{"shell", o.Paths[0], "--as", "bank"}, words...)...)
	}
	shell("TILL.*exit 0", "-c", "CreateAccount till", "-c", "SELECT upper(name) FROM accounts")
	for range 2 { // a second execution would be refused
		shell("exit 0", "--request", "9000000000", "-c", "CreateAccount once")
	}
	shell("another command.*exit [1-3]", "--request", "9000000000", "-c", "CreateAccount other")
	shell("exit 0", "--cosign", "alice", "-c", "CreateAccount joint")
	rows, rules := filepath.Join(t.TempDir(), "bank.csv"), filepath.Join(t.TempDir(), "rules")
	o.check(os.WriteFile(rows, []byte("date,description,amount\n2025-01-13,Sale,123.00\n"), 0o600))
	o.check(os.WriteFile(rules, []byte("account assets:bank\ncurrency EUR\ncreate\n"), 0o600))
	for range 2 {
		o.run("exit 0", "import", o.Paths[0], rows, "--rules", rules, "--as", "bank")
	}
	o.want(200, `"book_balance":"123`, "/v1/balances?account=assets:bank", "")
}

func TestOwnNodeWriteTimeout(t *testing.T) {
	testenv.Long(t)
	o := newOwnNodeWith(t, serve.Flags{WriteTimeout: 300 * time.Millisecond})
	o.Stop(3)
	o.Stop(4)
	o.until("no quorum of voters", "/readyz")
	o.want(503, "nothing was sent", "/v1/commands", `{"text":"CreateAccount http"}`)
	o.sql("nothing was sent: too few nodes answer within 300ms (SQLSTATE 57P03)",
		"CALL CreateAccount sql")
	o.sql("57P03", "BEGIN", "CALL CreateAccount transaction", "COMMIT")
	o.sql("57P03", "INSERT INTO transfers (source, target, amount, currency) "+
		"SELECT 'a', 'b', 1, 'USD'")
	if waiting := o.Nodes[0].Ledger.Status().Waiting; waiting != 0 {
		t.Errorf("the node holds %d commands", waiting)
	}
}

func TestOwnNodeResignsAndMeasures(t *testing.T) {
	testenv.Long(t)
	o := newOwnNode(t)
	o.want(200, `"applied"`, "/v1/commands", `{"text":"CreateAccount a"}`)
	before := o.Nodes[0].Ledger.Status()
	o.run(fmt.Sprintf("%s follows node[^%d].*exit 0", before.Leader, before.Leader), "node",
		"resign", o.Paths[before.Leader-1])
	o.want(200, `"applied"`, "/v1/commands", `{"text":"CreateAccount b"}`)
	if got := o.Nodes[0].Ledger.Status().Term; got <= before.Term {
		t.Fatalf("the term is still %s", got)
	}
	o.until(`juno_peer_round_trip_seconds{node="node2"} 0.`, "/metrics")
	testcluster.Await(t, "the commit latency", func() bool {
		return o.Nodes[0].Ledger.Status().CommitLatency > 0
	})
	o.run(`commit_ms,round_trips_ms\nnode1[^\n]*,[\d.]+,2:[\d.]+`, "status", "--connect",
		o.Paths[0], "--as", "bank", "--format", "csv", "--wait", "1m")
}
