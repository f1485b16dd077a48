package state

import (
	"fmt"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// assert executes an Assert statement, such as Assert "bank" 100 USD on 2026-03-31. It is refused
// unless the account had that book balance at the end of that day, or that cleared balance if the
// statement says cleared. Otherwise it is stored, and replaces any assertion of the same balance
// and day.
func (j *journalRun) assert(asserted *journal.Assertion) error {
	of := asserted.BalanceDay
	a, err := j.existing(of.Account)
	if err != nil {
		return err
	}
	if err := j.checkMayAssert(of.Account, a); err != nil {
		return err
	}
	if _, err := j.readCurrency(of.Currency); err != nil {
		return err
	}
	b, err := j.balanceOn(of, a)
	switch {
	case err != nil:
		return err
	case b.undated.Hides(of.Date):
		// The state has postings without a date that may be before or after this day, so the
		// balance of the day is unknown.
		return refuseUndated(of, &b.undated)
	case asserted.Cleared:
		if err := j.checkCleared(asserted, a); err != nil {
			return err
		}
	case !a.kind().Book(b.stored).Equal(asserted.Amount):
		return j.refuseFalse(asserted, a.kind(), b.stored)
	}
	if err := j.beginDaily(of, a, b.element); err != nil {
		return err
	}
	// The assertion is stored with the stored balance of its day, also if it asserts the cleared
	// balance. A later comparison then shows whether entries have changed that day (see falsified).
	return j.putSigned(journal.AppendAssertionKey(j.m.key[:0], of), b.stored)
}

// kind returns the kind of the account, or 0 if it has none.
func (a *Account) kind() journal.Kind {
	if a.terms == nil {
		return 0
	}
	return a.terms.Kind
}

func (j *journalRun) checkMayAssert(name string, a *Account) error {
	if ok, err := j.speaksFor(name, a); ok || err != nil {
		return err
	}
	return refuse(juno.CodeAuth, "only its owner or an operator may assert a balance of %s", name)
}

// refuseUndated returns the refusal of an assertion for a day whose balance is unknown (daily.go).
func refuseUndated(of journal.BalanceDay, u *journal.Undated) *Refusal {
	why := "from before its first Assert, its first dated entry or the kind asset"
	if u.First == 0 {
		why = fmt.Sprint("from before rules version ", juno.RulesAtomic)
	}
	return refuse(journal.CodeUndated, "the balance of %s on %s cannot be asserted: the state "+
		"lacks the dates of its postings %s; assert %s or a later day, or query balances('%s')",
		of.Account, of.Date, why, u.Last, of.Date)
}

// refuseFalse returns the refusal of an assertion that does not match the stored balance.
func (r *run) refuseFalse(
	asserted *journal.Assertion, kind journal.Kind, stored juno.Amount,
) error {
	scale, err := r.shownScale(asserted.Currency)
	if err != nil {
		return err
	}
	actual, advice := kind.Book(stored), ""
	if kind == 0 && actual.Neg().Equal(asserted.Amount) {
		advice = "; an account without a kind shows credits less debits: SetAccount " +
			journal.Quote(asserted.Account) + " kind asset"
	} else if difference, err := actual.Sub(asserted.Amount); err == nil {
		advice = ": " + withScale(difference.Abs(), scale) + " more"
		if difference.Sign() < 0 {
			advice = ": " + withScale(difference.Abs(), scale) + " less"
		}
	}
	has := "has"
	if asserted.Cleared {
		has = "has cleared"
	}
	return refuse(journal.CodeAssert, "%s %s %s %s on %s, not %s%s", asserted.Account, has,
		withScale(actual, scale), asserted.Currency, asserted.Date,
		withScale(asserted.Amount, scale), advice)
}

// putSigned writes an amount together with the sender who states it and the current index.
func (j *journalRun) putSigned(key []byte, amount juno.Amount) error {
	before, err := j.view.Get(key)
	if err == nil {
		stated := journal.Signed{Amount: amount, Signer: j.client, Index: j.entry.Index}
		j.m.staged.put(key, before, journal.AppendSigned(j.m.value[:0], stated))
	}
	return err
}

// setPrice executes a Price statement. It replaces any price of the same pair and day.
func (j *journalRun) setPrice(p *journal.Price) error {
	if ok, err := j.authorized(hopper.OperatorGuard()); err != nil {
		return err
	} else if !ok {
		return refuse(juno.CodeAuth, "only an operator may set a price")
	}
	for _, code := range []string{p.Currency, p.Quote} {
		if _, err := j.readCurrency(code); err != nil {
			return err
		}
	}
	return j.putSigned(journal.AppendPriceKey(j.m.key[:0], p), p.Rate)
}
