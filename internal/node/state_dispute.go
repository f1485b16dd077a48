package node

import (
	"context"
	"fmt"

	"juno"
)

// A dispute is a difference between the state hashes of two voters that no third voter decides, as
// in a ledger of two voters. It arises only if the membership tolerates no faulty voter. Neither of
// the two can overrule the other. But each can rebuild its state from its log, which corrects a
// state that a flipped bit has made wrong.

// disputeComparisons is the number of comparisons for which a dispute must last before a node
// rebuilds its state. Until then a third voter may still decide it.
const disputeComparisons = 5

// settleDispute rebuilds the state, once, if another voter has contradicted it for some time and no
// voter has confirmed it.
func (c *stateCheck) settleDispute(ctx context.Context, members *juno.EpochConfig) {
	c.mu.Lock()
	dispute := c.samples.Dispute(c.id(), members)
	c.mu.Unlock()
	// There is nothing to do without a dispute, or during a quarantine. A rebuild would not help on
	// another engine, such as CometBFT, which has stored the state hash in its own files.
	if dispute == nil || c.refusal() != nil || !c.log().ownEngine {
		return
	}
	c.disputed++
	if c.disputed != disputeComparisons {
		return
	}
	cause := dispute.Err()
	c.warn(fmt.Sprintf("%v; no third voter decides, so the state is rebuilt from the log", cause))
	c.storeOutcomes(c.newQuarantineFolder())
	// rejectState rebuilds the state, and returns its new hash at the disputed entry.
	if c.rejectState(ctx, dispute.Own.Pos.Index, cause) == dispute.Own.State {
		c.warn(fmt.Sprintf("the rebuild has given the same state: check %s", dispute.Voters[0]))
	}
}
