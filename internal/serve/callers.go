package serve

import (
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"juno/internal/access/budget"
	"juno/internal/access/caller"
)

const (
	// callersMax bounds the claimed connections of a port, however high the open-file limit is.
	callersMax = 8192
	// A port accepts 1/spareShare more connections than it lets authenticate, and at least
	// spareMin. They are for probes, for cancel requests, and for callers who have yet to log in.
	spareShare, spareMin = 16, 4
	// loginWithin is how long a new connection has to authenticate before a full port may close it
	// for a newer one. An unclaimed connection that is idle, as after a probe, may be closed
	// earlier.
	loginWithin = time.Second
	// admitPoll is the time between two attempts to admit a connection to a full port.
	admitPoll = 5 * time.Millisecond
)

// Callers is the listener of a port. Every connection takes one of the files that the process may
// have open, and without one the ledger cannot begin the next segment of its log. So their number
// is bounded.
//
// The listener does not know whose a connection is until it has authenticated, so it accepts a few
// more than the bound. Claim then decides whether the new connection or another one is closed. A
// probe such as /livez claims nothing, and so is answered even if all shares are used up.
type Callers struct {
	net.Listener
	// usual is the value of max while the process has enough descriptors; see open_files.go.
	usual, spare int
	// own counts the evictions of unauthenticated connections, and the memory of unfinished
	// headers. It may be nil.
	own *budget.Book
	// ownUserOnly says that the port has no tokens; see own_user.go.
	ownUserOnly bool

	// mu guards the fields below, and the mutable fields of each connection that are not atomic.
	mu       sync.Mutex
	max      int // bounds the claimed connections, and max+spare bounds all open ones
	open     map[*connection]struct{}
	shares   budget.Share[*connection] // counts the claimed ones by book, token and address
	accepted time.Time                 // when admit was last called
}

// Limit returns a listener with the limits that suit this process.
func Limit(l net.Listener) *Callers { return newCallers(l, filesMax()) }

// newCallers returns the listener of a process that may have filesMax files open. The claimed
// connections of each of the two ports may take a quarter of those files, up to callersMax.
func newCallers(l net.Listener, filesMax uint64) *Callers {
	most := max(int(min(filesMax/4, callersMax)), 2)
	return &Callers{
		Listener: l, usual: most, max: most, spare: max(most/spareShare, spareMin),
		open: map[*connection]struct{}{},
	}
}

// connection is a connection that a Callers has accepted.
type connection struct {
	net.Conn
	of      *Callers // the listener that has accepted it
	address string   // the remote host, without its port

	// idle is since when the connection has been idle, or zero while it is not.
	idle time.Time
	// arrived is when the connection was admitted, or when it was ordered to give way.
	arrived time.Time
	share   *budget.Share[*connection] // nil unless it is claimed
	// book, token and evict are the arguments of Claim; see caller.Slot.
	book  *budget.Book
	token string
	evict func(*budget.Refusal)
	// evicted says that the connection was chosen to give way. It cannot be claimed again.
	evicted bool

	protected  atomic.Bool // see Protect in caller.Slot
	unfinished atomic.Bool // an HTTP/1.0 response is under way
	ownUser    atomic.Bool // CheckUser has admitted the connection

	header headerMemory // has a mutex of its own
}

var _ caller.Slot = (*connection)(nil)

// withoutTLS returns a connection as the listener has accepted it.
func withoutTLS(conn net.Conn) net.Conn {
	if secure, ok := conn.(*tls.Conn); ok {
		return secure.NetConn()
	}
	return conn
}

// Accept implements net.Listener. On a full port it waits until admit finds space, normally for at
// most loginWithin. Meanwhile further callers wait in the kernel's backlog.
func (l *Callers) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	address, _, err := net.SplitHostPort(conn.RemoteAddr().String())
	if err != nil {
		address = conn.RemoteAddr().String()
	}
	c := &connection{Conn: conn, of: l, address: address}
	for !l.admit(c, time.Now()) {
		<-time.After(admitPoll)
	}
	return c, nil
}

// admit adds a connection. On a full port it first closes an unclaimed one. If it can close none,
// it adds nothing and reports false.
func (l *Callers) admit(c *connection, now time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.accepted, c.arrived = now, now
	if len(l.open) >= l.max+l.spare && !l.closeUnclaimed(now) {
		return false
	}
	l.open[c] = struct{}{}
	return true
}

