package cometbft

import (
	"math/rand/v2"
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
	// origin is the stamp of the time began.
	origin stamp
	began  time.Time

	mu      sync.Mutex
	stamped stamp // the newest stamp
	members map[juno.NodeID]member
	// config is the membership in force after the newest entry that this node has executed.
	config *juno.EpochConfig
	// news is closed at the next heartbeat. It is nil while no read waits.
	news chan struct{}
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

// stamp orders the heartbeats of one process. It counts the nanoseconds of a monotonic clock from a
// random origin, so that an echo to an earlier process is not taken for a recent one. For example,
// with the origin 7,000, a heartbeat that is sent a microsecond after the start has the stamp
// 8,000. Other nodes only repeat a stamp.
type stamp uint64

func newProgress(id juno.NodeID, config *juno.EpochConfig) *progress {
	origin := stamp(1<<62 + rand.Uint64N(1<<62))
	return &progress{
		id: id, origin: origin, began: time.Now(), stamped: origin, config: config,
		members: make(map[juno.NodeID]member),
	}
}

// newStamp returns a stamp that is higher than all earlier ones, even if the clock has not
// advanced.
func (p *progress) newStamp() stamp {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.stamped = max(p.stamped+1, p.origin+stamp(time.Since(p.began)))
	return p.stamped
}

// echoes reports whether a member has sent its heartbeat after it got one that this process has
// stamped with since or later. The caller holds mu.
func (p *progress) echoes(m member, since stamp) bool {
	return since <= m.echo && m.echo <= p.stamped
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
	if from == p.id {
		p.config = c
	}
	if p.news != nil {
		close(p.news)
		p.news = nil
	}
	recent := p.origin + stamp(max(0, now.Sub(p.began)-heardWithin))
	var claims []juno.Index
	for _, v := range c.Voters {
		m := p.members[v.ID]
		// A heartbeat counts only if it echoes a recent one of this node, so that it cannot be
		// stale.
		if v.ID == p.id || p.echoes(m, recent) {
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
