package hopper

import (
	"juno"
	"juno/internal/command/payment"
)

// paymentRules is what the State of a ledger under juno.RulesAtomic implements besides. With it a
// program pays by the rules of package payment, as every other command does.
type paymentRules interface {
	// OpensAccounts reports whether a payment creates the accounts that it names.
	OpensAccounts() (bool, error)
	// RefuseDebit returns the refusal of signers who do not satisfy the guard of an account.
	RefuseDebit(account string, g *Guard) *juno.RefusalError
	// CheckFunds returns why the status or the funds of an account forbid a debit, or nil. floor is
	// Account.Floor, since the program may have created the account.
	CheckFunds(account, currency string, floor bool, before, left juno.Amount) (*Error, error)
	// PendingDebits returns the sum of the debits of an account in open pending entries.
	PendingDebits(account, currency string) (juno.Amount, error)
}

// refuse ends the command with a refusal, unless that is nil.
func (m *machine) refuse(pos Pos, r *juno.RefusalError) {
	if r != nil {
		m.fail(pos, r.Code, "%s", r.Message)
	}
}

// transfer moves money between two accounts.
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

// admitPayer returns an account that the code of a context may debit by an amount.
func (m *machine) admitPayer(pos Pos, in context, name, currency string, amount Rat) *Account {
	m.refuse(pos, payment.CheckAccount(name, in.module))
	if m.hides(name) {
		m.refuse(pos, payment.OutsideScope("debit account", name))
	}
	m.checkAmount(pos, currency, m.currency(pos, currency), amount)
	a := m.party(pos, in, name)
	if in.module != "" {
		m.demand(pos, a.Guard, in, "debit account "+name)
	} else if !m.satisfied(pos, a.Guard, in, 0) {
		m.refuse(pos, m.payments.RefuseDebit(name, a.Guard))
	}
	return a
}

// admitPayee returns an account that the code of a context may credit.
func (m *machine) admitPayee(pos Pos, in context, name string) *Account {
	m.refuse(pos, payment.CheckAccount(name, in.module))
	m.openVault(pos, name)
	return m.party(pos, in, name)
}

// party returns an account of a payment. An open ledger creates a missing one, without a floor.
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

// take lowers the balance of an account that admitPayer returned.
func (m *machine) take(pos Pos, a *Account, name, currency string, amount Rat) {
	before := m.balance(pos, name, currency)
	left := subRat(before, amount)
	m.setBalance(pos, name, currency, left)
	from, _ := before.Amount() // a balance holds each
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
