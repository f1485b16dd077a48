package cometbft

import (
	"juno"
	"juno/internal/command/cost"
)

// budgets is the estimated gas that each client has used in a block that this node proposes. Gas
// measures the work of executing a command. Keeping it near cost.Budget bounds the time for which
// one client can delay the others. The limit is the proposer's own choice: a block that exceeds it
// is valid.
type budgets map[string]int64

// admits charges a transaction to its client, and reports whether it fits into the block. Once a
// transaction does not fit, no later command of that client does, which keeps their order.
// Transactions without commands always fit.
//
// A transaction of variable cost, such as a program, must end within the budget. Any other one,
// such as a batch of payments, need only begin within it, so that the payments that a client has
// sent together tend to share a block.
func (b budgets) admits(t *transaction, ring *juno.Keyring) bool {
	if t.steps > 0 {
		return true
	}
	var estimate cost.Estimate
	for _, e := range commands(t.proposal) {
		c, err := juno.ParseCommand(e.Payload)
		if e.Type != juno.EntryCommand || err != nil {
			return true
		}
		estimate.Add(&c)
	}
	key, _ := t.proposal.Request()
	signer, _ := ring.Lookup(key)
	spent := b[signer.Subject]
	b[signer.Subject] += estimate.Total()
	return b[signer.Subject] <= cost.Budget || !estimate.Variable() && spent <= cost.Budget
}
