package compat

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"

	"juno/internal/test/testcluster"
)

// Each payer makes ten payments with a reference, and ten equal ones without.
var payers = map[string][]string{
	"python": {"python3", "-c", `
import sys, juno
url, key, name = sys.argv[1:]
ledger = juno.Ledger(url, key=key, timeout=300)
for n in range(10):
    for head in f'Post ref "{name} {n}"', "Post":
        assert ledger.send(head + ' debit "a" 1 USD, credit "b" 1 USD')["status"] == "applied"
`},
	"typescript": {"node", "--input-type=module", "-e", `
import { readFileSync } from "node:fs";
import { Ledger, readKey } from "./juno.js";
const [url, file, name] = process.argv.slice(1);
const ledger = await Ledger.open(url, { key: readKey(readFileSync(file, "utf8")), timeout: 3e5 });
for (let n = 0; n < 10; n++) {
  for (const head of ['Post ref "' + name + n + '"', "Post"]) {
    const { status } = await ledger.send(head + ' debit "a" 1 USD, credit "b" 1 USD');
    if (status !== "applied") throw new Error(status);
  }
}
`},
}

// Old and new libraries share a key. After every twelfth command the gateway is killed, its answer
// is lost, and the gateway of the other release takes over.
func TestLibrariesPayOnceUnderKills(t *testing.T) {
	r := lastRelease
	programs, dir := []program{r.program(t), current(t)}, filepath.Join(t.TempDir(), "books")
	programs[0].run(t, "init", dir, "--clients", "bank")
	programs[0].run(t, "shell", dir, "-c",
		`Group { Do "CreateCurrency USD 2"; Open "a" floor none; Open "b" }`)
	address, kill, done := testcluster.Address(t, 1), make(chan bool, 1), make(chan bool)
	var commands atomic.Int32
	// With Rewrite, the proxy adds no X-Forwarded-For, which a gateway without tokens refuses.
	proxy := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(&url.URL{Scheme: "http", Host: address})
	}}
	proxy.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) {
		w.WriteHeader(http.StatusBadGateway)
	}
	proxy.ModifyResponse = func(answer *http.Response) error {
		if answer.Request.URL.Path != "/v1/commands" || commands.Add(1)%12 != 0 {
			return nil
		}
		kill <- true
		return http.ErrAbortHandler
	}
	front := httptest.NewServer(proxy)
	defer front.Close()
	gateway := programs[0].serve(t, address, "gateway", dir)
	var all sync.WaitGroup
	for i, source := range []string{r.source(t), moduleRoot} {
		for library, args := range payers {
			all.Go(func() {
				runIn(t, source, library, append(args, front.URL,
					filepath.Join(dir, "keys", "bank.key"), fmt.Sprint(library, i))...)
			})
		}
	}
	go func() { all.Wait(); close(done) }()
	for kills := 1; ; kills++ {
		select {
		case <-kill:
			gateway.Kill()
			gateway = programs[kills%2].serve(t, address, "gateway", dir)
		case <-done:
			hasRows(t, "http://"+address,
				"SELECT count(*), count(DISTINCT reference) FROM transfers", "[[80,40]]")
			return
		}
	}
}
