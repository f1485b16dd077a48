package execute

import (
	"math"
	"slices"

	"juno/internal/sql/types"
)

// merge serves a join while its outer rows have ascending log indexes that lie close together. It
// reads the table once beside them, and keeps the rows of one entry.
type merge struct {
	*join
	rows   *cursor
	active bool
	// The last ascents outer rows have had ascending log indexes up to last. streak of them lie
	// close together, from start on.
	start, last     int64
	ascents, streak int
	// entry has the rows of the log index loaded, one after another, and ahead the next row.
	entry, ahead    []value
	loaded, aheadAt int64
	// For a long entry, heads has the first row of each hash bucket, and links the next, plus 1.
	heads, links []int32
}

// stop ends the scan. m may be nil.
func (m *merge) stop() {
	if m != nil && m.active {
		m.rows.close()
		m.spent += m.rows.cost
		m.active, m.rows.cost = false, 0
	}
}

// serves reports whether the scan should find the rows of a log index. m may be nil.
func (m *merge) serves(index int64) bool {
	if m == nil {
		return false
	}
	const streakMax, blockGap, rowGap = 16, 256, 8
	streakMin, gap := min(streakMax, m.Limits.HashCostMin), int64(rowGap)
	if m.rows.direct {
		gap = blockGap
	}
	if index < m.last || !m.rows.direct && index-m.last > 4*streakMax*gap {
		m.stop()
		m.streak, m.ascents = 0, 0
	}
	m.last = index
	m.ascents++
	if m.streak == 0 || index-m.start > streakMax*gap {
		m.start, m.streak = index, 0
	}
	m.streak++
	// Even for sparse log indexes, the scan costs less than the hash table that is due.
	if !m.active && (m.streak > streakMin || m.ascents > streakMin && m.spent > m.patience) {
		r := m.rows.wholeRequest()
		r.Bounds = append(r.Bounds,
			Bound{Column: m.side.table.Position, Operator: AtLeast, Value: types.Int(index)})
		m.rows.open(r)
		m.active, m.loaded, m.aheadAt = true, -1, -1
	}
	return m.active
}

// loadEntry reads the rows of a log index.
func (m *merge) loadEntry(index int64) {
	const searchedMax = 8
	before := cap(m.entry)
	m.loaded, m.rows.from, m.entry, m.heads = index, index, m.entry[:0], m.heads[:0]
	for m.aheadAt <= index {
		if m.aheadAt == index {
			m.entry = append(m.entry, m.ahead...)
		}
		m.aheadAt = math.MaxInt64
		if m.rows.next() {
			m.aheadAt = m.position.n
			save(m.ahead, m.slots)
		}
	}
	m.general.charge(2 * valueBytes * (cap(m.entry) - before))
	if len(m.entry) > searchedMax*len(m.slots) && len(m.keys) > 1 {
		m.hashEntry(len(m.entry) / len(m.slots))
	}
}

// hashEntry keeps the join of a command with many journal entries from being quadratic.
func (m *merge) hashEntry(rows int) {
	m.heads, m.links = slices.Grow(m.heads, rows)[:rows], slices.Grow(m.links[:0], rows)[:rows]
	clear(m.heads)
	for i := rows - 1; i >= 0; i-- {
		load(m.slots, m.entry[i*len(m.slots):])
		hash, state := m.hashKeys(ofSide)
		if state == matchesAny {
			m.heads = m.heads[:0]
			return
		}
		head := &m.heads[hash%uint32(rows)]
		m.links[i], *head = *head, int32(i+1)
	}
}

func (m *merge) probe(index int64) bool {
	if index != m.loaded {
		m.interrupted = true
		m.loadEntry(index)
		m.interrupted = false
	}
	more, width := true, len(m.slots)
	if len(m.heads) > 0 {
		if hash, state := m.hashKeys(ofOuterRow); state != matchesAny {
			for i := m.heads[hash%uint32(len(m.heads))]; i > 0 && more; i = m.links[i-1] {
				m.tick()
				load(m.slots, m.entry[int(i-1)*width:])
				more = m.next()
			}
			return more
		}
	}
	for rest := m.entry; len(rest) > 0 && more; rest = rest[width:] {
		m.tick()
		load(m.slots, rest)
		more = m.next()
	}
	return more
}
