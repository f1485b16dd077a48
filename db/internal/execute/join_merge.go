package execute

import (
	"math"
	"slices"

	"juno/internal/sql/types"
)

// merge serves a join while its outer rows have ascending log indexes that lie close together. It
// scans the table once, in step with the outer rows, and keeps the rows of one log entry in memory.
type merge struct {
	*join
	rows   *cursor
	active bool // whether the scan has been started
	// last is the log index of the latest outer row. ascents counts the consecutive outer rows
	// whose log indexes have neither decreased nor, without column blocks, jumped over a wide gap.
	// streak counts the latest of them that lie close together, and start is the log index of the
	// first of those.
	start, last     int64
	ascents, streak int
	// loaded is the log index whose rows are in entry, one after another. ahead is the row that the
	// scan has read beyond them. aheadAt is the log index of that row, or math.MaxInt64 at the end
	// of the scan.
	entry, ahead    []value
	loaded, aheadAt int64
	// heads and links are a chained hash table over the rows of a long entry. heads has the first
	// row of each bucket, and links the successor of each row. Both hold row numbers plus 1, and 0
	// for none.
	heads, links []int32
	// leader is the cursor of the outer rows, if it may skip the entries in which this table has no
	// rows (semi_join.go). It may be nil.
	leader *cursor
}

// stop ends the scan. m may be nil.
func (m *merge) stop() {
	if m != nil && m.active {
		m.rows.close()
		m.spent += m.rows.cost
		m.active, m.rows.cost = false, 0
	}
}

// serves notes the log index of an outer row, starts or stops the scan accordingly, and reports
// whether the merge should find the rows for it. m may be nil.
func (m *merge) serves(index int64) bool {
	if m == nil {
		return false
	}
	// Log indexes count as close if they are on average no further apart than the gap. The gap is
	// larger with column blocks, in which skipping rows is cheap.
	const streakMax, blockGap, rowGap = 16, 256, 8
	streakMin, gap := min(streakMax, m.Limits.HashCostMin), int64(rowGap)
	if m.rows.direct {
		gap = blockGap
	}
	// The scan cannot go back, and without column blocks it would have to read every row of a wide
	// gap. It has read up to aheadAt already.
	reached := m.last
	if m.active {
		reached = max(reached, m.aheadAt)
	}
	isWideGap := !m.rows.direct && index-reached > 4*streakMax*gap
	if index < m.last || isWideGap {
		m.stop()
		m.streak, m.ascents = 0, 0
	}
	m.last = index
	m.ascents++
	if m.streak == 0 || index-m.start > streakMax*gap {
		m.start, m.streak = index, 0
	}
	m.streak++
	// Start after a streak of close log indexes. Also start for sparse ones if the join is about to
	// build a hash table, since the scan costs less.
	replacesHashing := m.ascents > streakMin && m.spent > m.hashThreshold
	if !m.active && (m.streak > streakMin || replacesHashing) {
		r := m.rows.wholeRequest()
		r.Bounds = append(r.Bounds,
			Bound{Column: m.side.table.Position, Operator: AtLeast, Value: types.Int(index)})
		m.rows.open(r)
		m.active, m.loaded, m.aheadAt = true, -1, -1
	}
	return m.active
}

// loadEntry advances the scan to a log index, and copies its rows to entry.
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
	// An entry with few rows is searched in order. So is any entry if the log index is the only
	// key, because all its rows match then.
	if len(m.entry) > searchedMax*len(m.slots) && len(m.keys) > 1 {
		m.hashEntry(len(m.entry) / len(m.slots))
	}
}

// hashEntry hashes the rows in entry by their keys. Otherwise the join of a command with many
// journal entries would be quadratic.
func (m *merge) hashEntry(rows int) {
	m.heads, m.links = slices.Grow(m.heads, rows)[:rows], slices.Grow(m.links[:0], rows)[:rows]
	clear(m.heads)
	for i := rows - 1; i >= 0; i-- {
		load(m.slots, m.entry[i*len(m.slots):])
		hash, state := m.hashKeys(ofSide)
		if state == matchesAny {
			// A key that is an error can match any row, so probe must check all rows.
			m.heads = m.heads[:0]
			return
		}
		head := &m.heads[hash%uint32(rows)]
		m.links[i], *head = *head, int32(i+1)
	}
}

// probe passes on the candidates with a log index, for which serves has returned true.
func (m *merge) probe(index int64) bool {
	// interrupted stays set if an error unwinds loadEntry, so that the join starts again.
	if index != m.loaded {
		m.interrupted = true
		m.loadEntry(index)
		m.interrupted = false
		if len(m.entry) == 0 && m.leader != nil {
			m.leader.from = max(m.leader.from, m.aheadAt)
		}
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
