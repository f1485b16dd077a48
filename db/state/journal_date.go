package state

import (
	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// These are the keys of three elements: the day through which the books are closed, the latest date
// that a journal entry has named (see admitDate for future dates), and how many days ahead an entry
// may be dated.
var (
	keyClosed = []byte(journal.ClosedKey)
	keyLatest = []byte(journal.LatestKey)
	keyAhead  = []byte(journal.AheadKey)
)

// date returns the date that the element with a key holds, or 0 if there is none. It also returns
// the value of the element.
func (r *run) date(key []byte) (journal.Date, []byte, error) {
	value, err := r.view.Get(key)
	if err != nil {
		return 0, nil, err
	}
	day, err := journal.ParseBooks(value)
	return day, value, err
}

// isFuture reports whether a date is after the commit day, so that the state keeps the sums of its
// postings (see sumFuture). It is false for the date 0, and under the rules before
// juno.RulesAtomic.
func (j *journalRun) isFuture(day journal.Date) bool {
	return day != 0 && j.unified() && day > journal.DateOf(j.entry.Time)
}

// admitDate refuses the date of a journal entry if it is in the closed period or too far ahead.
// Otherwise it updates the latest date that any entry has named.
func (j *journalRun) admitDate(day journal.Date) error {
	closed, _, err := j.date(keyClosed)
	if err != nil {
		return err
	}
	if day <= closed {
		return refuse(juno.CodePeriod, "the entry is dated %s, and the books are closed through %s",
			day, closed)
	}
	if j.isFuture(day) {
		if err := j.checkAhead(day); err != nil {
			return err
		}
		// A future date counts as today here, because reports from today on need only the sums of
		// sumFuture.
		day = journal.DateOf(j.entry.Time)
	}
	return j.noteLatest(day)
}

// noteLatest raises the latest date that any entry has named to at least day.
func (r *run) noteLatest(day journal.Date) error {
	latest, before, err := r.date(keyLatest)
	if err == nil && day > latest {
		r.m.staged.put(keyLatest, before, journal.AppendBooks(r.m.value[:0], day))
	}
	return err
}

// inheritDate gives a Reverse without a date the date of the entry that it reverses, if that is
// after today. Otherwise the reports until that date would show only the reversal. The date is not
// checked against the bound of checkAhead, because an entry that is too far ahead is the one that
// most needs reversing. Before juno.RulesShares, such a Reverse is dated today.
func (j *journalRun) inheritDate(st *effects.Applied) error {
	if st.Entry.Date != 0 || !j.progress.follows(juno.RulesShares) {
		return nil
	}
	original, err := j.dateOfReference(st.Refunded)
	if err != nil || !j.isFuture(original) {
		return err
	}
	st.Dated, st.Entry.Date, j.dated = original, original, original
	return j.noteLatest(j.today())
}

// isFar reports whether a date is so far ahead that its year is probably mistyped.
func (j *journalRun) isFar(day journal.Date) bool {
	return day > j.today()+farYears*1_00_00 // a Date is the number YYYYMMDD
}

// checkAhead refuses a date after today that is further ahead than the operators allow. Since
// juno.RulesShares, that is farYears until they set a bound.
func (j *journalRun) checkAhead(day journal.Date) error {
	// The number of days is encoded as the limit of a quota (see closeAhead).
	bound, value, err := readQuota(j.view, keyAhead)
	today := journal.DateOf(j.entry.Time)
	if value == nil && err == nil && j.isFar(day) && j.progress.follows(juno.RulesShares) {
		return refuse(juno.CodePeriod, "the entry is dated %s, more than %d years ahead; if that "+
			"is intended, an operator allows it with CloseBooks ahead %d days", day, farYears,
			day.DaysAfter(today))
	}
	if value == nil || err != nil || uint64(day.DaysAfter(today)) <= bound.Limit {
		return err
	}
	last := journal.DateOfTime(today.Time().AddDate(0, 0, int(bound.Limit)))
	return refuse(juno.CodePeriod, "the entry is dated %s, and the books are closed after %s; an "+
		"operator changes that with CloseBooks ahead N days", day, last)
}

// sumFuture adds future postings to the sums of their date. A posting of zero creates an element
// too, so that an account statement can show that there was one.
func (j *journalRun) sumFuture(day journal.Date, postings []journal.Posting) error {
	for _, p := range postings {
		of := journal.BalanceDay{Date: day, Account: p.Account, Currency: p.Currency}
		key := journal.AppendFutureKey(j.m.key[:0], of)
		before, err := j.view.Get(key)
		if err != nil {
			return err
		}
		// The sums are encoded like pending sums: one for the debits, and one for the credits.
		sums, err := journal.ParseHeld(before)
		if err != nil {
			return err
		}
		sum := sums.Of(p.Debit)
		if *sum, err = sum.Add(p.Amount); err != nil {
			return refuseSum
		}
		j.m.staged.put(key, before, journal.AppendHeld(j.m.value[:0], sums))
	}
	return nil
}

// closeBooks executes a CloseBooks, the i-th statement.
func (j *journalRun) closeBooks(i int, st *journal.Statement) error {
	if ok, err := j.authorized(hopper.OperatorGuard()); err != nil {
		return err
	} else if !ok {
		return refuse(juno.CodeAuth, "only an operator may close the books")
	}
	// A statement without a date is "CloseBooks ahead N days".
	if st.Through == 0 {
		return j.closeAhead(st.Limit)
	}
	closed, before, err := j.date(keyClosed)
	switch through, today := st.Through, journal.DateOf(j.entry.Time); {
	case err != nil:
		return err
	case through >= today:
		return refuse(juno.CodePeriod, "%s is not over: today is %s in UTC", through, today)
	case through < closed:
		return refuse(juno.CodePeriod, "the books are closed through %s, and cannot be reopened",
			closed)
	case through > closed:
		j.m.staged.put(keyClosed, before, journal.AppendBooks(j.m.value[:0], through))
		if j.unified() {
			return j.warnOfClosing(i, closed, through)
		}
	}
	return nil
}

// closeAhead sets by how many days an entry may be dated after its commit day.
func (j *journalRun) closeAhead(days uint64) error {
	before, err := j.view.Get(keyAhead)
	if err == nil {
		j.m.staged.put(keyAhead, before,
			journal.AppendQuota(j.m.value[:0], journal.Quota{Limit: days}))
	}
	return err
}
