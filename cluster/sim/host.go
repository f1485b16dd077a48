package sim

import (
	"juno"
	"juno/cluster/consensus"
)

// This file does for a core what package cluster does, but without goroutines. It writes, syncs,
// sends and executes in the order that consensus.Ready demands.

// advance carries out the Readies of the core after an input. It does nothing while n.advancing is
// set, which means that a caller further up will take the Readies.
func (n *node) advance() {
	if n.advancing {
		return
	}
	n.advancing = true
	life := n.life
	for n.up && n.life == life {
		rd, ok := n.core.Ready()
		if !ok {
			break
		}
		n.handle(&rd)
	}
	if n.life != life {
		return // it crashed in the middle, and perhaps runs again
	}
	n.advancing = false
	n.observeStatus()
	if n.up && n.life == life {
		n.startSync()
	}
}

// handle carries out the part of a Ready that needs no sync, and keeps the Ready in n.pending for
// the rest.
func (n *node) handle(rd *consensus.Ready) {
	n.w.rate(n, rd)
	if rd.Truncate != nil && *rd.Truncate < n.executed && !n.party.byzantine {
		n.w.oracle.fail("I2", "%s truncates to %d and has executed %d", n.id, *rd.Truncate,
			n.executed)
	}
	if len(rd.Append) > 0 {
		n.w.oracle.tree.growAll(n.before(rd), rd.Append)
	}
	if writes(rd) {
		n.disk.write(rd)
		n.written++
	}
	for _, config := range rd.Epochs {
		n.enter(config)
	}
	n.pending = append(n.pending, *rd)
	n.send(rd.Now, life(n.life))
	if !n.up {
		return
	}
	for i := range rd.Committed {
		n.commit(&rd.Committed[i])
	}
	n.handleRest(rd)
	n.release()
}

// life is a value of node.life. A function that is given one stops if the node has crashed since.
type life int

// before returns the position that the entries of a Ready follow.
func (n *node) before(rd *consensus.Ready) juno.Pos {
	switch {
	case rd.Truncate != nil:
		return juno.Pos{Index: *rd.Truncate, Hash: rd.TruncateHash}
	case rd.Reset != nil:
		return *rd.Reset
	}
	return n.disk.tip()
}

// enter switches to a membership that came into force.
func (n *node) enter(config *juno.EpochConfig) {
	n.config = config
	n.verifier.add(config)
	n.regainVote()
	if n.party.byzantine {
		return
	}
	// The oracle must first learn of the commit that has ended the previous epoch.
	st := n.core.Status()
	n.w.oracle.committed(n.id, n.w.oracle.must(n.id, st.Committed, "committed"))
	n.w.oracle.entered(n.id, config, st.Committed)
}

// handleRest carries out the parts of a Ready that are neither writes, new epochs, messages nor
// commits.
func (n *node) handleRest(rd *consensus.Ready) {
	if rd.Forward != 0 {
		n.forward(rd.Forward)
	}
	if rd.Certified != nil {
		n.compact(rd.Certified)
	}
	if rd.Snapshot != nil {
		n.fetch(rd.Snapshot)
	}
	if n.party.byzantine {
		return
	}
	for _, e := range rd.Evidence {
		n.w.oracle.accused(n, e)
	}
	for _, a := range rd.Alarms {
		n.w.oracle.alarmed(n.id, a)
	}
}

// startSync begins to make the written groups durable, if a pending Ready asks for a sync and none
// is running. A group is the data of one write. The node relies on the sync only for the groups
// that exist now.
func (n *node) startSync() {
	wanted := false
	for i := range n.pending {
		wanted = wanted || n.pending[i].Sync
	}
	if n.syncing || !wanted {
		return
	}
	n.syncing = true
	upTo, groups := n.pending[len(n.pending)-1].Seq, n.written
	n.later(between(n.w.rng, n.w.plan.Disk.SyncMin, n.w.plan.Disk.SyncMax), func() {
		n.syncing = false
		n.disk.sync(groups)
		n.written -= groups
		n.persisted(upTo)
		n.advance()
	})
}

// persisted tells the core that its Readies up to one are on disk, and sends the messages that
// waited for that.
func (n *node) persisted(upTo uint64) {
	covered := 0
	for covered < len(n.pending) && n.pending[covered].Seq <= upTo {
		covered++
	}
	done := n.pending[:covered:covered]
	n.pending = n.pending[covered:]
	n.w.note(n, "synced", "up to %d", upTo)
	n.core.Persisted(upTo)
	at := life(n.life)
	for i := range done {
		n.check(n.durable.Synced(&done[i])) // one by one, so that each Ready is checked by itself
		if n.send(done[i].After, at); !n.up || life(n.life) != at {
			return
		}
	}
	n.release()
}

// release sends the After messages of the Readies that need no sync and follow no Ready that does.
// A Ready that has written something stays pending until the next sync, when n.durable must learn
// of it.
func (n *node) release() {
	at := life(n.life)
	for i := 0; i < len(n.pending) && !n.pending[i].Sync; i++ {
		after := n.pending[i].After
		n.pending[i].After = nil
		if n.send(after, at); !n.up || life(n.life) != at {
			return
		}
	}
	kept := n.pending[:0]
	for _, rd := range n.pending {
		if rd.Sync || len(rd.After) > 0 || writes(&rd) {
			kept = append(kept, rd)
		}
	}
	n.pending = kept
}

