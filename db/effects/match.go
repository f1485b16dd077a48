package effects

import (
	"cmp"
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// share is a part of a debit that pays a part of a credit. debit, credit and completes are indexes
// into Movements.lines.
type share struct {
	debit, credit int
	completes     int // the posting that this share uses up; the debit if it uses up both
	amount        juno.Amount
}

// match replaces the payments to and from journal.Transit at some places by payments between the
// accounts. In each currency the debits pay the credits, both in their order. For example, debits
// of 3 and 2 against credits of 1 and 4 give payments of 1, 2 and 2. A payment has the number of
// the posting that it uses up, so no two payments have the same number.
func (m *Movements) match(places []int) {
	var debits, credits []int
	for _, at := range places {
		if m.made[at].Target == journal.Transit {
			debits = append(debits, at)
		} else if m.made[at].Source == journal.Transit {
			credits = append(credits, at)
		}
	}
	if len(debits) == 0 {
		return
	}
	for _, s := range m.shares(debits, credits) {
		debit, credit, op := &m.lines[s.debit], &m.lines[s.credit], m.lines[s.completes].Op
		// Remove the two payments with journal.Transit, and store the new payment at the posting
		// that it uses up.
		m.made[s.debit], m.made[s.credit] = Payment{}, Payment{}
		m.made[s.completes] = Payment{
			Op: op, Source: debit.Account, Target: credit.Account, Amount: s.amount,
			Currency: debit.Currency, Matched: true,
		}
		// A posting belongs to the payment only if the payment has its whole amount.
		for _, l := range [...]*Line{debit, credit} {
			l.Payment = NoPayment
			if l.Amount.Equal(s.amount) {
				l.Payment = op
			}
		}
	}
}

// shares divides debits among credits. It returns none if a remainder is a fraction that no amount
// can hold, so that those postings stay payments to and from journal.Transit.
func (m *Movements) shares(debits, credits []int) (all []share) {
	byCurrency := func(a, b int) int {
		return cmp.Compare(m.lines[a].Currency, m.lines[b].Currency)
	}
	slices.SortStableFunc(debits, byCurrency)
	slices.SortStableFunc(credits, byCurrency)
	// Every currency balances, so both lists reach the next one together.
	var left, due juno.Amount // what remains of the first debit and credit; 0 if not begun
	for len(debits) > 0 && len(credits) > 0 {
		s := share{debit: debits[0], credit: credits[0], completes: debits[0]}
		if left.Sign() == 0 {
			left = m.lines[s.debit].Amount
		}
		if due.Sign() == 0 {
			due = m.lines[s.credit].Amount
		}
		s.amount = left
		if due.Cmp(left) < 0 {
			s.amount, s.completes = due, s.credit
		}
		var errLeft, errDue error
		left, errLeft = left.Sub(s.amount)
		due, errDue = due.Sub(s.amount)
		if errLeft != nil || errDue != nil {
			return nil
		}
		if left.Sign() == 0 {
			debits = debits[1:]
		}
		if due.Sign() == 0 {
			credits = credits[1:]
		}
		all = append(all, s)
	}
	return all
}
