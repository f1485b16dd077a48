package consensus

import "juno"

// source is the one peer that a node fetches from while it is more than a reply behind (N10). Each
// peer has its own fragment, so whatever a second peer sent meanwhile would be a duplicate.
type source struct {
	peer  juno.NodeID // 0 for none
	since uint64      // tick at which it was chosen
}

// A Byzantine source can answer slowly, or with entries that no certificate will prove, and looks
// like a slow link. So sources are drawn anew after some time, which is given in units of Te.
const (
	// sourceTimeouts is the time after which a source ends at a certificate, where that is free.
	sourceTimeouts = 4
	// sourceTimeoutsMax is the time after which it ends in any case.
	sourceTimeoutsMax = 8
)

// hasMore reports whether a reply brought entries that lead towards a certificate of the present
// epoch beyond the commit index before it, and was too small for all that its sender has committed.
func (c *Core) hasMore(m *SyncReply, before juno.Index) bool {
	n := len(m.Entries)
	return n > 0 && m.Commit.Index > m.Entries[n-1].Index && m.Proof != nil &&
		m.Proof.Pos.Index > before && m.Proof.Term.Epoch() == c.epoch.config.Epoch
}

// noteSource keeps, chooses or gives up the source after a reply of a peer. more says that the
// reply was of use and that the peer has more; before is the commit index before the reply.
func (c *Core) noteSource(peer juno.NodeID, more bool, before juno.Index) {
	s := &c.sync.source
	switch {
	case !more:
		if s.peer == peer {
			*s = source{}
		}
	case s.peer == 0:
		c.chooseSource(peer)
	case s.peer == peer && c.commit.Index > before && c.sourceOlderThan(sourceTimeouts):
		c.chooseSource(c.randomPeer())
	}
}

// checkSource gives up a source that does not answer, and replaces one whose time is over. It
// reports whether there is a source then.
func (c *Core) checkSource() bool {
	s := &c.sync.source
	switch {
	case s.peer == 0:
	case c.sourceSilent():
		*s = source{}
	case c.sourceOlderThan(sourceTimeoutsMax):
		c.chooseSource(c.randomPeer())
	}
	return s.peer != 0
}

// sourceSilent reports whether the source has left a request unanswered for Te. That is more than
// other peers get, because a change of the source makes its fragment useless.
func (c *Core) sourceSilent() bool {
	s := &c.sync.source
	a := &c.sync.peers[c.peer(s.peer)]
	timeout := max(c.limits.ElectionTicks, syncTimeoutTicks)
	return a.nonce != 0 && c.ticks-max(a.first, s.since) >= timeout
}

func (c *Core) chooseSource(peer juno.NodeID) {
	c.sync.source, c.sync.lagging = source{peer, c.ticks}, peer
}

func (c *Core) sourceOlderThan(timeouts uint64) bool {
	return c.ticks-c.sync.source.since >= timeouts*c.limits.ElectionTicks
}
