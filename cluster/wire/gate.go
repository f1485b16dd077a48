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

// addressBits6 is how much of an IPv6 address counts: one customer has 2^64 addresses at least.
const addressBits6 = 64

// refusedGrace is how long a connection stays open after the answer that refuses its hello, so that
// the answer can be read.
const refusedGrace = time.Second

// Inbound is a connection that somebody has made to the listener. The transport sets the exported
// fields. HangUp and Open are called from any goroutine, and call nothing of this package.
type Inbound struct {
	Remote netip.AddrPort
	HangUp func()      // ends the connection, soon
	Open   func() bool // reports whether it has not ended

	due     time.Time     // when it is closed unless its hello is accepted
	place   *list.Element // among the newcomers
	role    role
	session atomic.Pointer[Session]

	lastHello bool // no further hello is read; the executor owns it
}

// Session returns the session of the connection; nil if no hello was accepted.
func (c *Inbound) Session() *Session { return c.session.Load() }

// role is what a connection counts as.
type role uint8

const (
	roleClosing  role = iota // it counts no longer
	roleNewcomer             // no valid hello yet
	rolePeer
	roleClient
	roleAdmin
	roleCount
)

// Gate bounds the connections that others make to the listener.
//
// Who has said no valid hello is a newcomer. Where there are too many of them, the one that has
// waited longest is closed, of the address that has most: a handshake takes milliseconds, so those
// who only hold a connection open go, and peers, administrators and clients get in.
type Gate struct {
	mu        sync.Mutex
	budget    budget
	newcomers *list.List         // of *Inbound, the oldest first
	addresses map[netip.Addr]int // newcomers by address
	counts    [roleCount]int     // open connections
	refusals  [refusalCount]uint64
}

// refusalKind says which budget refused something.
type refusalKind uint8

const (
	refusedHandshake refusalKind = iota // no handshake, or a key that is not admitted
	refusedHello                        // malformed, for another cluster, or of another identity
	refusedNewcomer                     // too many without a hello, or one that waited too long
	refusedConns                        // too many connections of one key, or of all
	refusedFrame                        // too long, or over the rate of its key
	refusalCount
)

func newGate(b budget) *Gate {
	return &Gate{budget: b, newcomers: list.New(), addresses: make(map[netip.Addr]int)}
}

// accounted returns the part of an address that counts.
func accounted(a netip.Addr) netip.Addr {
	if a.Is6() {
		if p, err := a.Prefix(addressBits6); err == nil {
			return p.Addr()
		}
	}
	return a
}

// Enter adds a connection that was accepted, and returns when it is looked at again.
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

// crowded returns the address that has most newcomers; of several the least, so that the order of
// the map does not matter.
func (g *Gate) crowded() (most netip.Addr) {
	n := 0
	for a, count := range g.addresses {
		if count > n || (count == n && a.Less(most)) {
			most, n = a, count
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

// Shortage is called when no connection could be accepted for want of a descriptor.
func (g *Gate) Shortage() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.newcomers.Len() > 0 {
		g.evict(g.crowded())
	}
}

// close hangs up.
func (g *Gate) close(c *Inbound) {
	if c.role != roleClosing {
		g.enter(c, roleClosing)
		c.HangUp()
	}
}

// enter gives a connection another role.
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
	if c.role == roleNewcomer { // or it was closed just now
		g.enter(c, r)
	}
}

// refuse counts a refusal. The connection, if there is one, is closed after a grace.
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

// room returns how many connections there are of a role, and how many there may be.
func (g *Gate) room(r role) (now, most int) {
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

// tick closes the newcomers whose time is over, and returns when the next one's is; zero: none.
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

// setPeers divides the descriptors anew. Where too few are left, the budget stays as it was.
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
