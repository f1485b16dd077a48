package gateway

import (
	"net/http"
	"sync"
	"testing"
)

// The TLS handshake is a part of connecting, and this listener never answers it.
func TestClientsExitAfterCancelledConnect(t *testing.T) {
	needClients(t)
	runClient(t, "python", clients[0].run, `
import asyncio, faulthandler, juno, socket
async def main():
    url = f"https://127.0.0.1:{listener.getsockname()[1]}"
    task = asyncio.create_task(juno.AsyncLedger.open(url))
    accepted = await asyncio.to_thread(listener.accept)
    task.cancel()
    faulthandler.dump_traceback_later(40, exit=True)
    return accepted
listener = socket.create_server(("127.0.0.1", 0))
accepted = asyncio.run(main())
`)
}

// A host that has restarted resets each earlier connection at its next use.
func TestClientsDropIdleConnectionsAfterAReset(t *testing.T) {
	needClients(t)
	s, d := newSite(t, Options{}), &driver{t: t}
	var earlier sync.Map
	url := d.serve(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet {
			earlier.Store(r.RemoteAddr, true)
		} else if _, stale := earlier.Load(r.RemoteAddr); stale {
			panic(http.ErrAbortHandler)
		}
		s.ServeHTTP(w, r)
	}))
	runClient(t, "python", clients[0].run, `
import juno
ledger = juno.Ledger("`+url+`")
for response in [ledger.open("/v1/head") for _ in range(8)]:
    with response:
        response.read()
ledger.query("SELECT 1")
`)
}

func TestClientsIgnoreATrailingSlash(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		url := d.serve(onPath("//v1/query", http.NotFound, s.ServeHTTP))
		d.connect(s, url+"/", false).returns("[[1]]", "query", "SELECT 1")
	})
}
