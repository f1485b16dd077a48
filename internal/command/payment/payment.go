// Package payment has the refusals of a payment under juno.RulesAtomic. The state machine (package
// db/state) and the interpreter of programs both return these, so a refusal has the same code and
// message however the payment was written. Both check in the same order. For the payer and then the
// payee, or for the postings of an entry in their order:
//
//  1. the name ([CheckAccount]), and the scope of a payer
//  2. the currency and the amount
//  3. that the account exists; an open ledger, which needs no Open, creates it
//  4. the authority to debit a payer
//
// The remaining checks are made by package db/state alone: the account's status, the funds of a
// payer, the currencies that the account takes, and its floor or its ceiling.
//
// A scope is the set of accounts to which a client is restricted, and such a client is limited. A
// guard is the condition that the signers of a command must meet to debit an account. A module is
// the code of a contract, and a vault is an account that only its module can use. A principal is an
// account that is named after a key, with the prefix "k:", and belongs to that key.
//
// The package is pure.
package payment

import (
	"fmt"
	"strings"

	"juno"
	"juno/internal/command/syntax"
)

// Refusal is why a payment is not made.
type Refusal = juno.RefusalError

func refuse(code juno.Code, format string, args ...any) *Refusal {
	return &Refusal{Code: code, Message: fmt.Sprintf(format, args...)}
}

// IsReserved reports whether an account name belongs to the system: it is one of the system's own
// accounts, a vault or a principal.
func IsReserved(name string) bool {
	return strings.HasPrefix(name, "sys:") || strings.HasPrefix(name, "v:") || isPrincipal(name)
}

func isPrincipal(name string) bool { return strings.HasPrefix(name, "k:") }

// VaultOf returns the module that a vault belongs to. The vaults of the module a/b have names that
// begin with "v:a.b/".
func VaultOf(name string) (module string, ok bool) {
	rest, ok := strings.CutPrefix(name, "v:")
	module, _, found := strings.Cut(rest, "/")
	return strings.ReplaceAll(module, ".", "/"), ok && found
}

// CheckAccount refuses an account that the code of a module may neither debit nor credit: an
// account of the system, or another module's vault. module is "" for a command outside any module.
func CheckAccount(name, module string) *Refusal {
	if !IsReserved(name) || isPrincipal(name) {
		return nil
	}
	switch owner, vault := VaultOf(name); {
	case !vault || owner == "":
		return Reserved(name)
	case owner != module:
		return refuse(juno.CodeAuth, "account %s is a vault of module %s: only its code moves "+
			"that money", name, owner)
	}
	return nil
}

// Reserved refuses a name of the system.
func Reserved(name string) *Refusal {
	return refuse(juno.CodeReserved, "account %s: names that begin with sys:, v: or k: are the "+
		"system's", name)
}

// OutsideScope refuses an action, such as "debit account", on an account outside the sender's
// scope.
func OutsideScope(deed, account string) *Refusal {
	return refuse(juno.CodeAuth, "cannot %s %s: it is outside the sender's scope", deed, account)
}

// NoCurrency refuses a currency that does not exist.
func NoCurrency(code string) *Refusal {
	return refuse(juno.CodeCurrency, "no currency %s; an operator makes it with "+
		"CreateCurrency %s 2", code, code)
}

// TooFine refuses an amount with more decimal places than its currency has.
func TooFine(amount juno.Amount, currency string, scale int) *Refusal {
	return refuse(juno.CodeScale, "%s has %d decimal places, %s is finer", currency, scale, amount)
}

// CheckMovable refuses an amount that is not juno.Amount.Movable.
func CheckMovable(amount juno.Amount, currency string) *Refusal {
	if code, message := amount.Movable(); code != "" {
		return refuse(code, "%s %s: %s", amount, currency, message)
	}
	return nil
}

// NoAccount refuses an account that does not exist. hidden says that it is outside the sender's
// scope.
func NoAccount(name string, hidden bool) *Refusal {
	advice := "create it with Open " + syntax.Quote(name)
	switch {
	case hidden:
		advice = "it is outside the sender's scope, so another client has to create it"
	case isPrincipal(name):
		advice = "a program creates the account of a key with create-account!"
	case IsReserved(name):
		advice = "a vault exists once its module has paid into it"
	}
	return refuse(juno.CodeAccount, "no account %s; %s", name, advice)
}

// NotOwner refuses a sender who debits the account of another client.
func NotOwner(account, owner, sender string) *Refusal {
	return refuse(juno.CodeAuth, "account %s belongs to %s, %s may not debit it", account, owner,
		sender)
}

// Guarded refuses signers who do not satisfy the guard of an account. A guard may name other
// clients, so a limited sender is not shown it.
func Guarded(account string, guard fmt.Stringer, limited bool) *Refusal {
	if limited {
		return refuse(juno.CodeAuth, "the signers may not debit account %s", account)
	}
	return refuse(juno.CodeAuth, "the signers may not debit account %s; its guard is %s", account,
		guard)
}
