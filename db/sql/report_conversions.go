package sql

import (
	"cmp"
	"slices"
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/internal/command/journal"
)

// conversionSearch finds the entries of the conversion accounts, and gives each its role.
type conversionSearch struct {
	*reportLedger
	accounts map[string]bool
	closing  map[books.Position]bool
	all      []books.Conversion
	places   map[conversionKey][]int // in all

	// The entry that is being read, its postings to conversion accounts, and its other accounts.
	entry  books.Position
	own    []books.Movement
	others []string
}

type conversionKey struct {
	account, currency string
	date              journal.Date
	role              books.ConversionRole
}

// conversionGapMax is how many log entries between two conversions are read, to save a scan.
const conversionGapMax = 16

// Conversions implements books.Ledger.
func (l *reportLedger) Conversions() ([]books.Conversion, error) {
	accounts, err := l.exchangeAccounts()
	if err != nil {
		return nil, err
	}
	s := &conversionSearch{
		reportLedger: l, accounts: accounts.conversion, closing: map[books.Position]bool{},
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
	slices.SortStableFunc(s.all, func(a, b books.Conversion) int {
		return cmp.Or(cmp.Compare(a.Date, b.Date), cmp.Compare(a.Role, b.Role))
	})
	return s.all, err
}

func (s *conversionSearch) scan(r Range, account string, use func(*PostingRow) error) error {
	postings, err := s.view.Postings(PostingScan{
		Range: r, Account: account, DateTo: dateText(s.span.To), NoBalance: true,
	})
	return cmp.Or(forEach(postings, err, use), s.run.ctx.Err())
}

// findIndexes returns the log entries that post to conversion accounts, in order.
func (s *conversionSearch) findIndexes() (indexes []juno.Index, _ error) {
	const indexBytes, perTake = 8, 1024
	held := Range{From: max(s.run.first, 1), To: s.at + 1}
	for account := range s.accounts { // order: sorted below
		err := s.scan(held, account, func(p *PostingRow) error {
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

func (s *conversionSearch) addPosting(p *PostingRow) error {
	if at := (books.Position{LogIndex: p.LogIndex, Entry: p.Entry}); at != s.entry {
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

// endEntry adds the entry that was read. The memory grows with the days, and not with the entries.
func (s *conversionSearch) endEntry() error {
	role, err := s.role()
	for i := 0; i < len(s.own) && err == nil; i++ {
		m := s.own[i]
		key := conversionKey{m.Account, m.Currency, m.Date, role}
		places := s.places[key]
		if len(places) == 0 || role == books.OneSide && len(places) < books.SidesMax {
			s.places[key] = append(places, len(s.all))
			s.all = append(s.all, books.Conversion{Movement: m, Role: role})
			err = s.keep(len(m.Account))
		} else {
			sum := &s.all[places[len(places)-1]].Stored
			*sum, err = sum.Add(m.Stored)
		}
	}
	return err
}

func (s *conversionSearch) role() (books.ConversionRole, error) {
	differs := func(m books.Movement) bool { return m.Currency != s.own[0].Currency }
	if s.closing[s.entry] {
		return books.Closing, nil
	}
	if len(s.own) == 0 || slices.ContainsFunc(s.own, differs) {
		return books.Complete, nil
	}
	for _, account := range s.others {
		if kind, err := s.kindOf(account); books.AtClosingRate(kind) || err != nil {
			return books.OneSide, err
		}
	}
	return books.Adjustment, nil
}
