package gateway

import (
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"juno/internal/test/testcluster"
)

// patientSeconds is the timeout of the calls that must wait for half of it. The other half is the
// margin for a busy machine.
const patientSeconds = 16

// failoverLimit ends a case before a library gives up on a gateway for its silence alone.
const failoverLimit = 40 * time.Second

// The cases wait for the timers of the libraries, so all run at once, whatever -parallel allows.
func TestClientsWithSilentGateways(t *testing.T) {
	needClients(t)
	t.Parallel()
	var all, starting sync.WaitGroup
	starting.Add(1)
	for name, test := range map[string]func(*gatewayPair){
		"slow query":         waitsForSlowQuery,
		"hung":               leavesHungGateway,
		"hung in a body":     leavesHungBody,
		"hung but live":      leavesLiveGateway,
		"unfit":              leavesUnfitGateway,
		"proxy":              readsProbeStatus,
		"cancelled":          leavesAfterCancellation,
		"cancelled but live": leavesAfterCancellations,
		"refused repetition": keepsOutcomeUnknown,
		"follow":             followsElsewhere,
	} {
		for _, language := range []string{"python", "asyncio", "typescript"} {
			if language == "python" && strings.HasPrefix(name, "cancelled") {
				continue
			}
			starting.Add(1)
			started := sync.OnceFunc(starting.Done)
			all.Go(func() {
				defer started()
				t.Run(name+"/"+language, func(t *testing.T) {
					p := newGatewayPair(t, language)
					started()
					starting.Wait() // Processes that are starting would use up the margins.
					defer time.AfterFunc(failoverLimit, func() { _ = p.process.Kill() }).Stop()
					test(p)
				})
			})
		}
	}
	starting.Done()
	all.Wait()
}

// gatewayPair is a library that uses the first of two gateways of one ledger.
type gatewayPair struct {
	library
	site     *site
	handlers atomic.Pointer[[2]http.HandlerFunc]
	urls     []string
}

func newGatewayPair(t *testing.T, language string) *gatewayPair {
	p := &gatewayPair{site: signingSite(t)}
	if language == "asyncio" {
		p.driver = newDriver(t, "python", "--asyncio")
	} else {
		p.driver = newDriver(t, language)
	}
	p.set(p.site.ServeHTTP, responding(http.StatusServiceUnavailable))
	for i := range 2 {
		serve := func(w http.ResponseWriter, r *http.Request) { p.handlers.Load()[i](w, r) }
		p.urls = append(p.urls, p.serve(http.HandlerFunc(serve)))
	}
	p.library = p.connect(p.site, p.urls, false)
	p.applied("post", pay("alice", "bob", "1")) // Later writes need only one request.
	return p
}

func (p *gatewayPair) set(first, second http.HandlerFunc) {
	p.handlers.Store(&[2]http.HandlerFunc{first, second})
}

func (p *gatewayPair) hang(_ http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	<-p.t.Context().Done()
}

// executeAndHang never sends the response to a request that it has executed.
func (p *gatewayPair) executeAndHang(w http.ResponseWriter, r *http.Request) {
	p.site.ServeHTTP(httptest.NewRecorder(), r)
	p.hang(w, r)
}

// serveAfter delays requests until a channel is closed.
func (p *gatewayPair) serveAfter(ready <-chan struct{}) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		select {
		case <-ready:
			p.site.ServeHTTP(w, r)
		case <-p.t.Context().Done():
		}
	}
}

func responding(status int) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) }
}

func onPath(path string, special, other http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == path {
			special(w, r)
		} else {
			other(w, r)
		}
	}
}

// The query ends only when the library has lost patience and asked the second gateway.
func waitsForSlowQuery(p *gatewayPair) {
	asked := make(chan struct{})
	release := sync.OnceFunc(func() { close(asked) })
	p.set(onPath("/v1/query", p.serveAfter(asked), p.site.ServeHTTP),
		func(w http.ResponseWriter, r *http.Request) {
			release()
			p.hang(w, r)
		})
	p.returns("[[1]]", "with_options", inner("query", "SELECT 1"), named{"timeout": patientSeconds})
	p.returns(strconv.Quote(p.urls[0]), "url")
}

func leavesHungGateway(p *gatewayPair) {
	p.set(p.executeAndHang, p.site.ServeHTTP)
	p.applied("post", pay("alice", "bob", "1"))
	p.site.wantCell("14.5", bobBalance)
	p.returns(strconv.Quote(p.urls[1]), "url")
}

func leavesHungBody(p *gatewayPair) {
	p.set(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", typeJSON)
		_, _ = io.WriteString(w, "{")
		_ = http.NewResponseController(w).Flush()
		p.hang(w, r)
	}, p.site.ServeHTTP)
	p.returns("[[1]]", "query", "SELECT 1")
}

