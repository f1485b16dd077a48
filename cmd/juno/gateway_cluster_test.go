package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/node/server"
	"juno/internal/serve"
	"juno/internal/serve/backend"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
	"juno/internal/test/testenv"
)

// village is a cluster that subcommands and foreign clients reach, and so runs in real time.
type village struct {
	*servers.Cluster
	t   *testing.T
	url string // of what is asked
	// options have the FS and the Transport of nodes that are started from now on, node 1 first.
	options [4]server.Options
}

func newVillage(t *testing.T, nodes int) *village {
	t.Helper()
	return newVillageOf(t, nodes, "bank", "alice", "bob")
}

func newVillageOf(t *testing.T, nodes int, clients ...string) *village {
	t.Helper()
	v := &village{t: t}
	ledger := datadir.Options{Clients: clients, Admins: []string{"admin"}}
	v.Cluster = servers.Start(t, nodes, ledger, func(id juno.NodeID, o *server.Options) {
		o.FS, o.Transport = v.options[id-1].FS, v.options[id-1].Transport
	})
	return v
}

// serve runs a gateway to the cluster until the test ends.
func (v *village) serve(flags ...string) {
	v.t.Helper()
	words := append([]string{
		"gateway", "--connect", v.Paths[0], "--listen", "127.0.0.1:0",
	}, flags...)
	ctx, stop := context.WithCancel(context.Background())
	reading, out := io.Pipe()
	var says bytes.Buffer // to be read when it has ended
	ended := make(chan cli.ExitCode, 1)
	go func() {
		code := program().Run(ctx, cli.Console{Out: out, Err: &says}, words)
		out.Close()
		ended <- code
	}()
	v.t.Cleanup(func() {
		stop()
		if code := <-ended; code != cli.ExitOK {
			v.t.Errorf("the gateway ended with code %d: %s", code, says.String())
		}
	})
	line, err := bufio.NewReader(reading).ReadString('\n')
	if err != nil {
		v.t.Fatalf("the gateway says %q, %v", line, err)
	}
	v.url = strings.TrimSpace(line[strings.Index(line, "http://"):])
	go func() { _, _ = io.Copy(io.Discard, reading) }()
}

// serveNode serves a ledger in this process over HTTP, on a free port.
func serveNode(
	t *testing.T, ledger *node.Ledger, report func(context.Context) (*juno.NodeReport, error),
	signAs string,
) (*serve.Server, error) {
	node := backend.NewNode(backend.Options{}, ledger, report)
	t.Cleanup(node.Disconnect)
	return serve.Start(node, serve.Options{HTTP: "127.0.0.1:0", Flags: serve.Flags{SignAs: signAs}})
}

