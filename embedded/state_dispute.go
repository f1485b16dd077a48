package embedded

import (
	"context"
	"fmt"

	"juno"
)

// If only two voters run, neither can overrule the other. But each can rebuild its state from its
// log, which corrects a state that a flipped bit has made wrong.

// disputeComparisons is for how many comparisons a third voter may decide before a node rebuilds.
const disputeComparisons = 5

// settleDispute rebuilds the state, once, if another voter has contradicted it for some time and no
// voter has confirmed it.
func (l *Ledger) settleDispute(ctx context.Context, members *juno.EpochConfig) {
	c := &l.check
	c.mu.Lock()
	dispute := c.samples.Dispute(l.id, members)
	c.mu.Unlock()
	// Another engine has stored the hash, so a rebuild would not help.
	if dispute == nil || c.refusal() != nil || !l.log.ownEngine {
		return
	}
	c.disputed++
	if c.disputed != disputeComparisons {
		return
	}
	cause := dispute.Err()
	l.warn(fmt.Sprintf("%v; no third voter decides, so the state is rebuilt from the log", cause))
	l.storeOutcomes(l.newQuarantineFolder())
	if l.rejectState(ctx, dispute.Own.Pos.Index, cause) == dispute.Own.State {
		l.warn(fmt.Sprintf("the rebuild has given the same state: check %s", dispute.Voters[0]))
	}
}
