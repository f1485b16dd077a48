package consensus

import (
	"fmt"
	"slices"

	"juno"
)

// epoch is one membership, with the values that this node derives from it.
type epoch struct {
	config *juno.EpochConfig
	voters []juno.NodeID // sorted by id
	// peers are the nodes that this node sends to and fetches from, sorted by id. They are usually
	// the other voters and observers; newEpoch has the exceptions.
	peers  []juno.NodeID
	quorum int // q
	faulty int // f
	me     int // this node's index in voters, or -1 if it may not vote
	// base is the position after which the epoch begins: the config entry that ended the previous
	// epoch, or the genesis. baseRank has the term of that entry, so it ranks below every
	// certificate of this epoch. It does not use the term of the certificate that ended the
	// previous epoch, because there may be several such certificates, of different terms.
	base     juno.Pos
	baseRank juno.Rank
	// record is the record that ended the previous epoch. It is nil in epoch 0.
	record *juno.EpochRecord
	// end is the entry and the certificate that end this epoch, if it is inherited from a
	// predecessor (D1). It is nil in the ledger's own epochs.
	end *juno.EpochChange
}

// newEpoch returns an epoch as seen by this node. base is the position after which it begins, and r
// is the record that ended the previous epoch, or nil.
func (c *Core) newEpoch(config *juno.EpochConfig, base juno.Pos, r *juno.EpochRecord) *epoch {
	e := &epoch{
		config: config, quorum: config.Quorum(), faulty: config.Faulty(), base: base, record: r,
		end: c.heritage.end(config.Epoch),
	}
	if r != nil {
		e.baseRank = juno.Rank{Term: r.Certificate.Head.Term, Index: base.Index}
	}
	for _, m := range config.Voters {
		e.voters = append(e.voters, m.ID)
	}
	if e.end == nil {
		e.peers = c.othersOf(config)
	} else {
		e.peers = c.othersOf(c.heritage.members) // in an inherited epoch, fetch from the successor
	}
	// A node that is joining is no member of the old epochs, whose members may all be gone. So it
	// also fetches from the later membership that Config.Known names.
	_, _, member := config.Member(c.id)
	if k := c.known; k != nil && k.Epoch > config.Epoch && (!member || e.end != nil) {
		e.peers = union(e.peers, c.othersOf(k))
	}
	// A node never votes in an inherited epoch, or after the permanent halt (D1). Nor does it vote
	// with a key whose earlier votes it has forgotten (H3).
	stops := e.end != nil || c.hard.FinalHalt != ""
	if e.me = e.voter(c.id); c.observe || c.lostVote(config) || stops {
		e.me = -1
	}
	return e
}

// othersOf returns the voters and observers of a membership without this node, sorted.
func (c *Core) othersOf(config *juno.EpochConfig) (others []juno.NodeID) {
	for _, m := range slices.Concat(config.Voters, config.Observers) {
		if m.ID != c.id {
			others = append(others, m.ID)
		}
	}
	slices.Sort(others)
	return others
}

// baseQC returns the HighQC of a node that knows no certificate of this epoch.
func (e *epoch) baseQC() HighQC { return HighQC{Rank: e.baseRank, Pos: e.base} }

// voter returns the index of a node in voters, or -1.
func (e *epoch) voter(id juno.NodeID) int {
	if i, found := slices.BinarySearch(e.voters, id); found {
		return i
	}
	return -1
}

// votes reports whether this node may vote in the epoch.
func (e *epoch) votes() bool { return e.me >= 0 }

// alone reports whether this node is a quorum by itself.
func (e *epoch) alone() bool { return e.quorum == 1 && e.votes() }

// firstTerm returns round 0 of the epoch.
func (e *epoch) firstTerm() juno.Term { return juno.TermOf(e.config.Epoch, 0) }

