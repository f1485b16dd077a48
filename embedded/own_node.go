package embedded

import (
	"fmt"
	"math/rand/v2"

	"juno"
	"juno/cluster"
	"juno/db/state"
	"juno/internal/serve/ownnode"
)

func init() {
	ownnode.Of = func(ledger any) ownnode.Submitter { return ledger.(*Ledger).node }
	ownnode.Follow = func(ledger any, to juno.Pos) error { return ledger.(*Ledger).followNode(to) }
	ownnode.Prefix = func(ledger any) (*state.Prefix, error) {
		return state.LoadPrefix(ledger.(*Ledger).db().State())
	}
	ownnode.CheckWritable = func(ledger any) error {
		if l := ledger.(*Ledger); l.readOnly {
			return l.notWritable()
		}
		return nil
	}
	ownnode.Client = func(ledger any, name string, key juno.PrivateKey, to ownnode.Submitter) any {
		l := ledger.(*Ledger)
		return &Client{
			ledger: l, name: name, key: key, reserved: l.dir.Reservations(name),
			session: rand.Uint64(), elsewhere: to,
		}
	}
}

// node returns what takes the client's commands.
func (c *Client) node() ownnode.Submitter {
	if c.elsewhere != nil {
		return c.elsewhere
	}
	return guardedNode{c.ledger}
}

// guardedNode is the ledger's node, behind the checks of SubmitProposal.
type guardedNode struct{ ledger *Ledger }

// Submit implements ownnode.Submitter.
func (n guardedNode) Submit(p *cluster.Proposal) (*cluster.Ticket, error) {
	return n.ledger.SubmitProposal(p)
}

// Highest implements ownnode.Submitter.
func (n guardedNode) Highest(client string) (juno.RequestID, error) {
	return n.ledger.node.Highest(client)
}

// followNode is ownnode.Follow.
func (l *Ledger) followNode(executed juno.Pos) error {
	head, log := l.Head().Pos, l.log.wal()
	if executed.Index <= head.Index {
		return nil
	}
	if _, err := log.Refresh(head); err != nil {
		return err
	}
	held, err := log.Pos(executed.Index)
	if err != nil || held != executed || l.log.Start().Index > head.Index {
		return fmt.Errorf("the log of %s does not lead from %s to %s, where its node is: open "+
			"the ledger again", l.dir.Path, head, executed)
	}
	to := max(executed.Index, l.final())
	if err := l.executeUpTo(to, &Options{}); err != nil {
		return err
	}
	return l.readMembers()
}
