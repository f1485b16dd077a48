package consensus

import (
	"errors"
	"fmt"

	"juno"
)

// stepSyncReply processes a sync reply (Y2). The sender is not trusted. Its entries count only if
// they lead to a commit certificate (Y3), to a position that this node asked for, or to a position
// that a leader has signed (N4, N5).
func (c *Core) stepSyncReply(m *SyncReply) error {
	if done, err := c.stepRecall(m); done {
		return err
	}
	// Nonce 0 marks a reply that nobody requested; see SyncReply.
	if m.Nonce == 0 {
		return c.stepHint(m)
	}
	// proofNonce marks the reply to a request for a missing certificate; see late_proof.go.
	if m.Nonce == proofNonce {
		return c.stepLateProof(m.Proof)
	}
	a, err := c.answeredBy(m)
	if err != nil {
		return err
	}
	before := c.commit.Index
	if m.Snapshot != nil {
		err = c.stepOffer(m)
	} else {
		err = c.stepEntries(m, a)
	}
	// A peer that has sent useful entries, and has more, may become the source.
	c.noteSource(m.Node, err == nil && c.hasMore(m, before), before)
	return err
}

// stepEntries processes a reply that has no snapshot offer. a is the request that it answers. It
// adds the entries to the sender's fragment, commits those that the reply's certificate proves, and
// accepts those that the leader's signed headers cover.
func (c *Core) stepEntries(m *SyncReply, a *peerRequest) error {
	before := c.reach()
	f, err := c.receive(m)
	if err != nil {
		return err
	}
	if m.Proof != nil {
		err = c.adoptReached(m.Proof, f)
	}
	if err == nil {
		err = c.relay(m, f)
	}
	if c.leadsNowhere(f, m) {
		c.dropFragment(m.Node)
	}
	// The reply may have committed entries, or brought a chain that this node needs in order to
	// lead. It also shows how useful the requests are, which decides when the next one is sent.
	c.pruneFragments()
	c.sync.noteAnswer(a, before, c.reach())
	c.restAfter(a)
	c.tryLead()
	if c.sync.lagging == m.Node && m.Commit.Index <= c.commit.Index && len(m.Entries) == 0 {
		c.sync.lagging = 0 // the peer has no more for this node
	}
	return err
}

// answeredBy returns the outstanding request that a reply answers, marks it as answered, and
// updates the measurements of the link.
func (c *Core) answeredBy(m *SyncReply) (*peerRequest, error) {
	i := c.peer(m.Node)
	if i < 0 || c.sync.peers[i].nonce != m.Nonce {
		return nil, fmt.Errorf("sync reply of %s that answers no request", m.Node)
	}
	a := &c.sync.peers[i]
	if a.short && len(m.Entries) == 1 {
		// The request was repeated, and the repetition asked for only one entry. So this reply
		// answers the repetition, and the first request was lost. Measure the latency from the
		// repetition.
		a.first = a.tick
	}
	a.answered(c.ticks)
	c.resize(a, m)
	return a, nil
}

// leadsNowhere reports whether a peer has committed more than this node, yet has sent nothing that
// continues the fragment. The fragment then probably belongs to a term that is over, and is dropped
// so that the next request starts at the commit index. It is kept if a candidate may need it for
// its election, or if it holds a base that the log lacks.
func (c *Core) leadsNowhere(f *fragment, m *SyncReply) bool {
	empty, peerAhead := len(m.Entries) == 0 && m.Proof == nil, m.Commit.Index > c.commit.Index
	return empty && peerAhead &&
		c.role != Candidate && (c.log.has(c.term.base) || !f.has(c.term.base))
}

