package serve

import (
	"crypto/tls"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"
)

// callersMax bounds the connections of a gateway where the process may have very many files.
const callersMax = 8192

// Callers is the listener of a gateway. Every connection takes one of the files that the process
// may have open, and without one the ledger cannot begin the next segment of its log. So there is a
// bound for all callers, and a lower one for each address. Where it is reached, a new connection
// takes the place of the one that has been idle for longest; if none is, the new one is closed.
type Callers struct {
	net.Listener
	max, eachMax int

	mu       sync.Mutex
	open     map[*connection]struct{}
	accepted time.Time // of the newest connection
}

// Limit returns a listener with the limits that suit this process.
func Limit(l net.Listener) *Callers { return newCallers(l, filesMax()) }

// newCallers returns the listener of a process that may have so many files open.
func newCallers(l net.Listener, filesMax uint64) *Callers {
	most := int(min(filesMax/4, callersMax))
	return &Callers{
		Listener: l, max: max(most, 2), eachMax: max(most*3/4, 1), open: map[*connection]struct{}{},
	}
}

// connection is one that was admitted.
type connection struct {
	net.Conn
	of      *Callers
	address string
	idle    time.Time // since when; zero while it is asking

	unfinished atomic.Bool // an HTTP/1.0 response is under way
}

// withoutTLS returns a connection as the listener has accepted it.
func withoutTLS(conn net.Conn) net.Conn {
	if secure, ok := conn.(*tls.Conn); ok {
		return secure.NetConn()
	}
	return conn
}

// Accept implements net.Listener.
func (l *Callers) Accept() (net.Conn, error) {
	for {
		conn, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		address, _, err := net.SplitHostPort(conn.RemoteAddr().String())
		if err != nil {
			address = conn.RemoteAddr().String()
		}
		c := &connection{Conn: conn, of: l, address: address}
		if l.admit(c) {
			return c, nil
		}
		_ = conn.Close() // nothing was said on it
	}
}

// admit makes room for a connection, and reports whether there is any.
func (l *Callers) admit(c *connection) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.accepted = time.Now()
	same := 0
	var idle, idleSame *connection // for longest
	for o := range l.open {
		if o.address == c.address {
			same++
			idleSame = longerIdle(idleSame, o)
		}
		idle = longerIdle(idle, o)
	}
	if same >= l.eachMax {
		idle = idleSame
	}
	if same >= l.eachMax || len(l.open) >= l.max {
		if idle == nil {
			return false
		}
		delete(l.open, idle)
		_ = idle.Conn.Close() // the server notices, and forgets it
	}
	l.open[c] = struct{}{}
	return true
}

// longerIdle returns the one of two connections that has been idle for longer; nil if none is.
func longerIdle(a, b *connection) *connection {
	if b.idle.IsZero() || a != nil && a.idle.Before(b.idle) {
		return a
	}
	return b
}

// Close implements net.Conn.
func (c *connection) Close() error {
	c.of.mu.Lock()
	delete(c.of.open, c)
	c.of.mu.Unlock()
	return c.Conn.Close()
}

// Note is told by a server of HTTP what its connections do.
func (l *Callers) Note(conn net.Conn, state http.ConnState) {
	noteIdle(conn, state == http.StateIdle)
}

// noteIdle is told by a server when a connection begins to be idle, and when it no longer is.
func noteIdle(conn net.Conn, idle bool) {
	c, ok := withoutTLS(conn).(*connection)
	if !ok {
		return
	}
	c.of.mu.Lock()
	defer c.of.mu.Unlock()
	c.idle = time.Time{}
	if idle {
		c.idle = time.Now()
	}
}
