package state

import (
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// check refuses a sweep whose computed amounts make no journal entry. The sweep's reference then
// stays free.
func (s *sweeper) check() error {
	refusal := s.checkAmounts()
	// A job takes juno.CodeFunds to mean that it can try again later. So a mistake that more money
	// would not fix, such as an unknown account or missing authority, takes precedence. A posting
	// without an amount is left out of the entry, so its mistakes must be found here too.
	for _, p := range s.postings {
		if p.Computed == 0 || refusal == nil && p.Amount.Sign() != 0 ||
			!isAll(p) && !s.progress.follows(juno.RulesControls) {
			continue
		}
		if err := s.admitZero(p); err != nil {
			return err
		}
	}
	return refusal
}

// admitZero checks that the signers could make a posting, whatever its amount. In an open ledger,
// it does not create the account.
func (s *sweeper) admitZero(p journal.Posting) error {
	if s.progress.follows(juno.RulesControls) && !reserved(p.Account) {
		at, err := s.slot(p.Account, p.Currency)
		if err != nil {
			return err
		}
		if open, err := s.open(); open && !s.m.slots[at].exists || err != nil {
			return err
		}
	}
	p.Amount = juno.Amount{}
	_, err := s.admitPosting(&p, false)
	return err
}

// checkAmounts refuses a sweep that finds nothing to pay, or that does not balance.
func (s *sweeper) checkAmounts() error {
	// A source is an all whose amount a fill or a rest on the other side receives.
	var sources []*journal.Posting
	for i := range s.postings {
		if p := &s.postings[i]; isAll(*p) && s.balancer(p.Currency).Debit != p.Debit {
			sources = append(sources, p)
		}
	}
	finds := func(p *journal.Posting) bool { return p.Amount.Sign() != 0 }
	if len(sources) > 0 && !slices.ContainsFunc(sources, finds) {
		return s.refuseReach(sources[0], juno.Amount{})
	}
	for i := range s.postings {
		if p := &s.postings[i]; p.Computed > journal.All && p == s.balancer(p.Currency) {
			if err := s.checkBalancer(p, sources); err != nil {
				return err
			}
		}
	}
	if journal.AllZero(s.postings) {
		return refuse(juno.CodeFunds, "every amount of the entry is zero")
	}
	return nil
}

// balancer returns the posting that is computed last in a currency with computed postings: the
// rest, or else the last fill.
func (s *sweeper) balancer(currency string) (last *journal.Posting) {
	for i := range s.postings {
		p := &s.postings[i]
		if p.Currency == currency && (last == nil || p.Computed >= last.Computed) {
			last = p
		}
	}
	return last
}

// checkBalancer refuses a sweep that its last computed posting in a currency could not balance.
func (s *sweeper) checkBalancer(p *journal.Posting, sources []*journal.Posting) error {
	lack := p.Amount
	if p.Computed == journal.Fill {
		var err error
		if lack, err = journal.Lack(s.postings, p); err != nil {
			return refuseSum
		}
	}
	source := slices.IndexFunc(sources,
		func(q *journal.Posting) bool { return q.Currency == p.Currency })
	switch {
	case lack.Sign() < 0 && source >= 0:
		return s.refuseReach(sources[source], lack.Neg())
	case lack.Sign() < 0:
		return s.refuseIn(p.Currency, juno.CodeFunds, "nothing is left for %s: the other %ss "+
			"exceed the %ss by %s %s", p.Computed, sideName(p.Debit), sideName(!p.Debit),
			lack.Neg(), p.Currency)
	case lack.Sign() == 0 || p.Computed == journal.Rest:
		return nil
	case p.Debit:
		return s.refuseIn(p.Currency, juno.CodeFunds, "insufficient funds: the entry lacks %s %s "+
			"after the last fill, of %s", lack, p.Currency, p.Account)
	}
	return s.refuseIn(p.Currency, juno.CodeExcess, "%s %s remain after the last fill, of %s: pay "+
		"less, or add a credit of rest", lack, p.Currency, p.Account)
}

// refuseReach returns the refusal of an all that finds too little. lack is what the other postings
// need beyond its amount, or zero if the cause is that it finds nothing.
func (s *sweeper) refuseReach(all *journal.Posting, lack juno.Amount) error {
	found, kept, err := s.reach(all)
	if err != nil {
		return err
	}
	has := "has %s %s available"
	if !all.Debit {
		has = "owes %s %s"
	}
	if lack.Sign() == 0 {
		return s.refuseIn(all.Currency, juno.CodeFunds, "all finds nothing: %s "+has+
			", and needs more than %s", all.Account, found, all.Currency, kept)
	}
	return s.refuseIn(all.Currency, juno.CodeFunds, "all finds too little for the other postings: "+
		"%s "+has+", and needs %s", all.Account, found, all.Currency,
		beyond(beyond(kept, all.Amount), lack))
}
