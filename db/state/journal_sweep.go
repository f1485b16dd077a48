package state

import (
	"slices"

	"juno"
	"juno/db/effects"
	"juno/internal/command/journal"
)

// sweep computes the amounts "all" and "rest" of a Post, the i-th statement, and returns them as
// its value. The statement then executes as if its amounts had been written out.
//
// For example, if seller has 97 USD available, "debit seller all, credit fees 0.25, credit bank
// rest" gets the amounts 97, 0.25 and 96.75, and the value "all 97.00 USD, rest 96.75 USD".
func (j *journalRun) sweep(i int, st *effects.Applied) error {
	written := st.Entry.Postings
	all := &written[slices.IndexFunc(written,
		func(p journal.Posting) bool { return p.Computed && p.Debit })]
	// A cosigner can allow only a debit of a stated amount outside the sender's scope. Otherwise
	// the sender could learn a hidden balance from a refusal, without executing the deal.
	if !j.scope.Covers(all.Account) {
		return refuse(juno.CodeAuth, "all debits no account outside the sender's scope: the "+
			"owner of %s must send the command, and others can cosign it", all.Account)
	}
	j.m.slots = j.m.slots[:0]
	at, err := j.slot(all.Account, all.Currency)
	if err != nil {
		return err
	}
	var sum sums
	s := &j.m.slots[at]
	funds, kept := available(s.initial, s.held), s.unswept(written, &sum)
	found := sum.sub(funds, kept)
	postings, rest, err := journal.Swept(written, found)
	switch {
	case sum.overflowed || err != nil:
		return refuseSum
	case found.Sign() <= 0:
		return j.refuseSweep(all, "nothing: %s has %s %s available, and needs more than %s",
			funds, kept)
	case rest.Sign() < 0:
		return j.refuseSweep(all, "too little for the other postings: %s has %s %s available, "+
			"and needs %s", funds, beyond(funds, rest.Neg()))
	}
	st.Entry.Postings, st.Swept = postings, found
	if st.Entry.Hold != nil {
		j.fx.reserved = append(j.fx.reserved, postings...)
	}
	scale, err := j.shownScale(all.Currency)
	if err != nil {
		return err
	}
	value := journal.SweepValue(withScale(found, scale), withScale(rest, scale), all.Currency)
	if err := j.answer(i, value); err != nil {
		return err
	}
	return j.record(i, nil)
}

// unswept returns what a sweep with some postings must not take from the slot's balance: the floor,
// and the amounts of the other debits. An overdraft is not the account's money, so a floor below
// zero counts as zero.
func (s *slot) unswept(postings []journal.Posting, sum *sums) (kept juno.Amount) {
	if s.terms != nil {
		if floor, ok := s.terms.Floor(s.currency); ok && floor.Sign() > 0 {
			kept = floor
		}
	}
	for i := range postings {
		if p := &postings[i]; p.Debit && !p.Computed && p.Account == s.name &&
			p.Currency == s.currency {
			kept = sum.add(kept, p.Amount)
		}
	}
	return kept
}

// refuseSweep returns the refusal of a sweep whose account lacks the money. The arguments of the
// format are the account, its funds, the currency and the needed amount.
//
// A job takes juno.CodeFunds to mean that it can try again later. So a mistake that more money
// would not fix, such as an unknown account or missing authority, takes precedence.
func (j *journalRun) refuseSweep(
	all *journal.Posting, format string, funds, needed juno.Amount,
) error {
	if _, err := j.admitPosting(all, false); err != nil {
		return err
	}
	return j.refuseIn(all.Currency, juno.CodeFunds, "all finds "+format, all.Account, funds,
		all.Currency, needed)
}