// The second gateway is overloaded at first, and must be asked again.
func leavesLiveGateway(p *gatewayPair) {
	first := onPath("/livez", p.site.ServeHTTP, p.executeAndHang)
	p.set(first, func(w http.ResponseWriter, _ *http.Request) {
		p.set(first, p.site.ServeHTTP)
		w.WriteHeader(http.StatusTooManyRequests)
	})
	post := inner("post", pay("alice", "bob", "1"))
	p.applied("with_options", post, named{"timeout": patientSeconds})
	p.site.wantCell("14.5", bobBalance)
}

// The write has no timeout, so only the probe can make the library try the second gateway.
func leavesUnfitGateway(p *gatewayPair) {
	p.set(onPath("/livez", func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, `{"live":true,"unfit":"it is cut off"}`)
	}, p.executeAndHang), p.site.ServeHTTP)
	p.applied("post", pay("alice", "bob", "1"))
	p.site.wantCell("14.5", bobBalance)
}

// The second probe is sent only if the library has stayed after the first.
func readsProbeStatus(p *gatewayPair) {
	var probes atomic.Int32
	began := time.Now()
	p.set(onPath("/livez", func(w http.ResponseWriter, _ *http.Request) {
		if probes.Add(1) == 1 {
			w.WriteHeader(http.StatusNotFound)
		} else {
			w.WriteHeader(http.StatusBadGateway)
		}
	}, p.hang), p.site.ServeHTTP)
	p.returns("[[1]]", "query", "SELECT 1")
	// On a busy machine the first probe can time out instead.
	if probes.Load() < 2 && time.Since(began) < 2*time.Second {
		p.t.Error("left a gateway because /livez has the status 404")
	}
}

// cancelQuery gives up on a query before the first probe is due.
func (p *gatewayPair) cancelQuery() { p.get(new(bool), "query_or_cancel", "SELECT 1", 0.3) }

func (p *gatewayPair) hasLeft() bool {
	var url string
	p.get(&url, "url")
	return url != p.urls[0]
}

// One cancelled request is enough, because the probe outlasts its call.
func leavesAfterCancellation(p *gatewayPair) {
	var asked atomic.Bool
	p.set(func(w http.ResponseWriter, r *http.Request) {
		asked.Store(true)
		p.hang(w, r)
	}, p.site.ServeHTTP)
	for !asked.Load() {
		p.cancelQuery()
	}
	testcluster.Await(p.t, "the client to leave the gateway", p.hasLeft)
	p.returns("[[1]]", "query", "SELECT 1")
}

func leavesAfterCancellations(p *gatewayPair) {
	p.set(onPath("/livez", p.site.ServeHTTP, p.hang), p.site.ServeHTTP)
	for !p.hasLeft() {
		p.cancelQuery()
	}
}

// A Problem would tell the caller that nothing was paid.
func keepsOutcomeUnknown(p *gatewayPair) {
	p.set(p.executeAndHang, responding(http.StatusForbidden))
	p.fails("Unknown", "post", pay("alice", "bob", "1"))
}

// The first gateway hangs in the middle of the third entry.
func followsElsewhere(p *gatewayPair) {
	lines := strings.SplitAfter(p.site.ask("GET", "/v1/entries?payload=1", "").Body.String(), "\n")
	p.set(onPath("/v1/entries", func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.WriteString(w, lines[0]+lines[1]+lines[2][:20])
		_ = http.NewResponseController(w).Flush()
		p.hang(w, r)
	}, p.hang), p.site.ServeHTTP)
	type entry struct{ Index int }
	var got []entry
	p.get(&got, "follow", 1, 4)
	if want := []entry{{1}, {2}, {3}, {4}}; !slices.Equal(got, want) {
		p.t.Errorf("got the entries %v, want %v", got, want)
	}
}

// Python's ask sends any request, and nothing makes this one idempotent.
func TestClientsSendAWriteWithoutAKeyOnce(t *testing.T) {
	needClients(t)
	p := newGatewayPair(t, "python")
	p.set(onPath("/livez", responding(http.StatusBadGateway), p.hang),
		func(http.ResponseWriter, *http.Request) { t.Error("the second gateway got a request") })
	runClient(t, "python", clients[0].run, `
import contextlib, juno
gateway = juno.Gateway(`+asJSON(p.urls)+`, None, 1)
with contextlib.suppress(OSError), juno.deadline_after(1):
    gateway.ask("/v1/commands", {"text": "transfer(alice->bob, 1 USD)"})
`)
}
