package hopper

import (
	"strings"

	"juno"
	"juno/internal/command/payment"
)

// Issuance is the account against which money is issued. Its balance in a currency is the negated
// supply of that currency.
const Issuance = "sys:issuance"

// systemPrefix begins the names of system accounts, which programs cannot credit.
const systemPrefix = "sys:"

// balanceBitsMax limits the numerator and the denominator of a balance. It is lower than the limit
// for computed numbers, because a balance is stored permanently.
const balanceBitsMax = 512

// currency returns the currency with the given code, or fails.
//
// Several functions of this file have two messages for one fault. Under juno.RulesAtomic, where
// m.payments is set, they use the refusal from package payment, which all kinds of commands share.
// Under earlier rules they keep their own message.
func (m *machine) currency(pos Pos, code string) *Currency {
	c, ok := m.read(pos, Item{Kind: ItemCurrency, Name: code}).(*Currency)
	if !ok {
		if m.payments != nil {
			m.refuse(pos, payment.NoCurrency(code))
		}
		m.fail(pos, CodeCurrency, "there is no currency %q", code)
	}
	return c
}

// account returns the named account. It fails if the account does not exist or is outside the scope
// of the command.
func (m *machine) account(pos Pos, name string) *Account {
	m.checkScope(pos, name)
	return m.payee(pos, name)
}

// payee returns an account that is about to be credited, which may be outside the scope of the
// command. It fails if the account does not exist.
func (m *machine) payee(pos Pos, name string) *Account {
	a, ok := m.read(pos, Item{Kind: ItemAccount, Name: name}).(*Account)
	if !ok {
		if m.payments != nil {
			m.refuse(pos, payment.NoAccount(name, m.hides(name)))
		}
		if m.hides(name) {
			m.fail(pos, CodeAccount, "there is no account %q, and it %s", name, outsideScope)
		}
		m.fail(pos, CodeAccount, "there is no account %q", name)
	}
	return a
}

// balance returns the current balance of an account in a currency, which is zero if it has none.
func (m *machine) balance(pos Pos, account, currency string) Rat {
	if r, ok := m.read(pos, Item{Kind: ItemBalance, Name: account, Part: currency}).(Rat); ok {
		return r
	}
	return Rat{den: 1}
}

// checkAmount refuses amounts that cannot move in a currency.
func (m *machine) checkAmount(pos Pos, code string, c *Currency, amount Rat) {
	if amount.sign() < 0 { // rule: amount-negative
		m.fail(pos, CodeAmount, "%s %s: an amount is not negative", amount.decimal(), code)
	}
	if !amount.hasScale(c.Scale) { // rule: amount-scale
		if a, err := amount.Amount(); err == nil && m.payments != nil {
			m.refuse(pos, payment.TooFine(a, code, c.Scale))
		}
		m.fail(pos, CodeScale, "%s %s: the currency has %d decimal places", amount.decimal(), code,
			c.Scale)
	}
	// Amount.Movable limits the size and the denominator of an amount that a command may move. Old
	// ledgers lack that rule (see Env.AnyAmount).
	refusal, message := movable(amount)
	if refusal != "" && !m.env.AnyAmount { // rule: amount-movable
		if a, err := amount.Amount(); err == nil && m.payments != nil {
			m.refuse(pos, payment.CheckMovable(a, code))
		}
		m.fail(pos, refusal, "%s %s: %s", amount.decimal(), code, message)
	}
}

// movable is juno.Amount.Movable for a number that may be too large for an Amount.
func movable(r Rat) (code juno.Code, message string) {
	a, err := r.Amount()
	if err != nil {
		return CodeNumSize, err.Error()
	}
	return a.Movable()
}

// debit takes money out of an account, or fails. in is the context of the code that asks for it.
func (m *machine) debit(pos Pos, in context, name, currency string, amount Rat) {
	if m.payments != nil {
		m.take(pos, m.admitPayer(pos, in, name, currency, amount), name, currency, amount)
		return
	}
	a := m.account(pos, name)
	m.checkAmount(pos, currency, m.currency(pos, currency), amount)
	m.demand(pos, a.Guard, in, "debit account "+name)
	left := subRat(m.balance(pos, name, currency), amount)
	short := a.Floor && left.sign() < 0 && !m.mayOverdraw(pos, name, currency, left)
	if short { // rule: amount-funds
		m.fail(pos, CodeFunds, "account %s has no %s %s: %s are missing", name, amount.decimal(),
			currency, negRat(left).decimal())
	}
	m.setBalance(pos, name, currency, left)
	m.touch(pos, a.Vault)
}

// credit puts money into an account. Only the code of a module may credit its vaults, and the first
// credit creates a vault.
func (m *machine) credit(pos Pos, in context, name, currency string, amount Rat) {
	if m.payments != nil {
		m.give(pos, m.admitPayee(pos, in, name), name, currency, amount)
		return
	}
	module, ok := payment.VaultOf(name)
	if ok && in.module != module { // rule: authority-vault
		m.fail(pos, CodeAuth, "%q is a vault of module %s: its code alone may credit it", name,
			module)
	}
	m.openVault(pos, name)
	if strings.HasPrefix(name, systemPrefix) { // rule: authority-system
		m.fail(pos, CodeReserved, "%q is an account of the system", name)
	}
	m.give(pos, m.payee(pos, name), name, currency, amount)
}

// openVault creates an account if it is a vault that does not exist yet.
func (m *machine) openVault(pos Pos, name string) {
	module, ok := payment.VaultOf(name)
	if ok && m.read(pos, Item{Kind: ItemAccount, Name: name}) == nil {
		v := &Account{Guard: &Guard{Kind: GuardModule, Name: module}, Floor: true, Vault: module}
		m.write(pos, Item{Kind: ItemAccount, Name: name}, v, int64(len(name)))
	}
}

