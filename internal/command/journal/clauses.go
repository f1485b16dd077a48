package journal

import "juno"

// clause is a part of a statement that a rules version after juno.RulesAtomic has added, such as
// "if not exists". rules is that version. The name must not change: it is in the ledger's refusals,
// which must replay to the same bytes.
type clause struct {
	rules uint8
	name  string
}

var (
	forcedReversal = clause{juno.RulesParties, "forcing a reversal"}
	entryByIndex   = clause{juno.RulesParties, "naming an entry by its index"}
	ifNotExists    = clause{juno.RulesParties, "if not exists"}
	clearedBalance = clause{juno.RulesHold, "cleared"}
	forcedPayment  = clause{juno.RulesHold, "force"}
	reversalByID   = clause{juno.RulesHold, "reversing by id"}
	othersReversal = clause{juno.RulesHold, "reversing the entry of another client"}
)

// uses fails if the scanner's rules version does not have the clause yet.
func (s *scanner) uses(c clause) { s.needs(c.rules, c.name) }