// ask sends a request; a body makes it a POST.
func (v *village) ask(path, body string) (int, string, http.Header) {
	v.t.Helper()
	ctx, cancel := context.WithTimeout(v.t.Context(), testcluster.Timeout)
	defer cancel()
	method := http.MethodGet
	if body != "" {
		method = http.MethodPost
	}
	r, err := http.NewRequestWithContext(ctx, method, v.url+path, strings.NewReader(body))
	if err != nil {
		v.t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/json")
	if !strings.HasPrefix(path, "/v1/") {
		r.Header.Set("Accept", "text/html,*/*;q=0.8") // as browsers do
	}
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		v.t.Fatalf("%s: %v", path, err)
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	if err != nil {
		v.t.Fatalf("%s: %v", path, err)
	}
	return answer.StatusCode, string(text), answer.Header
}

// want asks, and wants a status and a text in the answer.
func (v *village) want(status int, text, path, body string) http.Header {
	v.t.Helper()
	got, answer, header := v.ask(path, body)
	if got != status || !strings.Contains(answer, text) {
		v.t.Errorf("%s %s: status %d, want %d with %s\n%s", path, body, got, status, text, answer)
	}
	return header
}

// until asks until there is that text in the answer.
func (v *village) until(text, path string) {
	v.t.Helper()
	testcluster.Await(v.t, path+" to say "+text, func() bool {
		_, answer, _ := v.ask(path, "")
		return strings.Contains(answer, text)
	})
}

// signed is the body of a command that a client signs.
func (v *village) signed(name string, request juno.RequestID, text string) string {
	v.t.Helper()
	dir, err := datadir.Open(v.Paths[0])
	if err != nil {
		v.t.Fatal(err)
	}
	key, err := dir.ClientKey(name)
	if err != nil {
		v.t.Fatal(err)
	}
	c := juno.Command{Request: request, Language: juno.DetectLanguage(text), Text: text}
	c.Sign(key, dir.Genesis.ID())
	return `{"command":"` + base64.StdEncoding.EncodeToString(c.Payload()) + `"}`
}

// TestGatewayOfCluster: the same requests as over a directory, while nodes die, the ledger is
// halted, and at last no quorum is left.
func TestGatewayOfCluster(t *testing.T) {
	testenv.Long(t)
	v := newVillage(t, 4)
	v.serve("--sign-as", "bank")
	v.want(200, `"status":"applied"`, "/v1/commands", v.signed("alice", 1, "CreateAccount alice"))
	v.want(200, `"status":"applied"`, "/v1/commands", v.signed("bob", 1, "CreateAccount bob"))
	v.want(200, `"client":"bank"`, "/v1/commands", `{"text":"AdjustAccount alice 100%1"}`)
	pay := v.signed("alice", 2, "transfer(alice->bob, 12%1)")
	v.want(200, `"status":"applied"`, "/v1/commands", pay)
	v.want(200, `"replayed":true`, "/v1/commands", pay)
	other := v.signed("alice", 2, "transfer(alice->bob, 1%1)")
	v.want(409, "another command", "/v1/commands", other)
	other = v.signed("bob", 2, "transfer(bob->alice, 99%1)")
	v.want(422, `"code":"E-FUNDS"`, "/v1/commands", other)
	for how, vouchers := range map[string]string{
		"": "agree", "&read=quorum": "agree", "&read=local": "",
	} {
		h := v.want(200, `[["bob","12"]]`, "/v1/query?sql=SELECT+name,balance+FROM+accounts+WHERE+"+
			"name='bob'"+how, "")
		if got := h.Get("Juno-Read"); !strings.HasSuffix(got, vouchers) {
			t.Errorf("%s: Juno-Read is %q", how, got)
		}
	}
	h := v.want(200, `[[1]]`, "/v1/query?read=ordered", `{"sql":"SELECT 1"}`)
	if got := h.Get("Juno-Read"); !strings.HasSuffix(got, "agree") {
		t.Errorf("in order: Juno-Read is %q", got)
	}
	v.want(405, "only reads", "/v1/query?sql=SELECT+1&read=ordered", "")
	v.want(400, "local, quorum or ordered", "/v1/accounts?read=fast", "")
	v.want(400, "entry 9999 is not there yet", "/v1/accounts?at=9999", "")
	v.want(400, `"offset":7`, "/v1/query?sql=SELECT+nothing+FROM+accounts", "")
	v.want(200, `"text":"transfer(alice->bob, 12%1)"`, "/v1/entries", "")
	v.want(200, `"status":"applied"`, "/v1/requests/alice/2", "")
	v.want(200, `"node":`, "/v1/status", "")
	v.key("alice")
	v.receipt("/v1/requests/alice/2")

	v.pages()
	v.parquet()
	v.feed("--connect", v.Paths[0])
	v.feed(v.url)

	follow := v.follow()
	v.Stop(1) // the leader
	pay = v.signed("alice", 3, "transfer(alice->bob, 1%1)")
	v.want(200, `"status":"applied"`, "/v1/commands", pay)
	for line := ""; !strings.Contains(line, `"text":"transfer(alice->bob, 1%1)"`); {
		line = follow()
	}
	v.until(`juno_peer_connected{node="node1"} 0`, "/metrics")
	v.until(`"ready":true`, "/readyz")

	v.halt(true, 1)
	v.until("halted the ledger", "/readyz")
	v.want(503, "halted", "/v1/commands", v.signed("alice", 4, "transfer(alice->bob, 1%1)"))
	v.want(200, `"13"`, "/v1/accounts/bob", "")
	v.halt(false, 2)

	v.Stop(2) // now three are missing a third
	v.until("no quorum of voters", "/readyz")
	v.until(`"13"`, "/v1/accounts/bob?read=local") // the node may be behind
	v.want(200, "alice", "/accounts?at=3", "")     // two nodes are enough for what is written
	v.Stop(3)
	v.want(504, `href="/accounts?at=3&amp;read=local"`, "/accounts?at=3", "")
	v.want(200, `href="/accounts?read=local"`, "/?read=local", "")
	v.want(200, `{"live":true}`, "/livez", "")
}

// TestGatewayOfOneNode: a cluster may begin with one node, whose word is that of a quorum.
func TestGatewayOfOneNode(t *testing.T) {
	v := newVillage(t, 1)
	v.serve("--sign-as", "bank")
	v.want(200, `"status":"applied"`, "/v1/commands", `{"text":"CreateAccount alice"}`)
	v.want(200, `"index":2`, "/v1/head", "")
	v.want(200, `"text":"CreateAccount alice"`, "/v1/entries", "")
	v.want(200, `["alice"`, "/v1/accounts", "")
	v.want(200, `[[1]]`, "/v1/query?sql=SELECT+1&at=2", "")
	v.feed("--connect", v.Paths[0])
}

// pages wants what people see of a cluster: what f+1 nodes say, and what each has of its own.
func (v *village) pages() {
	v.t.Helper()
	for path, text := range map[string]string{
		"/": "node4", "/entries/2": "Signatures of nodes", "/accounts": " agree.",
		"/account?name=bob": "12", "/transfers?at=6": "alice", "/nodes": "4 nodes vote",
		"/evidence": "contradicted itself", "/keys": "operator", "/contracts": "Contracts",
		"/sql?sql=SELECT+node+FROM+nodes": "node1", "/currencies": "XXX",
		"/chart?name=bob&currency=XXX&from=1": "12", "/verify": "juno verify",
		"/balance-sheet": " agree.", "/statement?account=bob": "Closing balance",
		"/journal?account=bob": "alice",
	} {
		v.want(200, text, path, "")
	}
}

// key wants the gateway to know whose key that is. The number to begin with is drawn at random.
func (v *village) key(name string) {
	v.t.Helper()
	dir, err := datadir.Open(v.Paths[0])
	if err != nil {
		v.t.Fatal(err)
	}
	key, err := dir.ClientKey(name)
	if err != nil {
		v.t.Fatal(err)
	}
	v.want(200, fmt.Sprintf(`"client":%q,"next_request":`, name),
		"/v1/keys/"+key.Public().ID().String(), "")
}

// receipt wants a receipt of what a request has led to that proves itself.
func (v *village) receipt(request string) {
	v.t.Helper()
	_, text, _ := v.ask(request, "")
	var at struct{ Index juno.Index }
	if err := json.Unmarshal([]byte(text), &at); err != nil {
		v.t.Fatalf("%s: %v", text, err)
	}
	_, receipt, _ := v.ask(fmt.Sprintf("/v1/entries/%d/receipt", at.Index), "")
	r, err := juno.ParseReceipt([]byte(receipt))
	if err != nil || r.Entry.Index != at.Index {
		v.t.Errorf("receipt of entry %d: %v\n%s", at.Index, err, receipt)
	}
}

// follow reads the log from its beginning.
func (v *village) follow() (next func() string) {
	v.t.Helper()
	r, err := http.NewRequestWithContext(v.t.Context(), http.MethodGet,
		v.url+"/v1/entries?follow=1", nil)
	if err != nil {
		v.t.Fatal(err)
	}
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		v.t.Fatal(err)
	}
	v.t.Cleanup(func() { answer.Body.Close() })
	lines := bufio.NewScanner(answer.Body)
	return func() string {
		v.t.Helper()
		if !lines.Scan() {
			v.t.Fatalf("the feed has ended: %v", lines.Err())
		}
		return lines.Text()
	}
}

