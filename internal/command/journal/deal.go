package journal

import (
	"cmp"
	"fmt"
)

// DealNeedsReference explains the refusal of a deal that has no reference. A deal is a command that
// several clients sign (package deal). The cosignatures cover no request number, so without a
// reference the sender could have it executed more than once.
const DealNeedsReference = `a deal needs a reference: write Post ref "NAME" …, or ` +
	`Group ref "NAME" { … } around other commands`

// Lead returns the first reference of the command, or "". If that reference is used already, the
// ledger does not execute the command again.
func (c *Command) Lead() string {
	lead := c.Reference
	for i := range c.Statements {
		lead = cmp.Or(lead, c.Statements[i].Entry.Reference)
	}
	return lead
}

// Withdrawal returns the command that only uses up a reference, such as Group ref "swap-7" { }. A
// deal of the same sender with that reference can then no longer be executed.
func Withdrawal(reference string) *Command { return &Command{Group: true, Reference: reference} }

// Withdraws reports whether the command is a Withdrawal.
func (c *Command) Withdraws() bool {
	return c.Reference != "" && len(c.Statements) == 0 && !c.Conditional()
}

// FirstID returns the first payment id of the command, or "".
func (c *Command) FirstID() (id string) {
	for i := range c.Statements {
		id = cmp.Or(id, c.Statements[i].Entry.ID)
	}
	return id
}

// IDWithdrawal returns the command that only uses up a payment id. Its reference contains a digest
// of the id, because the id itself may already have the greatest length of a reference.
func IDWithdrawal(id string) *Command {
	c := Withdrawal(fmt.Sprintf("withdrawn:%x", DigestOf([]byte(id))))
	c.Statements = []Statement{{Verb: Do, Entry: Entry{ID: id}, Text: "(do unit)"}}
	return c
}
