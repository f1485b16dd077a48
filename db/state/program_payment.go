package state

import (
	"errors"
	"slices"

	"juno"
	"juno/db/hopper"
)

// paymentView is the policyView of a ledger under juno.RulesAtomic.
type paymentView struct{ policyView }

// OpensAccounts reports whether a payment creates the accounts that it names.
func (v *paymentView) OpensAccounts() (bool, error) { return v.run.open() }

// RefuseDebit returns the refusal of signers who do not satisfy the guard of an account.
func (v *paymentView) RefuseDebit(account string, g *hopper.Guard) *juno.RefusalError {
	return v.run.refuseSigners(account, g)
}

// CheckFunds returns why the status or the funds of an account forbid a debit, or nil.
func (v *paymentView) CheckFunds(
	account, currency string, floor bool, before, left juno.Amount,
) (*hopper.Error, error) {
	c := balanceChange{
		account: account, currency: currency, before: before, after: left, floor: floor,
	}
	a, err := v.run.account(account)
	if a != nil && err == nil {
		c.terms = a.terms
		c.held, err = v.run.heldOf(a, account, currency)
	}
	if err != nil {
		return nil, err
	}
	return programError(v.run.checkFunds(&c))
}

// PendingDebits returns the sum of the debits of an account in open pending entries.
func (v *paymentView) PendingDebits(account, currency string) (juno.Amount, error) {
	a, err := v.run.account(account)
	if a == nil || err != nil {
		return juno.Amount{}, err
	}
	held, err := v.run.heldOf(a, account, currency)
	return available(juno.Amount{}, held).Neg(), err
}

// programError returns a *Refusal as the error of a program, and any other error as it is.
func programError(err error) (*hopper.Error, error) {
	if refusal, ok := errors.AsType[*Refusal](err); ok {
		return atStart(refusal.Code, refusal.Message), nil
	}
	return nil, err
}

// payerFirst returns why the first of some changes of a program is refused. The changes are sorted
// by name, and the limits of a payer come before those of a payee.
func (r *run) payerFirst(changes []hopper.Change, refusal error) error {
	if _, refused := errors.AsType[*Refusal](refusal); !refused || !r.unified() ||
		changes[0].Item.Kind != hopper.ItemBalance {
		return refusal
	}
	for i := 0; i < len(changes) && changes[i].Item.Kind == hopper.ItemBalance; i++ {
		before, after, err := amountsOf(&changes[i])
		if err == nil && after.Cmp(before) < 0 {
			err = r.checkProgramBalance(&changes[i])
		}
		if err != nil {
			return err
		}
	}
	return refusal
}

// amountsOf returns the amounts of a change of a balance.
func amountsOf(c *hopper.Change) (before, after juno.Amount, err error) {
	if was, ok := c.Before.(hopper.Rat); ok {
		before, _ = was.Amount() // it was read from one
	}
	if after, err = c.After.(hopper.Rat).Amount(); err != nil {
		return before, after, errAmount
	}
	return before, after, nil
}

var paymentCodes = []juno.Code{
	juno.CodeReserved, juno.CodeAuth, juno.CodeCurrency, juno.CodeScale, juno.CodeNumSize,
	juno.CodeAccount, juno.CodeName, juno.CodeStatus, juno.CodeFunds, juno.CodeCeiling,
}

// explain returns the message of a program's error. The refusal of a payment at the very start of a
// command has no position to add, so it reads as in every other spelling.
func (r *run) explain(e *hopper.Error) string {
	if r.unified() && e.Pos == commandStart && slices.Contains(paymentCodes, e.Code) {
		return e.Message
	}
	return e.Explain()
}
