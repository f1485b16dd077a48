package consensus

import (
	"fmt"

	"juno"
)

// A halt with the number juno.FinalNonce says that the ledger has a successor (D1). Nothing can
// follow it, so the node need not help to commit a resume: it stops altogether, and does nothing
// but pass the halt on, lest the remaining nodes form a second history.

// ErrSuperseded refuses everything on a node that is halted permanently.
var ErrSuperseded = fmt.Errorf("%w permanently: another ledger continues it", juno.ErrHalted)

// superseded reports whether the ledger is halted permanently. In an inherited epoch that halt is
// the predecessor's.
func (c *Core) superseded() bool {
	return c.hard.Halted && c.hard.ModeNonce == juno.FinalNonce && c.epoch.end == nil
}

// supersede obeys a permanent halt, and keeps it for the peers.
func (c *Core) supersede(m *juno.ModeChange) {
	c.setMode(true, m.Nonce)
	c.hard.FinalHalt = string(m.Payload())
	c.alarm("D1: the ledger is halted permanently: %s", m.Reason)
	c.retire()
	c.spreadHalt(c.epoch.peers)
}

// retire ends the node's part in the term.
func (c *Core) retire() {
	c.epoch.me, c.recall, c.leading, c.term.buffered = -1, recall{}, leading{}, nil
	c.become(Observer)
}

// spreadHalt sends the permanent halt. A node that was halted by a state, or under an earlier
// program, does not have it.
func (c *Core) spreadHalt(to []juno.NodeID) {
	if m, err := juno.ParseModeChange([]byte(c.hard.FinalHalt)); err == nil && len(to) > 0 {
		c.sendAfter(to, &Halt{Change: m}, false)
	}
}

// stepSuperseded answers the messages of members with the halt.
func (c *Core) stepSuperseded(in Message) error {
	if h, ok := in.(*Halt); ok && h.Change.Nonce == juno.FinalNonce {
		return fmt.Errorf("halt %d: %w", h.Change.Nonce, ErrObeyed)
	}
	if from := in.Sender(); c.peer(from) >= 0 &&
		c.sync.epochHinted.due(from, c.ticks, c.limits.HeartbeatTicks) {
		c.spreadHalt([]juno.NodeID{from})
	}
	return ErrSuperseded
}