// closeUnclaimed closes the oldest unclaimed connection that has had loginWithin since it arrived,
// or is idle and not evicted. It reports whether there was one. The caller holds the mutex.
func (l *Callers) closeUnclaimed(now time.Time) bool {
	var victim *connection
	for o := range l.open {
		// An evicted connection gets loginWithin to send its reason, even if it is idle.
		late := !o.idle.IsZero() && !o.evicted || now.Sub(o.arrived) >= loginWithin
		if o.share == nil && late && (victim == nil || o.arrived.Before(victim.arrived)) {
			victim = o
		}
	}
	if victim == nil {
		return false
	}
	// giveWay has already counted the eviction of a connection that was claimed.
	if l.own != nil && !victim.evicted {
		l.own.NoteEviction("", victim.address, &budget.Refusal{
			Limit: budget.Connections, Message: "the port is full, and it has not logged in",
		})
	}
	victim.evicted = true
	delete(l.open, victim)
	_ = victim.Conn.Close() // its server ends it after the next read or write fails
	return true
}

// Claim implements caller.Slot. A proxy may send the requests of several tokens on one connection,
// which then counts for the latest.
func (c *connection) Claim(book *budget.Book, token string, evict func(*budget.Refusal)) error {
	l := c.of
	l.mu.Lock()
	defer l.mu.Unlock()
	if c.share != nil && c.book == book && c.token == token {
		return nil
	}
	c.leaveShare()
	c.book, c.token, c.evict = book, token, evict
	if _, open := l.open[c]; !open || c.evicted {
		return c.refusal()
	}
	// The connection is counted first, so that displaces compares the shares with it included.
	c.share = l.shares.Join(c, book.Name, token, c.address)
	c.share.Add(1)
	if l.shares.Used() <= int64(l.max) {
		return nil
	}
	victim := c.displaces()
	if victim == nil {
		c.leaveShare()
		book.Refusals[budget.Connections].Add(1)
		return c.refusal()
	}
	victim.giveWay()
	return nil
}

// displaces returns the connection that gives way to c, or nil. It belongs to the book, token or
// address that holds the most connections. If that is c's own, only an idle connection without a
// transaction gives way.
func (c *connection) displaces() (victim *connection) {
	// A rival is a book, token or address that holds more connections than c's own.
	share := c.share.Rival()
	own := share == nil
	if own {
		share = c.share
	}
	for o := range share.Members() {
		if o == c || own && o.value() != valueIdle {
			continue
		}
		if victim == nil || o.goesBefore(victim) {
			victim = o
		}
	}
	return victim
}

// These ranks order connections by how much is lost if they are closed, the least first.
const (
	valueIdle = iota
	valueBusy
	valueProtected
)

func (c *connection) value() int {
	switch {
	case c.protected.Load():
		return valueProtected
	case c.idle.IsZero():
		return valueBusy
	}
	return valueIdle
}

// goesBefore orders connections by their value, and then by how long they have been idle.
func (c *connection) goesBefore(other *connection) bool {
	if a, b := c.value(), other.value(); a != b {
		return a < b
	}
	return !c.idle.IsZero() && (other.idle.IsZero() || c.idle.Before(other.idle))
}

// giveWay ends a claimed connection. If the connection has an evict function, it stays open, but
// unclaimed, while its server sends the reason to the client. Otherwise it is closed at once.
func (c *connection) giveWay() {
	c.leaveShare()
	c.evicted, c.arrived = true, time.Now()
	why := c.refusal()
	c.book.NoteEviction(c.token, c.address, why)
	if c.evict != nil {
		c.evict(why)
		return
	}
	delete(c.of.open, c)
	_ = c.Conn.Close() // its server ends it after the next read or write fails
}

func (c *connection) refusal() *budget.Refusal {
	return &budget.Refusal{
		Limit: budget.Connections, Hint: "Close the connections that you no longer use.",
		Message: fmt.Sprintf("%s has used up its share of the port's %d connections",
			c.book.Whose(c.token), c.of.max),
	}
}

// leaveShare makes the connection unclaimed. The caller holds the mutex of the listener.
func (c *connection) leaveShare() {
	if c.share != nil {
		c.share.Add(-1)
		c.share.Leave(c)
		c.share = nil
	}
}

// Protect implements caller.Slot.
func (c *connection) Protect(on bool) { c.protected.Store(on) }

// Close implements net.Conn.
func (c *connection) Close() error {
	c.of.mu.Lock()
	c.leaveShare()
	delete(c.of.open, c)
	c.of.mu.Unlock()
	return c.Conn.Close()
}

// Note records whether a connection is idle, and whether it awaits a header. It serves as
// http.Server.ConnState.
func (l *Callers) Note(conn net.Conn, state http.ConnState) {
	if c, ok := withoutTLS(conn).(*connection); ok {
		c.header.reset(state == http.StateNew || state == http.StateIdle)
	}
	noteIdle(conn, state == http.StateIdle)
}

// noteIdle records that a connection has become idle, or busy.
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