// setBalance writes a balance, or fails if it is too large to be stored.
func (m *machine) setBalance(pos Pos, account, currency string, to Rat) {
	if to.bits() > balanceBitsMax {
		m.fail(pos, CodeNumSize, "the balance of %s in %s would need more than %d bits", account,
			currency, balanceBitsMax)
	}
	limbs := to.limbs()
	if m.hides(account) {
		limbs = Rat{den: 1}.limbs() // the gas must not reveal how large a hidden balance is
	}
	m.write(pos, Item{Kind: ItemBalance, Name: account, Part: currency}, to, 8*limbs)
}

// issue increases the supply of a currency by debiting Issuance, or decreases it if redeem is set.
// The caller books the other side.
func (m *machine) issue(pos Pos, in context, code string, amount Rat, redeem bool) {
	m.checkScope(pos, Issuance)
	c := m.currency(pos, code)
	m.checkAmount(pos, code, c, amount)
	what := "issue "
	if redeem {
		what, amount = "redeem ", negRat(amount)
	}
	m.demand(pos, c.Issuer, in, what+code)
	m.setBalance(pos, Issuance, code, subRat(m.balance(pos, Issuance, code), amount))
}

// vaultName returns the name of a module's vault, "v:MODULE/SUFFIX". A slash in the name of the
// module becomes a dot, which no module name contains. Otherwise the vaults of module a/b would
// also be vaults of module a.
func vaultName(module, suffix string) string {
	return "v:" + strings.ReplaceAll(module, "/", ".") + "/" + suffix
}

// createAccount creates an account with a guard and a floor.
func (m *machine) createAccount(pos Pos, in context, name string, g *Guard) {
	m.checkName(pos, name)
	m.checkScope(pos, name)
	m.checkPrincipal(pos, name, g)
	if m.read(pos, Item{Kind: ItemAccount, Name: name}) != nil {
		m.fail(pos, CodeExists, "account %q exists", name)
	}
	m.claim(pos, in, Item{Kind: ItemAccount, Name: name})
	m.write(pos, Item{Kind: ItemAccount, Name: name}, &Account{Guard: g, Floor: true},
		int64(len(name))+g.bytes())
	m.did(pos, Op{Kind: OpAccount, Account: name, Value: g})
}

// checkPrincipal fails if an account is named after a key ("k:" and its digits) and g is not the
// guard of that key alone. A payer can therefore rely on such a name.
func (m *machine) checkPrincipal(pos Pos, name string, g *Guard) {
	if !strings.HasPrefix(name, "k:") {
		return
	}
	k, ok := parseKey(name)
	own := ok && g.Kind == GuardKeys && len(g.Keys) == 1 && g.Keys[0] == k
	if !own { // rule: authority-principal
		m.fail(pos, CodeReserved, "%q is the account of a key: its guard is (keys-any (list %s))",
			name, name)
	}
}

// rotateGuard replaces the guard of an account. The code must satisfy the old guard.
func (m *machine) rotateGuard(pos Pos, in context, name string, g *Guard) {
	a := m.account(pos, name)
	m.checkPrincipal(pos, name, g)
	m.demand(pos, a.Guard, in, "change the guard of account "+name)
	if a.Vault != "" { // rule: authority-vault-guard
		m.fail(pos, CodeReserved, "%q is a vault of module %s, for ever", name, a.Vault)
	}
	next := *a
	next.Guard = g
	m.write(pos, Item{Kind: ItemAccount, Name: name}, &next, int64(len(name))+g.bytes())
	m.did(pos, Op{Kind: OpRotate, Account: name, Value: g})
}

// defineGuard gives a guard a name. If the name is in use, the code must satisfy the guard that has
// it.
func (m *machine) defineGuard(pos Pos, in context, name string, g *Guard) {
	m.checkName(pos, name)
	item := Item{Kind: ItemGuard, Name: name}
	if old, ok := m.read(pos, item).(*Guard); ok {
		m.demand(pos, old, in, "change the guard "+name)
	} else {
		m.claim(pos, in, item)
	}
	m.write(pos, item, g, int64(len(name))+g.bytes())
	m.did(pos, Op{Kind: OpGuard, Name: name, Value: g})
}

// scaleMax bounds the decimal places of a currency.
const scaleMax = juno.MinorScaleMax

// defineCurrency creates a currency with scale decimal places, which those who satisfy g may issue.
func (m *machine) defineCurrency(pos Pos, in context, code string, scale Int, g *Guard) {
	places, ok := scale.Int64()
	if !ok || places > scaleMax {
		m.fail(pos, CodeRange, "%s decimal places, at most %d", scale, scaleMax)
	}
	if !juno.ValidCurrency(code) {
		m.fail(pos, CodeRange,
			"currency %.40q: want a capital letter, then capital letters and digits, "+
				"at most %d", code, juno.CurrencyBytesMax)
	}
	if m.read(pos, Item{Kind: ItemCurrency, Name: code}) != nil {
		m.fail(pos, CodeExists, "currency %q exists", code)
	}
	m.claim(pos, in, Item{Kind: ItemCurrency, Name: code})
	c := &Currency{Scale: int(places), Issuer: g}
	m.write(pos, Item{Kind: ItemCurrency, Name: code}, c, int64(len(code))+g.bytes())
	m.did(pos, Op{Kind: OpCurrency, Currency: code, Value: g})
}