// enterEpoch ends the present epoch and begins the next one (M2). head is the config entry at the
// committed position pos, and proof is its certificate. All correct nodes end the epoch at the same
// entry, because nothing may follow it.
func (c *Core) enterEpoch(pos juno.Pos, head *juno.Entry, proof *juno.QuorumCertificate) {
	if proof == nil {
		panic(fmt.Sprintf("epoch %d ended at %s without a certificate", c.epoch.config.Epoch, pos))
	}
	change, err := juno.ParseConfigChange(head.Payload)
	if err != nil {
		panic(fmt.Sprintf("the final entry %s is no membership change: %v", pos, err))
	}
	// No entry of the old epoch may follow its config entry.
	if c.log.tip().Index > pos.Index {
		c.validator.TruncateTo(pos.Index)
		c.cut(pos.Index)
	}
	c.dropTail()
	r := &juno.EpochRecord{Payload: head.Payload, Next: &change.Next, Certificate: proof}
	before := c.epoch
	c.past = append(c.past, r)
	c.writeSynced(r.Record())
	c.startEpoch(c.newEpoch(r.Next, pos, r))
	// After an inherited epoch the validator's mode replaces the node's own, because a recovery
	// ends the predecessor's permanent halt.
	if before.end != nil {
		c.adoptMode(true)
	}
	c.out.ready.Epochs = append(c.out.ready.Epochs, r.Next)
	c.closeGate() // nothing of the new epoch leaves before its record is on disk
	// Tell the members of both epochs that the old one has ended (M2).
	hint := &SyncReply{Node: c.id, Proof: proof, Commit: c.commit}
	if all := union(before.peers, c.epoch.peers); len(all) > 0 {
		c.send(all, hint)
	}
	c.takeRole()
}

// startEpoch makes e the current epoch, and resets all state that belongs to the previous one.
func (c *Core) startEpoch(e *epoch) {
	c.epoch = e
	c.forgetKey()
	c.hard.Term = e.firstTerm()
	c.out.dirtyHard, c.out.dirtyVote = true, true
	c.highQC = e.baseQC()
	c.out.dirtyHighQC = true
	c.prepared = nil
	// Drop the uncertified checkpoints of the previous epoch. They were signed by its voters, who
	// cannot certify anything in this one.
	c.checkpoints = checkpointState{newest: c.checkpoints.newest}
	clear(c.accused)
	c.leading = leading{}
	c.resetPeers()
	c.timers = timers{}
	c.timers.start(c)
	c.openRound0()
	// A recall that is unfinished, or was postponed until the node votes, starts again with the new
	// voters (H3).
	if c.recall.asking || c.recall.later {
		c.startRecall()
	}
}

// openRound0 resets the state of the term. In round 0 of an epoch that is not inherited it also
// sets the base, because that round needs no election: its base is the end of the previous epoch
// (docs/internals/SPECIFICATION.md §3.1).
func (c *Core) openRound0() {
	c.term = termState{}
	if c.hard.Term.Round() == 0 && c.epoch.end == nil {
		c.term.known, c.term.base = true, c.epoch.base
	}
}

// resetPeers allocates the per-member state for the current epoch, and drops the state of all sync
// requests.
func (c *Core) resetPeers() {
	c.requestedTerms = make([]juno.Term, len(c.epoch.voters))
	c.votes = make([]voterVotes, len(c.epoch.voters))
	c.reportedHalts = make([]uint64, len(c.epoch.voters))
	c.repair.passes = nil
	c.sync.peers = make([]peerRequest, len(c.epoch.peers))
	c.sync.fragments, c.sync.lagging, c.sync.source = nil, 0, source{}
	if c.sync.answered == nil {
		c.sync.answered, c.sync.epochHinted = make(throttle), make(throttle)
		c.sync.leaveNoted, c.sync.reminded = make(throttle), make(throttle)
	}
}

// takeRole chooses the node's role in the current term. A node that may not vote is an observer.
// The term's designated leader must follow instead if it has already led or accepted in this term
// (F8), or may not sign yet. Otherwise it leads at once in round 0, and is a candidate in later
// rounds.
func (c *Core) takeRole() {
	switch {
	case !c.epoch.votes():
		c.become(Observer)
	case c.epoch.config.Leader(c.hard.Term) != c.id || c.hasLed(c.hard.Term) ||
		c.hasAccepted() || c.mayNotSign():
		c.become(Follower)
	case c.hard.Term.Round() > 0:
		c.become(Candidate)
	default:
		c.lead()
	}
}

// become sets the node's role, and reports it in the next Ready.
func (c *Core) become(r Role) {
	c.role = r
	c.out.role = &RoleChange{
		Role: r, Term: c.hard.Term, Leader: c.epoch.config.Leader(c.hard.Term),
	}
}

// union merges two sorted lists of nodes.
func union(a, b []juno.NodeID) []juno.NodeID {
	all := make([]juno.NodeID, 0, len(a)+len(b))
	for len(a) > 0 || len(b) > 0 {
		switch {
		case len(b) == 0 || (len(a) > 0 && a[0] < b[0]):
			all, a = append(all, a[0]), a[1:]
		case len(a) == 0 || b[0] < a[0]:
			all, b = append(all, b[0]), b[1:]
		default:
			all, a, b = append(all, a[0]), a[1:], b[1:]
		}
	}
	return all
}
