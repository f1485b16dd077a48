package state

import (
	"slices"

	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// sweep computes the amounts "all", "fill" and "rest" of a Post, the i-th statement, and returns
// them as its value. The statement then executes as if its amounts had been written out.
//
// For example, if seller has 97 USD available, "debit seller all, credit fees 0.25, credit bank
// rest" gets the amounts 97, 0.25 and 96.75, and the value "all 97.00 USD, rest 96.75 USD".
func (j *journalRun) sweep(i int, st *effects.Applied) error {
	s := sweeper{
		journalRun: j, postings: slices.Clone(st.Entry.Postings), pending: st.Entry.Hold != nil,
	}
	if err := s.compute(); err != nil {
		return err
	}
	if err := s.check(); err != nil {
		return err
	}
	var recorded []hopper.Op
	if j.progress.follows(juno.RulesControls) {
		st.Entry.Postings = s.stated(true)
		recorded = st.Recorded()
	} else {
		// These rules have only payouts, whose result records the amount of their debit.
		st.Swept = s.postings[slices.IndexFunc(s.postings, isAll)].Amount
		st.Entry.Postings = s.stated(false)
	}
	if s.pending {
		j.fx.reserved = append(j.fx.reserved, st.Entry.Postings...)
	}
	if err := j.answer(i, string(s.value)); err != nil {
		return err
	}
	return j.record(i, recorded)
}

// sweeper holds the computation of one sweep.
type sweeper struct {
	*journalRun
	// postings keep their words. An amount that has not been computed yet is zero.
	postings []journal.Posting
	pending  bool
	value    []byte
	sum      sums
}

func isAll(p journal.Posting) bool { return p.Computed == journal.All }

// compute gives the postings their amounts: first each all, then each fill, and then each rest.
func (s *sweeper) compute() error {
	s.m.slots = s.m.slots[:0]
	for word := journal.All; word <= journal.Rest; word++ {
		for i := range s.postings {
			p := &s.postings[i]
			if p.Computed != word {
				continue
			}
			if err := s.checkScope(p); err != nil {
				return err
			}
			amount, err := s.amountOf(p)
			if err != nil {
				return err
			}
			p.Amount = amount
			scale, err := s.shownScale(p.Currency)
			if err != nil {
				return err
			}
			s.value = journal.AppendSweepValue(s.value, word, withScale(amount, scale), p.Currency)
		}
	}
	return s.sum.err()
}

// checkScope refuses a computed posting that could reveal a balance outside the sender's scope. A
// cosigner can allow only a debit of a stated amount there. Otherwise the sender could learn the
// hidden balance from a refusal, without executing the deal.
func (s *sweeper) checkScope(p *journal.Posting) error {
	switch {
	case s.scope.Covers(p.Account):
	case p.Debit:
		return refuse(juno.CodeAuth, "%s debits no account outside the sender's scope: the "+
			"owner of %s must send the command, and others can cosign it", p.Computed, p.Account)
	case p.Computed != journal.Rest:
		return refuse(juno.CodeAuth, "%s credits no account outside the sender's scope, because "+
			"it reads the balance: give %s an amount, or rest", p.Computed, p.Account)
	}
	return nil
}

// amountOf returns the amount of a computed posting, given the amounts so far. Only a rest can be
// negative.
func (s *sweeper) amountOf(p *journal.Posting) (amount juno.Amount, err error) {
	if p.Computed != journal.All {
		if amount, err = journal.Lack(s.postings, p); err != nil {
			return amount, refuseSum
		}
	}
	if p.Computed == journal.Rest {
		return amount, nil
	}
	found, kept, err := s.reach(p)
	if most := s.sum.sub(found, kept); p.Computed == journal.All || most.Cmp(amount) < 0 {
		amount = most
	}
	if amount.Sign() < 0 {
		amount = juno.Amount{}
	}
	return amount, err
}

// reach returns what a posting of all or fill finds in its account, and how much of that it must
// leave. A debit finds what is available. A credit finds what is owed, less the pending credits.
//
// The posting leaves a floor above zero or a ceiling below zero, and the amounts of the other
// postings on its side of the account. It never goes past zero, because an overdraft is not the
// account's money. It also stops at the min or the max of each tree that it belongs to.
func (s *sweeper) reach(p *journal.Posting) (found, kept juno.Amount, err error) {
	at, err := s.slot(p.Account, p.Currency)
	if err != nil {
		return found, kept, err
	}
	balance := &s.m.slots[at]
	found = available(balance.initial, balance.held)
	if !p.Debit {
		found = expected(balance.initial, balance.held).Neg()
	}
	if terms := balance.terms; terms != nil {
		if floor, ok := terms.Floor(p.Currency); ok && p.Debit && floor.Sign() > 0 {
			kept = floor
		}
		if ceiling, ok := terms.Ceiling(p.Currency); ok && !p.Debit && ceiling.Sign() < 0 {
			kept = ceiling.Neg()
		}
	}
	for i := range s.postings {
		if q := &s.postings[i]; q.Computed == 0 && q.Side() == p.Side() {
			kept = s.sum.add(kept, q.Amount)
		}
	}
	for t := balance.tree; t != nil; t = t.up {
		most, limits := s.headroom(t, p)
		if limits && s.sum.sub(found, most).Cmp(kept) > 0 {
			kept = s.sum.sub(found, most)
		}
	}
	return found, kept, nil
}

// stated returns the postings without their words. If dropZeros is true, it leaves out the computed
// ones that have no amount. It reuses the memory of s.postings.
func (s *sweeper) stated(dropZeros bool) []journal.Posting {
	stated := s.postings[:0]
	for _, p := range s.postings {
		if p.Computed == 0 || p.Amount.Sign() != 0 || !dropZeros {
			p.Computed = 0
			stated = append(stated, p)
		}
	}
	return stated
}
