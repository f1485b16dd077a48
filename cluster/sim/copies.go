package sim

import (
	"slices"

	"juno"
	"juno/cluster/consensus"
)

// This file simulates copied disks. Either a backup replaces a correct node's disk, or a second
// process with the same key is started on a copy. Both happen after the healing, so that the other
// nodes have received its votes, if it is a voter. A voter must not contradict those votes (I3,
// I5), and avoids that by asking the others first (H3).

// backup is a copy of the data that a node would find after a power failure.
type backup struct {
	disk      disk
	snapshots []*snapshot
}

// copyDisk copies the disk of a running node, as a file system's snapshot does.
func (n *node) copyDisk() *backup {
	durable := &n.disk.(*memDisk).durable
	return &backup{
		disk:      &memDisk{now: durable.clone(), durable: durable.clone()},
		snapshots: slices.Clone(n.snapshots),
	}
}

const (
	// copiesAfter is when the copies are used, counted from healing: by then every voter has
	// repeated its newest vote.
	copiesAfter = 2 * second
	// copiesRetry is the pause between two attempts to use a copy.
	copiesRetry = 20 * millisecond
	// copiesWithin is how long the simulator tries to use a copy before it gives up. A node that
	// has entered a term alone may not vote for a long time, and a cluster of two cannot do without
	// either node.
	copiesWithin = 10 * second
)

// planCopies decides which node is copied, and when. With Faults.Twin a second process starts on
// the copy. With Faults.PutBack the copy later replaces the node's own disk.
func (w *World) planCopies() {
	f := &w.plan.Faults
	if !f.PutBack && !f.Twin {
		return
	}
	n := w.honest[w.rng.IntN(len(w.honest))]
	if f.Twin {
		w.queue.plan(w.plan.Chaos+copiesAfter, func() { w.startTwin(n, n.copyDisk()) })
		return
	}
	at := between(w.rng, 0, w.plan.Chaos+second)
	var b *backup
	w.queue.plan(at, func() { b = n.copyDisk() })
	w.queue.plan(w.plan.Chaos+copiesAfter, func() { w.putBack(n, b) })
}

// hasGoneOn reports whether a node has accepted more entries than a copy of its disk holds and, if
// it votes, has voted for them. Until then the copy knows everything that the node has promised.
func (w *World) hasGoneOn(n *node, b *backup) bool {
	tip := b.disk.tip().Index
	if n.seen.Last.Index <= tip {
		return false
	}
	// said is what the node has signed in its current term.
	said := w.oracle.promises[n.id-1].in[n.seen.Term]
	switch {
	case n.seen.Role == consensus.Observer || n.seen.Role == consensus.Quarantined:
		return true
	case said == nil || said.accepted == nil:
		return false
	}
	// The node may since have been muted (F10), and so have stopped voting for that chain. That
	// promises nothing: the copy still has the accepted chain, and may vote for it again.
	return said.accepted.pos.Index > tip
}

// retryCopy plans another attempt to use a copy, or gives up.
func (w *World) retryCopy(attempt func()) {
	if w.now < w.plan.Chaos+copiesAfter+copiesWithin {
		w.queue.plan(w.now+copiesRetry, attempt)
		return
	}
	w.copied = true
	w.note(nil, "copy", "is not used")
}

// dispensable reports whether the present membership, and every one that may follow it, has a
// quorum of correct voters without a node. A node that finds out about its copy stops voting, and
// the cluster must still make progress.
func (w *World) dispensable(n *node) bool {
	now := w.oracle.configs[len(w.oracle.configs)-1]
	for _, c := range append([]*juno.EpochConfig{now}, w.admin.asked...) {
		correct := 0
		for _, id := range voters(c) {
			if id != n.id && !w.isByzantine(id) {
				correct++
			}
		}
		if correct < c.Quorum() && (c == now || c.Epoch > now.Epoch) {
			return false
		}
	}
	return true
}

// putBack replaces the disk of a node by an older copy. It waits until the node has promised more
// than the copy knows, and the cluster can do without it.
func (w *World) putBack(n *node, b *backup) {
	if !n.up || !w.hasGoneOn(n, b) || !w.dispensable(n) {
		w.retryCopy(func() { w.putBack(n, b) })
		return
	}
	w.count(PutBacks)
	w.note(n, "putback", "a log that ends at %s", b.disk.tip())
	n.crash(false)
	n.disk, n.snapshots, n.copied = b.disk, b.snapshots, true
	n.results = make(map[juno.Index]juno.Result)
	w.copied = true
	w.startLater(n, 50*millisecond)
}

// startTwin starts another process on a copy of a node's disk. It waits like putBack.
func (w *World) startTwin(n *node, b *backup) {
	if !n.up || !w.hasGoneOn(n, b) || !w.dispensable(n) {
		w.retryCopy(func() { w.startTwin(n, b) })
		return
	}
	w.count(Twins)
	twin := w.newNode(n.party, len(n.party.hosts))
	twin.disk, twin.snapshots, twin.copied, n.copied = b.disk, b.snapshots, true, true
	n.party.hosts = append(n.party.hosts, twin)
	w.nodes = append(w.nodes, twin)
	w.copied = true
	w.queue.plan(w.now+50*millisecond, func() { twin.guard(twin.start) })
}
