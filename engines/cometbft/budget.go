package cometbft

import (
	"juno"
	"juno/internal/command/cost"
)

// budgets is the gas that each client has in a proposed block. It stays near cost.Budget, which
// bounds the delay for the others. That is the proposer's choice: a block with more is valid.
type budgets map[string]int64

// admits charges a transaction to its client, and reports whether it fits. After one that does not,
// none of that client does, which keeps their order. Payments fit until the budget is
// exceeded, so that one program's window of them takes one block.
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
