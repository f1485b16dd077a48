package consensus

import "juno"

// A sync reply may take seconds on a slow link, and the messages on a connection arrive in order.
// So a node holds its next request back while a reply is arriving, and sizes its requests by the
// measured rate (F15). The end of this file has the leader's side: it stops sending committed
// entries to a follower that is fetching them anyway.

const (
	// replyBytesFirst is how many bytes the first request asks for, and replyBytesMin is the
	// minimum for later ones, except for a repetition to the source. The two sizes take 8 Te at 128
	// kbit/s and at 32 kbit/s respectively.
	replyBytesFirst = 128 << 10
	replyBytesMin   = 32 << 10
	// repeatedBytesMax bounds the entries of a reply that is sent again for a repeated request.
	repeatedBytesMax = 4 << 10
)

// Arriving reports that more bytes of an incomplete message from a peer have arrived, on the
// connection that carries appends and sync replies. A host that cannot observe this need not call
// it. Its node then repeats requests needlessly on a slow link.
func (c *Core) Arriving(peer juno.NodeID) {
	i := c.peer(peer)
	if i < 0 {
		return
	}
	if c.term.known && peer == c.epoch.config.Leader(c.hard.Term) {
		c.timers.leaderHeard = c.ticks // the leader's heartbeats are queued behind the message
		c.sync.appendDue = c.ticks + c.stallTicks()
		c.grantGrace(c.commit.Index, syncTimeoutTicks)
	}
	// If a request to the peer is outstanding, which its nonce shows, the bytes may be the reply.
	// Record the first and the last tick at which they arrived.
	a := &c.sync.peers[i]
	if a.nonce == 0 {
		return
	}
	if a.heard = c.ticks; a.began == 0 {
		a.began = c.ticks
	}
}

// stallTicks is how long a message may pause and still count as arriving. TCP pauses after a loss.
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

// requestBytes returns how many bytes of entries to ask for. A repeated request asks for little,
// because the reply to the first one is probably on its way. A repetition to the source, which
// a.short marks, asks for 1 byte. If the first request was lost, the peer usually answers with one
// entry, which is enough for it to remain the source.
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

// resize sets the size of the next request from the rate of a reply that has just arrived, so that
// the next reply takes about Te. A reply that came in time never lowers the size, because a small
// reply does not show that a larger one would have been late.
func (c *Core) resize(a *peerRequest, m *SyncReply) {
	s, timeout := &c.sync, c.limits.ElectionTicks
	if len(m.Entries) == 0 {
		// The peer may have left out an uncommitted append that exceeded the requested size, since
		// it relays an append whole or not at all. So ask for the maximum next time.
		if m.Proof == nil && m.Snapshot == nil {
			s.replyBytes = c.limits.SyncBytesMax
		}
		return
	}
	// a.first is the tick of the request. At the rate of this reply, fits bytes arrive in Te.
	took := max(c.ticks-a.first, 1)
	fits := int(min(uint64(entriesBytes(m.Entries))*timeout/took, syncBytesMax))
	if took <= timeout {
		// Keep at least the present size, which is the size of a request that is no repetition.
		fits = max(fits, c.requestBytes(&peerRequest{}, false))
	}
	s.replyBytes = max(fits, replyBytesMin)
}

// restAfter pauses the fetching after the reply to the request a. The pause is as long as that
// reply took, without the time in which its bytes were arriving, and at most about Te. A machine
// that is shared with live traffic thus spends only half of its time on catching up. The node does
// not pause if it is getting no closer to the others, or if they are committing nothing new.
func (c *Core) restAfter(a *peerRequest) {
	s := &c.sync
	// commits is the commit index that f+1 other voters have reached. s.gap and s.othersCommit are
	// the distance and that index at the last earlier reply that left this node behind.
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

// answerRepetition handles a repetition of a request that was already answered with many entries,
// and reports whether m is one. It replies with only a certificate. Either the first reply is ahead
// of this one on the connection, or it was lost, and this one makes the peer send a new request.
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

// entriesBytes returns the encoded size of entries, or up to four bytes more for each of them.
func entriesBytes(entries []juno.Entry) (size int) {
	for i := range entries {
		size += juno.EntryBytes(&entries[i])
	}
	return size
}

// resentShare limits the committed entries that a leader sends again to BatchBytesMax/resentShare
// bytes, which is 64 KiB by default.
const resentShare = 16

// lacksMuch reports whether a follower lacks more committed entries than the leader sends again
// (N11). Such a follower fetches them itself, at the rate of its link, which the leader does not
// know.
func (c *Core) lacksMuch(p *progress) bool {
	budget := c.limits.BatchBytesMax / resentShare
	if p.reached() >= c.commit.Index {
		return false
	}
	lacks := c.commit.Index - p.reached()
	// So many entries exceed the budget even if all are of the minimum size, so none need be read.
	if lacks > juno.Index(budget/juno.EntryBytesMin) {
		return true
	}
	entries := c.log.read(p.reached()+1, c.commit.Index+1, budget)
	return juno.Index(len(entries)) < lacks || entriesBytes(entries) > budget
}

// reached returns the last entry that a follower is known to have.
func (p *progress) reached() juno.Index { return max(p.accepted, p.commit) }

// noteFetched updates p.fetches from a vote that shows progress. While that flag is set, the leader
// sends the follower no committed entries, because the follower is fetching them.
//
// noteFetched clears the flag once the follower accepts appends, or would fetch the rest within
// Te/4. Few entries then arrive twice. It sets the flag if the follower lacks many committed
// entries, and some of them have yet to be sent. That covers a follower which was away so briefly
// that retransmit has not counted its appends as lost.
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
	// At the rate of gained entries in took ticks, the rest takes lacks*took/gained ticks.
	if accepts || 4*lacks*took <= gained*c.limits.ElectionTicks {
		p.fetches = false
	} else if !p.fetches && p.next <= c.commit.Index {
		p.fetches = c.lacksMuch(p)
	}
	p.advanced = c.ticks
}
