package consensus

import "juno"

// A reply may take seconds on a slow link, and messages of a connection arrive in order. So a node
// asks for nothing while a reply is arriving, and sizes its requests by the measured rate (F15).

const (
	// replyBytesFirst is the size of the first request, and replyBytesMin the least. They take 8 Te
	// at 128 and at 32 kbit/s.
	replyBytesFirst = 128 << 10
	replyBytesMin   = 32 << 10
	// repeatedBytesMax bounds the entries of a reply that is sent again for a repeated request.
	repeatedBytesMax = 4 << 10
)

// Arriving notes that more bytes of an incomplete message of a peer have come, on the connection
// that carries appends and sync replies. A host that cannot tell need not call it: its node then
// repeats requests on a slow link.
func (c *Core) Arriving(peer juno.NodeID) {
	i := c.peer(peer)
	if i < 0 {
		return
	}
	if c.term.known && peer == c.epoch.config.Leader(c.hard.Term) {
		c.timers.leaderHeard = c.ticks // its heartbeats wait behind the message
		c.sync.appendDue = c.ticks + c.stallTicks()
		c.excuseLeader(c.commit.Index, syncTimeoutTicks)
	}
	a := &c.sync.peers[i]
	if a.nonce == 0 {
		return
	}
	if a.heard = c.ticks; a.began == 0 {
		a.began = c.ticks
	}
}

// stallTicks is how long TCP may pause after a loss.
func (c *Core) stallTicks() uint64 { return max(c.limits.ElectionTicks, syncTimeoutTicks) }

// arriving reports whether the answer to a request is being received.
func (c *Core) arriving(a *peerRequest) bool {
	return a.nonce != 0 && a.heard != 0 && c.ticks-a.heard < c.stallTicks()
}

// overdue reports whether a request is too old to keep the node from asking others: a Byzantine
// peer can send one byte at a time.
func (c *Core) overdue(a *peerRequest) bool {
	return c.ticks-a.first >= sourceTimeoutsMax*c.limits.ElectionTicks
}

// receivesAnswer reports whether the answer of any peer is arriving in time.
func (c *Core) receivesAnswer() bool {
	for i := range c.sync.peers {
		if a := &c.sync.peers[i]; c.arriving(a) && !c.overdue(a) {
			return true
		}
	}
	return false
}

// requestBytes returns how many bytes of entries to ask for. The answer to the first request is
// probably on its way when it is repeated; if not, the source needs to send only one entry.
func (c *Core) requestBytes(a *peerRequest, repeated bool) int {
	size := c.sync.replyBytes
	switch {
	case a.short:
		return 1
	case repeated:
		size = replyBytesMin
	case size == 0:
		size = replyBytesFirst
	}
	return min(size, c.limits.SyncBytesMax)
}

// resize makes the next reply take about Te, given one that has just come. A small reply that
// comes soon says nothing against a larger one.
func (c *Core) resize(a *peerRequest, m *SyncReply) {
	s, timeout := &c.sync, c.limits.ElectionTicks
	if len(m.Entries) == 0 {
		if m.Proof == nil && m.Snapshot == nil {
			s.replyBytes = c.limits.SyncBytesMax // an append is relayed whole, or not at all
		}
		return
	}
	took := max(c.ticks-a.first, 1)
	fits := int(min(uint64(entriesBytes(m.Entries))*timeout/took, syncBytesMax))
	if took <= timeout {
		fits = max(fits, c.requestBytes(&peerRequest{}, false))
	}
	s.replyBytes = max(fits, replyBytesMin)
}

// restAfter makes the node rest for as long as an answer took, at most Te, and so leave half of the
// time to live traffic on a shared machine. Time on the wire does not count. A node that gets no
// closer to the others does not rest, nor does one whose peers commit nothing.
func (c *Core) restAfter(a *peerRequest) {
	s := &c.sync
	_, commits := c.othersReach()
	if commits <= c.commit.Index {
		return
	}
	gap := commits - c.commit.Index
	if gap < s.gap && commits > s.othersCommit {
		took := c.ticks - a.first
		took -= min(took, a.heard-a.began)
		s.rest = c.ticks + min(took, max(c.limits.ElectionTicks, syncTimeoutTicks))
	}
	s.gap, s.othersCommit = gap, commits
}

// answerRepetition answers without entries if the same request was answered with many, and reports
// whether it did. The first reply is ahead of this one on the connection. If it was lost, this one
// makes the peer ask anew.
func (c *Core) answerRepetition(m *SyncRequest, r *SyncReply) bool {
	if nonce, ok := c.sync.served[m.Node]; !ok || nonce != m.Nonce {
		return false
	}
	r.Proof = c.proofFrom(m.From, c.lastFor(m.Term.Epoch()))
	c.send([]juno.NodeID{m.Node}, r)
	return true
}

// noteServed remembers a reply that is too large to be sent twice.
func (c *Core) noteServed(peer juno.NodeID, r *SyncReply) {
	if entriesBytes(r.Entries) <= repeatedBytesMax {
		return
	}
	if c.sync.served == nil || len(c.sync.served) >= throttleMax {
		c.sync.served = make(map[juno.NodeID]uint64)
	}
	c.sync.served[peer] = r.Nonce
}

func entriesBytes(entries []juno.Entry) (size int) {
	for i := range entries {
		size += juno.EntryBytes(&entries[i])
	}
	return size
}

// resentShare is the share of a full append up to which a leader sends committed entries again.
const resentShare = 16

// lacksMuch reports whether a follower lacks more committed entries than are sent again (N11). It
// fetches them at the rate of its link, which the leader does not know.
func (c *Core) lacksMuch(p *progress) bool {
	budget := c.limits.BatchBytesMax / resentShare
	if p.reached() >= c.commit.Index {
		return false
	}
	lacks := c.commit.Index - p.reached()
	if lacks > juno.Index(budget/juno.EntryBytesMin) {
		return true
	}
	entries := c.log.read(p.reached()+1, c.commit.Index+1, budget)
	return juno.Index(len(entries)) < lacks || entriesBytes(entries) > budget
}

// reached returns the last entry that a follower is known to have.
func (p *progress) reached() juno.Index { return max(p.accepted, p.commit) }

// noteFetched lets the leader send entries again to a follower that fetches, once it accepts
// appends or would fetch the rest within Te/4: no more than that arrives twice. Any other follower
// that lacks much is fetching, also if it is back before its appends count as lost.
func (c *Core) noteFetched(p *progress, v *Vote) {
	reached, accepts := v.Committed.Index, false
	if v.Accepted != nil && v.Accepted.Index > reached {
		reached, accepts = v.Accepted.Index, true
	}
	if reached <= p.reached() {
		return
	}
	gained, took := uint64(reached-p.reached()), c.ticks-p.advanced
	lacks := uint64(c.commit.Index - min(reached, c.commit.Index))
	if accepts || 4*lacks*took <= gained*c.limits.ElectionTicks {
		p.fetches = false
	} else if !p.fetches && p.next <= c.commit.Index {
		p.fetches = c.lacksMuch(p)
	}
	p.advanced = c.ticks
}
