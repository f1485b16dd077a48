package cluster

import (
	"errors"

	"juno"
)

// noteRefusedNumber calls Config.Denied if a proposal has ended because its request number was
// reused or too old. It runs when the ticket ends, because the pool, the validator and the applier
// can each refuse a number. Admission reports bad keys and signatures itself.
func (n *Node) noteRefusedNumber(p *Proposal) {
	err := p.ticket.err
	if n.cfg.Denied != nil && (errors.Is(err, juno.ErrReused) || errors.Is(err, juno.ErrTooOld)) {
		key, _ := n.Key(p.key)
		n.cfg.Denied(key.Subject, p.envelope.Body, err)
	}
}
