package state

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"strings"

	"juno/db/effects"
	"juno/internal/command/journal"
)

// Since juno.RulesAtomic, a statement that is applied but is probably a mistake may have warnings
// as its value. The texts of the warnings are part of the rules, and must not be reworded.

const (
	// warningsMax is the largest number of warnings that a statement lists. It only counts further
	// ones.
	warningsMax = 10
	// farYears is the number of years ahead beyond which a date probably has a mistyped year.
	farYears = 10
)

// warn makes some warnings the value of the i-th statement, unless the result is already long.
func (j *journalRun) warn(i int, warnings ...string) error {
	if len(warnings) == 0 || len(j.value)+len(j.notice) >= noticesBytesMax {
		return nil
	}
	if more := len(warnings) - warningsMax; more > 0 {
		warnings = append(warnings[:warningsMax], fmt.Sprint("and ", more, " more"))
	}
	const lead = journal.Warning + ": "
	return j.answer(i, lead+strings.Join(warnings, "\n"+lead))
}

// warnOfDate warns if a reversal is dated before its original, or if another journal entry is dated
// far ahead. The statement must not run a program.
func (j *journalRun) warnOfDate(i int, st *effects.Applied) error {
	if j.dated == 0 && st.Verb != journal.Reverse {
		return nil
	}
	date := cmp.Or(j.dated, j.today())
	if st.Verb == journal.Reverse {
		original, err := j.dateOfReference(st.Reversed(j.client))
		if err != nil {
			return err
		}
		if date < original {
			return j.warn(i, fmt.Sprintf("the reversal is dated %s, before its entry of %s, so "+
				"reports between these days show only the reversal; Reverse%s date %[2]s would "+
				"have its date", date, original, st.Entry.AppendReversed(nil)))
		}
	} else if j.isFar(date) {
		return j.warn(i, fmt.Sprintf("the entry is dated %s, more than %d years ahead; CloseBooks "+
			"ahead 31 days refuses such dates", date, farYears))
	}
	return nil
}

// dateOfReference returns the accounting date of a journal entry, or 0 if the state does not know
// it. For a scheduled payment that is dated by its commit day, it returns the day on which it was
// scheduled instead.
func (j *journalRun) dateOfReference(q journal.Name) (journal.Date, error) {
	ref, _, errReference := j.referenceOf(q.Reference, q.Client)
	raised, err := j.raised()
	if err = cmp.Or(errReference, err); err != nil || raised.HidesDates(ref.Index) {
		return 0, err
	}
	return cmp.Or(ref.Date, journal.DateOf(ref.Time)), nil
}

// warnOfClosing warns of what is still wrong in the period that the i-th statement closes: money in
// suspense accounts, where imported payments wait to be assigned, and assertions that no longer
// hold. The period begins after the date after, through which the books were closed so far, and
// ends with the date through.
func (j *journalRun) warnOfClosing(i int, after, through journal.Date) error {
	warnings, err := j.suspended(through)
	if err == nil {
		var falsified []string
		falsified, err = j.falsified(after, through)
		warnings = append(warnings, falsified...)
	}
	// Running out of gas for these checks does not prevent the closing.
	if errors.Is(err, refuseDatedGas) {
		warnings = append([]string{"not all balances were checked: see the table assertions"},
			warnings...)
	} else if err != nil {
		return err
	}
	return j.warn(i, warnings...)
}

// gather scans elements and charges for each, as long as take returns true. take must copy what it
// keeps.
func (j *journalRun) gather(
	prefix, from []byte, take func(key, value []byte) (more bool, err error),
) (failed error) {
	err := j.view.Scan(prefix, from, func(key, value []byte) (more bool) {
		if failed = j.chargeDated(datedCost); failed == nil {
			more, failed = take(key, value)
		}
		return more && failed == nil
	})
	return cmp.Or(err, failed)
}

// bookBalanceOn returns the result of balanceOn for an account that must exist, and the account's
// kind.
func (j *journalRun) bookBalanceOn(of journal.BalanceDay) (datedBalance, journal.Kind, error) {
	a, err := j.existing(of.Account)
	if err != nil {
		return datedBalance{}, 0, err
	}
	b, err := j.balanceOn(of, a)
	return b, a.kind(), err
}

// suspended returns a warning for each balance that is not zero on a day, in the account suspense
// and the accounts below it.
func (j *journalRun) suspended(day journal.Date) (warnings []string, err error) {
	var all []journal.BalanceDay
	prefix := append([]byte{byte(KindBalance)}, journal.Suspense...)
	err = j.gather(prefix, nil, func(key, _ []byte) (bool, error) {
		account, currency, _ := bytes.Cut(key[1:], []byte{separator})
		of := journal.BalanceDay{Date: day, Account: string(account), Currency: string(currency)}
		// Accept "suspense" and "suspense:bank", but not "suspenseful".
		if next := key[len(prefix)]; (next == separator || next == ':') &&
			j.scope.Covers(of.Account) {
			all = append(all, of)
		}
		return true, nil
	})
	for i := 0; i < len(all) && err == nil; i++ {
		b, kind, failed := j.bookBalanceOn(all[i])
		// The balance on that day is unknown, and b has the present balance instead.
		when := "on " + day.String()
		if b.undated.Hides(day) {
			when = "now"
		}
		if err = failed; err == nil && b.stored.Sign() != 0 {
			var warning string
			warning, err = j.textIn(all[i].Currency, "%s has %s %s %s", all[i].Account,
				kind.Book(b.stored), all[i].Currency, when)
			warnings = append(warnings, warning)
		}
	}
	return warnings, err
}

// falsified returns a warning for each assertion that later entries have made false, among those
// dated after the date after and up to through. Earlier assertions are not checked again: their
// period is closed, so no new entry can affect them.
func (j *journalRun) falsified(after, through journal.Date) (warnings []string, err error) {
	var all []journal.Assertion // their amounts have the sign that the state uses
	const afterNames = "\xff"   // sorts after all names, because UTF-8 never has this byte
	from := journal.AppendAssertionKey(nil, journal.BalanceDay{Date: after, Account: afterNames})
	err = j.gather([]byte(journal.AssertionPrefix), from, func(key, value []byte) (bool, error) {
		of, errKey := journal.ParseAssertionKey(key)
		stated, errValue := journal.ParseSigned(value)
		if of.Date <= through && j.scope.Covers(of.Account) {
			all = append(all, journal.Assertion{BalanceDay: of, Amount: stated.Amount})
		}
		return of.Date <= through, cmp.Or(errKey, errValue)
	})
	for i := 0; i < len(all) && err == nil; i++ {
		a := &all[i]
		b, kind, failed := j.bookBalanceOn(a.BalanceDay)
		if err = failed; err == nil && !b.stored.Equal(a.Amount) {
			var warning string
			warning, err = j.textIn(a.Currency, "%s has %s %s on %s, and %s was asserted",
				a.Account, kind.Book(b.stored), a.Currency, a.Date, kind.Book(a.Amount))
			warnings = append(warnings, warning)
		}
	}
	return warnings, err
}
