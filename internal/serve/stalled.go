package serve

import (
	"net/http"
	"sync"
	"time"
)

const (
	// stalledAfter is how long a response waits for a caller that has stopped reading.
	stalledAfter = 30 * time.Second
	// timedBytes is the most that is written under one deadline. So a long response reaches a slow
	// caller, however long that takes in all.
	timedBytes = 64 << 10
)

// DropStalled gives every response of a handler a write deadline. A caller that has stopped reading
// is disconnected after stalledAfter, which releases the memory of its response.
func DropStalled(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		timed := &timedResponse{ResponseWriter: w}
		// After the handler has returned, the server sends what is left in its buffers. It then
		// clears the deadline itself.
		defer timed.setWaiting(true)
		next.ServeHTTP(timed, r)
	})
}

// timedResponse has a write deadline while it waits for its caller. It has none in between, because
// HTTP/2 ends a stream at its deadline even if nothing is being written, and a query may compute
// for a long time between two rows.
type timedResponse struct {
	http.ResponseWriter

	mu   sync.Mutex // orders the changes of the deadline
	last time.Time  // the deadline that the handler has set; zero if there is none
}

// Write implements http.ResponseWriter.
func (t *timedResponse) Write(b []byte) (written int, _ error) {
	defer t.setWaiting(false)
	for {
		t.setWaiting(true)
		n, err := t.ResponseWriter.Write(b[written:min(len(b), written+timedBytes)])
		if written += n; err != nil || written == len(b) {
			return written, err
		}
	}
}

// FlushError is for http.ResponseController.
func (t *timedResponse) FlushError() error {
	t.setWaiting(true)
	defer t.setWaiting(false)
	return http.NewResponseController(t.ResponseWriter).Flush()
}

// SetWriteDeadline is for http.ResponseController. It sets the time by which the rest of the
// response must be sent, and later writes do not extend that. Any goroutine may call it.
func (t *timedResponse) SetWriteDeadline(at time.Time) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.last = at
	return http.NewResponseController(t.ResponseWriter).SetWriteDeadline(at)
}

// Unwrap is for http.ResponseController.
func (t *timedResponse) Unwrap() http.ResponseWriter { return t.ResponseWriter }

// setWaiting sets the deadline to stalledAfter from now, or clears it. It keeps a deadline of the
// handler that comes earlier.
func (t *timedResponse) setWaiting(waiting bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	at := t.last
	if limit := time.Now().Add(stalledAfter); waiting && (at.IsZero() || at.After(limit)) {
		at = limit
	}
	// This fails only for a closed connection, which the next write reports.
	_ = http.NewResponseController(t.ResponseWriter).SetWriteDeadline(at)
}
