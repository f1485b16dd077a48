package views

import (
	"juno"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/db/state"
)

// indexMerge merges the histories of some balances by log index.
type indexMerge struct {
	sources    []*changeSource
	descending bool
	count      uint64 // the approximate number of changes
}

// changeSource is the history of one balance with its next change.
type changeSource struct {
	*store.BalanceHistory
	currency string
	last     store.Change // the change before head in the order of reading; zero at first
	head     store.Change // the next change, if ok is set
	ok       bool
}

func (s *changeSource) advance() (err error) {
	s.last = s.head
	s.head, s.ok, err = s.Next()
	return err
}

// before returns the value that the balance had before the change that advance has just consumed,
// or nil if that value has not been read. Going forward, it is the change that was read before,
// which the caller passes as earlier. Going backward, it is the next change to be read.
func (s *changeSource) before(earlier store.Change) []byte {
	if !s.Descending {
		return earlier.Value
	}
	if s.ok {
		return s.head.Value
	}
	return nil
}

// accountIndexes returns the indexes of the entries that changed any balance of an account.
func (v *View) accountIndexes(account string, r sql.Range) (*indexMerge, error) {
	return v.balanceChanges(account, "", r)
}

// balanceChanges returns the changes of an account, in one currency or in all.
func (v *View) balanceChanges(name, currency string, r sql.Range) (*indexMerge, error) {
	r.From = v.firstEntry(r.From)
	m := &indexMerge{descending: r.Descending}
	if r.From >= r.To {
		return m, nil
	}
	currencies := []string{currency}
	if currency == "" {
		var err error
		if currencies, err = v.currenciesOf(name); err != nil {
			return nil, err
		}
	}
	for _, c := range currencies {
		key := state.AppendBalanceKey(nil, name, c)
		h, err := v.l.store.NewHistory(key, r.From, r.To, r.Descending)
		if err != nil {
			return nil, err
		}
		m.count += h.Count
		s := &changeSource{BalanceHistory: h, currency: c}
		if err := s.advance(); err != nil {
			return nil, err
		}
		m.sources = append(m.sources, s)
	}
	return m, nil
}

// currenciesOf returns the currencies that an account ever held, in byte order.
func (v *View) currenciesOf(name string) ([]string, error) {
	w := v.walkBalances(name)
	defer w.close()
	var all []string
	for {
		if ok, err := w.next(); err != nil || !ok {
			return all, err
		}
		all = append(all, string(w.currency))
	}
}

// first returns the source with the next change, nil at the end.
func (m *indexMerge) first() *changeSource {
	var best *changeSource
	for _, s := range m.sources {
		if s.ok && (best == nil || s.head.Index != best.head.Index &&
			(s.head.Index < best.head.Index) != m.descending) {
			best = s
		}
	}
	return best
}

// next returns the next index; one that changed several balances comes once.
func (m *indexMerge) next() (juno.Index, bool, error) {
	best := m.first()
	if best == nil {
		return 0, false, nil
	}
	index := best.head.Index
	for _, s := range m.sources {
		if s.ok && s.head.Index == index {
			if err := s.advance(); err != nil {
				return 0, false, err
			}
		}
	}
	return index, true, nil
}
