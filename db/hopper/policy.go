package hopper

import (
	"strings"

	"juno"
)

// policy is what the State of a ledger under juno.RulesJournal implements besides. With any other
// State a program runs by the earlier rules.
type policy interface {
	// Reserved returns who may create an item and why, or nil if anybody may.
	Reserved(Item) (g *Guard, why string, err error)
	// MayOverdraw reports whether the floor of an account lets a balance be that negative.
	MayOverdraw(account, currency string, left juno.Amount) (bool, error)
}

// accountTerms is the other part of such a State. With it come the paymentFunctions.
type accountTerms interface {
	// IsOpen reports whether an account is neither frozen nor closed.
	IsOpen(account string) (bool, error)
	// CheckBalance returns why the terms of an account forbid a change of its balance, or nil.
	CheckBalance(*Change) (*Error, error)
}

// The prices of what a policy does outside of the machine.
const (
	claimGas     = 40    // for each segment of a name
	overdraftGas = 4_000 // for testing the guard of a currency that operators do not issue
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(stateError{err})
	}
	return v
}

// claim fails unless the code of that context may create an item.
func (m *machine) claim(pos Pos, in context, i Item) {
	p, ok := m.state.(policy)
	if !ok {
		return
	}
	m.charge(pos, claimGas*int64(strings.Count(i.Name, ":")))
	g, why, err := p.Reserved(i)
	if must(g, err) != nil {
		m.demand(pos, g, in, "create "+why)
	}
}

// checkDefined fails if no guard has the name: whoever defined it first would satisfy it.
func (m *machine) checkDefined(pos Pos, name string) {
	if _, ok := m.state.(policy); ok && m.read(pos, Item{Kind: ItemGuard, Name: name}) == nil {
		m.fail(pos, CodeGuard, "there is no guard %q, and whoever defines it first would "+
			"satisfy it: call define-guard! before", name)
	}
}

func (m *machine) mayOverdraw(pos Pos, account, currency string, left Rat) bool {
	p, ok := m.state.(policy)
	amount, err := left.Amount()
	if !ok || err != nil || !must(p.MayOverdraw(account, currency, amount)) {
		return false
	}
	if m.currency(pos, currency).Issuer.Kind != GuardOps {
		m.charge(pos, overdraftGas)
	}
	return true
}

func (m *machine) isOpen(account string) bool {
	p, ok := m.state.(accountTerms)
	return !ok || must(p.IsOpen(account))
}
