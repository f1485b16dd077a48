package wire

import (
	"fmt"
	"net/netip"
	"testing"
	"time"
)

// ends is a gate whose connections are numbers, and what it has closed.
type ends struct {
	*Gate
	closed []int
}

func newEnds(b budget) *ends { return &ends{Gate: newGate(b)} }

func (e *ends) connect(n int, from string, now time.Time) *Inbound {
	c := &Inbound{Remote: netip.AddrPortFrom(netip.MustParseAddr(from), uint16(n))}
	c.HangUp = func() { e.closed = append(e.closed, n) }
	e.Enter(c, now)
	return c
}

// The address that has most newcomers loses its oldest one; others get in, and are left alone.
func TestGateEvicts(t *testing.T) {
	e, now := newEnds(budget{newcomers: 4, perAddress: 3, clients: 2, admins: 1}), time.Now()
	peer := e.connect(1, "10.0.0.1", now)
	for fd := 2; fd < 6; fd++ {
		e.connect(fd, "10.0.0.2", now)
	}
	e.connect(6, "10.0.0.3", now)
	if got, want := fmt.Sprint(e.closed), "[2 3]"; got != want {
		t.Errorf("closed %s, want %s", got, want)
	}
	e.welcome(peer, rolePeer)
	if got := e.inbound(); got.Newcomers != 3 || got.Silent != 2 {
		t.Errorf("%+v, want 3 newcomers and 2 that were closed", got)
	}
	// One customer has all addresses of an IPv6 network.
	for fd := 10; fd < 14; fd++ {
		e.connect(fd, fmt.Sprintf("2001:db8::%d", fd), now)
	}
	if got, want := fmt.Sprint(e.closed), "[2 3 4 10 11]"; got != want {
		t.Errorf("closed %s, want %s", got, want)
	}
}

// Among addresses with equally many newcomers, the one that has waited longest gives way.
func TestGateEvictsTheOldestInATie(t *testing.T) {
	e, now := newEnds(budget{newcomers: 2, perAddress: 2, clients: 2, admins: 1}), time.Now()
	for fd, address := range []string{"10.0.0.3", "10.0.0.2", "10.0.0.1"} {
		e.connect(fd+1, address, now)
	}
	if got, want := fmt.Sprint(e.closed), "[1]"; got != want {
		t.Errorf("closed %s, want %s", got, want)
	}
}

// A newcomer has as long as a handshake may take, and one whose hello was refused a moment.
func TestGateTimes(t *testing.T) {
	e, now := newEnds(budget{newcomers: 9, perAddress: 9, clients: 2, admins: 1}), time.Now()
	e.connect(1, "10.0.0.1", now)
	refused, member := e.connect(2, "10.0.0.1", now), e.connect(3, "10.0.0.1", now)
	e.refuse(refusedHello, refused, refusedGrace)
	e.welcome(member, roleClient)
	if next := e.tick(now); next.After(now.Add(2 * refusedGrace)) {
		t.Errorf("next look after %s, want the grace of a refusal", next.Sub(now))
	}
	e.tick(now.Add(2 * refusedGrace))
	e.tick(now.Add(HandshakeTimeout))
	if got, want := fmt.Sprint(e.closed), "[2 1]"; got != want {
		t.Errorf("closed %s, want %s", got, want)
	}
}

func TestBudget(t *testing.T) {
	for _, c := range []struct{ descriptors, each, peers, newcomers, clients int }{
		{1 << 20, 1, 100, NewcomersMax, ClientConnsMax},
		{1024, 1, 3, 123, 217},
		{256, 1, 3, 27, 49},
		{16384, 5, 20, NewcomersMax, ClientConnsMax},
		{1024, 5, 3, 21, 37},
	} {
		b, err := budgetOf(c.descriptors, c.each, c.peers)
		if err != nil || b.newcomers != c.newcomers || b.clients != c.clients || b.admins == 0 {
			t.Errorf("%d descriptors, %d peers: %+v, %v; want %d newcomers, %d clients",
				c.descriptors, c.peers, b, err, c.newcomers, c.clients)
		}
		if all := b.newcomers + b.clients + b.admins; all*c.each > c.descriptors/2 {
			t.Errorf("%d connections of %d descriptors", all, c.descriptors)
		}
	}
	_, err := budgetOf(1024, 1, 90)
	if err == nil {
		t.Error("90 peers with 1024 descriptors: got no error")
	}
	t.Log(err)
}
