package consensus

import (
	"fmt"

	"juno"
)

// search is the attempt to get entries from the other peers after one peer has offered a snapshot
// instead (Y6). Peers retain different ranges of the log, and a snapshot would leave a gap in this
// node's history.
type search struct {
	target juno.Index // the checkpoint that was offered first; the search ends there
	began  uint64     // the tick of that offer
	next   juno.Index // the index of the entry that is being looked for
	// A round is here a period of Te that began with an offer and did not bring that entry. rounds
	// counts them, and roundEnds is the tick at which the current one ends. Time without offers
	// does not count, because this node may have been cut off from all peers.
	rounds    uint64
	roundEnds uint64
}

// searchTimeoutsMax bounds a whole search, in units of Te: a Byzantine peer may have the only copy
// of the entries, and send them slowly.
const searchTimeoutsMax = 3600

// searchEntries notes that a peer has offered the snapshot at the index checkpoint, and asks the
// peers that may still have the next entry. It reports whether the offer must wait for their
// replies.
func (c *Core) searchEntries(offerer juno.NodeID, checkpoint juno.Index) (waits bool) {
	s, timeout := &c.sync.search, c.limits.ElectionTicks
	// A new search begins once the commit index has reached the target of the previous one.
	if c.commit.Index >= s.target {
		*s = search{target: checkpoint, began: c.ticks}
	}
	// Each entry that has arrived gives the peers the full number of rounds for the next one.
	if s.next != c.commit.Index+1 {
		s.next, s.rounds, s.roundEnds = c.commit.Index+1, 0, 0
	}
	if c.ticks >= s.roundEnds {
		s.rounds, s.roundEnds = s.rounds+1, c.ticks+timeout
	}
	if s.rounds > c.limits.SearchTimeouts || c.ticks-s.began >= searchTimeoutsMax*timeout {
		return false
	}
	// The offer shows only that the peer lacks the entries up to the one that was requested. They
	// include the entry after request.at.commit, the commit index at the time of the request, which
	// may have advanced since.
	request := &c.sync.peers[c.peer(offerer)]
	request.lacks = request.at.commit + 1
	for i, peer := range c.epoch.peers {
		if c.sync.peers[i].lacks != s.next {
			c.ask(peer, nil)
			waits = true
		}
	}
	return waits
}

// stepArchived processes entries that the host has read from an archive, and passes in as a sync
// reply in this node's own name (Y6). The name earns them no trust: they count only with their
// commit certificate.
func (c *Core) stepArchived(m *SyncReply) error {
	defer c.dropFragment(m.Node)
	f, err := c.receive(m)
	if err != nil {
		return err
	}
	if err := c.adoptProof(m.Proof, f); err != nil {
		return err
	}
	c.pruneFragments()
	if c.commit.Index < m.Proof.Pos.Index {
		return fmt.Errorf("archived entries do not commit %s", m.Proof.Pos)
	}
	return nil
}
