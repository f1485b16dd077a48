package state

import (
	"cmp"
	"errors"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/cost"
	"juno/internal/command/journal"
)

// A daily sum is the net change of a balance on one accounting date. Assert uses them: the balance
// on a day is the present balance less the sums of all later days.
//
// Since juno.RulesAtomic, an account has daily sums if it is an asset, and keeps them if its kind
// changes. Any other account has them from its first Assert, or from its first journal entry that
// is not dated by its commit day. Payments between the remaining accounts neither read nor write
// any.
//
// The postings from before an account had daily sums are called undated. The state keeps only their
// total, and the first and the last date that they can have. The balance on a day from the first of
// these dates until before the last is therefore unknown.

var keyRaised = []byte(journal.RaisedKey)

// sumsDaily reports whether the postings of the account are summed by date.
func (a *Account) sumsDaily() bool {
	return a.daily || a.terms != nil && a.terms.Kind == journal.Asset
}

// today returns the day of the entry's commit.
func (r *run) today() journal.Date { return journal.DateOf(r.entry.Time) }

// noteRaised records when the ledger was upgraded from juno.RulesJournal, in the element
// journal.Raised. Entries before that could have any date, but have no daily sums.
func (r *run) noteRaised() error {
	value, err := r.view.Get(keyLatest)
	if err != nil {
		return err
	}
	latest, err := journal.ParseBooks(value)
	raised := journal.Raised{Index: r.entry.Index, Day: r.today(), Latest: latest}
	r.fx.write(keyRaised, nil, journal.AppendRaised(r.m.value[:0], raised))
	return err
}

// raised returns the element journal.Raised, which is zero if the ledger never had
// juno.RulesJournal.
func (r *run) raised() (journal.Raised, error) {
	value, err := r.view.Get(keyRaised)
	if err != nil {
		return journal.Raised{}, err
	}
	return journal.ParseRaised(value)
}

func appendSinceKey(b []byte, account string) []byte {
	return append(append(b, journal.DailySincePrefix...), account...)
}

// dailySince returns the day on which the daily sums of an account began, or would begin now.
func (r *run) dailySince(name string, a *Account) (journal.Date, error) {
	switch {
	case a.daily:
		value, err := r.view.Get(appendSinceKey(r.m.key[:0], name))
		if err != nil {
			return 0, err
		}
		return journal.ParseBooks(value)
	case a.sumsDaily():
		// The account is an asset that markDaily has not marked. It has daily sums since it was
		// opened, or since the ledger left juno.RulesJournal if that was later.
		raised, err := r.raised()
		return max(journal.DateOf(a.Opened), raised.Day), err
	}
	return r.today(), nil
}

// markDaily gives an account daily sums from now on, whatever its kind becomes.
func (r *run) markDaily(name string, a *Account) error {
	if a.daily {
		return nil
	}
	since, err := r.dailySince(name, a)
	if err != nil {
		return err
	}
	r.m.staged.put(appendSinceKey(r.m.key[:0], name), nil,
		journal.AppendBooks(r.m.value[:0], since))
	a.daily = true
	_, err = r.mark(name, accountDaily)
	return err
}

// undated returns the summary of a balance's postings that are in no daily sum. The argument
// element is the value of the balance. The result stored tells whether the state has that summary.
// If it does not, the balance has no daily sum yet, and the summary covers all its postings.
func (r *run) undated(
	of journal.BalanceDay, a *Account, element []byte,
) (u journal.Undated, stored bool, err error) {
	// The summary is stored like a daily sum, under the date 0.
	of.Date = 0
	value, err := r.view.Get(journal.AppendDailyKey(r.m.key[:0], of))
	switch {
	case err != nil || value == nil && element == nil:
		return u, false, err
	case value != nil:
		u, err = journal.ParseUndated(value)
		return u, true, err
	}
	balance, errBalance := ParseBalance(element)
	since, errSince := r.dailySince(of.Account, a)
	// The postings so far are dated between the opening of the account and the beginning of its
	// daily sums.
	raised, errRaised := r.raised()
	u = journal.Undated{First: journal.DateOf(a.Opened), Last: since, Sum: balance.Amount}
	// Under juno.RulesJournal, entries could have any date, which the state did not keep.
	if raised.HidesDates(a.Created) {
		u.First, u.Last = 0, max(since, raised.Latest)
	}
	return u, false, cmp.Or(errBalance, errSince, errRaised)
}

