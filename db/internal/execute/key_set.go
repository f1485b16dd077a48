package execute

// keySet numbers distinct keys from 0 in the order of their arrival, in memory. A key is a row of
// values, which are compared by collations. A nil collation requires identical values.
type keySet struct {
	matrix[value]
	memory     *memory
	collations []*collation
	// cells is a hash table with linear probing, at most half full. A cell has the 32-bit hash of a
	// key in its upper half, and the number of the key plus 1 in its lower half. A free cell is 0.
	cells []uint64
}

const cellsMin = 8

func newKeySet(a *memory, collations []*collation) *keySet {
	return &keySet{matrix[value]{width: len(collations)}, a, collations, make([]uint64, cellsMin)}
}

func hashOf(collations []*collation, key []value) uint32 {
	var h uint64
	for i, o := range collations {
		h = o.hash(h, key[i])
	}
	return uint32(h >> 32)
}

func sameKeys(collations []*collation, a, b []value) bool {
	for i, o := range collations {
		if a[i] != b[i] && !o.same(a[i], b[i]) {
			return false
		}
	}
	return true
}

// find returns the number of the key with which a row begins. If the key is missing, find adds it
// and sets added if add is true, and otherwise returns -1.
func (s *keySet) find(row []value, add bool) (n int, added bool) {
	h, mask := uint64(hashOf(s.collations, row)), uint64(len(s.cells)-1)
	at := h & mask
	for ; s.cells[at] != 0; at = (at + 1) & mask {
		n = int(uint32(s.cells[at])) - 1
		if s.cells[at]>>32 == h && sameKeys(s.collations, s.row(n), row) {
			return n, false
		}
		s.memory.m.tick()
	}
	if !add {
		return -1, false
	}
	s.memory.store(&s.matrix, row)
	s.cells[at] = h<<32 | uint64(s.rows)
	if 2*s.rows > len(s.cells) {
		s.grow()
	}
	return s.rows - 1, true
}

func (s *keySet) grow() {
	old := s.cells
	s.memory.charge(8 * len(old))
	s.cells = make([]uint64, 2*len(old))
	mask := uint64(len(s.cells) - 1)
	for _, cell := range old {
		at := cell >> 32 & mask
		for cell != 0 && s.cells[at] != 0 {
			at = (at + 1) & mask
		}
		// An empty cell changes nothing here.
		s.cells[at] |= cell
	}
}

// reset removes all keys, and releases the memory that the set was given.
func (s *keySet) reset() {
	s.matrix.reset()
	s.memory.release()
	if len(s.cells) > cellsMin {
		s.cells = make([]uint64, cellsMin)
	}
	clear(s.cells)
}
