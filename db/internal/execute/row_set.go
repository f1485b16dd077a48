package execute

// rowSet is a set of rows that reports at once whether a row is new, even if it exceeds its memory.
// Older rows move to hash tables, which can spill. Those tables are merged so that each is more
// than twice as large as the next.
type rowSet struct {
	recent *keySet
	older  []*hashTable
	// stored is the row that those tables read and write.
	stored []value
}

func (m *machine) newRowSet(collations []*collation) *rowSet {
	return &rowSet{
		recent: newKeySet(&memory{m: m}, collations), stored: make([]value, len(collations)),
	}
}

// add adds a row, and reports whether it is new.
func (s *rowSet) add(row []value) bool {
	by := s.recent.collations
	differs := func() bool { return !sameKeys(by, s.stored, row) }
	// A probe returns false if differs has stopped it, which means that the table has the row.
	for _, t := range s.older {
		if !t.probe(hashOf(by, row), 0, 0, differs) {
			return false
		}
	}
	_, added := s.recent.find(row, true)
	if added && s.recent.memory.full() {
		s.spill()
	}
	return added
}

// spill moves the recent rows into a new hash table, together with the older tables that are at
// most twice as large.
func (s *rowSet) spill() {
	t := s.recent.memory.m.newHashTable(slotsIn(s.stored))
	t.rows.cold = true
	add := func() bool {
		t.add(hashOf(s.recent.collations, s.stored), 0)
		return true
	}
	for i := range s.recent.rows {
		copy(s.stored, s.recent.row(i))
		add()
	}
	s.recent.reset()
	for n := len(s.older) - 1; n >= 0 && s.older[n].count <= 2*t.count; n-- {
		s.older[n].each(add)
		s.older[n].reset()
		s.older = s.older[:n]
	}
	t.seal()
	s.older = append(s.older, t)
}

func (s *rowSet) reset() {
	s.recent.reset()
	for _, t := range s.older {
		t.reset()
	}
	s.older = nil
}
