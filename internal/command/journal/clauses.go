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

// NewestClause returns the rules version and the name of the newest clause that a statement uses,
// of those added after juno.RulesAtomic. The version is 0 if it uses none.
func (st *Statement) NewestClause() (rules uint8, name string) {
	var c clause
	// The cases are ordered from the newest rules version to the oldest.
	switch e := &st.Entry; {
	case e.Force && st.Verb == Reverse:
		c = forcedReversal
	case e.OfIndex != 0:
		c = entryByIndex
	case st.Account.IfNotExists:
		c = ifNotExists
	case st.Assertion != nil && st.Assertion.Cleared:
		c = clearedBalance
	case e.Force:
		c = forcedPayment
	case e.ReversesID != "":
		c = reversalByID
	case e.ReversesOf != "":
		c = othersReversal
	}
	return c.rules, c.name
}
