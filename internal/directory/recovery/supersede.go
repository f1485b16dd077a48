package recovery

import "juno"

// Ends returns the recovery in the genesis successor that has ended the given ledger. It
// returns nil if that ledger is not among the direct or indirect predecessors of successor.
func Ends(successor *juno.Genesis, ledger juno.ClusterID) *juno.Recovery {
	for g := successor; g.Predecessor() != nil; g = g.Predecessor() {
		if r := &g.Recoveries[len(g.Recoveries)-1]; r.Change.Predecessor == ledger {
			return r
		}
	}
	return nil
}

// Supersedes returns the recovery by which the ledger g has replaced the ledger old, or nil if it
// has not. Either g is a successor of old, or g was made later than old by rewinding one of old's
// predecessors to a point in time.
func Supersedes(g, old *juno.Genesis) *juno.Recovery {
	if r := Ends(g, old.ID()); r != nil || len(old.Recoveries) == 0 {
		return r
	}
	last := &old.Recoveries[len(old.Recoveries)-1]
	for ancestor := old.Predecessor(); ancestor != nil; ancestor = ancestor.Predecessor() {
		if r := Ends(g, ancestor.ID()); r != nil && r.Change.Rewound && r.Time > last.Time {
			return r
		}
	}
	return nil
}
