package serve

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"sync"
	"time"
)

// The ports of a gateway outlast its ledger, which is closed and opened when the gateway changes
// its role. This file hands the callers of both ports to the book of the present role.

const (
	// handoverWithin is how long an HTTP request waits for the next role.
	handoverWithin = 5 * time.Second
	// acceptPause is the wait after a temporary error of Accept, such as too many open files.
	acceptPause = 50 * time.Millisecond
)

// role is one period in which a book gets the callers. For example, a standby that is promoted ends
// one role, and begins the next about 300 ms later.
type role struct {
	// book is set before begun is closed.
	book  *book
	begun chan struct{}
	// requests ends the HTTP requests that have outlasted the drain of the book.
	requests context.Context
	cancel   context.CancelFunc
}

func newRole() *role {
	r := &role{begun: make(chan struct{})}
	r.requests, r.cancel = context.WithCancel(context.Background())
	return r
}

// serveRole is the handler of the HTTP port of one ledger.
func (s *Server) serveRole(w http.ResponseWriter, r *http.Request) {
	now := s.role.Load()
	if !now.await(r) {
		if r.URL.Path == "/livez" {
			w.Header().Set("Content-Type", "application/json")
			fmt.Fprintln(w, `{"live":true}`)
		} else {
			refuseUnserved(w, r, "opening its ledger")
		}
		return
	}
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	defer context.AfterFunc(now.requests, cancel)()
	now.book.serveHTTP(w, r.WithContext(ctx))
}

// await reports whether the role has begun, or begins in time for a request.
func (r *role) await(request *http.Request) bool {
	select {
	case <-r.begun:
		return true
	default:
	}
	if request.URL.Path == "/livez" {
		return false
	}
	select {
	case <-r.begun:
		return true
	case <-time.After(handoverWithin):
	case <-request.Context().Done():
	}
	return false
}

// handover shares a listener among servers that follow each other. While there is none, new
// connections wait.
type handover struct {
	listener net.Listener
	conns    chan net.Conn
	// closed is closed with the port.
	closed chan struct{}
}

// run accepts connections until the listener fails or is closed.
func (h *handover) run() error {
	for {
		conn, err := h.listener.Accept()
		var temporary interface{ Temporary() bool }
		if errors.As(err, &temporary) && temporary.Temporary() {
			<-time.After(acceptPause)
			continue
		} else if err != nil {
			return err
		}
		select {
		case h.conns <- conn:
		case <-h.closed:
			return conn.Close()
		}
	}
}

// next returns the listener of one server. Closing it leaves the port open.
func (h *handover) next() net.Listener {
	closed := make(chan struct{})
	return &handedListener{h, closed, sync.OnceFunc(func() { close(closed) })}
}

type handedListener struct {
	of     *handover
	closed <-chan struct{}
	close  func()
}

// Accept implements net.Listener.
func (l *handedListener) Accept() (net.Conn, error) {
	select {
	case conn := <-l.of.conns:
		return conn, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

// Close implements net.Listener.
func (l *handedListener) Close() error {
	l.close()
	return nil
}

// Addr implements net.Listener.
func (l *handedListener) Addr() net.Addr { return l.of.listener.Addr() }
