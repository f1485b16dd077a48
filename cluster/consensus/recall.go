package consensus

import (
	"errors"

	"juno"
)

// A voter must never contradict what it has signed, also under a log that was put back from an
// older copy, or beside another process with the same key (H3). Its own disk cannot tell it: the
// others can, because they keep the votes that they received.

// recall is the question of a voter that has started: what have I signed? Until the voters that
// make a quorum with it have answered, it changes nothing that it may have promised.
type recall struct {
	asking bool
	// later says that the node did not vote when it started: it asks once it does. Its log may be a
	// copy of the time before it became a voter.
	later  bool
	nonces []uint64 // of the questions, by voter; 0 for those that have answered
	// over says that the epoch of the question has ended: the node follows, and asks in the next
	// one.
	over bool
}

// startRecall draws the questions, if there is anybody to ask. They leave with the next heartbeat,
// or with askRecall.
func (c *Core) startRecall() {
	c.recall = recall{later: !c.epoch.votes()}
	if !c.epoch.votes() || c.epoch.alone() {
		return
	}
	c.recall = recall{asking: true, nonces: make([]uint64, len(c.epoch.voters))}
	for i := range c.recall.nonces {
		if i != c.epoch.me {
			c.recall.nonces[i] = c.rand.Uint64() | 1
		}
	}
}

// askRecall asks the voters that have not answered. The question is a sync request for nothing,
// which nodes answer that know no such question, too. While messages wait for the disk it is not
// repeated, or else they would all leave at once.
func (c *Core) askRecall() {
	if !c.recall.asking || c.recall.over || c.out.persisted < c.out.gate {
		return
	}
	for i, nonce := range c.recall.nonces {
		if nonce != 0 {
			c.send([]juno.NodeID{c.epoch.voters[i]}, &SyncRequest{
				Node: c.id, Nonce: nonce, Term: c.hard.Term, Commit: c.commit,
				From: c.commit.Index + 1,
			})
		}
	}
}

// errRecalling refuses messages until the node knows what it has signed. They are repeated.
var errRecalling = errors.New("this node does not know yet what it has signed")

// heedsWhileRecalling reports messages that cannot make the node forget even more.
func heedsWhileRecalling(k MessageKind) bool {
	return k == KindSyncRequest || k == KindSyncReply || k == KindHalt || k == kindHaltReport ||
		k == KindLeave
}

// mayNotSign reports whether the node may not sign anything yet that binds it: it does not know
// what it has signed, or its log does not reach the highest certificate.
func (c *Core) mayNotSign() bool { return c.recall.asking || c.logIncomplete() }

// answerRecall sends a voter the newest vote of it that this node holds.
func (c *Core) answerRecall(m *SyncRequest) {
	if m.Term.Epoch() < c.epoch.config.Epoch {
		c.sendEpochEnd(m.Node, m.Term.Epoch())
		return
	}
	c.send([]juno.NodeID{m.Node}, &SyncReply{
		Node: c.id, Nonce: m.Nonce, Commit: c.commit, Signed: c.newestVote(m.Node),
	})
}

// newestVote returns the vote of a voter that promises the most, of those that this node received
// in this run or holds in certificates, or nil.
func (c *Core) newestVote(id juno.NodeID) (newest *juno.SignedVote) {
	consider := func(v *juno.SignedVote) {
		if v.Node == id && v.Term.Epoch() == c.epoch.config.Epoch &&
			(newest == nil || promisesMore(v, newest)) {
			newest = v
		}
	}
	if voter := c.epoch.voter(id); voter >= 0 {
		if rings := c.votes[voter].rings; len(rings) > 0 {
			consider(rings[len(rings)-1].most())
		}
	}
	for _, cert := range [2]*juno.QuorumCertificate{c.highQC.Certificate, c.newestProof} {
		if cert != nil {
			for i := range cert.Votes {
				consider(&cert.Votes[i])
			}
		}
	}
	return newest
}

// promisesMore compares two votes of a node.
func promisesMore(a, b *juno.SignedVote) bool {
	if a.Term != b.Term {
		return a.Term > b.Term
	}
	accepted, prepared := promised(a)
	otherAccepted, otherPrepared := promised(b)
	return accepted > otherAccepted || accepted == otherAccepted && prepared > otherPrepared
}

// promised returns what a vote accepts and prepares, 0 for nothing.
func promised(v *juno.SignedVote) (accepted, prepared juno.Index) {
	if v.Accepted != nil {
		accepted = v.Accepted.Index
	}
	if v.Prepared != nil {
		prepared = v.Prepared.Index
	}
	return accepted, prepared
}

