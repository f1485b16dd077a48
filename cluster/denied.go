package cluster

import (
	"errors"

	"juno"
)

// noteRefusedNumber tells Config.Denied of a proposal that has ended because of its request number.
// The pool, the validator and the applier all refuse numbers; admission reports the rest.
func (n *Node) noteRefusedNumber(p *Proposal) {
	err := p.ticket.err
	if n.cfg.Denied != nil && (errors.Is(err, juno.ErrReused) || errors.Is(err, juno.ErrTooOld)) {
		key, _ := n.Key(p.key)
		n.cfg.Denied(key.Subject, p.envelope.Body, err)
	}
}
