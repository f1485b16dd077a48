package consensus

import (
	"cmp"
	"fmt"
	"slices"

	"juno"
)

// evaluate counts the stored votes, and advances the prepared and the committed position as far as
// they allow (N9).
func (c *Core) evaluate() {
	if c.hasAccepted() && !c.mayNotAccept() {
		c.evaluatePrepare()
	}
	for _, term := range c.votedTerms() {
		c.evaluateCommit(term)
	}
	c.evaluateCommitIndexes()
}

// evaluatePrepare prepares the highest position that a quorum has accepted in the current term
// (N9a).
func (c *Core) evaluatePrepare() {
	term := c.hard.Term
	index, ok := c.quorumIndex(term, juno.Prepare)
	rank := juno.Rank{Term: term, Index: index}
	if !ok || !c.highQC.Rank.Less(rank) {
		return
	}
	if cert := c.certificate(term, index, juno.Prepare); cert != nil {
		c.raise(HighQC{Rank: rank, Pos: cert.Pos, Certificate: cert})
	}
}

// evaluateCommit commits the highest position that a quorum has prepared in one term, which need
// not be the current term (N9b).
func (c *Core) evaluateCommit(term juno.Term) {
	if index, ok := c.quorumIndex(term, juno.Commit); ok && index > c.commit.Index {
		cert := c.certificate(term, index, juno.Commit)
		if cert != nil {
			c.commitTo(cert.Pos, cert)
		}
	}
}

// evaluateCommitIndexes commits the highest position that f+1 voters report as committed, because
// at least one of them is correct (N9c). It commits nothing if that would include the end of the
// epoch, because the next epoch needs that entry's certificate.
func (c *Core) evaluateCommitIndexes() {
	// Collect, for each voter, the highest index of this log that it reports as committed.
	reached := c.scratchIndices[:0]
	for i := range c.votes {
		best := juno.Index(0)
		for j := range c.votes[i].rings {
			best = max(best, c.committedOnLog(&c.votes[i].rings[j], max(best, c.commit.Index)+1))
		}
		reached = append(reached, best)
	}
	c.scratchIndices = reached
	slices.Sort(reached)
	// The list ascends, so this is the highest index that f+1 voters have reached.
	index := c.wholeTo(reached[len(reached)-1-c.epoch.faulty])
	if index <= c.commit.Index {
		return
	}
	for i := c.commit.Index + 1; i <= index; i++ {
		if c.endsEpoch(i) {
			return
		}
	}
	pos, _ := c.posAt(index)
	c.commitTo(pos, nil)
}

// committedOnLog returns the highest index at which a vote in the ring reports a position of this
// log as committed. It returns 0 if there is none at or above atLeast.
func (c *Core) committedOnLog(r *ring, atLeast juno.Index) (best juno.Index) {
	// r.tops holds the top of each vote, and r.top is at least their maximum. They let the search
	// skip votes without looking up a hash.
	if r.top < atLeast {
		return 0
	}
	for i, top := range r.tops {
		if p := &r.votes[i].Committed; top >= atLeast && p.Index >= atLeast && c.log.has(*p) {
			best, atLeast = p.Index, p.Index+1
		}
	}
	return best
}

// votedTerms returns the terms that have votes above the commit index, in ascending order.
func (c *Core) votedTerms() []juno.Term {
	// This is a new slice, which stays valid if a commit during the caller's loop ends the epoch
	// and resets c.votes.
	var terms []juno.Term
	for i := range c.votes {
		for j := range c.votes[i].rings {
			if r := &c.votes[i].rings[j]; r.top > c.commit.Index {
				terms = append(terms, r.term)
			}
		}
	}
	slices.Sort(terms)
	return slices.Compact(terms)
}