// stepRecall processes what a sync reply says of this node's own votes, and the answer to a
// question. done is false if the reply is about something else.
func (c *Core) stepRecall(m *SyncReply) (done bool, err error) {
	if v := m.Signed; v != nil && v.Node == c.id && c.epoch.votes() && c.forgot(v) {
		c.stopVoting(v.Term, reachOf(v), []juno.SignedVote{*v})
		return true, nil
	}
	if !c.recall.asking {
		return m.Signed != nil, nil
	}
	if m.Nonce == 0 && m.Proof != nil && m.Proof.Head.Type == juno.EntryConfig {
		// The present epoch is over. Nothing is signed in it any more; the next one is asked about.
		c.recall.over = c.recall.over || c.checkCommit(m.Proof) == nil
	}
	voter := c.epoch.voter(m.Node)
	if voter < 0 || m.Nonce == 0 || c.recall.nonces[voter] != m.Nonce {
		if !c.recall.over {
			return true, errRecalling
		}
		return false, nil
	}
	c.recall.nonces[voter] = 0
	answered := 0
	for _, nonce := range c.recall.nonces {
		if nonce == 0 {
			answered++ // this node itself is one of them
		}
	}
	if answered >= c.epoch.quorum {
		c.recall = recall{}
		c.resume()
	}
	return true, nil
}

// forgot reports whether a vote of this node promises more than the node knows. Everything that a
// vote promises was on the node's disk before the vote left, so either the disk holds an older log,
// or another process signs with the node's key.
func (c *Core) forgot(v *juno.SignedVote) bool {
	switch {
	case v.Term != c.hard.Term:
		return v.Term > c.hard.Term
	case v.Accepted == nil:
		return false
	case !c.hasAccepted() || v.Accepted.Index > c.accepted.Pos.Index:
		return true
	case c.mayNotAccept():
		return false // the chain that it accepted is gone (F10)
	case c.log.differs(*v.Accepted):
		return true
	}
	return v.Prepared != nil &&
		c.highQC.Rank.Less(juno.Rank{Term: v.Term, Index: v.Prepared.Index})
}

// reachOf returns the end of the chain that a vote is for.
func reachOf(v *juno.SignedVote) juno.Pos {
	if v.Accepted != nil {
		return *v.Accepted
	}
	return v.Committed
}

// stopVoting makes the node an observer until a membership gives it another key: with this one it
// has signed what it does not know, up to theirs (H3).
func (c *Core) stopVoting(t juno.Term, theirs juno.Pos, votes []juno.SignedVote) {
	if !c.epoch.votes() || c.role == Quarantined {
		return
	}
	me, _, _ := c.epoch.config.Member(c.id)
	c.hard.Forgotten, c.hard.EverForgotten = me.Public.ID(), true
	c.out.dirtyHard, c.out.dirtyVote = true, false
	c.alarm("H3: the key of this node has signed %s in term %s, and its log, which ends at %s in "+
		"term %s, does not know that: it is an older copy, or another process uses the key; the "+
		"node does not vote until it has a new key: juno node recover", theirs, t, c.log.tip(),
		c.hard.Term)
	c.sendAfter(c.epoch.peers, &Leave{
		Node: c.id, Epoch: c.epoch.config.Epoch, Reason: LeaveForgotten, Mine: c.log.tip(),
		Theirs: theirs, Votes: votes,
	}, false)
	c.epoch.me, c.recall, c.leading = -1, recall{}, leading{}
	c.become(Observer)
}

// lostVote reports whether the node may not vote in a membership, because it has forgotten what it
// signed with the key that the membership names.
func (c *Core) lostVote(config *juno.EpochConfig) bool {
	m, _, ok := config.Member(c.id)
	return c.hard.EverForgotten && ok && m.Public.ID() == c.hard.Forgotten
}

// remind sends a voter its newest vote if it has just said less. One process never does that but
// for messages that overtake each other, which do no harm: it knows the vote. Of two processes with
// one key, the one that is behind does not.
func (c *Core) remind(v *Vote) {
	newest := c.newestVote(v.Node)
	if newest == nil || v.Node == c.id || !promisesMore(newest, &v.SignedVote) ||
		!c.sync.reminded.due(v.Node, c.ticks, c.limits.ElectionTicks) {
		return
	}
	c.send([]juno.NodeID{v.Node}, &SyncReply{Node: c.id, Commit: c.commit, Signed: newest})
}
