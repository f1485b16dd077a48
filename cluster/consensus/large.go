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

// isLarge reports whether entries are an atomic batch that exceeds the limits of an append. It
// cannot be cut, and the leader sends nothing while it validates it.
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

// large is the leader's newest large batch. It is in flight alone: the certificate for a position
// before it would otherwise need the headers of all its entries.
type large struct {
	announced bool       // and not proposed yet
	last      juno.Index // 0 until it is proposed
	since     uint64     // tick of the announcement
}

// holdsBack reports whether nothing may be proposed because of a large batch. The first notice has
// a tick to leave before the leader is busy.
func (c *Core) holdsBack() bool {
	b := &c.leading.large
	return c.commit.Index < b.last ||
		b.announced && (len(c.leading.batches) > 0 || c.ticks == b.since)
}

// proposeNext proposes what the pool has given. A large batch goes back to it the first time.
func (c *Core) proposeNext(entries []juno.Entry) {
	b, before := &c.leading.large, c.log.tip().Index
	isLarge := c.isLarge(entries)
	if isLarge && !b.announced {
		*b = large{announced: true, since: c.ticks}
		c.leading.slow = slowBatch{after: before, until: c.ticks + c.excuseBudget()}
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
		c.leading.slow = slowBatch{} // it was invalid, or has left the pool
	}
}
