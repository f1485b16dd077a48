package typed

import (
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/command"
	"juno/internal/command/journal"
)

// VersionMax is the highest version that a command can expect.
const VersionMax = 1<<63 - 1

// Condition is what a write expects of one balance. A nil field is not checked. For example, the
// condition with Account "wallet", Currency "USD" and BalanceMin 10 refuses a payment that would
// leave 9 USD in the wallet.
type Condition struct {
	Account, Currency string
	// Version is compared before the write.
	Version *uint64
	// The bounds are inclusive, and are compared after the write.
	BalanceMin, BalanceMax, AvailableMin *juno.Amount
	// Min and Max are like them, but bound the total of the account and the accounts below it, in
	// the sign of its kind and with what is pending.
	Min, Max *juno.Amount
}

// treeBounds returns the conditions of a group that stand for Min and Max.
func (c *Condition) treeBounds() (all []journal.Expectation) {
	for i, amount := range []*juno.Amount{c.Min, c.Max} {
		if amount != nil {
			all = append(all, journal.Expectation{
				Account: c.Account, Currency: c.Currency, Amount: *amount,
				Bound: []string{journal.Min, journal.Max}[i],
			})
		}
	}
	return all
}

// bound is a field of a Condition, with the parts of the expression that checks it in the contract
// language Hopper. field is its name in JSON, test begins the comparison, and cause is the format
// of the failure for the amount and the currency.
type bound struct {
	amount             *juno.Amount
	field, test, cause string
}

func (c *Condition) bounds() []bound {
	return slices.DeleteFunc([]bound{
		{c.BalanceMin, "balance_min", ">= (balance", "less than %s %s"},
		{c.BalanceMax, "balance_max", "<= (balance", "more than %s %s"},
		{c.AvailableMin, "available_min", ">= (available", "less than %s %s available"},
	}, func(b bound) bool { return b.amount == nil })
}

// form returns the Hopper expression that checks the bound of a condition. field names the
// condition in the message, as in "expect[0]".
//
// The text must never change, and the Python and TypeScript libraries write the same one. The
// ledger recognizes a retry by comparing it with the text of the first attempt.
func (b *bound) form(field string, c *Condition) string {
	message := fmt.Sprintf("%s.%s: %s would have "+b.cause, field, b.field, c.Account, b.amount,
		c.Currency)
	return fmt.Sprintf("(require (%s %s %s) %s) %s)", b.test, journal.Quote(c.Account),
		journal.Quote(c.Currency), b.amount, journal.Quote(message))
}

// Expect returns the write as a group that is refused unless all conditions hold. A version becomes
// a precondition of the group, Min and Max become its last conditions, and the other bounds become
// one program after its statements.
//
// The ledger checks preconditions before it looks at a payment id. The retry of an applied payment
// would therefore fail on the version, which the payment itself has changed, and look like a
// conflict. So a precondition that the id is unused comes first, and Restate reports its failure as
// juno.CodeID.
func (w Write) Expect(conditions []Condition) Write {
	if w.err != nil || len(conditions) == 0 {
		return w
	}
	group := w.command.Fields()
	group.Group = true
	// Other writes may share the arrays of these slices.
	group.Expect, group.Statements = slices.Clip(group.Expect), slices.Clip(group.Statements)
	var b builder
	var forms []string
	var trees []journal.Expectation
	for i := range conditions {
		c, field := &conditions[i], fmt.Sprintf("expect[%d]", i)
		b.condition(field, c)
		if c.Version != nil {
			if len(group.Expect) == 0 {
				group.Expect = unusedIDs(group.Statements)
			}
			group.Expect = append(group.Expect,
				journal.Expectation{Account: c.Account, Currency: c.Currency, Version: *c.Version})
		}
		trees = append(trees, c.treeBounds()...)
		for _, bound := range c.bounds() {
			forms = append(forms, bound.form(field, c))
		}
	}
	if b.err != nil {
		return Write{err: b.err}
	}
	group.Expect = append(group.Expect, trees...)
	if len(forms) > 0 {
		// A refusal quotes the line that failed, so each form has its own.
		group.Statements = append(group.Statements,
			journal.Statement{Verb: journal.Do, Text: strings.Join(forms, "\n")})
	}
	return Write{command: command.Format(group), called: w.called}
}

// condition checks the fields of a condition, which has the name field.
func (b *builder) condition(field string, c *Condition) {
	b.name(field+".account", c.Account)
	b.currency(field+".currency", c.Currency)
	switch {
	case c.Version == nil && c.Min == nil && c.Max == nil && len(c.bounds()) == 0:
		b.fail(juno.CodeSyntax, field,
			"want version, min, max, balance_min, balance_max or available_min")
	case c.Version != nil && *c.Version > VersionMax:
		b.fail(juno.CodeSyntax, field+".version", "%d is too large", *c.Version)
	}
}
