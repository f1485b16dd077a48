package cluster

import (
	"errors"
	"slices"

	"juno"
	"juno/cluster/consensus"
)

// A halt takes effect as a message, without an entry (H1). Each node keeps the signed order beside
// its log, and proposes it as an entry just before a change after which that entry is invalid.
// The usual one is the resume. A follower proposes the order too, and forwards it to the leader,
// which may lack it. The validator accepts the first copy and refuses the others.

// stepCore passes a message to the core. If the message is a halt that the core obeys, other than
// the permanent one, it also gives the signed order to the log to keep. It verifies the order
// itself first, because the core reports a halt that it already obeys whoever has signed it.
func (n *Node) stepCore(m consensus.Checked) error {
	earlier := n.core.HaltOrder()
	err := n.core.Step(m)
	h, isHalt := m.Message().(*consensus.Halt)
	obeyed := isHalt && (err == nil || errors.Is(err, consensus.ErrObeyed))
	// The core stores the order of the permanent halt in its own hard state.
	if !obeyed || h.Change.Nonce == juno.FinalNonce || !n.isApproved(h.Change) {
		return err
	}
	n.cfg.Log.KeepHalt(h.Change)
	// Only the newest order is kept, so the one that it replaces must go into the log now.
	if earlier != nil && earlier.Nonce < h.Change.Nonce {
		n.proposeHalt(earlier)
		n.core.Propose(n.cfg.Clock())
	}
	return err
}

// keptHalt returns the order that the log has kept, if the present administrators have signed it.
func (n *Node) keptHalt() *juno.ModeChange {
	if order := n.cfg.Log.KeptHalt(); order != nil && order.Halted && n.isApproved(order) {
		return order
	}
	return nil
}

// isApproved checks the signatures of an order. The core compares its nonce.
func (n *Node) isApproved(order *juno.ModeChange) bool {
	return order.Verify(n.config, n.cfg.Cluster, 0) == nil
}

// recordHaltBefore proposes the order of the halt in force, if it would be invalid after a proposal
// of the administrators. That proposal must enter the pool next.
func (n *Node) recordHaltBefore(p *Proposal) {
	order := n.core.HaltOrder()
	if order == nil {
		return
	}
	outranks := p.mode != nil && p.mode.ProtectClients == nil && p.mode.Nonce > order.Nonce
	changesAdmins := p.membership != nil &&
		(!slices.Equal(p.membership.Next.Admins, n.config.Admins) ||
			p.membership.Next.AdminThreshold != n.config.AdminThreshold)
	if outranks || changesAdmins {
		n.proposeHalt(order)
	}
}

// proposeHalt adds an order to the pool. Nobody waits for its outcome.
func (n *Node) proposeHalt(order *juno.ModeChange) {
	p, err := NewProposal(juno.EntryMode, order.Payload())
	if err == nil && n.pool.find(p) == nil {
		n.pool.add(p)
		n.forwardSoon(p, new(n.core.Status()))
	}
}
