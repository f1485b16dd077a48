package consensus

import (
	"errors"

	"juno"
)

// A voter must never contradict what it has signed (H3). That must hold even if its log was
// restored from an older copy, or if another process uses the same key. The node's own disk cannot
// reveal either case. Its peers can, because they keep the votes that they have received.

// recall is the state of a voter that has started and asks its peers for its own newest vote. Until
// a quorum, including itself, has answered, the voter signs no votes or new-term messages, and does
// not lead.
type recall struct {
	asking bool // the node is waiting for answers
	// later says that the node was no voter when it started, and must ask when it becomes one. Its
	// log may be a copy from the time before its promotion.
	later  bool
	nonces []uint64 // the nonce of the request to each voter; 0 once it has answered
	// over says that the epoch in which the node asked has ended. The node fetches the log up to
	// the next epoch, and asks again there.
	over bool
}

// startRecall begins a recall and draws its nonces, if the node votes and has other voters to ask.
// askRecall sends the requests, at the latest at the next heartbeat at which the gate is open.
func (c *Core) startRecall() {
	c.recall = recall{later: !c.epoch.votes()}
	if !c.epoch.votes() || c.epoch.alone() {
		return
	}
	c.recall = recall{asking: true, nonces: make([]uint64, len(c.epoch.voters))}
	for i := range c.recall.nonces {
		if i != c.epoch.me {
			// The nonce is odd, so that it is neither 0 nor proofNonce.
			c.recall.nonces[i] = c.rand.Uint64() | 1
		}
	}
}

// askRecall sends the request to the voters that have not answered. It is a sync request for 0
// bytes. It is not sent while the gate is closed, that is, while all messages wait for a write to
// reach the disk (see outbox.gate). Its repetitions would otherwise pile up and be sent all at
// once.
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

// errRecalling refuses a message until the node knows what it has signed. The message is dropped as
// if it were lost. Votes and appends are repeated, but evidence and revolutions are not.
var errRecalling = errors.New("this node does not know yet what it has signed")

// allowedDuringRecall reports whether a node processes messages of a kind during a recall. These
// kinds cannot make it change its term or its accepted position, except for the sync replies with
// which it fetches an epoch that has ended (see recall.over).
func allowedDuringRecall(k MessageKind) bool {
	return k == KindSyncRequest || k == KindSyncReply || k == KindHalt || k == kindHaltReport ||
		k == KindLeave
}

// mayNotSign reports whether the node may not yet sign votes or new-term messages, or lead. Either
// it does not know what it has signed (H3), or its log does not reach its HighQC (Y5).
func (c *Core) mayNotSign() bool { return c.recall.asking || c.logIncomplete() }

// answerRecall answers a recall with the asking voter's most advanced vote that this node holds. A
// voter in an older epoch is sent the end of that epoch instead.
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
		// The last ring holds the voter's votes of its newest term; see voterVotes.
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

// promisesMore reports whether vote a is more advanced than vote b of the same node. It compares
// the terms, then the accepted indices, then the prepared indices.
func promisesMore(a, b *juno.SignedVote) bool {
	if a.Term != b.Term {
		return a.Term > b.Term
	}
	accepted, prepared := promised(a)
	otherAccepted, otherPrepared := promised(b)
	return accepted > otherAccepted || (accepted == otherAccepted && prepared > otherPrepared)
}

// promised returns the accepted and the prepared index of a vote, or 0 where it has none.
func promised(v *juno.SignedVote) (accepted, prepared juno.Index) {
	if v.Accepted != nil {
		accepted = v.Accepted.Index
	}
	if v.Prepared != nil {
		prepared = v.Prepared.Index
	}
	return accepted, prepared
}

// stepRecall processes the parts of a sync reply that concern a recall: a vote of this node in
// m.Signed, which may arrive at any time, and the answer to a recall request. done is false if the
// caller must process the reply as an ordinary one.
func (c *Core) stepRecall(m *SyncReply) (done bool, err error) {
	if v := m.Signed; v != nil && v.Node == c.id && c.epoch.votes() && c.forgot(v) {
		c.stopVoting(v.Term, reachOf(v), []juno.SignedVote{*v})
		return true, nil
	}
	if !c.recall.asking {
		// Outside a recall, a reply with a vote is a late answer or a reminder, and holds nothing
		// else.
		return m.Signed != nil, nil
	}
	if m.Nonce == 0 && m.Proof != nil && m.Proof.Head.Type == juno.EntryConfig {
		// This unrequested reply has the certificate that ended an epoch, as sendEpochEnd sends it.
		// If that is the current epoch, the node need not vote in it any more. It may fetch the
		// rest of the epoch, and asks again in the next one.
		c.recall.over = c.recall.over || c.checkCommit(m.Proof) == nil
	}
	voter := c.epoch.voter(m.Node)
	// A reply that answers no recall request is processed only if the node is fetching the rest of
	// an epoch that has ended.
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

// forgot reports whether a vote of this node promises more than the node's durable state shows.
// Everything that a vote promises was on disk before the vote was sent. So either the disk holds an
// older copy of the log, or another process signs with the node's key.
func (c *Core) forgot(v *juno.SignedVote) bool {
	switch {
	case v.Term != c.hard.Term:
		// A vote of an earlier term is no news, but the disk would record a later term.
		return v.Term > c.hard.Term
	case v.Accepted == nil:
		return false
	case !c.hasAccepted() || v.Accepted.Index > c.accepted.Pos.Index:
		return true
	case c.mayNotAccept():
		return false // the node is muted, and no longer has the chain to compare (F10)
	case c.log.differs(*v.Accepted):
		return true
	}
	// If the vote has prepared a position, the disk must have a certificate that ranks as high.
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

// stopVoting makes the node an observer until a membership gives it another key (H3). Its key has
// signed the position theirs in term t, and its log has no record of that.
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
	// With me set to -1, the node is no voter of the epoch any more.
	c.epoch.me, c.recall, c.leading = -1, recall{}, leading{}
	c.become(Observer)
}

// lostVote reports whether the node may not vote in a membership, because it has forgotten what it
// signed with the key that the membership names.
func (c *Core) lostVote(config *juno.EpochConfig) bool {
	m, _, ok := config.Member(c.id)
	return c.hard.EverForgotten && ok && m.Public.ID() == c.hard.Forgotten
}

// remind sends a voter its most advanced vote if it has just sent a less advanced one (H3). With a
// single process that happens when messages overtake each other, or the voter is muted (F10). The
// reminder is then harmless, because the process knows the vote. If two processes share a key, the
// one that is behind does not know it, and stops voting.
func (c *Core) remind(v *Vote) {
	newest := c.newestVote(v.Node)
	if newest == nil || v.Node == c.id || !promisesMore(newest, &v.SignedVote) ||
		!c.sync.reminded.due(v.Node, c.ticks, c.limits.ElectionTicks) {
		return
	}
	c.send([]juno.NodeID{v.Node}, &SyncReply{Node: c.id, Commit: c.commit, Signed: newest})
}
