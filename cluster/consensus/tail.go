package consensus

import "juno"

// A node that starts with a damaged entry above its commit index keeps its promises, and holds in
// memory only the entries before that one (X4). The rest stays on disk, because its intact entries
// may be the only copies of what others have committed.

// damagedTail is the end of the log on disk that is not in memory; zero if there is none.
type damagedTail struct {
	end  juno.Pos
	term juno.Term // in which the node last accepted
}

func (t *damagedTail) exists() bool { return t.end.Index != 0 }

// unread is Status.Unread.
func (c *Core) unread() juno.Index {
	if !c.tail.exists() {
		return 0
	}
	return c.log.tip().Index + 1
}

// abstains reports whether the node may neither accept nor vote in the present term: it cannot tell
// whether a chain extends the one that it has accepted (R1).
func (c *Core) abstains() bool { return c.tail.exists() && c.hasAccepted() }

// awaitsTail reports whether a commit certificate must wait, because the tail may continue its
// chain: adopting it would drop entries that are prepared or committed.
func (c *Core) awaitsTail(proof *juno.QuorumCertificate, f *fragment) bool {
	tip := c.log.tip()
	return proof.Pos.Index < c.tail.end.Index && proof.Term <= c.tail.term &&
		proof.Pos.Index > tip.Index && f.has(tip)
}

// dropTail truncates the log on disk to the one in memory.
func (c *Core) dropTail() {
	if c.tail.exists() {
		c.tail = damagedTail{}
		c.truncateDisk(c.log.tip().Index)
	}
}

// readTail takes the tail into memory once all of it can be read. It is written again, in one group
// with its truncation, so that the host sees it like any other entries.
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
	if c.epoch.end == nil {
		c.evaluate()
	}
}

// reenterEpoch replaces promises that are older than the newest epoch record: the end of the log
// was lost with those of the new epoch, and only the record has survived or been repaired (X5).
func (c *Core) reenterEpoch() {
	if c.tailLost && c.hard.Term.Epoch() < c.epoch.config.Epoch {
		c.hard.Term, c.highQC = c.epoch.firstTerm(), c.epoch.baseQC()
		c.out.dirtyHard, c.out.dirtyHighQC = true, true
	}
}

// finishEpoch enters the next epoch if the log was cut between the certificate of a membership
// change and its epoch record (X5). No peer would send an entry again that is committed here.
func (c *Core) finishEpoch() {
	head, ok := c.log.entry(c.commit.Index)
	if proof := c.newestProof; ok && c.isEpochEnd(&head) && proof != nil && proof.Pos == c.commit {
		c.enterEpoch(c.commit, &head, proof)
	}
}

// lacksAccepted reports whether the log at a start does not lead to the accepted position.
func (c *Core) lacksAccepted() bool {
	return c.hasAccepted() && !c.mayNotAccept() && !c.keepsAccepted() && !c.tail.exists()
}

// muteIfCut gives up an accepted chain that went with the end of the log (X5, F10). That happens
// if a truncation has survived, and not all that was written after it.
func (c *Core) muteIfCut() {
	if c.tailLost && c.lacksAccepted() {
		c.hard.Muted, c.hard.EverMuted, c.out.dirtyHard = c.hard.Term, true, true
	}
}

// forgetKey is X5: a node that may have lost promises does not vote with the key that the
// membership in force gives it. The record outlasts a log that a state transfer replaces.
func (c *Core) forgetKey() {
	me, voting, _ := c.epoch.config.Member(c.id)
	if c.tailLost && voting && !c.lostVote(c.epoch.config) {
		c.hard.Forgotten, c.hard.EverForgotten = me.Public.ID(), true
		c.out.dirtyHard = true
		c.alarm("X5: the end of the log is lost, and with it what this node has promised; it " +
			"follows as an observer until it has a new directory and key: juno node recover")
	}
}
