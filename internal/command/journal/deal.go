package journal

import "cmp"

// DealNeedsReference explains the refusal of a deal that could be executed more than once.
const DealNeedsReference = `a deal needs a reference: write Post ref "NAME" …, or ` +
	`Group ref "NAME" { … } around other commands`

// Lead returns the first reference of the command, which decides whether it is a replay.
func (c *Command) Lead() string {
	lead := c.Reference
	for i := range c.Statements {
		lead = cmp.Or(lead, c.Statements[i].Entry.Reference)
	}
	return lead
}

// Withdrawal returns the command that only uses up a reference, such as Group ref "swap-7" { }.
func Withdrawal(reference string) *Command { return &Command{Group: true, Reference: reference} }

// Withdraws reports whether the command is a Withdrawal.
func (c *Command) Withdraws() bool {
	return c.Reference != "" && len(c.Statements) == 0 && !c.Conditional()
}
