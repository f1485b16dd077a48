package soundness

import (
	"math/big"
	"slices"
	"strings"

	"juno"
	"juno/db/hopper"
)

func (w *world) onLedger(name string, args []any, in string) any {
	s := func(i int) string { return args[i].(string) }
	r := func(i int) *big.Rat { return args[i].(number).Rat }
	switch name {
	case "withdraw!":
		w.debit(s(0), s(1), r(2), in)
		return w.hand(s(1), r(2), in)
	case "deposit!":
		m := take(args[1])
		w.credit(s(0), m.currency, m.amount, in)
		return unit{}
	case "transfer!":
		w.debit(s(0), s(2), r(3), in)
		w.credit(s(1), s(2), r(3), in)
		return unit{}
	case "mint!":
		w.issue(s(0), r(1), in, 1)
		return w.hand(s(0), r(1), in)
	case "burn!":
		m := take(args[0])
		w.issue(m.currency, m.amount, in, -1)
		return unit{}
	case "split":
		m := take(args[0])
		w.proper(m.currency, r(1))
		refuseIf(m.amount.Cmp(r(1)) < 0, juno.CodeFunds)
		return tuple{
			w.hand(m.currency, r(1), m.from...),
			w.hand(m.currency, new(big.Rat).Sub(m.amount, r(1)), m.from...),
		}
	case "merge":
		a, b := take(args[0]), take(args[1])
		if a.currency != b.currency {
			panic("money of two currencies was merged")
		}
		return w.hand(a.currency, new(big.Rat).Add(a.amount, b.amount),
			slices.Concat(a.from, b.from)...)
	case "as-currency":
		m := take(args[1])
		refuseIf(m.currency != s(0), hopper.CodeIndexRun)
		return w.hand(m.currency, m.amount, m.from...)
	case "amount":
		return number{args[0].(*money).amount, true}
	case "currency-of":
		return args[0].(*money).currency
	case "balance":
		w.account(s(0))
		w.currency(s(1))
		return number{w.balance(s(0), s(1)), true}
	case "supply":
		w.currency(s(0))
		return number{new(big.Rat).Neg(w.balance(hopper.Issuance, s(0))), true}
	case "account-exists?":
		return w.get(hopper.Item{Kind: hopper.ItemAccount, Name: s(0)}) != nil
	case "payable?":
		a, _ := w.get(hopper.Item{Kind: hopper.ItemAccount, Name: s(0)}).(*hopper.Account)
		return a != nil && a.Vault == "" && !strings.HasPrefix(s(0), "sys:")
	case "as-owner":
		refuseIf(!w.satisfied(w.account(s(0)).Guard, in, 0), juno.CodeAuth)
		return owner{s(0)}
	case "round-money":
		if c := w.currency(s(0)); c.Scale >= 0 {
			return rounded(r(1), whole(int64(c.Scale)), s(2))
		}
		return args[1]
	case "guard-of":
		return w.account(s(0)).Guard
	case "vault":
		account := "v:" + strings.ReplaceAll(in, "/", ".") + "/" + s(0)
		refuseIf(juno.CheckName(account) != nil, juno.CodeRange)
		return account
	}
	return w.onPayment(name, args, in)
}

// onPayment has the functions of rules version 3. It knows no terms of accounts.
func (w *world) onPayment(name string, args []any, in string) any {
	switch name {
	case "as-payer":
		g := w.account(args[0].(string)).Guard
		refuseIf(!slices.ContainsFunc(args[1].(*money).from, func(from string) bool {
			return w.satisfied(g, from, 0)
		}), juno.CodeAuth)
		return args[1]
	case "can-receive?":
		currency := w.get(hopper.Item{Kind: hopper.ItemCurrency, Name: args[1].(string)})
		return w.onLedger("payable?", args, in) == true && currency != nil &&
			args[2].(number).Sign() >= 0
	}
	return w.define(name, args, in)
}

// define makes and changes accounts, guards and currencies.
func (w *world) define(name string, args []any, in string) any {
	s, _ := args[0].(string)
	g, _ := args[len(args)-1].(*hopper.Guard)
	proper := func() {
		refuseIf(juno.CheckName(s) != nil, juno.CodeRange)
		refuseIf(strings.HasPrefix(s, "v:") || strings.HasPrefix(s, "sys:"), juno.CodeReserved)
	}
	principal := func() {
		refuseIf(strings.HasPrefix(s, "k:") && (g.Kind != hopper.GuardKeys || len(g.Keys) != 1 ||
			g.Keys[0].String() != s), juno.CodeReserved)
	}
	switch name {
	case "create-account!":
		proper()
		principal()
		item := hopper.Item{Kind: hopper.ItemAccount, Name: s}
		refuseIf(w.get(item) != nil, juno.CodeExists)
		w.set(item, &hopper.Account{Guard: g, Floor: true})
	case "rotate-guard!":
		a := w.account(s)
		principal()
		refuseIf(!w.satisfied(a.Guard, in, 0), juno.CodeAuth)
		refuseIf(a.Vault != "", juno.CodeReserved)
		w.set(hopper.Item{Kind: hopper.ItemAccount, Name: s}, &hopper.Account{
			Guard: g, Floor: a.Floor,
		})
	case "define-guard!":
		proper()
		item := hopper.Item{Kind: hopper.ItemGuard, Name: s}
		if old, is := w.get(item).(*hopper.Guard); is {
			refuseIf(!w.satisfied(old, in, 0), juno.CodeAuth)
		}
		w.set(item, g)
	case "define-currency!":
		places := args[1].(number)
		refuseIf(places.Cmp(big.NewRat(juno.MinorScaleMax, 1)) > 0, juno.CodeRange)
		refuseIf(!juno.ValidCurrency(s), juno.CodeRange)
		item := hopper.Item{Kind: hopper.ItemCurrency, Name: s}
		refuseIf(w.get(item) != nil, juno.CodeExists)
		w.set(item, &hopper.Currency{Scale: int(places.Num().Int64()), Issuer: g})
	default:
		return nil
	}
	return unit{}
}
