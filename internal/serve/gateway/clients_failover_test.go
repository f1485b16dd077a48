package gateway

import (
	"io"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
)

// dying executes one write, and from then on cuts every connection.
func dying(s *site) http.HandlerFunc {
	var dead atomic.Bool
	return func(w http.ResponseWriter, r *http.Request) {
		writes := r.Method == http.MethodPost && r.URL.Path != "/v1/query"
		if writes && !dead.Swap(true) {
			s.ServeHTTP(httptest.NewRecorder(), r)
		}
		if dead.Load() {
			panic(http.ErrAbortHandler)
		}
		s.ServeHTTP(w, r)
	}
}

// The retry passes the gateways of another ledger and of another client, which would pay again.
func TestClientsFailOver(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		for _, signs := range []bool{true, false} {
			s, other := signingSite(t), signingSite(t)
			bob, err := s.ledger.Client("bob")
			must(t, err)
			urls := []string{
				d.serve(dying(s)), d.serve(other), d.serve(New(s.ledger, Options{Sign: bob})),
				d.serve(New(s.ledger, Options{Sign: s.alice})),
			}
			writer, reader := d.connect(s, urls, signs), d.connect(s, urls, false)
			if o := writer.applied("post", pay("alice", "bob", "1")); !o.Replayed {
				t.Errorf("the retry is no replay: %+v", o)
			}
			reader.returns(`[["13.5"]]`, "query", bobBalance)
			other.wantCell("12.5", bobBalance)
		}
	})
}

func TestClientsRetryOverload(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := signingSite(t)
		var refusals atomic.Int32
		var after atomic.Value
		l := d.open(s, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if refusals.Add(-1) < 0 {
				s.ServeHTTP(w, r)
				return
			}
			w.Header().Set("Retry-After", after.Load().(string))
			w.WriteHeader(http.StatusTooManyRequests)
		}), false)
		for _, c := range []struct {
			method, exception string
			arg               any
		}{
			{"query", "Unavailable", bobBalance},
			{"balances", "Unavailable", "bob"},
			{"receipt", "Unavailable", 2},
			{"post", "Unknown", pay("alice", "bob", "1")},
		} {
			after.Store("0")
			refusals.Store(2)
			l.get(new(any), c.method, c.arg)
			// A retry would succeed, but may not be sent before the deadline.
			for _, late := range []string{"7200", "Fri, 01 Jan 2100 00:00:00 GMT"} {
				after.Store(late)
				refusals.Store(1)
				l.fails(c.exception, "with_options", inner(c.method, c.arg), named{"timeout": 3600})
			}
		}
		s.wantCell("13.5", bobBalance)
	})
}

func TestClientsReadThroughAnOutage(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		var failures atomic.Int32
		l := d.open(s, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if failures.Add(-1) < 0 {
				s.ServeHTTP(w, r)
				return
			}
			w.WriteHeader(http.StatusServiceUnavailable)
		}), false)
		failures.Store(4)
		l.fails("Unavailable", "query", "SELECT 1")
		l.returns("[[1]]", "with_options", inner("query", "SELECT 1"), named{"timeout": 3600})
	})
}

// A response that never ends, and is never silent, does not outlast the deadline.
func TestClientsDeadline(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := signingSite(t)
		l := d.open(s, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodGet {
				s.ServeHTTP(w, r)
				return
			}
			for err := error(nil); err == nil; err = http.NewResponseController(w).Flush() {
				_, _ = io.WriteString(w, " ")
			}
		}), false)
		short := named{"timeout": 0.2}
		l.fails("TimeoutError", "with_options", inner("query", "SELECT 1"), short)
		l.fails("Unknown", "with_options", inner("post", pay("alice", "bob", "1")), short)
		l.fails("Invalid", "with_options", inner("query", "SELECT 1"), named{"timeout": -1})
		l.returns(`{*"balance":"12.5",*}`, "balance", "bob", "USD")
	})
}

func TestClientsReuseConnections(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		var peers sync.Map
		var connections atomic.Int32
		l := d.open(s, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if _, known := peers.LoadOrStore(r.RemoteAddr, true); !known {
				connections.Add(1)
			}
			s.ServeHTTP(w, r)
		}), true)
		const rounds = 20
		for range rounds {
			l.applied("send", cent)
			l.fails("Problem", "query", "SELECT nothing")
		}
		// fetch alternates between a few, and closes one that was idle for some seconds.
		if got := connections.Load(); got > rounds/2 {
			t.Errorf("%d connections for %d requests", got, 4*rounds)
		}
	})
}
