package state

import (
	"errors"
	"iter"
	"slices"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// paymentView is the view of programs since juno.RulesAtomic. It adds the methods that make their
// payments follow the rules of payment.go.
type paymentView struct{ policyView }

// OpensAccounts reports whether a payment creates the accounts that it names.
func (v *paymentView) OpensAccounts() (bool, error) { return v.run.open() }

// RefuseDebit returns the refusal for signers who do not satisfy the guard of an account.
func (v *paymentView) RefuseDebit(account string, g *hopper.Guard) *juno.RefusalError {
	return v.run.refuseSigners(account, g)
}

// CheckFunds returns an error of the program if the status or the funds of an account forbid a
// debit, and otherwise nil.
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
	if err == nil {
		c.tree, err = v.run.treeOf(account, currency, c.terms)
	}
	if err != nil {
		return nil, err
	}
	return programError(v.run.checkFunds(&c))
}

// TreesTake implements hopper.Trees.
func (v *paymentView) TreesTake(
	account, currency string, amount hopper.Rat, changes iter.Seq[*hopper.Change],
) (bool, error) {
	credit, tooLarge := amount.Amount()
	t, err := v.run.treeFrom(account, currency)
	for ; t != nil && err == nil && tooLarge == nil; t = t.up {
		after := t.total
		after.Balance = beyond(after.Balance, credit)
		for c := range changes {
			if i := c.Item; i.Kind == hopper.ItemBalance && i.Part == currency && t.bounded &&
				journal.InTree(t.name, i.Name) {
				was, is, _ := amountsOf(c)
				after.Balance = beyond(after.Balance, beyond(is, was.Neg()))
			}
		}
		err = v.run.checkTotal(t, &after)
	}
	refusal, err := programError(err)
	return refusal == nil && tooLarge == nil, err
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

// programError converts a *Refusal into an error of a program. It returns any other error as its
// second result.
func programError(err error) (*hopper.Error, error) {
	if refusal, ok := errors.AsType[*Refusal](err); ok {
		return atStart(refusal.Code, refusal.Message), nil
	}
	return nil, err
}

// payerFirst chooses the refusal of a program, after changes[0] was refused with the given one. The
// changes are sorted by name, but since juno.RulesAtomic the limits of a payer must be reported
// before the limits of a payee. So if changes[0] is a balance, it returns the refusal of the first
// debited balance that its terms forbid, if there is one.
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

// amountsOf returns the amounts before and after the change of a balance.
func amountsOf(c *hopper.Change) (before, after juno.Amount, err error) {
	if was, ok := c.Before.(hopper.Rat); ok {
		before, _ = was.Amount() // it was read from an amount, so it fits
	}
	if after, err = c.After.(hopper.Rat).Amount(); err != nil {
		return before, after, errAmount
	}
	return before, after, nil
}

// paymentCodes are the error codes with which a payment can be refused, except for juno.CodeAmount,
// the code for a negative amount.
var paymentCodes = []juno.Code{
	juno.CodeReserved, juno.CodeAuth, juno.CodeCurrency, juno.CodeScale, juno.CodeNumSize,
	juno.CodeAccount, juno.CodeName, juno.CodeStatus, juno.CodeFunds, juno.CodeCeiling,
}

// explain returns the message of a program's error. Since juno.RulesAtomic, the refusal of a
// payment at the very start of a command gets no position, so that it reads the same as for any
// other way to write that payment.
func (r *run) explain(e *hopper.Error) string {
	if r.unified() && e.Pos == commandStart && slices.Contains(paymentCodes, e.Code) {
		return e.Message
	}
	return e.Explain()
}
