package books

import (
	"cmp"
	"maps"
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// closingEntry is a journal entry that income statements leave out: one that counts as a closing
// entry, or one that reverses another closingEntry.
//
// A reversal of a whole group may take back ordinary entries too. It is then represented by one
// closingEntry for each closing entry of the group. Such a closingEntry, called a part of the
// reversal, has only the movements that take back that entry.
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

// Closing returns the postings of the closing entries and their reversals, as far as each is dated
// in a period. It may return postings with other dates too.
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

// find fills s.all in log order. It finds the tagged entries, then the entries that reverse one of
// those, directly or through other reversals, and last the parts of group reversals.
func (s *closingSearch) find() error {
	err := s.addTagged()
	// The loop also visits the reversals that it appends.
	for i := 0; i < len(s.all) && err == nil; i++ {
		err = s.addReversals(s.all[i])
	}
	inOrder := func(a, b *closingEntry) int { return a.Compare(b.Position) }
	slices.SortFunc(s.all, inOrder)
	// Go backwards. A part takes back what is left of an entry after its reversals, and that
	// depends on the parts which have taken back those reversals in turn.
	for _, c := range slices.Backward(s.all) {
		if err == nil {
			err = s.addGroupReversals(c)
		}
	}
	slices.SortStableFunc(s.all, inOrder)
	return err
}

// addTagged adds the entries that count as closing entries. Having the tag is not enough, because
// the tag counts only if its author had the authority to set it. For an entry whose tag was set or
// removed later, Source.CountedClosing has the answer. For any other entry with the tag,
// Source.PostedClosing has it.
func (s *closingSearch) addTagged() error {
	counted, err := s.Source.CountedClosing()
	if err != nil {
		return err
	}
	// closing first collects the entries that have the tag now, and then takes the answers in
	// counted, which override them.
	closing := map[Position]bool{}
	tagged, err := s.Source.Journal(Range{From: 1, To: s.At + 1},
		EntryScan{TagKey: journal.ClosingTag, Tagged: true, NoReversedBy: true})
	err = ForEach(tagged, err, func(e *Entry) error {
		if !journal.HasClosingTag(e.Tags) {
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

// addReversals adds the entries that reverse the single entry c, and not its whole group. They do
// not carry its tags, so addTagged misses them.
func (s *closingSearch) addReversals(c *closingEntry) error {
	if err := s.readReversals(c.LogIndex); err != nil {
		return err
	}
	for _, e := range s.reversals[c.LogIndex] {
		// ReversesEntry is the position of the reversed entry plus 1, or 0 for a whole group.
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

// readReversals fills s.reversals for the command at a log index, unless that was done before.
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

// addGroupReversals handles the reversals of the whole group that contains c. For each, it adds a
// closingEntry with the movements that take back what was left of c. The other postings of that
// reversal are ordinary.
func (s *closingSearch) addGroupReversals(c *closingEntry) error {
	if c.reversed != nil && c.reversed.LogIndex == c.LogIndex {
		// c reverses an entry of its own group. When this function is called for that entry, the
		// method left includes c, so c needs no part of its own.
		return nil
	}
	for _, e := range s.reversals[c.LogIndex] {
		// addReversals has handled the reversals of single entries. A reversal that is a closing
		// entry itself is already left out of income statements as a whole.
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
			// A movement counts only if the reversal has a posting to its balance. It may have
			// none, because before rules version 5 a group's reversal skips an entry that was ever
			// reversed in full.
			if i := indexOfBalance(posted, m); i >= 0 && m.Stored.Sign() != 0 {
				m.Stored, m.Date = m.Stored.Neg(), posted[i].Date
				part.movements = append(part.movements, m)
			}
		}
		s.all, c.reversals = append(s.all, part), append(c.reversals, part)
	}
	return nil
}

// left adds to sums what is left of c just before a position: the movements of c, plus what is left
// of each of its reversals before that position. For example, 70 is left of an entry of 100 after a
// reversal of 30.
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

// movementsAt returns one movement for each posting of the journal entry at a position.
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
