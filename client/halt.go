package client

import "time"

// A halt does not make a command invalid: a copy that a node admits after the resume is executed.
// So a quorum's refusal is reported only once the other copies are answered too, or after hedgeMax,
// because a node may never answer. No further copy is sent meanwhile.

// haltRefusal is a quorum's refusal of a unit that is not reported yet.
type haltRefusal struct {
	err error
	due time.Time
}

// countCopies notes that units are sent to some nodes. The caller holds mu.
func countCopies(units []*unit, now time.Time, to ...*link) {
	for _, l := range to {
		if l.unreachable(now) {
			continue
		}
		for _, u := range units {
			u.unanswered++
		}
	}
}

// refuseHalted reports the refusals that need not wait any longer. The caller holds mu.
func (c *Client) refuseHalted(now time.Time) {
	refused := false
	for _, u := range c.units {
		if h := u.halted; h != nil && u.left > 0 && (u.unanswered <= 0 || !now.Before(h.due)) {
			c.refuse(u, h.err)
			refused = true
		}
	}
	if refused {
		c.trim()
		c.announce()
	}
}