// stepHint processes a sync reply that nobody requested. It carries a commit certificate, usually
// the one that ends the current epoch.
func (c *Core) stepHint(m *SyncReply) error {
	if m.Proof == nil || m.Proof.Term.Epoch() != c.epoch.config.Epoch {
		return fmt.Errorf("hint of %s without a certificate of epoch %d", m.Node,
			c.epoch.config.Epoch)
	}
	// A hint in the node's own name holds entries that the host has read from an archive.
	if m.Node == c.id {
		return c.stepArchived(m)
	}
	// A peer's hint has no entries, so the node must fetch any that it lacks.
	if m.Proof.Pos.Index > c.commit.Index && !c.log.has(m.Proof.Pos) {
		c.requestFrom(m.Node)
		return nil
	}
	return c.adoptProof(m.Proof, nil)
}

// checkCommit checks that proof is a valid commit certificate of the current epoch. A certificate
// that the genesis names as the end of an inherited epoch needs no further check (D1).
func (c *Core) checkCommit(proof *juno.QuorumCertificate) error {
	if proof.Kind != juno.Commit || proof.Term.Epoch() != c.epoch.config.Epoch {
		return fmt.Errorf("%s certificate of term %s: want a commit certificate of epoch %d",
			proof.Kind, proof.Term, c.epoch.config.Epoch)
	}
	if err := c.heritage.checkEnd(proof); err != nil || c.heritage.names(proof) {
		return err
	}
	return c.checkCertificate(proof)
}

// adoptReached adopts the certificate of a reply, or keeps it in f.ahead until the fragment reaches
// it. A reply may have a certificate beyond its entries, because its size is limited.
func (c *Core) adoptReached(proof *juno.QuorumCertificate, f *fragment) error {
	if err := c.adoptProof(proof, f); err != nil || proof.Pos.Index <= c.commit.Index {
		return err
	}
	// The fragment has not reached proof, or a damaged tail delays its adoption (X4). The fragment
	// can keep only one such certificate.
	kept := f.ahead
	if kept != nil && kept.Pos.Index > f.last().Index {
		return nil // keep the earlier certificate, which the fragment has yet to reach
	}
	f.ahead = proof
	if kept == nil {
		return nil
	}
	// The fragment has reached the certificate that it had kept.
	return c.adoptProof(kept, f)
}

// adoptProof commits the position that a commit certificate proves (Y3), if the log or the fragment
// f holds it. f may be nil. If the entries are not here yet, or if a damaged tail may continue them
// (X4), it does nothing and returns nil.
func (c *Core) adoptProof(proof *juno.QuorumCertificate, f *fragment) error {
	if err := c.checkCommit(proof); err != nil {
		return err
	}
	switch {
	case proof.Pos.Index <= c.commit.Index:
		// The index is already committed here. Another hash there means that a quorum contradicts
		// this node's history (H2).
		if c.log.differs(proof.Pos) && proof.Pos.Index >= c.log.lowest() {
			c.leaveContradicted(proof.Pos, nil, proof)
		}
		return nil
	case c.log.has(proof.Pos) && !c.isWhole(proof.Pos, nil):
		return refuseCut("commit certificate of", proof.Pos)
	case c.log.has(proof.Pos):
		// The entries are in the log already.
		c.enterTermOf(proof)
		c.advanceAccepted(proof)
		c.commitTo(proof.Pos, proof)
		return nil
	case f == nil || f.last().Index < proof.Pos.Index:
		return nil // the fragment is not complete yet
	case !f.has(proof.Pos):
		// The peer's entries reach the index of the certificate, but are of another chain.
		c.dropFragment(f.peer)
		return f.misleads(proof.Pos)
	case !c.isWhole(proof.Pos, f):
		return refuseCut("commit certificate of", proof.Pos)
	case c.awaitsTail(proof, f):
		// Adopting the chain would truncate a damaged tail that may continue it (X4).
		return nil
	}
	return c.adoptChain(proof, f)
}

