package sim

import (
	"slices"

	"juno"
)

// admin is the state of the administrators, who occasionally change the membership or halt the
// ledger. They are honest.
type admin struct {
	nonce  uint64              // the number of the newest temporary halt or resume
	change *request            // the newest change of the membership
	asked  []*juno.EpochConfig // all memberships that were proposed
}

// proposeEpoch has the administrators propose another membership. It may have other voters, another
// first leader, or a new key for a node.
func (w *World) proposeEpoch() {
	o := w.oracle
	now := o.configs[len(o.configs)-1]
	next := w.drawMembership(now)
	change := &juno.ConfigChange{Previous: now.Hash(), Next: *next}
	for i := range uint32(now.AdminThreshold) {
		change.Approve(secretKeyOf(holderAdmin+i, 0).private, w.book.cluster)
	}
	// A key that is new in the membership must prove that its owner has the secret key.
	for _, m := range slices.Concat(next.Voters, next.Observers) {
		if old, _, _ := now.Member(m.ID); old.Public != m.Public {
			change.Possess(w.book.byID[m.Public.ID()].private, w.book.cluster)
		}
	}
	w.admin.asked = append(w.admin.asked, next)
	w.admin.change = newRequest(juno.Entry{Type: juno.EntryConfig, Payload: change.Payload()})
	w.note(nil, "epoch", "asked for epoch %d: voters %v, leader %d", next.Epoch, voters(next),
		next.FirstLeader)
	w.submit(w.admin.change)
}

// submit hands a request of the administrators to every node.
func (w *World) submit(r *request) {
	for _, p := range w.parties {
		w.requestFrom(p.id, r)
	}
}

// drawMembership draws the next membership. Nodes may join or leave the voters, as long as at most
// f of the voters are faulty.
func (w *World) drawMembership(now *juno.EpochConfig) *juno.EpochConfig {
	next := *now
	next.Epoch++
	voting := voters(now)
	// Toggle up to two nodes between voter and observer, but keep at least one voter.
	for range w.rng.IntN(3) {
		i := juno.NodeID(1 + w.rng.IntN(len(w.parties)))
		if at, found := slices.BinarySearch(voting, i); !found {
			voting = slices.Insert(voting, at, i)
		} else if len(voting) > 1 {
			voting = slices.Delete(voting, at, at+1)
		}
	}
	if !w.bearable(voting) {
		voting = voters(now)
	}
	rekeyed := w.drawKeys(now)
	next.Voters, next.Observers = nil, nil
	for _, p := range w.parties {
		m, _, _ := now.Member(p.id)
		if rekeyed[p.id-1] != nil {
			m.Public = rekeyed[p.id-1].public
		}
		if _, votes := slices.BinarySearch(voting, p.id); votes {
			next.Voters = append(next.Voters, m)
		} else {
			next.Observers = append(next.Observers, m)
		}
	}
	next.FirstLeader = voting[w.rng.IntN(len(voting))]
	return &next
}

// bearable reports whether a set of voters tolerates the number of faulty nodes that it contains.
func (w *World) bearable(voting []juno.NodeID) bool {
	faulty := 0
	for _, id := range voting {
		if w.isByzantine(id) || w.diskless(id) || w.corrupted(id) {
			faulty++
		}
	}
	return faulty <= juno.Faulty(len(voting))
}

// diskless reports whether a node lost its disk and has no new key yet.
func (w *World) diskless(id juno.NodeID) bool {
	p := w.parties[id-1]
	return !p.byzantine && p.hosts[0].observe
}

// corrupted reports whether a node computes wrong states.
func (w *World) corrupted(id juno.NodeID) bool {
	p := w.parties[id-1]
	return !p.byzantine && p.hosts[0].corrupt > 0
}

// faulty returns how many nodes may give a client a wrong answer or none: the adversary's, and one
// more if the plan has a lost disk or a wrong state.
func (w *World) faulty() int {
	if w.plan.Faults.LoseDisk || w.plan.Faults.Corrupt {
		return w.plan.Byzantine + 1
	}
	return w.plan.Byzantine
}

// drawKeys draws the new node keys for the next epoch, with nil for an unchanged key. A node that
// has lost its disk always gets one if it still has the old key, and one other node may.
func (w *World) drawKeys(now *juno.EpochConfig) []*secretKey {
	fresh := make([]*secretKey, len(w.parties))
	// In two of three draws, lucky is the id of no party.
	lucky := juno.NodeID(1 + w.rng.IntN(3*len(w.parties)))
	for _, p := range w.parties {
		m, _, _ := now.Member(p.id)
		if p.id == lucky || (w.diskless(p.id) && m.Public == p.hosts[0].lostKey) {
			fresh[p.id-1] = w.book.add(nodeKeyOf(p.id, len(w.genesis.Recoveries), now.Epoch+1))
		}
	}
	return fresh
}

// voters returns the ids of a membership's voters, in ascending order.
func voters(c *juno.EpochConfig) []juno.NodeID {
	var all []juno.NodeID
	for _, m := range c.Voters {
		all = append(all, m.ID)
	}
	return all
}
