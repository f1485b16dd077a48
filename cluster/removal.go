package cluster

import (
	"juno"
	"juno/cluster/unfit"
)

// removal tracks whether the node has been removed from the cluster. It belongs to the loop.
type removal struct {
	// named says that the newest membership that lists this node's id gave it a key that the node
	// has. Until then the node cannot have been removed: a joining node also passes through
	// memberships that lack it, or in which an earlier node has its id.
	named bool
	// removed says that the node was named, and that the newest known membership lacks it.
	removed bool
}

// noteMembers updates the removal state. It must be called with each membership of the log, oldest
// first, after n.config is set.
func (n *Node) noteMembers(config *juno.EpochConfig) {
	if m, _, ok := config.Member(n.cfg.ID); ok {
		_, n.named = n.keys.secret(m.Public)
	}
	_, _, member := n.newestConfig().Member(n.cfg.ID)
	n.removed = n.named && !member
}

// endRemoved ends the uncommitted proposals of a removed node, because no further entry will reach
// it.
func (n *Node) endRemoved() {
	for _, p := range n.dropUnfinished() {
		if p.shared {
			p.ticket.finish(nil, unfit.ErrRemovedOutcomeUnknown)
		} else {
			p.ticket.finish(nil, unfit.ErrRemoved)
		}
	}
}
