package sim

import (
	"slices"

	"juno"
	"juno/cluster/consensus"
)

// This file is the adversary of a successor. It has everything that the predecessor's nodes ever
// certified, and all their keys. With those it misleads the nodes that fetch the inherited history,
// which must accept only the chain that the recovery has chosen (D1).

// inherit gives the adversary the messages of the predecessor to replay, and its permanent halt.
func (a *adversary) inherit(old *World, halt *juno.ModeChange) {
	a.newest = juno.TermOf(uint32(a.w.founded), 0)
	a.packets = remember(slices.Clone(old.adversary.packets),
		newPacket(0, &consensus.Halt{Change: halt}), thingsSeen)
	old.archived = len(a.w.archive.proofs)
}

// mislead answers a sync request that a node in an inherited epoch has sent to the adversary's node
// id. The reply has true or false links, a history or a state that the recovery may have dropped,
// or one that the adversary forges with the old keys. Sometimes mislead calls impersonate instead
// of replying.
func (a *adversary) mislead(id juno.NodeID, q *consensus.SyncRequest) {
	reply := &consensus.SyncReply{Node: id, Nonce: q.Nonce}
	from := a.w.oracle.tree.at(q.Commit)
	switch draw := a.rng.IntN(6); {
	case from == nil || draw == 0:
		a.impersonate(id, q) // no forged reply; the node's core answers, if it has one
		return
	case q.Want != nil:
		reply.Links = a.links(q)
	case draw == 1:
		a.serveArchived(reply, from)
	case draw == 2:
		reply.Snapshot = a.offerArchived(q.Term.Epoch())
	case draw == 3:
		reply.Snapshot = a.offerForged(from, q.Term)
	default:
		last := a.forgeAfter(from, q.Term, a.rng.IntN(2) == 0)
		reply.Entries, reply.Proof = last.entriesAfter(from), a.certifyForged(last, last.entry.Term)
	}
	a.w.count(misleads)
	a.launch(newPacket(id, reply), []juno.NodeID{q.Node})
}

// impersonate uses an old key to announce that a voter of the requester's epoch has left. A correct
// node of the successor may have the same id, and must not be reported for that.
func (a *adversary) impersonate(id juno.NodeID, q *consensus.SyncRequest) {
	m, _ := pick(a.rng, a.w.oracle.config(q.Term).Voters)
	l := &consensus.Leave{Node: m.ID, Epoch: q.Term.Epoch(), Reason: consensus.LeaveState}
	consensus.Sign(l, a.stolen(m, q.Term))
	a.launch(newPacket(id, l), a.some())
}

// links returns the links that a request asks for. Sometimes it returns the links of another chain
// that was once certified instead.
func (a *adversary) links(q *consensus.SyncRequest) *consensus.Links {
	last := a.w.oracle.tree.at(*q.Want)
	if c, ok := pick(a.rng, a.w.archive.proofs); ok && a.rng.IntN(3) == 0 {
		last = a.w.oracle.tree.at(c.Pos).behind(q.Want.Index)
	}
	first := last.behind(q.From - 1)
	l := &consensus.Links{Prev: first.pos}
	for _, e := range last.entriesAfter(first) {
		l.Headers = append(l.Headers, e.Header())
	}
	return l
}

// serveArchived fills a reply with a once committed chain that continues the block from. It prefers
// a chain that the recovery has dropped.
func (a *adversary) serveArchived(reply *consensus.SyncReply, from *block) {
	for _, c := range a.w.archive.proofs {
		b := a.w.oracle.tree.at(c.Pos)
		if b == from || !b.holds(from) {
			continue
		}
		reply.Entries, reply.Proof = b.entriesAfter(from), c
		if !a.w.oracle.onChain(c.Pos) || a.rng.IntN(16) == 0 {
			return
		}
	}
}

// offerArchived offers a state that was certified, whether the recovery kept it or not, with the
// true ends of the epochs. epoch is the requester's. It returns nil if the drawn checkpoint is
// before that epoch, or in an epoch that is not inherited.
func (a *adversary) offerArchived(epoch uint32) *consensus.SnapshotOffer {
	k, ok := pick(a.rng, a.w.archive.checkpoints)
	ends := a.w.genesis.Epochs(nil)
	if !ok || k.Epoch < epoch || int(k.Epoch) >= len(ends) {
		return nil
	}
	o := &consensus.SnapshotOffer{Checkpoint: k, Proof: ends[k.Epoch].Certificate}
	for _, end := range ends[epoch:k.Epoch] {
		o.Epochs = append(o.Epochs, &juno.EpochRecord{
			Payload: end.Entry.Payload, Certificate: end.Certificate,
		})
	}
	return o
}

