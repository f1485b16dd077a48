package diagnosis

import (
	"strings"

	"juno"
	"juno/cluster/statecheck"
)

// checkStates compares the nodes that report a state at the same entry.
func (s *Cluster) checkStates() {
	var indexes []juno.Index
	nodes := make(map[juno.Index][]*Node)
	for _, n := range s.answering() {
		at := n.Report.StateAt
		if n.Report.State == (juno.Hash{}) { // it is being rebuilt, or hidden from this reader
			continue
		}
		if nodes[at] == nil {
			indexes = append(indexes, at)
		}
		nodes[at] = append(nodes[at], n)
	}
	for _, at := range indexes {
		s.checkStatesAt(at, nodes[at])
	}
}

// checkStatesAt compares the states of nodes at one entry. If exactly one state has enough voters
// to overrule a node, it reports the nodes with another state as wrong. Otherwise it can only
// report that the states differ.
func (s *Cluster) checkStatesAt(at juno.Index, nodes []*Node) {
	var agreed []juno.Hash
	voters := make(map[juno.Hash][]string)
	for _, n := range nodes {
		if !n.Voter {
			continue
		}
		state := n.Report.State
		voters[state] = append(voters[state], n.Node.ID.String())
		if len(voters[state]) == statecheck.Needed(s.Config) {
			agreed = append(agreed, state)
		}
	}
	for _, n := range nodes {
		switch state := n.Report.State; {
		case len(agreed) == 1 && state != agreed[0]:
			s.add(ExitContradiction, n, "STATES DIFFER: this node is wrong at entry %d, where %s "+
				"agree: use those nodes; see Quarantine in docs/operate/RECOVERY.md", at,
				strings.Join(voters[agreed[0]], ", "))
		case len(agreed) != 1 && state != nodes[0].Report.State:
			s.add(ExitContradiction, nil, "STATES DIFFER: %s and %s at entry %d: stop all nodes, "+
				"and copy their directories", nodes[0].Node.ID, n.Node.ID, at)
		}
	}
}
