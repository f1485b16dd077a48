package diagnosis

import (
	"fmt"
	"slices"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/node/health"
)

// QuorumCost returns a warning if too few voters of the next membership run, or "". It assumes that
// a voter with a new address or key does not run yet. So it must not be used for the rotation of a
// running node's key.
func QuorumCost(before, next *juno.EpochConfig, nodes []client.NodeStatus) string {
	var missing []juno.NodeID
	for _, m := range next.Voters {
		old, _, _ := before.Member(m.ID)
		if old.Address != m.Address || old.Public != m.Public || !canVote(m.ID, nodes) {
			missing = append(missing, m.ID)
		}
	}
	running, needed := len(next.Voters)-len(missing), health.Quorum(next, OnCometBFT(nodes))
	if running >= needed {
		return ""
	}
	return fmt.Sprintf("after this change %d of %d voters run, and %d are needed: all writes "+
		"stop, and the change cannot be undone, until you start %d of these with the address and "+
		"key of the new membership: %s", running, len(next.Voters), needed, needed-running,
		juno.NodeNames(missing))
}

// OnCometBFT reports whether the nodes run juno-comet.
func OnCometBFT(nodes []client.NodeStatus) bool {
	return slices.ContainsFunc(nodes, func(n client.NodeStatus) bool {
		return n.Report.Engine != "" && n.Report.Engine != datadir.OwnEngine
	})
}

// canVote reports whether a member runs and would vote in the next membership. An observer
// counts if it answers. A member that this machine does not reach counts if most of the
// answering nodes hear it.
func canVote(id juno.NodeID, nodes []client.NodeStatus) bool {
	// lead is the number of answering nodes that hear the member, less the number that do not.
	lead := 0
	for i := range nodes {
		n := &nodes[i]
		hears := slices.ContainsFunc(n.Report.Peers, func(p juno.PeerReport) bool {
			return p.Node == id && p.Connected && heardLately(&p)
		})
		switch {
		case n.Err != nil:
		case n.Node.ID == id:
			return !n.Voter || health.Votes(&n.Report)
		case hears:
			lead++
		default:
			lead--
		}
	}
	return lead > 0
}
