package client

import (
	"cmp"
	"slices"
	"time"
)

const (
	// distanceStep is the resolution of distances. All nodes of one site are at distance 0, so that
	// small differences in timing do not move reads from node to node.
	distanceStep = 10 * time.Millisecond
	// distanceUnknown is the distance of a node that is down, silent, or not measured yet.
	distanceUnknown = time.Hour
	// helloFresh is the greatest age of a working node's newest answer to a hello.
	helloFresh = helloEvery + time.Second
)

// roundTrip times the hellos of one connection, one at a time.
type roundTrip struct {
	number  uint64 // the frame number of the hello being timed, or 0
	sent    time.Time
	samples int
	least   time.Duration // the shortest sample, since load only adds to the network's delay
}

// begin starts to time the hello with the given frame number, unless one is being timed.
func (r *roundTrip) begin(number uint64) {
	if r.number == 0 {
		r.number, r.sent = number, time.Now()
	}
}

// end records the response to a hello. The response to a later hello stands in for one that was
// lost. end reports whether this is the first sample, which includes the time to connect.
func (r *roundTrip) end(number uint64) (first bool) {
	if r.number == 0 || number < r.number {
		return false
	}
	if took := time.Since(r.sent); r.samples == 0 || took < r.least {
		r.least = took
	}
	r.number = 0
	r.samples++
	return r.samples == 1
}

// distance returns the round trip to the node, rounded down. The caller holds mu.
func (l *link) distance(now time.Time) time.Duration {
	if l.problem != nil || l.trip.samples == 0 || now.Sub(l.heard) > helloFresh {
		return distanceUnknown
	}
	return l.trip.least.Truncate(distanceStep)
}

// sortLinks orders nodes by distance, then by number. The caller holds the client's mu.
func sortLinks(all []*link) {
	now := time.Now()
	slices.SortFunc(all, func(a, b *link) int {
		return cmp.Or(cmp.Compare(a.distance(now), b.distance(now)),
			cmp.Compare(a.node.ID, b.node.ID))
	})
}

// byDistance returns all nodes in the order of sortLinks.
func (c *Client) byDistance() []*link {
	all := c.all()
	c.mu.Lock()
	defer c.mu.Unlock()
	sortLinks(all)
	return all
}

// quorumDistance returns the round trip to the nearest quorum, which is the distance of its
// furthest voter. It returns 0 if that is unknown.
func (c *Client) quorumDistance() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	voters, now := c.voters(), time.Now()
	sortLinks(voters)
	for i, l := range voters {
		if d := l.distance(now); c.members.Quorum(i+1) && d != distanceUnknown {
			return d
		}
	}
	return 0
}
