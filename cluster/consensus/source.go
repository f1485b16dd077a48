package consensus

import (
	"fmt"
	"slices"

	"juno"
)

// source is the one peer that a node fetches from while it is more than a reply behind (N10). Each
// peer has its own fragment, so whatever a second peer sent meanwhile would be a duplicate.
type source struct {
	peer  juno.NodeID // 0 for none
	since uint64      // tick at which it was chosen
}

// A Byzantine source can answer slowly, or with entries that no certificate will prove, and looks
// like a slow link. So sources are drawn anew after some time, which is given in units of Te.
const (
	// sourceTimeouts is the time after which a source ends with a reply, where that is free.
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
	if more && (s.peer == 0 || s.peer == peer) {
		c.sync.lending.from = peer
	}
	switch {
	case !more:
		if s.peer == peer {
			*s = source{}
		}
	case s.peer == 0:
		c.chooseSource(peer)
	case s.peer == peer && (c.commit.Index > before || c.lends()) &&
		c.sourceOlderThan(sourceTimeouts):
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

// sourceSilent reports whether nothing of the source's answer has come for Te, or for twice the
// time that its answers take. That is more than other peers get: its answers are large.
func (c *Core) sourceSilent() bool {
	s := &c.sync.source
	a := &c.sync.peers[c.peer(s.peer)]
	timeout := max(c.limits.ElectionTicks, syncTimeoutTicks)
	timeout = min(max(timeout, 2*a.took), sourceTimeouts*timeout)
	return a.nonce != 0 && c.ticks-max(a.first, a.heard, s.since) >= timeout
}

func (c *Core) chooseSource(peer juno.NodeID) {
	c.sync.source, c.sync.lagging = source{peer, c.ticks}, peer
}

func (c *Core) sourceOlderThan(timeouts uint64) bool {
	return c.ticks-c.sync.source.since >= timeouts*c.limits.ElectionTicks
}

// lending lets a peer go on where the source before it stopped: on a slow link the entries up to
// one certificate may take longer than a source lasts.
type lending struct {
	from juno.NodeID // the source that answered last
	// resumes is the commit index from which on fragments are lent again, after one was dropped.
	// The lender may be Byzantine, and must not spoil the entries of every other peer.
	resumes juno.Index
}

func (c *Core) lends() bool { return c.commit.Index >= c.sync.lending.resumes }

// lendFragment gives a peer a copy of the last source's fragment, if that is longer than its own.
func (c *Core) lendFragment(peer juno.NodeID) {
	lent, own := c.fragmentOf(c.sync.lending.from), c.fragmentOf(peer)
	if lent == nil || !c.lends() || own != nil && own.last().Index >= lent.last().Index {
		return
	}
	f := *lent
	f.peer, f.lender = peer, lent.peer
	f.entries, f.hashes = slices.Clip(f.entries), slices.Clip(f.hashes)
	others := slices.DeleteFunc(c.sync.fragments, func(g *fragment) bool { return g == own })
	c.sync.fragments = append(others, &f)
	c.boundFragments()
}

// misleads returns the error of a fragment that does not hold a committed position.
func (f *fragment) misleads(p juno.Pos) error {
	if f.lender != 0 {
		return fmt.Errorf("sync replies of %s, then of %s: their entries do not lead to %s",
			f.lender, f.peer, p)
	}
	return fmt.Errorf("sync reply of %s: its entries do not lead to %s", f.peer, p)
}
