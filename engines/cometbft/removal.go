package cometbft

import (
	"juno"
	"juno/cluster/unfit"
)

// noteMembers reports whether a membership has removed this node. If so, it ends the replies that
// wait: the others no longer tell it what they have stored.
func (n *notary) noteMembers(config *juno.EpochConfig) (removed bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	_, _, member := newestOf(n.options, config).Member(n.options.ID)
	if n.removed = !member && n.wasMember(); n.removed {
		n.release()
	}
	return n.removed
}

// leaving returns the removed voters of the epoch whose end is not proven yet. They stay connected,
// because its certificate may need their votes, and no later certificate can be made without it.
func (n *notary) leaving() (voters []juno.Member) {
	// Nobody is kept if all ends are proven, or if a membership newer than the log's is known.
	if !n.missesEnd() || newestOf(n.options, n.config) != n.config {
		return nil
	}
	for _, m := range n.members.Newest().Config().Voters {
		if _, _, stays := n.config.Member(m.ID); !stays {
			voters = append(voters, m)
		}
	}
	return voters
}

// wasMember reports whether this node has been a member. It finds the last proven membership that
// has this node's id, and checks that the node has the key which it names. That distinguishes a
// removed node from one that is joining: while it catches up, a joining node passes through
// memberships that lack its id, or in which an earlier node had it.
func (n *notary) wasMember() bool {
	for epoch := int64(n.members.Newest().Config().Epoch); epoch >= 0; epoch-- {
		if m, _, ok := n.members.Of(uint32(epoch)).Config().Member(n.options.ID); ok {
			_, has := n.keys.secret(m.Public)
			return has
		}
	}
	return false
}

// removed reports whether the node knows that it is no member any more.
func (n *Node) removed() bool { return n.status.Load().Stalled == unfit.Removed }

// endRemoved ends the proposals that are in no block yet. The caller holds mu.
func (n *Node) endRemoved() {
	for k := range n.waiting {
		n.waiting.end(k, unfit.ErrRemovedOutcomeUnknown)
	}
}
