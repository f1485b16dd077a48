package store

import (
	"bytes"
	"errors"
	"slices"
)

// loanMerge adds the records of a loan to those of an iterator, whose own come first among equals.
type loanMerge struct {
	it          *iterator
	allVersions bool

	runs   []runCursor
	lent   *lentItem // the least record of the runs; nil at their end
	shown  item      // nil at the end
	passed []byte    // memory for a key
	last   place     // of the record that was shown before; its key is empty after a seek
}

// loanError fails the store for an error of its loan.
func (s *Store) loanError(err error) error {
	if err == nil || errors.Is(err, ErrClosed) {
		return err
	}
	return s.FailDamaged(err)
}

// newerLent returns the record of the loan if it is newer than the store's own, which may be nil.
func (s *Store) newerLent(own item, key []byte, version uint64) (item, error) {
	if s.loan == nil || own != nil && own.Version() >= min(version, s.loan.point.Version()) {
		return own, nil
	}
	lent, err := s.loan.get(key, version)
	if lent == nil || own != nil && own.Version() >= lent.Version() {
		return own, s.loanError(err)
	}
	return lent, nil
}

func (m *loanMerge) newestVersion() uint64 { return min(m.it.version, m.it.s.loan.point.Version()) }

// seek follows a seek of the iterator's own records.
func (m *loanMerge) seek(key []byte) {
	if bytes.Compare(key, m.it.end.key) < 0 {
		key = m.it.end.key
	}
	m.seekLent(place{key: key, version: m.newestVersion()})
	m.last.key = m.last.key[:0]
	m.settle()
}

func (m *loanMerge) next() {
	if m.shown == nil {
		return
	}
	m.last = place{key: append(m.last.key[:0], m.shown.Key()...), version: m.shown.Version()}
	m.settle()
}

// settle goes to the first record that is to be shown. It skips lent records only up to the next
// own one: all that the writer has added since the loan began may follow.
func (m *loanMerge) settle() {
	for it := m.it; it.err == nil; {
		m.shown = nil
		if it.raw.Valid() {
			m.shown = it.raw.Item()
		}
		switch {
		case m.lent != nil && (m.shown == nil || compareItems(m.lent, m.shown) < 0):
			m.shown = m.lent
			if m.lent.Version() <= m.newestVersion() && !m.repeats() {
				return
			}
			m.nextLent()
		case m.shown != nil && m.repeats():
			it.nextOwn()
		default:
			return
		}
	}
}

// repeats reports whether the record that was shown before stands for this one too.
func (m *loanMerge) repeats() bool {
	return (!m.allVersions || m.shown.Version() == m.last.version) &&
		bytes.Equal(m.shown.Key(), m.last.key)
}

func (m *loanMerge) seekLent(from place) {
	s := m.it.s
	m.it.err = s.loanError(s.loan.read(func(set *lentSet) error {
		m.runs = slices.Grow(m.runs[:0], len(set.runs))[:len(set.runs)]
		for i, run := range set.runs {
			if err := m.runs[i].seek(run, from, m.it.end); err != nil {
				return err
			}
		}
		m.findLeast()
		return nil
	}))
}

func (m *loanMerge) nextLent() {
	m.passed = append(m.passed[:0], m.lent.stored...)
	if guarded(m.step) != nil { // a seek finds the newer tables, or the damage
		after := placeOf(m.passed)
		after.version--
		m.seekLent(after)
	}
}

func (m *loanMerge) step() error {
	for i := range m.runs {
		if c := &m.runs[i]; len(c.tables) > 0 && bytes.Equal(c.stored, m.passed) {
			if err := c.goTo(c.at + 1); err != nil {
				return err
			}
		}
	}
	m.findLeast()
	return nil
}

func (m *loanMerge) findLeast() {
	m.lent = nil
	for i := range m.runs {
		if c := &m.runs[i]; c.precedes(m.lent, m.it.end) {
			m.lent = &c.lentItem
		}
	}
}
