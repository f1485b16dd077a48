package books

import (
	"cmp"
	"maps"
	"slices"

	"juno"
)

// closingEntry is a journal entry that counts as tagged closing, or one that reverses a closing
// entry. If a whole group is reversed, it is only the part of the reversal that takes back one
// closing entry.
type closingEntry struct {
	Position
	movements []Movement
	reversed  *closingEntry // nil unless it reverses a closing entry
	reversals []*closingEntry
}

// closingSearch finds the closing entries through the indexes of tags and references.
type closingSearch struct {
	*reportLedger
	all     []*closingEntry
	byIndex map[juno.Index][]*closingEntry // by log index, without the parts of group reversals
	// reversals caches, by log index, the entries that reverse any part of that command.
	reversals map[juno.Index][]Entry
}

// ClosingPosting is a posting of a closing entry.
type ClosingPosting struct {
	Position
	Movement
}

// ClosingPostings returns the postings of the closing entries of a period, in log order.
func (r *Reader) ClosingPostings(p Period) (rows []ClosingPosting, _ error) {
	if err := r.warnOfInputs(p, Inputs{Closing: p, Kinds: p}); err != nil {
		return nil, err
	}
	entries, err := r.ledger(p).closingEntries(p)
	for _, c := range entries {
		for _, m := range c.movements {
			rows = append(rows, ClosingPosting{c.Position, m})
		}
	}
	return rows, err
}

// Closing returns the postings of the closing entries of a period, and of their reversals. It may
// return postings with other dates too.
func (l *reportLedger) Closing(p Period) (all []Movement, _ error) {
	entries, err := l.closingEntries(p)
	for _, c := range entries {
		l.warnOfClosing(c)
		all = append(all, c.movements...)
	}
	return all, err
}

// closingEntries returns the closing entries of a period, in the order of the log.
func (l *reportLedger) closingEntries(p Period) (dated []*closingEntry, _ error) {
	if err := l.checkLostClosing(p); err != nil {
		return nil, err
	}
	all, err := l.heldClosing()
	for _, c := range all {
		if len(c.movements) > 0 && p.Covers(c.movements[0].Date) {
			dated = append(dated, c)
		}
	}
	return dated, err
}

// heldClosing returns the closing entries of all dates that the log holds.
func (l *reportLedger) heldClosing() ([]*closingEntry, error) {
	if l.closing == nil {
		s := &closingSearch{
			reportLedger: l, byIndex: map[juno.Index][]*closingEntry{},
			reversals: map[juno.Index][]Entry{},
		}
		if err := s.find(); err != nil {
			return nil, err
		}
		l.closing = &s.all
	}
	return *l.closing, nil
}

func (s *closingSearch) find() error {
	err := s.addTagged()
	// The loop also visits the reversals that it appends.
	for i := 0; i < len(s.all) && err == nil; i++ {
		err = s.addReversals(s.all[i])
	}
	inOrder := func(a, b *closingEntry) int { return a.Compare(b.Position) }
	slices.SortFunc(s.all, inOrder)
	// Go backwards, because the part of an entry that is not reversed yet depends on later entries.
	for _, c := range slices.Backward(s.all) {
		if err == nil {
			err = s.addGroupReversals(c)
		}
	}
	slices.SortStableFunc(s.all, inOrder)
	return err
}

// addTagged adds the entries that count as closing entries. Source.CountedClosing decides for the
// entries that it lists. Any other entry counts if it has the tag and was posted as a closing
// entry.
func (s *closingSearch) addTagged() error {
	counted, err := s.Source.CountedClosing()
	if err != nil {
		return err
	}
	closing := map[Position]bool{}
	tagged, err := s.Source.Journal(Range{From: 1, To: s.At + 1},
		EntryScan{TagKey: ClosingTag, Tagged: true, NoReversedBy: true})
	err = ForEach(tagged, err, func(e *Entry) error {
		if !HasClosingTag(e.Tags) {
			return nil
		}
		closing[e.Position()] = true
		return s.keep(0)
	})
	maps.Copy(closing, counted)
	for _, at := range slices.SortedFunc(maps.Keys(closing), Position.Compare) {
		if _, decided := counted[at]; !decided && err == nil {
			closing[at], err = s.Source.PostedClosing(at)
		}
		if closing[at] && err == nil {
			_, err = s.add(at)
		}
	}
	return err
}

// entryAt returns the closing entry at a position, or nil.
func (s *closingSearch) entryAt(at Position) *closingEntry {
	for _, c := range s.byIndex[at.LogIndex] {
		if c.Position == at {
			return c
		}
	}
	return nil
}

