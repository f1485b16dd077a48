package cometbft

import (
	"context"
	"slices"

	"juno"
	"juno/cluster/unfit"
	"juno/internal/node"
)

// After a disaster, juno recover continues a ledger from the directories of its nodes, and takes
// the log only up to the last certificate in them. So a client gets an outcome only when this node
// and a quorum of voters have stored a certificate that covers it. Any set of directories that
// overlaps every quorum then has the outcome too.

// reply is an outcome that waits until its certificate is stored by a quorum.
type reply struct {
	index juno.Index
	// send gets nil, or juno.ErrUnknown if the wait is given up. It must return at once.
	send func(error)
}

// repliesEntriesMax is how many entries may follow the entry of a waiting reply. It bounds the
// memory of a node that gets blocks and no certificates.
const repliesEntriesMax = 1 << 18

// whenStored calls send once an entry may be acknowledged, or the wait for that is given up.
func (n *notary) whenStored(index juno.Index, send func(error)) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.replies = append(n.replies, reply{index, send})
	// The entries of the block that is being executed are beyond self.executed, and have no
	// certificate yet. A later heartbeat releases their replies.
	if index <= n.self.executed || n.closed || n.removed {
		n.release()
	}
}

// release sends the replies that need wait no longer, in their order. The caller holds mu.
func (n *notary) release() {
	stored := n.stored()
	n.replies = slices.DeleteFunc(n.replies, func(r reply) bool {
		switch {
		case r.index <= stored:
			r.send(nil)
		case n.removed:
			r.send(unfit.ErrRemovedOutcomeUnknown)
		case n.closed || r.index+repliesEntriesMax < n.self.executed:
			r.send(juno.ErrUnknown)
		default:
			return false
		}
		return true
	})
}

// stored returns the newest entry that may be acknowledged: this node and a quorum of voters have
// stored a certificate that covers it.
func (n *notary) stored() juno.Index {
	own, claims := n.proven(), make([]juno.Index, len(n.config.Voters))
	for i, v := range n.config.Voters {
		claims[i] = own
		if v.ID != n.options.ID {
			claims[i] = n.progress.of(v.ID).certified
		}
	}
	return min(own, reachedBy(n.config.Quorum(), claims))
}

var _ node.CertifyingNode = (*Node)(nil)

// AwaitCertified implements node.CertifyingNode.
func (n *Node) AwaitCertified(ctx context.Context, index juno.Index) error {
	stored := make(chan error, 1)
	n.notary.whenStored(index, func(err error) { stored <- err })
	select {
	case err := <-stored:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}
