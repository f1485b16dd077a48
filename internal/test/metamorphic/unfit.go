package metamorphic

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/serve"
)

// checkUnfit makes a node unfit for good, so it ends a run. In a cluster the node is removed, and
// an embedded ledger with an archive is fenced by the promotion of its copy. The other ways take
// ten seconds or more, and are tested in virtual time by package servers.
func (w *world) checkUnfit() {
	n := oneOf(w.rand, w.nodes...)
	if !w.isCluster() && n.retention != "archived" {
		return
	}
	const accounts = "SELECT DISTINCT name FROM accounts"
	known := w.ask(accounts)
	var successor string
	if w.isCluster() {
		successor = w.target()
		w.juno("node", "remove", w.home, fmt.Sprint(uint32(n.NodeID())), "--yes")
	} else {
		successor = w.newPath("standby")
		w.archiveAll()
		w.juno("restore", w.archivePath(), successor, "--update", "--keys", n.path)
		w.wantRefusingCopy(successor)
		w.juno("promote", successor, "--yes", "--accept-loss")
		if _, err := w.execute(w.program, "archive", n.path, "--to", w.archivePath()); err == nil {
			unfitNode.failf("a round of the replaced primary succeeds")
		}
	}
	ports, stop := w.nodePorts(n)
	defer stop()
	await("the node to be unfit", func() bool {
		response, _ := w.respond(ports, http.MethodGet, "/v1/head?read=local", nil)
		return response.Header.Get("Juno-Unfit") != ""
	})
	w.checkUnfitPorts(ports, n.Head().Index, accounts, known)
	got := must(w.shellProcess([]string{`Open "moved"`, accounts}, successor, "--as", operator))
	unfitNode.compare("the accounts before, and a new one",
		observation{accounts: normalize(append(slices.Clone(known), "moved"))},
		"the ledger that goes on", observation{accounts: got[0]})
}

// checkUnfitPorts requires that both ports refuse writes and default reads, and send waiting
// clients away, but still answer a local query.
func (w *world) checkUnfitPorts(ports *serve.Server, head juno.Index, query string, want []string) {
	for _, r := range []struct{ method, path, body string }{
		{http.MethodGet, "/readyz", ""},
		{http.MethodGet, "/v1/accounts", ""},
		{http.MethodGet, fmt.Sprint("/v1/entries?follow=1&from=", head+1000), ""},
		{http.MethodPost, "/v1/accounts", `{"name":"refused"}`},
	} {
		response, text := w.respond(ports, r.method, r.path, []byte(r.body))
		if response.StatusCode != http.StatusServiceUnavailable {
			unfitNode.failf("%s %s: %s: %s", r.method, r.path, response.Status, text)
		}
	}
	path := "/v1/query?read=local&format=csv&sql=" + url.QueryEscape(query)
	response, text := w.respond(ports, http.MethodGet, path, nil)
	if response.StatusCode != http.StatusOK || response.Header.Get("Juno-Warning") == "" {
		unfitNode.failf("a read gives %s %v: %s", response.Status, response.Header, text)
	}
	unfitNode.compare("the node before", observation{query: want},
		"its stale read", observation{query: csvRows(text, nil)})

	conn := must(pgconn.Connect(w.ctx, postgresURL(ports)))
	defer conn.Close(w.ctx)
	readOnly := conn.ParameterStatus("default_transaction_read_only")
	if _, err := conn.Exec(w.ctx, query).ReadAll(); err == nil {
		unfitNode.failf("a session reads by default")
	}
	_, errRead := conn.Exec(w.ctx, "SET juno.read = local; "+query).ReadAll()
	_, errWrite := conn.Exec(w.ctx, `CALL Open "refused"`).ReadAll()
	if readOnly != "on" || errRead != nil || errWrite == nil {
		unfitNode.failf("a session has read-only %s; a read gives %v, and a write %v", readOnly,
			errRead, errWrite)
	}
}
