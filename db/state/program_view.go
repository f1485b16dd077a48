package state

import (
	"bytes"
	"cmp"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
)

// programView shows the state to a program. Programs use the same elements for accounts, balances
// and currencies as the built-in commands do.
type programView struct{ run *run }

// valueGone is the value of a deleted row. Elements themselves are never deleted.
var valueGone = hopper.AppendValue(nil, hopper.Option{})

// Get implements hopper.State.
func (v *programView) Get(i hopper.Item) (hopper.Value, error) {
	// A client may learn whether a payee exists, because it could try to pay it. A reader that is
	// no client cannot.
	if v.run.anonymous && i.Kind == hopper.ItemAccount && v.Hides(i) {
		return nil, scope.Forbid("asking whether an account outside the scope exists")
	}
	value, err := v.run.view.Get(AppendItemKey(v.run.m.key[:0], i))
	if err != nil {
		return nil, err
	}
	if value == nil {
		if i == (hopper.Item{Kind: hopper.ItemGuard, Name: GuardOperators}) {
			return hopper.OperatorGuard(), nil
		}
		return nil, nil
	}
	return parseItem(i, value)
}

// Rows implements hopper.State.
func (v *programView) Rows(module, table, from string, limit int) ([]hopper.Row, error) {
	prefix := AppendRowPrefix(nil, module, table)
	start := append(bytes.Clone(prefix), from...)
	var rows []hopper.Row
	failed := error(nil)
	err := v.run.view.Scan(prefix, start, func(key, value []byte) bool {
		var parsed hopper.Value
		if parsed, failed = hopper.ParseValue(value); failed != nil {
			return false
		}
		row := hopper.Row{Key: string(key[len(prefix):])}
		row.Record, _ = parsed.(*hopper.Record) // nil if the row was deleted
		rows = append(rows, row)
		return len(rows) < limit
	})
	return rows, cmp.Or(err, failed)
}

// AppendItemKey appends the key of the element that holds an item.
func AppendItemKey(b []byte, i hopper.Item) []byte {
	switch i.Kind {
	case hopper.ItemAccount:
		return AppendAccountKey(b, i.Name)
	case hopper.ItemBalance:
		return AppendBalanceKey(b, i.Name, i.Part)
	case hopper.ItemCurrency:
		return AppendCurrencyKey(b, i.Name)
	case hopper.ItemGuard:
		return AppendGuardKey(b, i.Name)
	case hopper.ItemModule:
		return AppendModuleKey(b, i.Name)
	case hopper.ItemRow:
		return append(AppendRowPrefix(b, i.Name, i.Part), i.Key...)
	}
	return AppendParamKey(b, i.Name)
}

// parseItem parses the value of an element into the form that a program sees.
func parseItem(i hopper.Item, value []byte) (hopper.Value, error) {
	switch i.Kind {
	case hopper.ItemAccount:
		a, err := ParseAccount(value)
		return &hopper.Account{Guard: a.DebitGuard(), Floor: a.Floor, Vault: a.Vault}, err
	case hopper.ItemBalance:
		b, err := ParseBalance(value)
		return hopper.RatOfAmount(b.Amount), err
	case hopper.ItemCurrency:
		c, err := ParseCurrency(value)
		return &hopper.Currency{Scale: int(c.Scale), Issuer: c.IssueGuard()}, err
	case hopper.ItemModule:
		return hopper.ParseModule(value)
	}
	v, err := hopper.ParseValue(value)
	if v == (hopper.Option{}) {
		return nil, err // a row that was deleted
	}
	return v, err
}

// DebitGuard returns the guard of those who may debit the account.
func (a *Account) DebitGuard() *hopper.Guard {
	switch {
	case a.Guard != nil:
		return a.Guard
	case a.Public:
		return hopper.AlwaysGuard()
	case a.Owner == "":
		return hopper.NeverGuard() // an account of the system
	}
	return hopper.ClientGuard(a.Owner)
}

// IssueGuard returns the guard of those who may issue the currency.
func (c *Currency) IssueGuard() *hopper.Guard { return cmp.Or(c.Guard, hopper.OperatorGuard()) }

// writeItem writes a change that a program has made to the element of its item.
func (r *run) writeItem(c *hopper.Change) error {
	key := AppendItemKey(r.m.key[:0], c.Item)
	before, err := r.view.Get(key)
	if err != nil {
		return err
	}
	after := valueGone
	switch v := c.After.(type) {
	case nil:
		if before == nil {
			// The program has created this row and deleted it again.
			return nil
		}
	case *hopper.Account:
		a := Account{Owner: r.client, Created: r.entry.Index, Opened: r.entry.Time}
		if before != nil {
			if a, err = ParseAccount(before); err != nil {
				return err
			}
		}
		a.Guard, a.Floor, a.Vault, a.Public = v.Guard, v.Floor, v.Vault, false
		if before == nil && !v.Floor && v.Guard.Kind == hopper.GuardAlways {
			// A payment in an open ledger has created this account.
			a.Guard, a.Public = nil, true
		}
		after = AppendAccount(nil, &a)
	case *hopper.Currency:
		after = AppendCurrency(nil, &Currency{
			Scale: int8(v.Scale), Issuer: r.client, Created: r.entry.Index, Guard: v.Issuer,
		})
	case *hopper.Module:
		after = hopper.AppendModule(nil, v)
	case hopper.Rat:
		amount, err := v.Amount()
		if err != nil {
			return errAmount
		}
		was, _, _ := amountsOf(c)
		change := journal.Total{Balance: beyond(amount, was.Neg())}
		if err := r.countChange(c.Item.Name, c.Item.Part, &change); err != nil {
			return err
		}
		// countChange has used the memory of the key.
		if err := r.putBalance(AppendItemKey(r.m.key[:0], c.Item), before, amount); err != nil {
			return err
		}
		return r.sumDailyItem(c.Item, before, amount)
	default:
		after = hopper.AppendValue(nil, v)
	}
	r.m.staged.put(key, before, after)
	return nil
}

// validModule reports whether a name has the length and the characters that a module's name may
// have.
func validModule(name string) bool {
	return name != "" && len(name) <= 64 &&
		strings.Trim(name, "abcdefghijklmnopqrstuvwxyz0123456789-/") == ""
}

// Contracts returns a state as programs see it, for trying them out. Nothing that they do changes
// the view.
func Contracts(v View) hopper.State {
	r, err := NewMachine().trial(v, &juno.Entry{})
	if err != nil {
		return failedState{err}
	}
	return r.programState()
}

// failedState stands for a state that could not be read. A program that reads it fails with err.
type failedState struct{ err error }

// Get implements hopper.State.
func (s failedState) Get(hopper.Item) (hopper.Value, error) { return nil, s.err }

// Rows implements hopper.State.
func (s failedState) Rows(_, _, _ string, _ int) ([]hopper.Row, error) { return nil, s.err }