// halt halts the ledger, or resumes it.
func (v *village) halt(on bool, nonce uint64) {
	v.t.Helper()
	v.changeMode(&juno.ModeChange{Halted: on, Nonce: nonce, Reason: "test"})
}

func (v *village) changeMode(change *juno.ModeChange) {
	v.t.Helper()
	ctx, cancel := context.WithTimeout(v.t.Context(), testcluster.Timeout)
	defer cancel()
	dir, err := datadir.Open(v.Paths[0])
	if err != nil {
		v.t.Fatal(err)
	}
	key, err := dir.AdminKey("admin")
	if err != nil {
		v.t.Fatal(err)
	}
	c, err := client.Connect(ctx, v.Paths[0], client.Options{Name: "alice"})
	if err != nil {
		v.t.Fatal(err)
	}
	defer c.Close()
	change.Approve(key, dir.Genesis.ID())
	if _, err := c.ChangeMode(ctx, change); err != nil {
		v.t.Fatal(err)
	}
}

// feed carries the log to a webhook, which wants every entry once.
func (v *village) feed(from ...string) {
	v.t.Helper()
	var entries strings.Builder
	hook := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if _, err := io.Copy(&entries, r.Body); err != nil {
			v.t.Error(err)
		}
	}))
	defer hook.Close()
	cursor := filepath.Join(v.t.TempDir(), "cursor")
	words := append([]string{"feed", "--to", hook.URL, "--cursor", cursor, "--once"}, from...)
	for range 2 { // the second time there is nothing new
		var says bytes.Buffer
		code := program().Run(v.t.Context(), cli.Console{Out: &says, Err: &says}, words)
		if code != cli.ExitOK {
			v.t.Fatalf("juno %s: code %d: %s", strings.Join(words, " "), code, says.String())
		}
	}
	_, want, _ := v.ask("/v1/entries?journal=all&pending=all", "") // what a new cursor asks for
	if entries.String() != want || want == "" {
		v.t.Errorf("the webhook has\n%s\nwant\n%s", entries.String(), want)
	}
}

// parquet wants the balances of the cluster as a Parquet file.
func (v *village) parquet() {
	v.t.Helper()
	r, err := http.NewRequestWithContext(v.t.Context(), http.MethodGet, v.url+
		"/v1/query?sql=SELECT+name,balance+FROM+accounts+WHERE+name='bob'", nil)
	if err != nil {
		v.t.Fatal(err)
	}
	r.Header.Set("Accept", "application/vnd.apache.parquet")
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		v.t.Fatal(err)
	}
	defer answer.Body.Close()
	file, err := io.ReadAll(answer.Body)
	if err != nil || answer.StatusCode != http.StatusOK {
		v.t.Fatalf("%s: %s, %v", answer.Status, file, err)
	}
	magic := []byte("PAR1")
	if !bytes.HasPrefix(file, magic) || !bytes.HasSuffix(file, magic) ||
		!bytes.Contains(file, []byte("balance")) {
		v.t.Errorf("want a Parquet file with a column balance: %q", file)
	}
}
