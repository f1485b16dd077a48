package hopper

import (
	"juno"
	"juno/internal/command/payment"
)

// PaymentRules is the additional interface that the State of a ledger under juno.RulesAtomic
// implements. With it a program pays by the rules of package payment, as every other command does.
type PaymentRules interface {
	// OpensAccounts reports whether a payment creates the accounts that it names.
	OpensAccounts() (bool, error)
	// RefuseDebit returns the refusal for signers who do not satisfy the guard of an account.
	RefuseDebit(account string, g *Guard) *juno.RefusalError
	// CheckFunds returns the error if the status or the funds of an account forbid a debit, or nil.
	// floor is Account.Floor; it is passed because the program may just have created the account.
	CheckFunds(account, currency string, floor bool, before, left juno.Amount) (*Error, error)
	// PendingDebits returns the sum of the debits of an account in open pending entries.
	PendingDebits(account, currency string) (juno.Amount, error)
}

// RefuseDebit returns the refusal for signers who do not satisfy g, the guard of an account. sender
// is the client that has sent the command, and limited says that it has a scope.
func (g *Guard) RefuseDebit(account, sender string, limited bool) *juno.RefusalError {
	if g.Kind == GuardClient && g.Name != sender {
		return payment.NotOwner(account, g.Name, sender)
	}
	return payment.Guarded(account, g, limited)
}

// refuse ends the command with a refusal, unless that is nil.
func (m *machine) refuse(pos Pos, r *juno.RefusalError) {
	if r != nil {
		m.fail(pos, r.Code, "%s", r.Message)
	}
}

// transfer moves money between two accounts. Under juno.RulesAtomic it checks both accounts before
// it checks the funds; under earlier rules the whole debit comes first.
func (m *machine) transfer(pos Pos, in context, from, to, currency string, amount Rat) {
	if m.payments == nil {
		m.debit(pos, in, from, currency, amount)
		m.credit(pos, in, to, currency, amount)
		return
	}
	payer, payee := m.admitPayer(pos, in, from, currency, amount), m.admitPayee(pos, in, to)
	m.take(pos, payer, from, currency, amount)
	m.give(pos, payee, to, currency, amount)
}

// admitPayer returns the named account, or fails unless the running code, whose context is in, may
// debit it by the amount. It may create the account (see party). It does not check the status or
// the funds; take does.
func (m *machine) admitPayer(pos Pos, in context, name, currency string, amount Rat) *Account {
	m.refuse(pos, payment.CheckAccount(name, in.module))
	if m.hides(name) {
		m.refuse(pos, payment.OutsideScope("debit account", name))
	}
	m.checkAmount(pos, currency, m.currency(pos, currency), amount)
	a := m.party(pos, in, name)
	// If the guard is not satisfied, the code of a module gets the usual error for a guard. The
	// signers of a command get the refusal of the State, as they would for any other payment.
	if in.module != "" {
		m.demand(pos, a.Guard, in, "debit account "+name)
	} else if !m.satisfied(pos, a.Guard, in, 0) {
		m.refuse(pos, m.payments.RefuseDebit(name, a.Guard))
	}
	return a
}

// admitPayee returns the named account, or fails unless the running code may credit it. It creates
// the account if it is a new vault, or as party does. It does not check the account's status or
// ceiling.
func (m *machine) admitPayee(pos Pos, in context, name string) *Account {
	m.refuse(pos, payment.CheckAccount(name, in.module))
	m.openVault(pos, name)
	return m.party(pos, in, name)
}

// party returns the payer or the payee of a payment. If the account does not exist and the ledger
// opens accounts on first use, party creates it without a floor. It fails instead if the command
// may not create an account of that name.
func (m *machine) party(pos Pos, in context, name string) *Account {
	item := Item{Kind: ItemAccount, Name: name}
	if a, ok := m.read(pos, item).(*Account); ok {
		return a
	}
	if payment.IsReserved(name) || !must(m.payments.OpensAccounts()) {
		m.refuse(pos, payment.NoAccount(name, m.hides(name)))
	}
	m.checkName(pos, name)
	if m.hides(name) {
		m.refuse(pos, payment.OutsideScope("create account", name))
	}
	m.claim(pos, in, item)
	a := &Account{Guard: AlwaysGuard()}
	m.write(pos, item, a, int64(len(name)))
	return a
}

// take lowers the balance of an account that admitPayer returned, and fails if the account's status
// or funds forbid that.
func (m *machine) take(pos Pos, a *Account, name, currency string, amount Rat) {
	before := m.balance(pos, name, currency)
	left := subRat(before, amount)
	m.setBalance(pos, name, currency, left)
	from, _ := before.Amount() // cannot fail: every balance fits into an Amount
	to, _ := left.Amount()
	if e := must(m.payments.CheckFunds(name, currency, a.Floor, from, to)); e != nil {
		m.fail(pos, e.Code, "%s", e.Message)
	}
	if a.Floor && left.sign() < 0 {
		m.chargeOverdraft(pos, currency)
	}
	m.touch(pos, a.Vault)
}

// give raises the balance of an account that may be credited.
func (m *machine) give(pos Pos, a *Account, name, currency string, amount Rat) {
	m.setBalance(pos, name, currency, addRat(m.balance(pos, name, currency), amount))
	m.touch(pos, a.Vault)
}