// quorumIndex returns the highest index of the log that a quorum has voted for in one term. With
// the kind juno.Prepare it counts accepted and prepared positions, and with juno.Commit only
// prepared ones. A position counts only if it is above the commit index and matches the term (F1;
// see juno.TermMatch). The index is rounded down to the end of a client batch. The second result is
// false if there is no such index.
//
// For example, if four voters have reached 7, 9, 12 and 15, and the quorum is three, the index is
// 9.
func (c *Core) quorumIndex(term juno.Term, kind juno.CertificateKind) (juno.Index, bool) {
	reached := c.scratchIndices[:0]
	for i := range c.votes {
		best := juno.Index(0)
		for _, r := range c.counted(i, term) {
			for j, top := range r.tops {
				atLeast := max(best, c.commit.Index) + 1
				if top < atLeast {
					continue
				}
				high, _ := c.covers(&r.votes[j], kind, atLeast)
				best = max(best, high)
			}
		}
		if best > 0 {
			reached = append(reached, best)
		}
	}
	c.scratchIndices = reached
	if len(reached) < c.epoch.quorum {
		return 0, false
	}
	slices.Sort(reached)
	index := c.wholeTo(reached[len(reached)-c.epoch.quorum])
	return index, index > c.commit.Index
}

// counted returns the rings of a voter that count for a term. That is only the ring of the same
// term, because votes of different terms must never be added up (S1).
func (c *Core) counted(voter int, term juno.Term) []ring {
	v := &c.votes[voter]
	at, found := v.search(term)
	if !found {
		return nil
	}
	return v.rings[at : at+1]
}

// covers returns the highest and the lowest index among the positions of a vote that count for a
// certificate of a kind. A position counts if it is in the log, is at or above atLeast, and matches
// the vote's term (F1). Both results are 0 if none counts.
func (c *Core) covers(v *juno.SignedVote, kind juno.CertificateKind, atLeast juno.Index,
) (high, low juno.Index) {
	positions := [2]*juno.Pos{v.Prepared}
	if kind == juno.Prepare {
		positions[1] = v.Accepted
	}
	for _, p := range positions {
		if p == nil || p.Index < atLeast || !c.log.has(*p) || !c.log.matches(p.Index, v.Term) {
			continue
		}
		high = max(high, p.Index)
		if low == 0 || p.Index < low {
			low = p.Index
		}
	}
	return high, low
}

// certificateHeadersMax bounds the entry headers in a certificate. It is the most that juno.Decoder
// reads, and such a certificate still fits into one record of the log.
const certificateHeadersMax = 65_536

// certificate builds the certificate for an index that quorumIndex has returned. The votes may name
// higher positions, so the certificate includes the entry headers that lead from index to the
// furthest of them. To keep those few, it takes each voter's closest vote, and of those the q
// closest.
//
// It returns nil if there would still be too many headers, as across a long atomic batch. The votes
// for the end of that batch then form the next certificate.
func (c *Core) certificate(
	term juno.Term, index juno.Index, kind juno.CertificateKind,
) *juno.QuorumCertificate {
	// A candidate is one voter's vote, with the lowest index at or above index that it names.
	type candidate struct {
		at   juno.Index
		vote *juno.SignedVote
	}
	var found []candidate
	for i := range c.votes {
		best := candidate{}
		for _, r := range c.counted(i, term) {
			for j, top := range r.tops {
				if top < index {
					continue
				}
				_, low := c.covers(&r.votes[j], kind, index)
				if low > 0 && (best.vote == nil || low < best.at) {
					best = candidate{low, &r.votes[j]}
				}
			}
		}
		if best.vote != nil {
			found = append(found, best)
		}
	}
	slices.SortStableFunc(found, func(a, b candidate) int { return cmp.Compare(a.at, b.at) })
	found = found[:c.epoch.quorum]
	if found[len(found)-1].at-index > certificateHeadersMax {
		return nil
	}
	cert := &juno.QuorumCertificate{Term: term, Kind: kind, Detached: true}
	cert.Pos, _ = c.posAt(index)
	cert.PrevHash, _ = c.log.HashAt(index - 1)
	cert.Head, _ = c.log.HeaderAt(index)
	for i := index + 1; i <= found[len(found)-1].at; i++ {
		link, _ := c.log.HeaderAt(i)
		cert.Headers = append(cert.Headers, link)
	}
	// The votes of a certificate are sorted by node.
	slices.SortFunc(found, func(a, b candidate) int {
		return cmp.Compare(a.vote.Node, b.vote.Node)
	})
	for _, f := range found {
		cert.Votes = append(cert.Votes, *f.vote)
	}
	return cert
}

