package api

import (
	"juno"
	"juno/internal/write/typed"
)

// Condition is an argument of Command.Expect. Version, Min, Max, BalanceMin, BalanceMax and
// AvailableMin return one. The zero value is invalid.
type Condition struct{ condition typed.Condition }

// Expect returns the command with conditions. The ledger checks them atomically with the command,
// and refuses it unless all of them hold:
//
//	pay := api.Post(entry).Expect(api.BalanceMin("wallet", "USD", juno.NewAmount(10)))
//	outcome, err := c.Apply(ctx, pay)
//
// The refusal has juno.CodeConflict for a Version, and the code E-REQUIRE for the other conditions,
// which are bounds. A retry with the same reference and the same bounds is replayed, whether or not
// the conditions still hold. A retry that has only a payment id is refused with juno.CodeID.
//
// A nil list makes the command invalid, because it is probably an unset variable. To check nothing,
// pass an empty list that is not nil.
func (c Command) Expect(conditions ...Condition) Command {
	if conditions == nil && c.write.Err() == nil {
		return Command{invalid("expect: the list of conditions is nil, so nothing would be " +
			"checked: give a condition, or leave out Expect")}
	}
	all := make([]typed.Condition, len(conditions))
	for i := range conditions {
		all[i] = conditions[i].condition
	}
	return Command{c.write.Expect(all)}
}

// Version holds if the balance has this juno.Funds.Version before the command.
func Version(account, currency string, version uint64) Condition {
	return Condition{typed.Condition{Account: account, Currency: currency, Version: &version}}
}

// BalanceMin holds if the stored balance, credits less debits, is at least this amount after the
// command.
func BalanceMin(account, currency string, amount juno.Amount) Condition {
	return Condition{typed.Condition{Account: account, Currency: currency, BalanceMin: &amount}}
}

// BalanceMax holds if the stored balance is at most this amount after the command.
func BalanceMax(account, currency string, amount juno.Amount) Condition {
	return Condition{typed.Condition{Account: account, Currency: currency, BalanceMax: &amount}}
}

// AvailableMin holds if the stored balance less its pending debits is at least this amount after
// the command.
func AvailableMin(account, currency string, amount juno.Amount) Condition {
	return Condition{typed.Condition{Account: account, Currency: currency, AvailableMin: &amount}}
}

// Min holds if the total of the account and the accounts below it is at least this amount after the
// command, whatever becomes of their pending entries. The total has the sign of the account's kind.
// It needs rules version 8.
func Min(account, currency string, amount juno.Amount) Condition {
	return Condition{typed.Condition{Account: account, Currency: currency, Min: &amount}}
}

// Max is like Min, and holds if the total is at most this amount.
func Max(account, currency string, amount juno.Amount) Condition {
	return Condition{typed.Condition{Account: account, Currency: currency, Max: &amount}}
}
