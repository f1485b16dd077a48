package serve

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"sync/atomic"
	"time"

	"juno"
	"juno/internal/serve/backend"
)

const (
	// drainPoll is the time between two checks of the connections during a drain.
	drainPoll = 10 * time.Millisecond
	// lull is how long a client that has just connected, or got a response, may take to send its
	// request. If its connection were closed meanwhile, it could not know that nothing was
	// executed.
	lull = 100 * time.Millisecond
	// lullWithin bounds the wait for a lull, because clients may retry without a pause.
	lullWithin = time.Second
)

// errStopping refuses a write that would be submitted after the drain has ended.
var errStopping = fmt.Errorf("nothing was sent: the server is stopping: %w", juno.ErrBusy)

// drain is the state of a planned stop.
type drain struct {
	// begun is set when the drain begins, and makes guard refuse new HTTP requests. ended is set
	// when it stops waiting, and makes book.write refuse the writes that are not yet submitted.
	begun, ended atomic.Bool
	// requests counts the running HTTP requests.
	requests atomic.Int64
	// writes is above zero while a write of either port is running. It is not their exact number,
	// because both guard and book.write count an HTTP write.
	writes atomic.Int64
	// wrote is true if a write has ended since finishDrain last checked.
	wrote atomic.Bool
}

func (d *drain) endWrite() {
	d.wrote.Store(true)
	d.writes.Add(-1)
}

// ShutdownUntilInterrupt is Shutdown for a program. A further Ctrl-C ends the wait for the writes,
// whose callers may then not learn the outcomes.
func (s *Server) ShutdownUntilInterrupt() error {
	interrupts := make(chan os.Signal, 1)
	signal.Notify(interrupts, os.Interrupt)
	defer signal.Stop(interrupts)
	return s.Shutdown(interrupts)
}

// Shutdown is Close for a planned stop. The ports accept nothing new, and running writes have up to
// backend.DrainWithin to get their responses. Within that time, reads may go on for
// httpClosesWithin after the last write. A signal in interrupts, which may be nil, ends the wait.
func (s *Server) Shutdown(interrupts <-chan os.Signal) error {
	began := time.Now()
	s.closing.Store(true)
	all := append(s.books.freeze(), s.book)
	if s.postgres != nil {
		// The PostgreSQL port accepts no further connection. An error of this call is not reported.
		_ = s.postgres.listener.Close()
	}
	for _, b := range all {
		b.beginDrain()
	}
	// A request that is already on its way must be refused explicitly, so that its sender knows
	// that nothing was executed. So the listener ignores new handshakes first, and is closed only
	// after a lull.
	if s.http != nil {
		stopHandshakes(s.http.listener.Listener)
		<-time.After(drainPoll) // the backlog is accepted meanwhile
		for s.http.listener.expectsRequest() && time.Since(began) < lullWithin {
			<-time.After(drainPoll)
		}
		_ = s.http.listener.Close()
		s.web.SetKeepAlivesEnabled(false) // which closes the idle connections
	}
	finishDrain(all, began, func() bool {
		return len(interrupts) == 0 && (s.http.inUse() || s.postgres.inUse())
	})
	return s.Close()
}

// retire is Shutdown for one book of a server that goes on. It does not close the book's ledger.
func (b *book) retire() {
	b.beginDrain()
	finishDrain([]*book{b}, time.Now(), func() bool {
		return b.drain.requests.Load() > 0 || b.traffic.Report().Open > 0
	})
	_ = b.close() // it has no listener, so it cannot fail
}

// beginDrain makes the book refuse new HTTP requests and new PostgreSQL statements.
func (b *book) beginDrain() {
	b.drain.begun.Store(true)
	if b.sessions != nil {
		b.sessions.Drain()
	}
}

// finishDrain waits while inUse is true, but no longer than httpClosesWithin after the last write,
// or backend.DrainWithin in total. Then it makes the books refuse all writes.
func finishDrain(all []*book, began time.Time, inUse func() bool) {
	// wrote is the last time at which a write was seen. The flag drain.wrote reveals a write that
	// began and ended between two checks.
	for wrote := began; inUse(); <-time.After(drainPoll) {
		for _, b := range all {
			if b.drain.writes.Load() > 0 || b.drain.wrote.Swap(false) {
				wrote = time.Now()
			}
		}
		if time.Since(wrote) >= httpClosesWithin || time.Since(began) >= backend.DrainWithin {
			break
		}
	}
	for _, b := range all {
		b.drain.ended.Store(true)
	}
}

// inUse reports whether a port, which may be nil, has connections.
func (p *port) inUse() bool {
	if p == nil {
		return false
	}
	p.listener.mu.Lock()
	defer p.listener.mu.Unlock()
	return len(p.listener.open) > 0
}

// expectsRequest reports whether a connection was accepted or has become idle within the lull.
func (l *Callers) expectsRequest() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	for c := range l.open {
		if time.Since(c.idle) < lull {
			return true
		}
	}
	return time.Since(l.accepted) < lull
}

// guard refuses the HTTP requests that come during a drain, except for /livez. It counts a request
// as a write unless it is a GET or a query. It does so from the start of the handler, because a
// write may read the ledger for a long time before it submits a command.
func (d *drain) guard(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		d.requests.Add(1)
		defer d.requests.Add(-1)
		if d.begun.Load() && r.URL.Path != "/livez" {
			refuseUnserved(w, r, "stopping")
			return
		}
		if r.Method != http.MethodGet && !strings.HasPrefix(r.URL.Path, "/v1/query") {
			d.writes.Add(1)
			defer d.endWrite()
		}
		next.ServeHTTP(w, r)
	})
}

// refuseUnserved sends status 503, and has the connection closed after the response. state
// completes the sentence "the server is …".
func refuseUnserved(w http.ResponseWriter, r *http.Request, state string) {
	kind := "application/problem+json"
	body := `{"status":503,"title":"The server is ` + state + `","hint":"Nothing was sent."}`
	if r.URL.Path == "/readyz" {
		kind, body = "application/json", `{"ready":false,"reasons":["the server is `+state+`"]}`
	}
	_, _ = io.Copy(io.Discard, r.Body) // unread data would make the close a reset
	w.Header().Set("Content-Type", kind)
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("Retry-After", "1")
	w.Header().Set("Connection", "close")
	w.WriteHeader(http.StatusServiceUnavailable)
	fmt.Fprintln(w, body)
}
