package wire

import (
	"container/list"
	"fmt"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/internal/sys/libzmq"
)

// addressBits6 is the length of the IPv6 prefix that counts as one address for the limits. One
// customer usually has at least 2^64 addresses.
const addressBits6 = 64

// refusedGrace is how long a connection stays open after the answer that refuses its hello, so that
// the answer can be read.
const refusedGrace = time.Second

// Inbound is a connection that somebody has made to the listener. The transport sets the exported
// fields. HangUp and Open may be called from any goroutine, and must not call into this package.
type Inbound struct {
	Remote netip.AddrPort
	HangUp func()      // closes the connection soon
	Open   func() bool // reports whether the connection is still open

	due     time.Time     // when it is closed unless its hello is accepted
	place   *list.Element // its element in Gate.newcomers
	role    role
	session atomic.Pointer[Session]

	lastHello bool // no further hello is accepted; the executor owns this field
}

// Session returns the session of the connection; nil if no hello was accepted.
func (c *Inbound) Session() *Session { return c.session.Load() }

// role says which limit a connection counts towards.
type role uint8

const (
	roleClosing  role = iota // it is closed or closing, and counts towards none
	roleNewcomer             // no valid hello yet
	rolePeer
	roleClient
	roleAdmin
	roleCount
)

// Gate limits the inbound connections. It is safe for concurrent use.
//
// A connection that has not sent a valid hello is a newcomer. If there are too many newcomers, the
// gate closes the oldest one of the address that has the most. A real handshake takes milliseconds,
// so this evicts the callers that merely hold connections open, and lets peers, administrators and
// clients in.
type Gate struct {
	mu        sync.Mutex
	budget    budget
	newcomers *list.List         // of *Inbound, the oldest first
	addresses map[netip.Addr]int // the number of newcomers of each address
	counts    [roleCount]int     // the number of connections in each role
	refusals  [refusalCount]uint64
}

// refusalKind is the reason why a connection or a frame was refused.
type refusalKind uint8

const (
	refusedHandshake refusalKind = iota // no handshake, or a key that is not admitted
	refusedHello                        // malformed, for another cluster, or of another identity
	refusedNewcomer                     // too many newcomers, or one that waited too long
	refusedConns                        // too many connections of one key, or of all
	refusedFrame                        // too long, or over the rate of its key
	refusalCount
)

func newGate(b budget) *Gate {
	return &Gate{budget: b, newcomers: list.New(), addresses: make(map[netip.Addr]int)}
}

// accounted returns the address under which a connection counts: an IPv4 address itself, or the
// prefix of an IPv6 address.
func accounted(a netip.Addr) netip.Addr {
	if a.Is6() {
		if p, err := a.Prefix(addressBits6); err == nil {
			return p.Addr()
		}
	}
	return a
}

// Enter adds a newly accepted connection as a newcomer, and evicts another newcomer if a limit is
// exceeded. It returns the deadline for the hello, which the caller must pass to Listener.LookAt.
func (g *Gate) Enter(c *Inbound, now time.Time) (due time.Time) {
	g.mu.Lock()
	defer g.mu.Unlock()
	c.due = now.Add(HandshakeTimeout)
	c.place = g.newcomers.PushBack(c)
	c.role = roleNewcomer
	g.counts[roleNewcomer]++
	from := accounted(c.Remote.Addr())
	g.addresses[from]++
	switch {
	case g.addresses[from] > g.budget.perAddress:
		g.evict(from)
	case g.newcomers.Len() > g.budget.newcomers:
		g.evict(g.crowded())
	}
	return c.due
}

// Closing reports whether a connection has ended, or is about to.
func (g *Gate) Closing(c *Inbound) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return c.role == roleClosing
}

// crowded returns the address that has the most newcomers. In a tie it returns the address with the
// oldest newcomer, so that a connection that has just arrived has time for its handshake.
func (g *Gate) crowded() (most netip.Addr) {
	n := 0
	for e := g.newcomers.Front(); e != nil; e = e.Next() {
		if a := accounted(e.Value.(*Inbound).Remote.Addr()); g.addresses[a] > n {
			most, n = a, g.addresses[a]
		}
	}
	return most
}

