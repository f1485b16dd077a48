package consensus

import (
	"fmt"

	"juno"
)

// A halt with the number juno.FinalNonce is permanent, and says that the ledger has a successor
// (D1). After an ordinary halt a node keeps voting, so that a resume can be committed. No resume
// can follow this one. So the node stops voting and committing, and passes the halt on, which keeps
// the remaining nodes from forming a second history.

// ErrSuperseded refuses the messages, except repair messages and copies of the permanent halt, on a
// node that is halted permanently.
var ErrSuperseded = fmt.Errorf("%w permanently: another ledger continues it", juno.ErrHalted)

// superseded reports whether the ledger is halted permanently. In an inherited epoch it returns
// false, because a permanent halt there stopped only the predecessor.
func (c *Core) superseded() bool {
	return c.hard.Halted && c.hard.ModeNonce == juno.FinalNonce && c.epoch.end == nil
}

// supersede obeys a permanent halt, stores it so that it can be sent to peers later, and sends it
// to all of them.
func (c *Core) supersede(m *juno.ModeChange) {
	c.setMode(true, m.Nonce)
	c.hard.FinalHalt = string(m.Payload())
	c.alarm("D1: the ledger is halted permanently: %s", m.Reason)
	c.retire()
	c.spreadHalt(c.epoch.peers)
}

// retire makes the node an observer, and drops its work in the current term.
func (c *Core) retire() {
	c.epoch.me, c.recall, c.leading, c.term.buffered = -1, recall{}, leading{}, nil
	c.become(Observer)
}

// spreadHalt sends the permanent halt to peers, if the node has the signed order. It lacks the
// order if it learned of the halt from a snapshot, or under an earlier release.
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
	// The throttle allows one answer to each peer in a heartbeat interval.
	if from := in.Sender(); c.peer(from) >= 0 &&
		c.sync.epochHinted.due(from, c.ticks, c.limits.HeartbeatTicks) {
		c.spreadHalt([]juno.NodeID{from})
	}
	return ErrSuperseded
}