// add records the entry at a position as a closing entry, unless it is recorded already. An entry
// that the reader may not see gets no movements.
func (s *closingSearch) add(at Position) (c *closingEntry, err error) {
	if c = s.entryAt(at); c != nil {
		return c, nil
	}
	c = &closingEntry{Position: at}
	s.all, s.byIndex[at.LogIndex] = append(s.all, c), append(s.byIndex[at.LogIndex], c)
	c.movements, err = s.movementsAt(at)
	return c, err
}

// addReversals adds the entries that reverse the closing entry c by name. They do not carry its
// tags, so addTagged misses them.
func (s *closingSearch) addReversals(c *closingEntry) error {
	if err := s.readReversals(c.LogIndex); err != nil {
		return err
	}
	for _, e := range s.reversals[c.LogIndex] {
		if e.ReversesEntry != int(c.Entry)+1 {
			continue
		}
		reversal, err := s.add(e.Position())
		if err != nil {
			return err
		}
		reversal.reversed, c.reversals = c, append(c.reversals, reversal)
	}
	return nil
}

func (s *closingSearch) readReversals(index juno.Index) error {
	if _, known := s.reversals[index]; known {
		return nil
	}
	s.reversals[index] = nil
	later, err := s.Source.Journal(Range{From: index, To: s.At + 1},
		EntryScan{Reverses: index, NoReversedBy: true, NoTags: true})
	return ForEach(later, err, func(e *Entry) error {
		if e.Reverses != index {
			return nil
		}
		s.reversals[index] = append(s.reversals[index], Entry{
			LogIndex: e.LogIndex, Entry: e.Entry, ReversesEntry: e.ReversesEntry,
		})
		return s.keep(0)
	})
}

// addGroupReversals adds the part of each reversal of an entry's group that takes back the entry.
// The other postings of that reversal are ordinary.
func (s *closingSearch) addGroupReversals(c *closingEntry) error {
	if c.reversed != nil && c.reversed.LogIndex == c.LogIndex {
		return nil // c counts in what is left of the entry that it reverses
	}
	for _, e := range s.reversals[c.LogIndex] {
		if e.ReversesEntry != 0 || s.entryAt(e.Position()) != nil {
			continue
		}
		posted, err := s.movementsAt(e.Position())
		if err != nil {
			return err
		}
		left, err := c.left(nil, e.Position())
		if err != nil {
			return err
		}
		part := &closingEntry{Position: e.Position(), reversed: c}
		for _, m := range left {
			// Before rules version 5, a group's reversal skips an entry that was ever reversed.
			if i := indexOfBalance(posted, m); i >= 0 && m.Stored.Sign() != 0 {
				m.Stored, m.Date = m.Stored.Neg(), posted[i].Date
				part.movements = append(part.movements, m)
			}
		}
		s.all, c.reversals = append(s.all, part), append(c.reversals, part)
	}
	return nil
}

// left adds to sums what is left of c before a position: its movements, and the movements of its
// reversals up to there.
func (c *closingEntry) left(
	sums []Movement, before Position,
) (_ []Movement, err error) {
	for _, m := range c.movements {
		if sums, err = addToBalance(sums, m); err != nil {
			return nil, err
		}
	}
	for _, reversal := range c.reversals {
		if reversal.Compare(before) < 0 && err == nil {
			sums, err = reversal.left(sums, before)
		}
	}
	return sums, err
}

// addToBalance adds a movement to the sum of its account and currency.
func addToBalance(sums []Movement, m Movement) (_ []Movement, err error) {
	i := indexOfBalance(sums, m)
	if i < 0 {
		return append(sums, m), nil
	}
	sums[i].Stored, err = sums[i].Stored.Add(m.Stored)
	return sums, err
}

func indexOfBalance(all []Movement, of Movement) int {
	return slices.IndexFunc(all,
		func(m Movement) bool { return m.Account == of.Account && m.Currency == of.Currency })
}

func (l *reportLedger) movementsAt(at Position) (all []Movement, _ error) {
	postings, err := l.Source.Postings(PostingScan{
		Range: Range{From: at.LogIndex, To: at.LogIndex + 1}, Entry: int(at.Entry) + 1,
	})
	err = ForEach(postings, err, func(p *Posting) error {
		m, err := l.movement(p)
		all = append(all, m)
		return err
	})
	return all, cmp.Or(err, l.Host.Err())
}