// commitTo advances the commit index to pos, which must be in the log. proof is the commit
// certificate of pos. It is nil if the commit rests on the reports of f+1 voters (N9c) or on a
// certified checkpoint (Y5).
func (c *Core) commitTo(pos juno.Pos, proof *juno.QuorumCertificate) {
	if pos.Index <= c.commit.Index || !c.log.has(pos) {
		panic(fmt.Sprintf("commit %s after %s on a log that ends at %s",
			pos, c.commit, c.log.tip()))
	}
	before := c.commit
	c.commit = pos
	c.log.markCommitted(before.Index, pos.Index)
	c.refillGrace(before.Index, pos.Index)
	// Most peers compute the commit index for themselves. So the new index is reported with the
	// next vote, or else after a pause. Reporting it at once would add a third round of votes.
	c.voteSchedule.dueWithin(c.voteSchedule.timeout(&c.limits) - 1)
	if proof != nil {
		c.writeLazily(proof.Record())
		c.proofs, c.newestProof = append(c.proofs, proof), proof
		if c.highQC.Certificate == nil && c.highQC.Pos == pos && c.highQC.Rank.Term == proof.Term {
			// A node that is a quorum by itself has prepared without a certificate. Now it has one
			// that it can show to others. It need not be written as HighQC, because a restart finds
			// it as newestProof.
			c.highQC.Certificate = proof
		}
	} else {
		c.out.lazyHard = true // without a certificate, only this hint records the commit
	}
	// Restart the commit timer (P2), and count the entries towards the leader's rotation (E7).
	head, _ := c.log.entry(pos.Index)
	c.voteSchedule.noteDecision(c.ticks - c.timers.commit)
	c.timers.committed(c, head.Term == c.hard.Term)
	if head.Term == c.hard.Term {
		c.term.commits += uint64(pos.Index - before.Index)
	}
	c.pruneHeaders()
	// A leader measures the batches that are now committed. Once none is left in flight, it may
	// wait briefly for the next commands of the clients; see commitDelay.
	for len(c.leading.batches) > 0 && c.leading.batches[0].last <= pos.Index {
		c.leading.capacity.measure(c.leading.batches[0], c.ticks, &c.limits)
		c.leading.batches = c.leading.batches[1:]
		if len(c.leading.batches) == 0 && !c.epoch.alone() {
			commands := pos.Index - max(before.Index, c.term.base.Index+1) // not the term-start
			c.leading.delay.begin(int(commands)+c.pool.Len(), c.ticks, &c.limits)
		}
	}
	c.obeyModes(before.Index, pos.Index)
	if c.isEpochEnd(&head) {
		c.enterEpoch(pos, &head, proof)
	}
	c.propose()
	c.checkTermChanges() // a single voter postpones a term change until this commit; see leaveFor
}

// deliver passes committed entries to the host, but only those that are on the node's own disk.
// Otherwise a crash could leave a state that is ahead of the log. It then drops old delivered
// entries from memory.
func (c *Core) deliver() {
	// c.out.durable is the last index that is on disk.
	limit := min(c.commit.Index, c.out.durable)
	// Deliver up to each commit certificate separately, so that the host gets the certificate with
	// its entries.
	for len(c.proofs) > 0 && c.proofs[0].Pos.Index <= limit {
		c.deliverTo(c.proofs[0].Pos, c.proofs[0])
		c.proofs = c.proofs[1:]
	}
	// If no certificate is pending, deliver the remaining entries without one. Otherwise they wait
	// until the entries up to that certificate are on disk.
	if len(c.proofs) == 0 && c.delivered < limit {
		pos, _ := c.posAt(limit)
		c.deliverTo(pos, nil)
	}
	if keep := c.cached(); c.delivered > keep {
		c.log.forget(c.delivered - keep)
	}
}

// deliverTo adds the undelivered entries up to pos to the next Ready. proof may be nil.
func (c *Core) deliverTo(pos juno.Pos, proof *juno.QuorumCertificate) {
	if pos.Index <= c.delivered {
		return
	}
	c.out.ready.Committed = append(c.out.ready.Committed, Committed{
		Entries: c.log.slice(c.delivered+1, pos.Index+1), Pos: pos, Certificate: proof,
	})
	c.delivered = pos.Index
}
