package consensus_test

import (
	"maps"
	"slices"

	"github.com/cockroachdb/datadriven"

	"juno"
	"juno/cluster/loss"
)

// rot is what a disk cannot read. It outlasts crashes. The disk proves an entry by the one that it
// hides; package wal has to do with chain hashes, and the simulator tests that.
type rot struct {
	entries  map[juno.Index]bool
	proofs   *loss.Gap
	tailLost bool
	node     *node
}

func (d *disk) Gaps() (all []loss.Gap) {
	for _, i := range slices.Sorted(maps.Keys(d.rot.entries)) {
		if n := len(all); n == 0 || all[n-1].Last+1 != i {
			all = append(all, loss.Gap{First: i})
		}
		g := &all[len(all)-1]
		g.Last, g.Proof = i, juno.Pos{Index: i, Hash: d.hashes[i-d.start.Index-1]}
	}
	if d.rot.proofs != nil {
		all = append(all, *d.rot.proofs)
	}
	return all
}

func (d *disk) RequestOffer(p loss.Patch) {
	n := d.rot.node
	for _, e := range p.Entries {
		switch {
		case !d.rot.entries[e.Index]:
		case e.Header() == d.entries[e.Index-d.start.Index-1].Header():
			delete(d.rot.entries, e.Index)
			n.world.log("node %d: entry %d repaired by %s", n.id, e.Index, p.From)
		case p.Committed:
			n.world.log("node %d: %s sent a wrong entry %d", n.id, p.From, e.Index)
		}
	}
	for _, r := range p.Records {
		if d.rot.proofs == nil && int(p.From) == n.id {
			continue // a log takes only what it lacks
		}
		c, err := juno.ParseProof(r.Bytes)
		if err == nil {
			err = c.Check(n.world.genesis, nil)
		}
		if err != nil {
			n.world.fault("node %d stores a forged certificate: %v", n.id, err)
		}
		n.world.log("node %d: certificate of %d from %s", n.id, r.Index, p.From)
	}
}

func (d *disk) RequestRepair([]juno.Record) { d.rot.proofs = nil }

// unread returns the first damaged entry above an index, 0 if there is none.
func (d *disk) unread(above juno.Index) juno.Index {
	for i := above + 1; i <= d.tip().Index; i++ {
		if d.rot.entries[i] {
			return i
		}
	}
	return 0
}

// damage 1 2 at=3 [to=5] [proofs]: the nodes cannot read these entries any more, or the commit
// certificates about them.
func (s *script) damage(d *datadriven.TestData) error {
	first := number(d, "at", 1)
	last := number(d, "to", first)
	for _, id := range ids(d) {
		n := s.world.node(id)
		r := &n.disk.rot
		r.node = n
		if r.entries == nil {
			r.entries = make(map[juno.Index]bool)
		}
		if d.HasArg("proofs") {
			r.proofs = &loss.Gap{
				Kind: juno.RecordProof, First: juno.Index(first), Last: juno.Index(last),
			}
			continue
		}
		for i := first; i <= last; i++ {
			r.entries[juno.Index(i)] = true
		}
	}
	return nil
}

// lose-tail 3: the node starts on what its backup holds, and knows that it has lost more.
func (s *script) loseTail(d *datadriven.TestData) error {
	for _, id := range ids(d) {
		s.world.node(id).disk.rot.tailLost = true
	}
	return s.putBack(d)
}

// whole [1 2]: it is a fault if the log of a node that runs, of those named or of all, is damaged.
func (s *script) whole(d *datadriven.TestData) error {
	only := ids(d)
	for _, n := range s.world.nodes {
		if n.byz || n.down || (len(only) > 0 && !slices.Contains(only, n.id)) {
			continue
		}
		if gaps := n.disk.Gaps(); len(gaps) > 0 {
			s.world.fault("node %d is still damaged at %d", n.id, gaps[0].First)
		}
	}
	return nil
}