// adoptChain replaces the end of the log by the entries of a fragment up to a commit certificate,
// and commits them. If that drops the position that the node accepted in the current term, the node
// is muted, because it may accept only one chain in a term (F10).
func (c *Core) adoptChain(proof *juno.QuorumCertificate, f *fragment) error {
	entries, hashes := f.followedBy(proof.Pos.Index, nil, nil)
	if err := c.replace(f.start.Index, entries, hashes); err != nil {
		return c.adoptFailed(proof, err)
	}
	if c.hasAccepted() && !c.keepsAccepted() && !c.mayNotAccept() {
		c.hard.Muted, c.hard.EverMuted = c.hard.Term, true
		c.out.dirtyHard, c.out.dirtyVote = true, true
		c.prepared = nil
	}
	c.enterTermOf(proof)
	c.advanceAccepted(proof)
	// The log must hold the position of HighQC (F4), so the commit certificate replaces a HighQC
	// that is not on it. It also replaces the HighQC that came with a snapshot, after which the
	// node may vote again (Y5).
	if !c.log.has(c.highQC.Pos) || c.sync.incomplete {
		c.raise(HighQC{Rank: proof.Rank(), Pos: proof.Pos, Certificate: proof})
	}
	c.sync.incomplete = c.sync.incomplete && !c.log.has(c.highQC.Pos)
	c.commitTo(proof.Pos, proof)
	return nil
}

// adoptFailed handles a proven chain that could not be adopted.
func (c *Core) adoptFailed(proof *juno.QuorumCertificate, err error) error {
	if errors.Is(err, errCommitted) {
		c.leaveContradicted(proof.Pos, nil, proof)
		return err
	}
	// A quorum has committed an entry that this node's validator refuses, as when the nodes run
	// different programs.
	c.alarm("Y3: %s is final, and the validator of this node refuses it: %v", proof.Pos, err)
	c.quarantine(&Leave{
		Node: c.id, Epoch: c.epoch.config.Epoch, Mine: c.commit, Theirs: proof.Pos,
		Reason: LeaveInvalid, Proof: proof,
	})
	return err
}

// enterTermOf enters the term of a commit certificate, if it is later. A node that knows of a
// commit in a later term must not act in an earlier one.
func (c *Core) enterTermOf(proof *juno.QuorumCertificate) {
	if proof.Term > c.hard.Term {
		c.enterTerm(proof.Term)
	}
}

// advanceAccepted moves the accepted position forward to a commit certificate of the current term
// that extends the accepted chain (Y3).
func (c *Core) advanceAccepted(proof *juno.QuorumCertificate) {
	if c.hasAccepted() && !c.mayNotAccept() && proof.Term == c.hard.Term &&
		proof.Pos.Index > c.accepted.Pos.Index && c.keepsAccepted() {
		c.setAccepted(proof.Pos)
	}
}

// relay rebuilds appends from the leader's signed headers in a reply, and processes them as if the
// leader had sent them. It returns the first error.
func (c *Core) relay(m *SyncReply, f *fragment) error {
	var first error
	for i := range m.Headers {
		h := &m.Headers[i]
		if h.Last.Index <= c.commit.Index {
			continue
		}
		ae := &Append{AppendHeader: *h, Election: m.Election}
		ae.Entries = c.between(h.Prev.Index, h.Last.Index, f)
		if err := c.stepAppend(ae); err != nil && first == nil {
			first = err
		}
	}
	// Without headers, no append has made the node enter the term of the election.
	if m.Election != nil && len(m.Headers) == 0 {
		return c.admitElection(m.Election)
	}
	return first
}

// between collects the entries (prev, last] from a fragment and the log. It returns nil if one is
// missing. The entries may belong to another chain, which stepAppend detects by their hashes.
func (c *Core) between(prev, last juno.Index, f *fragment) []juno.Entry {
	if last < prev || last-prev > atomicEntriesMax {
		return nil
	}
	entries := make([]juno.Entry, 0, last-prev)
	for i := prev + 1; i <= last; i++ {
		if i > f.start.Index && i <= f.last().Index {
			entries = append(entries, f.entries[i-f.start.Index-1])
			continue
		}
		e, ok := c.log.entry(i)
		if !ok {
			return nil
		}
		entries = append(entries, e)
	}
	return entries
}

// logIncomplete reports whether the log ends before the highest known certificate, because it was
// installed from a snapshot: until it reaches the certificate the node does not vote (Y5).
func (c *Core) logIncomplete() bool { return c.sync.incomplete }