// offerForged offers a true state at a forged position. It forges a chain from the block from up to
// the index of a real checkpoint, and signs it with the old keys. The chain may begin with a forged
// end of the requester's epoch.
func (a *adversary) offerForged(from *block, t juno.Term) *consensus.SnapshotOffer {
	known, ok := pick(a.rng, a.w.archive.checkpoints)
	// Leave space for a forged end of the epoch, and for entries after it.
	if !ok || known.Index <= from.pos.Index+2 {
		return nil
	}
	o := &consensus.SnapshotOffer{}
	config, last := a.w.oracle.config(t), a.forgeAfter(from, t, a.rng.IntN(2) == 0)
	for t = last.entry.Term; last.pos.Index < known.Index; {
		if last.entry.Type == juno.EntryConfig {
			o.Epochs = []*juno.EpochRecord{
				{Payload: last.entry.Payload, Certificate: a.certifyForged(last, t)},
			}
			t = juno.TermOf(t.Epoch()+1, 0)
		}
		last = a.forgeAfter(last, t, false)
	}
	o.Checkpoint = &juno.CheckpointCertificate{
		Epoch: t.Epoch(), Index: known.Index, Hash: last.pos.Hash, StateRoot: known.StateRoot,
	}
	for _, m := range config.Voters {
		v := juno.CheckpointVote{Node: m.ID}
		p := o.Checkpoint.Checkpoint(&v)
		v.Key, v.Signature = a.stolen(m, t).Sign(juno.KindSnapshot, p.Body())
		o.Checkpoint.Votes = append(o.Checkpoint.Votes, v)
	}
	o.Proof = a.certifyAs(config, last, t)
	// Store the state under the forged position, so that the adversary can serve it; see offered.
	state := *a.w.archive.states[known.Hash]
	state.pos = last.pos
	a.w.archive.states[last.pos.Hash] = &state
	return o
}

// forgeAfter makes a valid entry after a block, although no leader has proposed it. It is a noop.
// If ends is set it is a config entry instead, which keeps the members and is approved by the
// administrators.
func (a *adversary) forgeAfter(b *block, t juno.Term, ends bool) *block {
	e := juno.Entry{
		Index: b.pos.Index + 1, Term: max(t, b.entry.Term), Time: b.entry.Time + 1,
		Type: juno.EntryNoop,
	}
	if ends {
		config := a.w.oracle.config(t)
		change := &juno.ConfigChange{Previous: config.Hash(), Next: *config}
		change.Next.Epoch++
		for i := range uint32(config.AdminThreshold) {
			change.Approve(secretKeyOf(holderAdmin+i, 0).private, a.w.genesis.IDOf(t.Epoch()))
		}
		e.Type, e.Payload = juno.EntryConfig, change.Payload()
	}
	return a.w.oracle.tree.grow(b, &e)
}

// certifyForged makes a commit certificate with the keys of all voters of an inherited epoch.
func (a *adversary) certifyForged(b *block, t juno.Term) *juno.QuorumCertificate {
	return a.certifyAs(a.w.oracle.config(t), b, t)
}

// certifyAs makes a commit certificate for a block with the keys of all voters of c.
func (a *adversary) certifyAs(c *juno.EpochConfig, b *block, t juno.Term) *juno.QuorumCertificate {
	cert := &juno.QuorumCertificate{
		Term: t, Pos: b.pos, Kind: juno.Commit, Detached: true, PrevHash: b.parent.pos.Hash,
		Head: b.entry.Header(),
	}
	for _, m := range c.Voters {
		v := &consensus.Vote{}
		v.Term, v.Node, v.Accepted, v.Prepared = t, m.ID, &b.pos, &b.pos
		consensus.Sign(v, a.stolen(m, t))
		cert.Votes = append(cert.Votes, v.SignedVote)
	}
	return cert
}

// stolen returns the key of a member of an inherited epoch.
func (a *adversary) stolen(m juno.Member, t juno.Term) signer {
	return signer{a.w.book.in(t.Epoch()), a.w.book.byID[m.Public.ID()]}
}
