package sim

import (
	"maps"

	"juno"
	"juno/cluster/consensus"
)

// fetch gets the state of a checkpoint from a node that has it, and installs it after a random
// delay (Y5).
func (n *node) fetch(r *consensus.SnapshotRequest) {
	n.wanted = r
	n.w.note(n, "fetch", "state at %d from %d", r.Checkpoint.Index, r.From)
	n.later(between(n.w.rng, millisecond, 100*millisecond), func() {
		// Take the waiting Readies first, because one of them may ask for a newer state.
		n.advance()
		if n.wanted == r {
			n.wanted = nil
			n.install(r)
			n.advance()
		}
	})
}

// install fetches and installs a state. It gives up if no node sends the right one, if the node has
// committed that far meanwhile, or if the ledger is halted permanently.
func (n *node) install(r *consensus.SnapshotRequest) {
	s := n.w.offered(n, r)
	k := r.Checkpoint
	if s == nil || s.pos != k.Pos() || rootOf(s.view) != k.StateRoot ||
		n.core.Status().Committed.Index >= k.Index || n.core.Status().Superseded {
		n.core.NotInstalled()
		return
	}
	if n.snapshotAt(k.Index) == nil {
		n.snapshots = append(n.snapshots, s)
	}
	maps.Copy(n.results, s.results)
	n.loadPrefix(s.view)
	n.app, n.executed = newApp(s, n.results), k.Index
	n.installed = true
	n.check(n.core.Installed())
	n.w.count(Installed)
	n.w.note(n, "install", "state at %s", k.Pos())
}

// offered returns the state of a checkpoint as another node sends it, or nil. It tries the sender
// of the offer, and then one random party. The adversary may send a wrong state.
func (w *World) offered(to *node, r *consensus.SnapshotRequest) *snapshot {
	ids := []juno.NodeID{r.From, juno.NodeID(1 + w.rng.IntN(len(w.parties)))}
	for _, id := range ids {
		if id == to.id || w.links.cut[id][to.id] > w.now {
			continue
		}
		p := w.parties[id-1]
		// The adversary of a successor also has the predecessor's states.
		if p.byzantine && w.before != nil && w.archive.states[r.Checkpoint.Hash] != nil {
			return w.adversary.forgeState(w.archive.states[r.Checkpoint.Hash])
		}
		for _, n := range p.hosts {
			s := n.snapshotAt(r.Checkpoint.Index)
			if s == nil || !n.up {
				continue
			}
			if p.byzantine {
				return w.adversary.forgeState(s)
			}
			return s
		}
	}
	return nil
}
