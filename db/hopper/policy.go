package hopper

import (
	"fmt"
	"iter"
	"strings"

	"juno"
)

// Policy is an additional interface that the State of a ledger under juno.RulesJournal implements.
type Policy interface {
	// Reserved returns the guard of those who may create an item, and a description of the item for
	// messages. The guard is nil if anybody may. For example, only operators may create a currency
	// with an ISO 4217 code, and the account "shop" may reserve names such as "shop:cash".
	Reserved(Item) (g *Guard, why string, err error)
	// MayOverdraw reports whether the floor of an account allows the negative balance left.
	MayOverdraw(account, currency string, left juno.Amount) (bool, error)
}

// AccountTerms is the second interface that such a State implements. The terms of an account are
// its settings beyond the guard, such as its status and its ceiling. The interface also enables the
// paymentFunctions.
type AccountTerms interface {
	// IsOpen reports whether an account is neither frozen nor closed.
	IsOpen(account string) (bool, error)
	// CheckBalance returns the error if the terms of an account forbid a change of its balance, or
	// nil.
	CheckBalance(*Change) (*Error, error)
}

// Trees is the interface of a State whose accounts can limit the total of the accounts below them.
type Trees interface {
	// TreesTake reports whether those limits allow a credit after the changes that the program has
	// made so far.
	TreesTake(account, currency string, amount Rat, changes iter.Seq[*Change]) (bool, error)
}

// treesTake asks the State, if it implements Trees, whether it allows a credit.
func (m *machine) treesTake(pos Pos, account, currency string, amount Rat) bool {
	trees, ok := m.state.(Trees)
	if !ok || m.env.Rules < juno.RulesControls {
		return true
	}
	m.charge(pos, int64(len(m.written)/changesPerGas))
	return must(trees.TreesTake(account, currency, amount, func(yield func(*Change) bool) {
		for i := 0; i < len(m.written) && yield(&m.written[i].Change); {
			i++
		}
	}))
}

// bind looks up the optional interfaces through which the state enforces rules and scope. It
// returns an error if they do not match a nonzero Env.Rules, or if Env.Limited is set and the state
// enforces no scope, because other rules would give a different outcome than on the other nodes.
func (m *machine) bind() error {
	m.policy, _ = m.state.(Policy)
	m.terms, _ = m.state.(AccountTerms)
	m.payments, _ = m.state.(PaymentRules)
	m.limits = limitsOf(m.state)
	journal, atomic := m.env.Rules >= juno.RulesJournal, m.env.Rules >= juno.RulesAtomic
	switch {
	case m.env.Rules != 0 && (journal != (m.policy != nil) || journal != (m.terms != nil) ||
		atomic != (m.payments != nil)):
		return fmt.Errorf("hopper: a state of type %T does not follow rules version %d", m.state,
			m.env.Rules)
	case m.env.Limited && m.limits == nil:
		return fmt.Errorf("hopper: a state of type %T does not enforce the scope", m.state)
	}
	return nil
}

// The gas for work that the State does on behalf of the machine.
const (
	// claimGas is charged for each colon in a new name, because the State may look up the account
	// before each colon to see whether it reserves the name.
	claimGas = 40
	// overdraftGas is charged for a debit that leaves a negative balance in an account that has a
	// floor, unless operators issue the currency. The State may then have to test the guard of the
	// currency, because the setting "floor none" counts only if its author may issue that currency.
	overdraftGas = 4_000
	// changesPerGas is the number of changes that Trees.TreesTake may visit for one unit of gas.
	changesPerGas = 8
)

// must returns v. If err, an error of the State, is not nil, it ends the command without an
// outcome.
func must[T any](v T, err error) T {
	if err != nil {
		panic(stateError{err})
	}
	return v
}

// claim fails if the name of a new item is reserved, and the running code, whose context is in,
// does not satisfy the guard of the reservation.
func (m *machine) claim(pos Pos, in context, i Item) {
	if m.policy == nil {
		return
	}
	m.charge(pos, claimGas*int64(strings.Count(i.Name, ":")))
	g, why, err := m.policy.Reserved(i)
	if must(g, err) != nil {
		m.demand(pos, g, in, "create "+why)
	}
}

// checkDefined fails if no guard has the name, from juno.RulesJournal on. A reference to an
// undefined guard could be satisfied by whoever defines that guard first.
func (m *machine) checkDefined(pos Pos, name string) {
	if m.policy != nil && m.read(pos, Item{Kind: ItemGuard, Name: name}) == nil {
		m.fail(pos, CodeGuard, "there is no guard %q, and whoever defines it first would "+
			"satisfy it: call define-guard! before", name)
	}
}

// mayOverdraw reports whether the State allows an account the negative balance left, and charges
// for the check if it does. Before juno.RulesJournal it never does.
func (m *machine) mayOverdraw(pos Pos, account, currency string, left Rat) bool {
	amount, err := left.Amount()
	if m.policy == nil || err != nil || !must(m.policy.MayOverdraw(account, currency, amount)) {
		return false
	}
	m.chargeOverdraft(pos, currency)
	return true
}

// chargeOverdraft charges overdraftGas, unless operators issue the currency.
func (m *machine) chargeOverdraft(pos Pos, currency string) {
	if m.currency(pos, currency).Issuer.Kind != GuardOps {
		m.charge(pos, overdraftGas)
	}
}

// isOpen reports whether an account is neither frozen nor closed. Before juno.RulesJournal all
// accounts are open.
func (m *machine) isOpen(account string) bool {
	return m.terms == nil || must(m.terms.IsOpen(account))
}
