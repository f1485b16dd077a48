package consensus

import "juno"

// isAtomic reports whether entries are exactly one atomic batch.
func isAtomic(entries []juno.Entry) bool {
	if len(entries) == 0 || entries[0].Type != juno.EntryBatchHead {
		return false
	}
	head, err := juno.ParseBatchHead(entries[0].Payload)
	return err == nil && head.Atomic && 1+head.Count == len(entries)
}

// isLarge reports whether entries are an atomic batch that exceeds the limits of an append. Such a
// batch cannot be split, and the leader sends nothing while it validates it. The peers would take
// that silence for a failure and elect another leader, so a notice warns them first (N13; see
// notice.go). Without peers no batch counts as large.
func (c *Core) isLarge(entries []juno.Entry) bool {
	if len(c.epoch.peers) == 0 || !isAtomic(entries) {
		return false
	}
	size := 0
	for i := range entries {
		size += len(entries[i].Payload)
	}
	return len(entries) > c.limits.BatchEntriesMax || size > c.limits.BatchBytesMax
}

// large is the state of the leader's newest large batch. No other batch is in flight together with
// it. Otherwise the votes of some nodes could name the end of an earlier batch, and the votes of
// others the end of the large one. A certificate made of those votes would need the header of every
// entry in between; see Core.certificate.
type large struct {
	announced bool       // a notice was sent, and the batch is not proposed yet
	last      juno.Index // the index of its last entry; 0 until it is proposed
	since     uint64     // the tick of the first notice
}

// holdsBack reports whether a large batch forbids proposing now. That is so while the batch is
// uncommitted, and while an announced batch waits for the earlier batches to commit. An announced
// batch also waits for the next tick, so that the notice is sent before the leader is busy with
// validation.
func (c *Core) holdsBack() bool {
	b := &c.leading.large
	inFlight := c.commit.Index < b.last
	waitsForTurn := b.announced && (len(c.leading.batches) > 0 || c.ticks == b.since)
	return inFlight || waitsForTurn
}

// proposeNext proposes entries from the pool. The first time that it sees a large batch, it only
// announces the batch and returns it to the pool.
func (c *Core) proposeNext(entries []juno.Entry) {
	b, before := &c.leading.large, c.log.tip().Index
	isLarge := c.isLarge(entries)
	if isLarge && !b.announced {
		*b = large{announced: true, since: c.ticks}
		// Keep sending notices for as long as the followers' budget for grace periods can last.
		c.leading.slow = slowBatch{after: before, until: c.ticks + c.graceBudget()}
		c.pool.Requeue(entries)
		c.sendNotices()
		return
	}
	announced := b.announced
	b.announced = false
	c.proposeBatch(entries)
	if tip := c.log.tip().Index; isLarge && tip > before && c.role == Leader {
		b.last = tip
	} else if announced {
		c.leading.slow = slowBatch{} // the announced batch was invalid, or has left the pool
	}
}