// evict closes the oldest newcomer of an address.
func (g *Gate) evict(from netip.Addr) {
	for e := g.newcomers.Front(); e != nil; e = e.Next() {
		if c := e.Value.(*Inbound); accounted(c.Remote.Addr()) == from {
			g.refusals[refusedNewcomer]++
			g.close(c)
			return
		}
	}
}

// Shortage closes one newcomer. The transport calls it when it could not accept a connection,
// usually for lack of a file descriptor.
func (g *Gate) Shortage() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.newcomers.Len() > 0 {
		g.evict(g.crowded())
	}
}

// close closes a connection. The caller holds mu.
func (g *Gate) close(c *Inbound) {
	if c.role != roleClosing {
		g.enter(c, roleClosing)
		c.HangUp()
	}
}

// enter gives a connection another role, and updates the counts. The caller holds mu.
func (g *Gate) enter(c *Inbound, r role) {
	if c.role == roleNewcomer {
		g.newcomers.Remove(c.place)
		from := accounted(c.Remote.Addr())
		if g.addresses[from]--; g.addresses[from] == 0 {
			delete(g.addresses, from)
		}
	}
	g.counts[c.role]--
	c.role = r
	g.counts[r]++
}

// Leave is called when a connection has ended.
func (g *Gate) Leave(c *Inbound) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.enter(c, roleClosing)
}

// Refused counts a handshake that failed.
func (g *Gate) Refused() { g.refuse(refusedHandshake, nil, 0) }

// welcome is called when the hello of a connection was accepted.
func (g *Gate) welcome(c *Inbound, r role) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if c.role == roleNewcomer { // otherwise it has just been closed
		g.enter(c, r)
	}
}

// refuse counts a refusal. If c is not nil, it also moves that newcomer's deadline to the time
// grace from now. The caller must pass the new deadline to Listener.LookAt.
func (g *Gate) refuse(kind refusalKind, c *Inbound, grace time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.refusals[kind]++
	if c != nil {
		c.due = time.Now().Add(grace)
	}
}

// end closes a connection.
func (g *Gate) end(c *Inbound) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.close(c)
}

// usage returns the current and the maximum number of connections of clients or of administrators.
func (g *Gate) usage(r role) (now, most int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if r == roleAdmin {
		return g.counts[r], g.budget.admins
	}
	return g.counts[r], g.budget.clients
}

// inbound returns the counts and their bounds.
func (g *Gate) inbound() juno.InboundReport {
	g.mu.Lock()
	defer g.mu.Unlock()
	return juno.InboundReport{
		Newcomers: g.counts[roleNewcomer], NewcomersMax: g.budget.newcomers,
		Clients: g.counts[roleClient], ClientsMax: g.budget.clients,
		Admins: g.counts[roleAdmin], AdminsMax: g.budget.admins,
		Handshakes: g.refusals[refusedHandshake], Hellos: g.refusals[refusedHello],
		Silent: g.refusals[refusedNewcomer], Conns: g.refusals[refusedConns],
		Frames: g.refusals[refusedFrame],
	}
}

// tick closes the newcomers whose deadline has passed. It returns the earliest remaining deadline,
// or zero if there is none.
func (g *Gate) tick(now time.Time) (next time.Time) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for e := g.newcomers.Front(); e != nil; {
		c := e.Value.(*Inbound)
		e = e.Next() // close removes the element
		switch {
		case !now.Before(c.due):
			g.refusals[refusedNewcomer]++
			g.close(c)
		case next.IsZero() || c.due.Before(next):
			next = c.due
		}
	}
	return next
}

// setPeers recalculates the limits for a new number of peers. If too few descriptors are left, it
// keeps the old limits and returns an error. libzmq.Descriptors is the number of file descriptors
// that one connection takes in this build.
func (g *Gate) setPeers(peers int) error {
	b, err := budgetOf(descriptorLimit(), libzmq.Descriptors, peers)
	if err != nil {
		return fmt.Errorf("set peers: %w", err)
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.budget = b
	return nil
}
