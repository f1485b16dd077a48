package consensus

import (
	"fmt"
	"slices"

	"juno"
)

// source is the one peer to which a node sends its regular sync requests while it is more than one
// reply behind (N10). Each peer has its own fragment, so entries from a second peer would be
// duplicates.
type source struct {
	peer  juno.NodeID // 0 if there is no source
	since uint64      // the tick at which it was chosen
}

// A Byzantine source can answer slowly, or with entries that no certificate will prove, and cannot
// be told from a slow link. So a new source is drawn at random after some time. These times are in
// units of Te.
const (
	// sourceTimeouts is the age from which a source is replaced at its next reply, if that loses no
	// fetched entries.
	sourceTimeouts = 4
	// sourceTimeoutsMax is the age at which a source is replaced in any case.
	sourceTimeoutsMax = 8
)

// hasMore reports whether a reply was useful and its sender has committed more than fitted into it.
// A useful reply has entries, and a certificate of the current epoch above before, which is the
// commit index before the reply.
func (c *Core) hasMore(m *SyncReply, before juno.Index) bool {
	n := len(m.Entries)
	return n > 0 && m.Commit.Index > m.Entries[n-1].Index && m.Proof != nil &&
		m.Proof.Pos.Index > before && m.Proof.Term.Epoch() == c.epoch.config.Epoch
}

// noteSource keeps, chooses or gives up the source after a reply of a peer. more says that the
// reply was of use and that the peer has more; before is the commit index before the reply.
func (c *Core) noteSource(peer juno.NodeID, more bool, before juno.Index) {
	s := &c.sync.source
	// Remember whose fragment the next peer may continue; see handover.
	if more && (s.peer == 0 || s.peer == peer) {
		c.sync.handover.from = peer
	}
	switch {
	case !more:
		if s.peer == peer {
			*s = source{}
		}
	case s.peer == 0:
		c.chooseSource(peer)
	case s.peer == peer && (c.commit.Index > before || c.mayCopyFragment()) &&
		c.sourceOlderThan(sourceTimeouts):
		// The change loses nothing: the entries were committed, or the next source gets a copy of
		// the fragment.
		c.chooseSource(c.randomPeer())
	}
}

// checkSource gives up a source that is silent, and replaces one that has reached the maximum age.
// It reports whether there is a source afterwards.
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

// sourceSilent reports whether no byte of the source's reply has arrived for Te, or for twice its
// usual reply time if that is longer, up to 4 Te. A source gets more time than other peers, because
// its replies are large.
func (c *Core) sourceSilent() bool {
	s := &c.sync.source
	a := &c.sync.peers[c.peer(s.peer)]
	timeout := max(c.limits.ElectionTicks, syncTimeoutTicks)
	timeout = min(max(timeout, 2*a.took), sourceTimeouts*timeout)
	return a.nonce != 0 && c.ticks-max(a.first, a.heard, s.since) >= timeout
}

// chooseSource makes a peer the source, and also the peer in syncing.lagging.
func (c *Core) chooseSource(peer juno.NodeID) {
	c.sync.source, c.sync.lagging = source{peer, c.ticks}, peer
}

// sourceOlderThan reports whether the source was chosen at least timeouts times Te ago.
func (c *Core) sourceOlderThan(timeouts uint64) bool {
	return c.ticks-c.sync.source.since >= timeouts*c.limits.ElectionTicks
}

// handover lets a peer continue where the previous source stopped, by giving it a copy of that
// source's fragment. On a slow link, the entries up to one certificate may take longer than a
// source lasts.
type handover struct {
	from juno.NodeID // the source that answered last, whose fragment is copied
	// resumes is the commit index from which fragments are copied again, after a copy was dropped.
	// The original sender may be Byzantine, and must not spoil the fragments of all other peers.
	resumes juno.Index
}

// mayCopyFragment reports whether fragments may be copied at present.
func (c *Core) mayCopyFragment() bool { return c.commit.Index >= c.sync.handover.resumes }

// copyFragment gives a peer a copy of the last source's fragment, if that reaches further than its
// own and mayCopyFragment allows it.
func (c *Core) copyFragment(peer juno.NodeID) {
	original, own := c.fragmentOf(c.sync.handover.from), c.fragmentOf(peer)
	if original == nil || !c.mayCopyFragment() {
		return
	}
	if own != nil && own.last().Index >= original.last().Index {
		return
	}
	f := *original
	f.peer, f.copiedFrom = peer, original.peer
	// The two fragments share their memory, so the copy must not append in place.
	f.entries, f.hashes = slices.Clip(f.entries), slices.Clip(f.hashes)
	others := slices.DeleteFunc(c.sync.fragments, func(g *fragment) bool { return g == own })
	c.sync.fragments = append(others, &f)
	c.boundFragments()
}

// misleads returns the error of a fragment that does not hold a committed position.
func (f *fragment) misleads(p juno.Pos) error {
	if f.copiedFrom != 0 {
		return fmt.Errorf("sync replies of %s, then of %s: their entries do not lead to %s",
			f.copiedFrom, f.peer, p)
	}
	return fmt.Errorf("sync reply of %s: its entries do not lead to %s", f.peer, p)
}