// writes reports whether a Ready puts anything on disk.
func writes(rd *consensus.Ready) bool {
	return rd.Truncate != nil || rd.Reset != nil || len(rd.Append) > 0 || len(rd.Records) > 0
}

// send signs and sends messages, and passes the core's own back to it. It stops if the node's life
// is no longer at.
func (n *node) send(all []consensus.Out, at life) {
	for i := range all {
		if !n.up || life(n.life) != at {
			return // the adversary has struck
		}
		out := &all[i]
		checked := consensus.Sign(out.Message, n.signer())
		if !n.party.byzantine {
			n.w.signed(n, out.Message, out.To)
		}
		if out.Self {
			n.w.refused(n, out.Message, n.core.Step(checked))
		}
		n.w.broadcast(n, out)
	}
}

// commit executes committed entries.
func (n *node) commit(c *consensus.Committed) {
	if tip := n.disk.tip(); c.Pos.Index > tip.Index {
		n.w.oracle.fail("I6", "%s is handed %s for execution, its log ends at %s", n.id, c.Pos, tip)
	}
	if !n.party.byzantine {
		o := n.w.oracle
		o.committed(n.id, o.must(n.id, c.Pos, "committed"))
		o.proven(n.id, c)
		n.w.archive.addProof(c.Certificate)
	}
	n.execute(c.Entries, true)
	n.prefix.Committed(c.Pos.Index)
	n.pool.done(c.Entries)
}

// execute applies the entries that are not executed yet, and takes their checkpoints. If fresh is
// set it also answers the clients. A start, which replays the log, does not set it.
func (n *node) execute(entries []juno.Entry, fresh bool) {
	for i := range entries {
		e := &entries[i]
		if e.Index <= n.executed {
			continue
		}
		n.sampleBefore(e)
		n.app.decide(entries[i:])
		result := n.app.apply(e)
		n.executed = e.Index
		switch {
		// A node that the plan has corrupted computes wrong results from the index n.corrupt on.
		case n.corrupt > 0 && e.Index >= n.corrupt:
			result.Value += "wrong"
		case !n.party.byzantine:
			n.w.oracle.executed(n.id, e.Index, n.app.progress().Trace, result.Hash())
			n.w.oracle.wholeOrNothing(n)
		}
		if fresh {
			n.w.answer(n, e, result)
			if n.seen.Role == consensus.Observer {
				n.w.count(Observed)
			}
		}
		if uint64(e.Index)%n.config.CheckpointEvery == 0 {
			n.checkpoint(e.Index)
		}
	}
}

// checkpoint keeps the state and reports its hash to the core. No node takes a checkpoint inside a
// client batch.
func (n *node) checkpoint(at juno.Index) {
	if n.app.progress().BatchLeft > 0 {
		return
	}
	hash, ok := n.disk.HashAt(at)
	if !ok {
		return
	}
	s := n.app.snapshot(juno.Pos{Index: at, Hash: hash})
	if n.snapshotAt(at) == nil {
		n.snapshots = append(n.snapshots, s)
	}
	if n.corrupt > 0 && at >= n.corrupt {
		s.root[0] ^= 1
		// Note the first wrong checkpoint after the healing, at which oracle.damaged expects a
		// quarantine. Skip one that a quorum has already signed, because this node may have missed
		// those signatures.
		if _, late := n.w.oracle.roots[at]; n.w.healed && n.wrongAt == 0 && !late {
			n.wrongAt, n.wrongSince = at, n.w.now
		}
	}
	n.core.Executed(at, s.root)
}

// compact handles a newly certified checkpoint. It drops the log up to the previous certified
// checkpoint, if the node has a snapshot from which it can start there (Y4).
func (n *node) compact(k *juno.CheckpointCertificate) {
	if !n.party.byzantine {
		n.w.oracle.certified(k)
		n.w.archive.addCheckpoint(k, n.snapshotAt(k.Index))
	}
	before := n.certified
	n.certified = k.Index
	n.w.count(Certified)
	if before == 0 || before >= n.executed || n.snapshotAt(before) == nil ||
		before < n.disk.First() {
		return
	}
	n.w.note(n, "drop", "below %d", before+1)
	n.w.count(Dropped)
	n.disk.drop(before + 1)
	n.written++
	kept := n.snapshots[:0]
	for _, s := range n.snapshots {
		if s.pos.Index >= n.disk.begins() {
			kept = append(kept, s)
		}
	}
	n.snapshots = kept
}

// forward hands old requests to the leader.
func (n *node) forward(leader juno.NodeID) {
	for _, r := range n.pool.older(n.w.plan.Limits.ForwardTicks) {
		n.w.request(n.id, leader, r)
	}
}

// admit adds a request to the pool. If the request is in the log already, admit only repeats its
// result. A node whose start waits for a repair takes no requests.
func (n *node) admit(r *request) {
	if n.repairing || n.w.replay(n, r) {
		return
	}
	if t := r.entries[0].Type; n.seen.Inherited && t != juno.EntryMode && t != juno.EntryConfig {
		return // it may be in the log yet to come, under another signature; the client retries
	}
	if n.pool.add(r) {
		n.core.Propose(n.clock())
		n.advance()
	}
}
