package cluster

import (
	"juno"
	"juno/internal/health"
)

// removal is what the loop knows of the end of the node's membership.
type removal struct {
	// named says that a membership has named a key of this node. A node that joins also passes
	// through memberships that lack it, or that give its number to an earlier node.
	named   bool
	removed bool
}

// noteMembers is told of each membership of the log, oldest first, once n.config is set.
func (n *Node) noteMembers(config *juno.EpochConfig) {
	if m, _, ok := config.Member(n.cfg.ID); ok {
		_, n.named = n.keys.secret(m.Public)
	}
	_, _, member := n.newestConfig().Member(n.cfg.ID)
	n.removed = n.named && !member
}

// endRemoved ends the proposals that are not final, because no further entry will reach the node.
func (n *Node) endRemoved() {
	for _, p := range n.dropUnfinished() {
		if p.shared {
			p.ticket.finish(nil, health.ErrRemovedInDoubt)
		} else {
			p.ticket.finish(nil, health.ErrRemoved)
		}
	}
}
