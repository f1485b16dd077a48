package consensus

import "juno"

// A node that starts with a damaged entry above its commit index keeps its promises, and holds in
// memory only the entries before the damaged one (X4). The rest of the log, the damaged tail, stays
// on disk, because its intact entries may be the only copies of entries that others have committed.

// damagedTail describes the end of the log on disk that is not in memory. It is zero if there is no
// such end.
type damagedTail struct {
	end  juno.Pos  // the last position of the log on disk
	term juno.Term // the term in which the node last accepted
}

func (t *damagedTail) exists() bool { return t.end.Index != 0 }

// unread returns Status.Unread.
func (c *Core) unread() juno.Index {
	if !c.tail.exists() {
		return 0
	}
	return c.log.tip().Index + 1
}

// abstains reports whether a damaged tail forbids the node to accept or vote in the current term.
// The node cannot tell whether a chain extends the one that it has accepted in this term (R1).
func (c *Core) abstains() bool { return c.tail.exists() && c.hasAccepted() }

// awaitsTail reports whether a commit certificate must not be adopted yet, because the damaged tail
// may continue its chain. f is the fragment that leads to the certificate. Adopting it would
// truncate the tail, and so could drop entries that are prepared or committed. A certificate is
// safe if it reaches the end of the tail, is of a later term, or contradicts the entries before the
// damage (X4).
func (c *Core) awaitsTail(proof *juno.QuorumCertificate, f *fragment) bool {
	tip := c.log.tip()
	return proof.Pos.Index < c.tail.end.Index && proof.Term <= c.tail.term &&
		proof.Pos.Index > tip.Index && f.has(tip)
}

// dropTail gives up the damaged tail, if there is one, by truncating the log on disk to the end of
// the log in memory.
func (c *Core) dropTail() {
	if c.tail.exists() {
		c.tail = damagedTail{}
		c.truncateDisk(c.log.tip().Index)
	}
}

// readTail reads the tail into memory once all of it has been repaired. The next Ready truncates
// the tail and appends it again in one group, so that the host sees its entries like any others.
func (c *Core) readTail() {
	if !c.tail.exists() || c.superseded() {
		return
	}
	tip := c.log.tip()
	for _, g := range c.repair.gaps {
		if g.HasEntries() && g.Last > tip.Index {
			return
		}
	}
	rest, err := readChain(c.log.store, tip, c.tail.end.Index)
	if err != nil || rest.tip() != c.tail.end {
		return
	}
	if err := c.replace(tip.Index, rest.entries, rest.hashes); err != nil {
		c.alarm("X4: the repaired entries up to %s are not valid: %v", rest.tip(), err)
		return
	}
	c.out.dirtyVote = true
	// Count the votes that the entries now match. An inherited epoch has no votes.
	if c.epoch.end == nil {
		c.evaluate()
	}
}

// reenterEpoch resets the term and HighQC if they are older than the newest epoch record. That
// happens if the end of the log was lost together with the promises of the new epoch, and only the
// epoch record has survived or been repaired (X5).
func (c *Core) reenterEpoch() {
	if c.tailLost && c.hard.Term.Epoch() < c.epoch.config.Epoch {
		c.hard.Term, c.highQC = c.epoch.firstTerm(), c.epoch.baseQC()
		c.out.dirtyHard, c.out.dirtyHighQC = true, true
	}
}

// finishEpoch enters the next epoch if the log was cut between the certificate of a membership
// change and its epoch record (X5). The node must do this itself, because no peer sends it an entry
// that it has already committed.
func (c *Core) finishEpoch() {
	head, ok := c.log.entry(c.commit.Index)
	if proof := c.newestProof; ok && c.isEpochEnd(&head) && proof != nil && proof.Pos == c.commit {
		c.enterEpoch(c.commit, &head, proof)
	}
}

// lacksAccepted reports whether the log that was read at the start lacks the accepted position, and
// neither muting nor a damaged tail explains that.
func (c *Core) lacksAccepted() bool {
	return c.hasAccepted() && !c.mayNotAccept() && !c.keepsAccepted() && !c.tail.exists()
}

// muteIfCut mutes the node if the accepted chain was lost with the end of the log (X5, F10). That
// happens if a truncation has survived, and some of the writes after it have not.
func (c *Core) muteIfCut() {
	if c.tailLost && c.lacksAccepted() {
		c.hard.Muted, c.hard.EverMuted, c.out.dirtyHard = c.hard.Term, true, true
	}
}

// forgetKey records that a node which may have lost promises must not vote with the key that the
// current membership gives it (X5). The record is needed because Stored.TailLost does not outlast a
// log that a state transfer replaces.
func (c *Core) forgetKey() {
	me, voting, _ := c.epoch.config.Member(c.id)
	if c.tailLost && voting && !c.lostVote(c.epoch.config) {
		c.hard.Forgotten, c.hard.EverForgotten = me.Public.ID(), true
		c.out.dirtyHard = true
		c.alarm("X5: the end of the log is lost, and with it what this node has promised; it " +
			"follows as an observer until it has a new directory and key: juno node recover")
	}
}
