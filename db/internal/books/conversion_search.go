package books

import (
	"cmp"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
)

// conversionSearch finds the entries that post to conversion accounts, and gives each its role. It
// first collects their log indexes by scanning those accounts. It then reads these entries whole,
// because the role also depends on the other accounts of an entry.
type conversionSearch struct {
	*reportLedger
	accounts map[string]bool   // the conversion accounts
	closing  map[Position]bool // the closing entries
	all      []Conversion
	places   map[conversionKey][]int // the positions in all of the movements with each key

	// The entry that is being read, its postings to conversion accounts, and its other accounts.
	entry  Position
	own    []Movement
	others []string
}

// conversionKey identifies the movements that endEntry sums into one.
type conversionKey struct {
	account, currency string
	date              journal.Date
	role              ConversionRole
}

// conversionGapMax is the longest gap between two conversions, in log entries, that is read through
// rather than skipped with a new scan.
const conversionGapMax = 16

// Conversions returns the movements of the conversion accounts from the first held entry to the
// report's last day, in order of date and role.
func (l *reportLedger) Conversions() ([]Conversion, error) {
	accounts, err := l.exchangeAccounts()
	if err != nil {
		return nil, err
	}
	s := &conversionSearch{
		reportLedger: l, accounts: accounts.conversion, closing: map[Position]bool{},
		places: map[conversionKey][]int{},
	}
	indexes, err := s.findIndexes()
	if len(indexes) == 0 || err != nil {
		return nil, err
	}
	closing, err := l.heldClosing()
	for _, c := range closing {
		s.closing[c.Position] = true
	}
	for len(indexes) > 0 && err == nil {
		n := 1
		for n < len(indexes) && indexes[n]-indexes[n-1] <= conversionGapMax {
			n++
		}
		err = s.scan(Range{From: indexes[0], To: indexes[n-1] + 1}, "", s.addPosting)
		indexes = indexes[n:]
	}
	err = cmp.Or(err, s.endEntry())
	slices.SortStableFunc(s.all, func(a, b Conversion) int {
		return cmp.Or(cmp.Compare(a.Date, b.Date), cmp.Compare(a.Role, b.Role))
	})
	return s.all, err
}

// scan calls use for the postings in the log entries r, up to the report's last day. The account ""
// stands for all accounts.
func (s *conversionSearch) scan(r Range, account string, use func(*Posting) error) error {
	postings, err := s.Source.Postings(PostingScan{
		Range: r, Account: account, DateTo: DateText(s.span.To),
	})
	return cmp.Or(ForEach(postings, err, use), s.Host.Err())
}

// findIndexes returns the log entries that post to conversion accounts, in order. An entry that
// posts to several of them may be listed more than once.
func (s *conversionSearch) findIndexes() (indexes []juno.Index, _ error) {
	const indexBytes, perTake = 8, 1024
	held := Range{From: max(s.First, 1), To: s.At + 1}
	for account := range s.accounts { // order: sorted below
		err := s.scan(held, account, func(p *Posting) error {
			if len(indexes) > 0 && indexes[len(indexes)-1] == p.LogIndex {
				return nil
			}
			indexes = append(indexes, p.LogIndex)
			if len(indexes)%perTake == 0 {
				return s.keep(perTake * indexBytes)
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	slices.Sort(indexes)
	return indexes, nil
}

// addPosting takes the next posting in log order. The first posting of another journal entry ends
// the previous one.
func (s *conversionSearch) addPosting(p *Posting) error {
	if at := (Position{LogIndex: p.LogIndex, Entry: p.Entry}); at != s.entry {
		if err := s.endEntry(); err != nil {
			return err
		}
		s.entry, s.own, s.others = at, s.own[:0], s.others[:0]
	}
	if !s.accounts[p.Account] {
		s.others = append(s.others, strings.Clone(p.Account))
		return nil
	}
	m, err := movementOf(p, journal.Equity)
	if err == nil {
		s.own, err = addToBalance(s.own, m)
	}
	return err
}

// endEntry adds the movements of the entry that was read. They are summed by account, currency,
// date and role, so the memory grows with the days and not with the entries. Movements with the
// role OneSide must stay apart to be paired, so up to SidesMax of them are kept for each key, and
// any further ones are added to the last.
func (s *conversionSearch) endEntry() error {
	role, err := s.role()
	for i := 0; i < len(s.own) && err == nil; i++ {
		m := s.own[i]
		key := conversionKey{m.Account, m.Currency, m.Date, role}
		places := s.places[key]
		if len(places) == 0 || role == OneSide && len(places) < SidesMax {
			s.places[key] = append(places, len(s.all))
			s.all = append(s.all, Conversion{Movement: m, Role: role})
			err = s.keep(len(m.Account))
		} else {
			sum := &s.all[places[len(places)-1]].Stored
			*sum, err = sum.Add(m.Stored)
		}
	}
	return err
}

// role returns the role of the entry that was read; ConversionRole describes the cases. The role of
// an entry without postings to conversion accounts is not used.
func (s *conversionSearch) role() (ConversionRole, error) {
	differs := func(m Movement) bool { return m.Currency != s.own[0].Currency }
	if s.closing[s.entry] {
		return Closing, nil
	}
	if len(s.own) == 0 || slices.ContainsFunc(s.own, differs) {
		return Complete, nil
	}
	for _, account := range s.others {
		if kind, err := s.kindOf(account); AtClosingRate(kind) || err != nil {
			return OneSide, err
		}
	}
	return Adjustment, nil
}
