package sim

import (
	"slices"

	"juno"
	"juno/cluster/consensus"
)

// This file checks I7, the strongest of the invariants. It does not wait for a fork to happen.
// After every signature it checks whether the adversary could now assemble certificates that
// contradict each other. It counts every vote that any correct node has ever signed, sent or not,
// and assumes any vote of the adversary's nodes.

// termVotes sums up the votes and new-term messages that correct nodes have signed in one term. A
// certificate can exist once enough correct voters have voted that the adversary can complete the
// quorum; see oracle.enough.
type termVotes struct {
	// lowest and prepared are the lowest and the highest block for which a prepare certificate can
	// exist. final is the highest block for which a commit certificate can exist.
	lowest, prepared, final *block
	newTerms                []highClaim
}

// highClaim is the HighQC that a correct node's new-term message names: its rank and its block.
type highClaim struct {
	node juno.NodeID
	rank juno.Rank
	at   *block
}

// votesIn returns the votes of a term, and creates them if necessary.
func (o *oracle) votesIn(t juno.Term) *termVotes {
	if r := o.termVotes[t]; r != nil {
		return r
	}
	o.termVotes[t] = &termVotes{}
	at, _ := slices.BinarySearch(o.terms, t)
	o.terms = slices.Insert(o.terms, at, t)
	return o.termVotes[t]
}

// count records that a voter has accepted the block b in term t, and with it the blocks before b.
// If prepared is set, the voter has prepared them too. count then checks the certificates that have
// just become possible.
func (o *oracle) count(id juno.NodeID, t juno.Term, b *block, prepared bool) {
	config := o.config(t)
	if config == nil {
		o.fail("I10", "%s votes in term %s of an epoch that has not begun", id, t)
	}
	if _, voter := config.Voter(id); !voter {
		o.fail("I10", "%s votes in term %s and is no voter of epoch %d", id, t, config.Epoch)
	}
	enough, bit := o.enough(config), uint64(1)<<(id-1)
	var newlyPrepared, newlyFinal []*block // from the highest down
	for at := b; at.parent != nil; at = at.parent {
		// Votes of a term count only at its own entries, and at the config entry that ends its
		// epoch (F1). o.loose lifts that rule for a mutant that breaks it.
		if at.entry.Term != t && !at.endsEpoch(t) && !o.loose {
			break // votes of t do not count here, nor below
		}
		s := at.supportIn(t)
		before := *s
		s.accepted |= bit
		if prepared {
			s.prepared |= bit
		}
		if *s == before {
			break // the vote is already counted for all lower blocks
		}
		if s.accepted != before.accepted && count(s.accepted) == enough {
			newlyPrepared = append(newlyPrepared, at)
		}
		if s.prepared != before.prepared && count(s.prepared) == enough {
			newlyFinal = append(newlyFinal, at)
		}
		if at.entry.Term != t && !o.loose {
			break // a vote for the end of the epoch counts at no block below it
		}
	}
	if n := len(newlyPrepared); n > 0 {
		o.prepareCertificates(t, newlyPrepared[n-1], newlyPrepared[0])
	}
	if len(newlyFinal) > 0 {
		o.commitCertificates(t, newlyFinal[0])
	}
}

// prepareCertificates is called when prepare certificates of term t become possible for the blocks
// from low to high. It checks that those blocks are on one chain with all others that t can
// prepare. They must also hold everything that any older term may have committed.
func (o *oracle) prepareCertificates(t juno.Term, low, high *block) {
	r := o.votesIn(t)
	if r.prepared != nil && !high.holds(r.prepared) && !r.prepared.holds(high) {
		o.fail("I7", "term %s can prepare %s and %s", t, r.prepared.pos, high.pos)
	}
	if r.prepared == nil || high.holds(r.prepared) {
		r.prepared = high
	}
	if r.lowest == nil || low.pos.Index < r.lowest.pos.Index {
		r.lowest = low
	}
	if older, final := o.finalBefore(t); final != nil && !low.holds(final) {
		o.fail("I7", "term %s can prepare %s, and term %s can have committed %s", t, low.pos, older,
			final.pos)
	}
}

// finalBefore returns the newest term before t that can have committed anything, and the highest
// such block. The block is nil if there is no such term.
func (o *oracle) finalBefore(t juno.Term) (juno.Term, *block) {
	for i := len(o.terms) - 1; i >= 0; i-- {
		if older := o.terms[i]; older < t && o.termVotes[older].final != nil {
			return older, o.termVotes[older].final
		}
	}
	return 0, nil
}

// commitCertificates is called when a commit certificate of term t becomes possible for the block
// high. It checks that t can commit only one chain, and that every later term holds that block.
func (o *oracle) commitCertificates(t juno.Term, high *block) {
	r := o.votesIn(t)
	if r.final != nil && !high.holds(r.final) && !r.final.holds(high) {
		o.fail("I7", "term %s can commit %s and %s", t, r.final.pos, high.pos)
	}
	if r.final == nil || high.holds(r.final) {
		r.final = high
	}
	for i := len(o.terms) - 1; i >= 0 && o.terms[i] > t; i-- {
		later := o.termVotes[o.terms[i]]
		if later.lowest != nil && !later.lowest.holds(high) {
			o.fail("I7", "term %s can prepare %s, and term %s can have committed %s", o.terms[i],
				later.lowest.pos, t, high.pos)
		}
		o.electable(o.terms[i])
	}
}

// newTermSigned records a new-term message; from then on its node has left all older terms.
func (o *oracle) newTermSigned(id juno.NodeID, m *consensus.NewTerm) {
	o.left(id, m.Term, m)
	p := &o.promises[id-1]
	p.newTerm = max(p.newTerm, m.Term)
	c := highClaim{id, m.Rank, o.must(id, m.Pos, "reports")}
	r := o.votesIn(m.Term)
	if !slices.Contains(r.newTerms, c) {
		r.newTerms = append(r.newTerms, c)
		o.electable(m.Term)
	}
}

// electable checks that every possible election of term t holds the blocks that older terms may
// have committed. The leader may choose any quorum of new-term messages, and the adversary may add
// its own.
func (o *oracle) electable(t juno.Term) {
	older, final := o.finalBefore(t)
	config := o.config(t)
	if final == nil || config == nil {
		return
	}
	r := o.termVotes[t]
	// Try each message as the highest of the election, whose block then becomes the base.
	for _, top := range r.newTerms {
		if top.at.holds(final) {
			continue
		}
		var below uint64 // nodes that can be in an election whose highest message is top
		for _, c := range r.newTerms {
			if !top.rank.Less(c.rank) {
				below |= 1 << (c.node - 1)
			}
		}
		if count(below) >= o.enough(config) {
			o.fail("I7", "term %s can begin at %s, and term %s can have committed %s", t,
				top.at.pos, older, final.pos)
		}
	}
}
