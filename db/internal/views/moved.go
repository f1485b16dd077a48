package views

import (
	"slices"

	"juno"
	"juno/db/state"
	"juno/internal/command/journal"
)

// movedBalance is a balance that a log entry may have changed, with the sum of its postings there.
type movedBalance struct {
	balanceOf
	delta juno.Amount // credits less debits
	// tooLarge is set if no amount can hold a partial sum, so that delta is unknown.
	tooLarge bool
}

// changed reports whether the postings prove that the entry has changed the balance, by delta.
// Postings that sum to zero may or may not count as a change, which only the store tells. The
// transit account has no balance.
func (m *movedBalance) changed() bool {
	return m.delta.Sign() != 0 && !m.tooLarge && m.account != state.TransitAccount
}

// movedBalances sums the postings of one log entry by balance.
type movedBalances struct {
	all []movedBalance // in the order in which the entry first names them
	// places has the position of each balance in all, once they are too many to search.
	places map[balanceOf]int
}

func (m *movedBalances) reset() { m.all, m.places = m.all[:0], nil }

// add adds a posting, whose change is negative for a debit.
func (m *movedBalances) add(of balanceOf, change juno.Amount) {
	const searchedMax = 16
	if m.places == nil && len(m.all) == searchedMax {
		m.places = make(map[balanceOf]int)
		for i := range m.all {
			m.places[m.all[i].balanceOf] = i
		}
	}
	if b := m.find(of); b != nil {
		sum, err := b.delta.Add(change)
		b.delta, b.tooLarge = sum, b.tooLarge || err != nil
		return
	}
	if m.places != nil {
		m.places[of] = len(m.all)
	}
	m.all = append(m.all, movedBalance{balanceOf: of, delta: change})
}

// find returns the sum of a balance, or nil.
func (m *movedBalances) find(of balanceOf) *movedBalance {
	i, found := m.places[of]
	if m.places == nil {
		i = slices.IndexFunc(m.all, func(b movedBalance) bool { return b.balanceOf == of })
		found = i >= 0
	}
	if !found {
		return nil
	}
	return &m.all[i]
}

// touched returns the balances that an entry may have changed, each once. An account that the entry
// may have created without a posting is listed with an empty currency, or with the currency that
// the verb CreateAccount names. The result is valid until the next use of m.
func (m *movedBalances) touched(e *decoded) []movedBalance {
	m.reset()
	if !e.applied() {
		return nil
	}
	for i := range e.moves {
		for l := range e.moves[i].Postings() {
			m.add(balanceOf{l.Account, l.Currency}, l.Change())
		}
	}
	if e.created != "" {
		m.add(balanceOf{e.created, e.currency}, juno.Amount{})
	}
	opened, named := e.opened(), map[string]bool{}
	for i := 0; i < len(m.all) && len(opened) > 0; i++ {
		named[m.all[i].account] = true
	}
	for _, name := range opened {
		if !named[name] {
			m.add(balanceOf{account: name}, juno.Amount{})
		}
	}
	return m.all
}

// opened returns the accounts that a journal command or a program may have made.
func (e *decoded) opened() (names []string) {
	for i := range e.statements {
		st := &e.statements[i]
		if st.Verb == journal.Open && !st.Existed {
			names = append(names, st.Account.Name)
		}
		if st.Entry.Hold != nil { // an open ledger creates its accounts
			for _, p := range st.Entry.Postings {
				names = append(names, p.Account)
			}
		}
		for j := range st.Ops {
			if o := &st.Ops[j]; o.Account != "" && !o.MovesMoney() {
				names = append(names, o.Account)
			}
		}
	}
	return names
}
