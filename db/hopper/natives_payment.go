package hopper

import "strings"

// paymentFunctions are the built-in functions that exist from juno.RulesJournal on. Their names are
// not reserved: a module that declares a function of the same name calls its own.
var paymentFunctions = []builtIn{
	{
		"(as-payer (account Text) {c Text} (money (Asset c))) (Asset c) ledger", 10, asPayer,
		"the money, if whoever withdrew or minted it may debit the account; rules version 3",
	},
	{
		"(can-receive? (account Text) (currency Text) (amount Rat)) Bool ledger", 20, canReceive,
		"whether an account is payable? and its limits allow so much more; rules version 3",
	},
}

// pendingFunctions are like paymentFunctions, but exist from juno.RulesAtomic on.
var pendingFunctions = []builtIn{{
	"(available (account Text) (currency Text)) Rat ledger", 20, availableOf,
	"what an account holds, less its pending debits; rules version 4",
}}

// availableOf implements available.
func availableOf(m *machine, pos Pos, _ context, args []Value) Value {
	name, currency := text(args[0]), text(args[1])
	m.account(pos, name)
	m.currency(pos, currency)
	balance := m.balance(pos, name, currency)
	pending := RatOfAmount(must(m.payments.PendingDebits(name, currency)))
	m.chargeRat(pos, balance, pending)
	return subRat(balance, pending)
}

// origin records which code withdrew or minted an asset. as-payer tests the guard of an account
// against it, so that a module can check that money comes from somebody who may debit that account.
// The origin is part of the asset, so as-payer tells a module nothing about the signers unless they
// pass it money.
type origin struct {
	command bool   // the command itself withdrew or minted some of the asset
	module  string // a module that did; after a merge, the first of them
}

func originOf(in context) origin { return origin{command: in.module == "", module: in.module} }

// merge returns the origin of the asset that results from merging two assets.
func (o origin) merge(p origin) origin {
	if o.command = o.command || p.command; o.module == "" {
		o.module = p.module
	}
	return o
}

// asPayer implements as-payer. It returns the asset unchanged if the code that withdrew or minted
// it satisfies the guard of the account, and otherwise fails.
func asPayer(m *machine, pos Pos, _ context, args []Value) Value {
	name, from := text(args[0]), args[1].(*asset).origin
	g, in := m.account(pos, name).Guard, context{module: from.module}
	// Money that was merged from the command and from a module passes if either of them satisfies
	// the guard. Other money is tested against its only recorded origin.
	if !from.command || in.module == "" || !m.satisfied(pos, g, context{}, 0) {
		m.demand(pos, g, in, "pay in the name of account "+name)
	}
	return args[1]
}

// canReceive implements can-receive?. It tests a credit without making it.
func canReceive(m *machine, pos Pos, _ context, args []Value) Value {
	name, currency, amount := text(args[0]), text(args[1]), args[2].(Rat)
	if !m.payable(pos, name) || m.read(pos, Item{Kind: ItemCurrency, Name: currency}) == nil {
		return Bool(false)
	}
	before := m.balance(pos, name, currency)
	// For an account outside the command's scope nothing is charged by size, because the gas would
	// reveal how large its balance is.
	if !m.hides(name) {
		m.chargeRat(pos, before, amount)
	} else if refusal, _ := movable(amount); refusal != "" {
		return Bool(false) // otherwise huge amounts could probe the hidden balance
	}
	after := addRat(before, amount)
	if amount.sign() < 0 || after.bits() > balanceBitsMax {
		return Bool(false)
	}
	return Bool(nil == must(m.terms.CheckBalance(&Change{
		Item: Item{Kind: ItemBalance, Name: name, Part: currency}, Before: before, After: after,
	})) && m.treesTake(pos, name, currency, amount))
}

// payable reports whether an account exists, is open, and takes money from anybody.
func (m *machine) payable(pos Pos, name string) bool {
	a, ok := m.read(pos, Item{Kind: ItemAccount, Name: name}).(*Account)
	return ok && a.Vault == "" && !strings.HasPrefix(name, systemPrefix) && m.isOpen(name)
}

// native returns the named built-in function, or nil if the rules of the ledger have none. The
// machine has terms from juno.RulesJournal on, and payments from juno.RulesAtomic on.
func (c *checker) native(name string) *function {
	if fn := c.loader.natives[name]; fn != nil || c.machine == nil {
		return fn
	}
	if fn := c.loader.pending[name]; fn != nil && c.machine.payments != nil {
		return fn
	}
	if c.machine.terms != nil {
		return c.loader.payments[name]
	}
	return nil
}
