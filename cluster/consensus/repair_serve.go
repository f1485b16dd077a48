package consensus

import (
	"fmt"
	"math"

	"juno"
)

// A repair request is a sync request whose commit position is zero (X2).

// endOfEpoch, as the first index of a repair request, asks for the entry that ended the epoch of
// the request, with its certificate.
const endOfEpoch juno.Index = math.MaxInt64

// isRepairRequest reports whether m is a repair request. A request for 0 bytes is a recall instead.
func isRepairRequest(m *SyncRequest) bool { return m.Commit == juno.Pos{} && m.BytesMax > 0 }

// serveRepair answers a repair request from the intact part of this node's log. It sends entries if
// the request wants a position, the end of an epoch if it asks for that, and otherwise the next
// commit certificate.
func (c *Core) serveRepair(m *SyncRequest) error {
	if m.Node == c.id || !c.repair.answered.due(m.Node, c.ticks, 1) {
		return fmt.Errorf("repair request of %s: one was answered in this tick", m.Node)
	}
	r := &SyncReply{Node: c.id, Nonce: m.Nonce, Commit: c.commit}
	switch ended := c.recordEnding(m.Term.Epoch()); {
	case m.Want != nil:
		r.Entries = c.intactRun(m.From, *m.Want, min(m.BytesMax, c.limits.SyncBytesMax))
	case m.From != endOfEpoch:
		r.Proof = c.proofFrom(m.From, c.lastFor(m.Term.Epoch()))
	case ended != nil:
		r.Entries, r.Proof = []juno.Entry{ended.Change().Entry}, ended.Certificate
	}
	c.send([]juno.NodeID{m.Node}, r)
	return nil
}

// intactRun returns the first run of readable entries at or after the index from, up to the
// position to and at most budget bytes, unless the first entry alone is larger. It returns nil if
// this log contradicts that position. Uncommitted entries are included, even from a damaged tail,
// because they may be the only intact copy.
func (c *Core) intactRun(from juno.Index, to juno.Pos, budget int) []juno.Entry {
	// The hash is zero if the requester does not know it yet; see loss.Gap.
	if to.Hash != (juno.Hash{}) && c.log.differs(to) {
		return nil
	}
	from = max(from, c.log.lowest())
	end := min(to.Index, max(c.log.tip().Index, c.tail.end.Index)) + 1
	for from < end {
		// Stay well below the number of entries that a reply may have.
		hi := min(end, from+syncEntriesMax/2)
		var entries []juno.Entry
		if from <= c.log.tip().Index {
			entries = c.log.read(from, hi, budget)
		} else {
			// The entries of a damaged tail are only on disk.
			entries = c.log.store.Entries(from, hi, budget)
		}
		if len(entries) > 0 {
			return entries[:cutAt(entries, budget)] // Log.Entries has counted only the payloads
		}
		from = c.afterGap(from)
	}
	return nil
}

// afterGap returns the next index that may be readable after one that is not. It returns the
// highest possible index if it knows of none.
func (c *Core) afterGap(index juno.Index) juno.Index {
	next := juno.Index(math.MaxUint64)
	if c.repair.port != nil {
		for _, g := range c.repair.port.Gaps() {
			if g.HasEntries() && g.First <= index && index <= g.Last {
				next = g.Last + 1
			}
		}
	}
	// The entries from c.log.first on are in memory, and so always readable.
	if index < c.log.first {
		next = min(next, c.log.first)
	}
	return next
}
