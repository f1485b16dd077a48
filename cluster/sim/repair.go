package sim

import (
	"slices"

	"juno"
	"juno/cluster/consensus"
	"juno/cluster/loss"
	"juno/internal/directory/walport"
)

// This file connects a core that repairs its log to the simulated disk, as package cluster does for
// a real one (X2). It also has the adversary's answers to repair requests.

// Gaps implements consensus.RepairPort.
func (d *walDisk) Gaps() []loss.Gap { return walport.Gaps(d.log) }

// RequestOffer implements consensus.RepairPort. It gives the log a patch, which is one node's copy
// of lost entries or records. It checks I20: a repair stores only certificates of the committed
// history, and blames only nodes of the adversary for wrong entries.
func (d *walDisk) RequestOffer(p loss.Patch) {
	w := d.w
	for _, r := range p.Records {
		if r.Kind != juno.RecordProof || w.isByzantine(d.id) {
			continue
		}
		c, err := juno.ParseProof(r.Bytes)
		must(err)
		w.oracle.proven(d.id, &consensus.Committed{Pos: c.Pos, Certificate: c})
		if p.From != d.id && !w.oracle.onChain(c.Pos) {
			w.oracle.fail("I20", "%s stores a certificate of %s from %s", d.id, c.Pos, p.From)
		}
	}
	wrong, err := walport.Offer(d.log, p)
	must(err)
	if p.From != d.id {
		w.count(patches)
	}
	for _, id := range wrong {
		w.count(byzantineNamed)
		if !w.isByzantine(id) {
			w.oracle.fail("I20", "%s says that %s sent wrong entries", d.id, id)
		}
	}
}

// RequestRepair implements consensus.RepairPort.
func (d *walDisk) RequestRepair(keep []juno.Record) {
	repaired, err := d.log.Repair(keep...)
	must(err)
	for _, damage := range repaired {
		d.w.count(repairs)
		d.w.note(nil, "repair", "of %d: %s", d.id, damage)
	}
}

// startBase returns the snapshot from which a start replays the log. Usually that is the state
// before the log. In a run with rot it is often the newest snapshot at or below the newest commit
// certificate, so that the node starts without its old entries.
func (n *node) startBase(st *consensus.Stored) *snapshot {
	base := n.base()
	if !n.w.plan.rots() || n.rng.IntN(3) == 0 {
		return base
	}
	at := slices.IndexFunc(st.Records, func(r juno.Record) bool {
		return r.Kind == juno.RecordProof
	})
	for _, s := range n.snapshots {
		if at >= 0 && s.pos.Index > base.pos.Index && s.pos.Index <= st.Records[at].Index {
			base = s
		}
	}
	return base
}

// retryStart starts a process again if its start has waited for a repair, and the repair has made
// progress. It reports whether it did.
func (n *node) retryStart() (started bool) {
	if !n.repairing || !n.core.Status().Repaired {
		return false
	}
	n.start()
	return true
}

// poison usually answers a repair request at once, and unhelpfully. A request for a certificate,
// which has no Want, gets one with a single vote. A request for entries gets only one right entry,
// or a run of entries of which one is falsified.
func (a *adversary) poison(id juno.NodeID, q *consensus.SyncRequest) {
	golden := a.w.oracle.golden
	if q.From >= juno.Index(len(golden)) || a.rng.IntN(4) == 0 {
		return
	}
	at := golden[q.From]
	reply := &consensus.SyncReply{Node: id, Nonce: q.Nonce, Commit: golden[len(golden)-1].pos}
	switch {
	case q.Want == nil:
		v, ok := a.vote(id, at.entry.Term, at, at)
		if !ok {
			return
		}
		reply.Proof = &juno.QuorumCertificate{
			Term: at.entry.Term, Pos: at.pos, Kind: juno.Commit, Detached: true,
			PrevHash: at.parent.pos.Hash, Head: at.entry.Header(),
			Votes: []juno.SignedVote{v.SignedVote},
		}
	case a.rng.IntN(4) == 0:
		reply.Entries = []juno.Entry{at.entry}
	default:
		last := golden[max(q.From, min(q.Want.Index, juno.Index(len(golden)-1)))]
		reply.Entries = slices.Clone(last.entriesAfter(at.parent))
		e := &reply.Entries[a.rng.IntN(len(reply.Entries))]
		if a.rng.IntN(2) == 0 {
			e.Time++
		} else {
			e.Type, e.Payload = juno.EntryCommand, []byte("transfer(evil->worse, 1%1)")
		}
	}
	a.launch(newPacket(id, reply), []juno.NodeID{q.Node})
}