// beginDaily prepares the daily sums of a balance: it marks an account that has none yet, and
// stores the summary of the earlier postings unless that is stored already. The argument element is
// the value of the balance before its first daily sum.
func (r *run) beginDaily(of journal.BalanceDay, a *Account, element []byte) error {
	if !a.sumsDaily() {
		if err := r.markDaily(of.Account, a); err != nil {
			return err
		}
	}
	u, stored, err := r.undated(of, a, element)
	if of.Date = 0; err == nil && !stored {
		r.m.staged.put(journal.AppendDailyKey(r.m.key[:0], of), nil,
			journal.AppendUndated(r.m.value[:0], u))
	}
	return err
}

// sumDaily adds the change of a balance to the sum of the statement's date. The balance changes
// from the value element to the amount after. The caller must have found that the account has daily
// sums, or that run.dated is set.
func (r *run) sumDaily(account, currency string, element []byte, after juno.Amount) error {
	r.stage()
	of := journal.BalanceDay{Date: r.dated, Account: account, Currency: currency}
	if of.Date == 0 {
		of.Date = r.today()
	}
	value, err := r.view.Get(journal.AppendDailyKey(r.m.key[:0], of))
	// This is the first change of the balance on that date, and may be its first daily sum of all.
	if value == nil && err == nil {
		var a *Account
		if a, err = r.account(account); a == nil || err != nil {
			// The account is nil for TransitAccount, which has no element.
			return err
		}
		err = r.beginDaily(of, a, element)
	}
	before, errBalance := balanceOf(element)
	sum, errSum := journal.ParseDaily(value)
	if err := cmp.Or(err, errBalance, errSum); err != nil {
		return err
	}
	var s sums
	sum = s.add(sum, s.sub(after, before.Amount))
	r.m.staged.put(journal.AppendDailyKey(r.m.key[:0], of), value,
		journal.AppendDaily(r.m.value[:0], sum))
	return s.err()
}

// sumDailyItem updates the daily sum, if there is one to keep, for a balance that a program has
// changed.
func (r *run) sumDailyItem(i hopper.Item, element []byte, after juno.Amount) error {
	if !r.unified() {
		return nil
	}
	if r.dated == 0 {
		if a, err := r.account(i.Name); a == nil || err != nil || !a.sumsDaily() {
			return err
		}
	}
	return r.sumDaily(i.Name, i.Part, element, after)
}

// datedBalance is what the state knows about a balance on one day.
type datedBalance struct {
	// element is the value of the present balance.
	element []byte
	// undated summarizes the postings that are in no daily sum.
	undated journal.Undated
	// stored is the stored balance at the end of the day. If some undated postings may be on either
	// side of that day (journal.Undated.Hides), that amount is unknown, and stored is the present
	// balance instead.
	stored juno.Amount
}

// datedCost is the gas for reading a balance on a day, in addition to the daily sums that are
// scanned.
const datedCost = 500

var refuseDatedGas = refuse(hopper.CodeGas, "the balances by date that the command reads need "+
	"more than %d gas: assert fewer in one group", cost.Budget)

// chargeDated charges n gas for reading balances by date, and refuses the command beyond the
// budget.
func (r *run) chargeDated(n int64) error {
	if r.cost += n; r.cost > cost.Budget {
		return refuseDatedGas
	}
	return nil
}

// balanceOn returns a balance at the end of an accounting date.
func (r *run) balanceOn(of journal.BalanceDay, a *Account) (b datedBalance, err error) {
	// Only the first scan of a command waits for the store, so only the first is charged for that.
	if r.cost < cost.Scan {
		r.cost += cost.Scan
	}
	if err := r.chargeDated(datedCost); err != nil {
		return b, err
	}
	b.element, err = r.view.Get(AppendBalanceKey(r.m.key[:0], of.Account, of.Currency))
	if err != nil {
		return b, err
	}
	present, errBalance := balanceOf(b.element)
	b.undated, _, err = r.undated(of, a, b.element)
	if b.stored = present.Amount; cmp.Or(err, errBalance) != nil || b.undated.Hides(of.Date) {
		return b, cmp.Or(err, errBalance)
	}
	b.stored, err = b.undated.BalanceOn(of, present.Amount, r.view.Scan,
		func() error { return r.chargeDated(scannedCost) })
	if errors.Is(err, juno.ErrAmountRange) {
		err = refuseSum
	}
	return b, err
}
