package cometbft

import (
	"slices"
	"sync"
	"time"

	"juno"
)

const (
	heartbeatEvery = 500 * time.Millisecond
	// heardWithin is how long a member may be silent and still count as reachable. It is also how
	// long a node may lack entries that the others have before it counts as behind.
	heardWithin = 3 * time.Second
)

// progress knows how far the members are, this node among them. It is safe for concurrent use, and
// never waits for the disk.
type progress struct {
	id juno.NodeID

	mu      sync.Mutex
	members map[juno.NodeID]member
	// A node of a busy ledger always lacks some entries, so its lag is measured in time. target is
	// an entry that a correct voter had executed at the time since. current is the newest such time
	// whose target this node has reached, so the age of current is the node's lag.
	//
	// For example, the others have executed entry 90 at 12:00:00, and this node reaches it at
	// 12:00:02. Then current becomes 12:00:00, and the others' newest entry becomes the next
	// target.
	target         juno.Index
	since, current time.Time
}

// member is the newest heartbeat of a member, and when it came.
type member struct {
	heartbeat
	heard time.Time
}

func (m member) alive() bool { return time.Since(m.heard) <= heardWithin }

func (p *progress) of(id juno.NodeID) member {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.members[id]
}

// hear records the heartbeat of a member. If this node has reached the target and a quorum of
// voters has been heard recently, it sets the next target: the highest entry that more voters claim
// to have executed than may be faulty.
func (p *progress) hear(from juno.NodeID, h heartbeat, c *juno.EpochConfig) {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := time.Now()
	p.members[from] = member{heartbeat: h, heard: now}
	var claims []juno.Index
	for _, v := range c.Voters {
		m := p.members[v.ID]
		// A heartbeat counts only if it echoes a recent one of this node, so that it cannot be
		// stale.
		if v.ID == p.id || now.Sub(m.echo.Time()) <= heardWithin {
			claims = append(claims, m.executed)
		}
	}
	executed := p.members[p.id].executed
	if len(claims) < c.Quorum() || executed < p.target {
		return
	}
	p.current, p.target, p.since = p.since, reachedBy(c.Faulty()+1, claims), now
	if executed >= p.target {
		p.current = now
	}
}

// behind reports whether the node may lack what others had executed a while ago.
func (p *progress) behind() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return time.Since(p.current) > heardWithin
}

// reachedBy returns the highest index that at least count of the claims reach.
func reachedBy(count int, claims []juno.Index) juno.Index {
	slices.Sort(claims)
	return claims[len(claims)-count]
}
