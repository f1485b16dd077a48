package execute

import (
	"cmp"
	"slices"
)

// sortKey is a column of a row, and its order.
type sortKey struct {
	*collation
	column                 int
	descending, nullsFirst bool
}

// ascending returns the keys that sort rows by their first columns, with NULL first.
func ascending(collations []*collation) []sortKey {
	keys := make([]sortKey, len(collations))
	for i, o := range collations {
		keys[i] = sortKey{collation: o, column: i, nullsFirst: true}
	}
	return keys
}

func (k *sortKey) order(a, b value) int {
	switch {
	case a == b:
		return 0
	case a.isNull() || b.isNull():
		if a.isNull() == k.nullsFirst {
			return -1
		}
		return 1
	case k.descending:
		return k.compare(b, a)
	}
	return k.compare(a, b)
}

func compareRows(keys []sortKey, a, b []value) int {
	for i := range keys {
		k := &keys[i]
		if order := k.order(a[k.column], b[k.column]); order != 0 {
			return order
		}
	}
	return 0
}

// sorter is a stable external merge sort. Rows are added, then sort is called, and then next until
// it returns nil.
type sorter struct {
	memory
	keys []sortKey
	rows matrix[value]
	// limit, unless it is 0, is how many rows will be read. cutoff, unless it is nil, is the last
	// row that the latest truncate has kept. A later row must sort before it to be within the
	// limit.
	limit  int64
	cutoff []value
	// order has the numbers of the rows in sorted order, of which next has returned read.
	order []int32
	read  int
	// runs are the sorted parts of spilled. widest is the size in bytes of their longest row.
	spilled *spool
	runs    []spoolReader
	widest  int64
	merge   *merger
}

// sortBytes is the memory that sorting takes for each row.
const sortBytes = 24

func (m *machine) newSorter(width int, keys []sortKey) *sorter {
	return &sorter{memory: memory{m: m}, keys: keys, rows: matrix[value]{width: width}}
}

// admits reports whether a row, of which only the keys are needed, can be within the limit.
func (s *sorter) admits(row []value) bool {
	return s.cutoff == nil || compareRows(s.keys, row, s.cutoff) < 0
}

// add adds a copy of a row.
func (s *sorter) add(row []value) {
	s.used += sortBytes
	s.store(&s.rows, row)
	// With a limit, drop the surplus rows once there are twice as many as needed, and enough to be
	// worth a sort.
	if s.limit > 0 && int64(s.rows.rows/2) >= max(s.limit, radixRowsMin/4) {
		s.truncate()
	} else if s.full() {
		s.spill()
	}
}

func (s *sorter) isEmpty() bool { return s.rows.rows == 0 && s.runs == nil }

// truncate drops the rows beyond the limit.
func (s *sorter) truncate() {
	all := s.rows
	s.order = s.m.sorted(&all, s.keys, s.order)
	s.rows = matrix[value]{width: all.width}
	s.release()
	for _, i := range s.order[:s.limit] {
		s.store(&s.rows, all.row(int(i)))
	}
	s.cutoff = append(s.cutoff[:0], s.rows.row(s.rows.rows-1)...)
}

// spill sorts the rows in memory, and moves them to the spool as one run.
func (s *sorter) spill() {
	if s.spilled == nil {
		s.spilled = s.m.newSpool()
		s.spilled.cold = true
	}
	from := s.spilled.size()
	for _, i := range s.m.sorted(&s.rows, s.keys, nil) {
		s.spilled.addRow(s.rows.row(int(i)))
		s.widest = max(s.widest, int64(len(s.spilled.buffer)))
	}
	s.runs = append(s.runs, s.spilled.between(from, s.spilled.size()))
	s.rows.reset()
	s.release()
}

func (s *sorter) sort() {
	if s.runs == nil {
		s.order, s.read = s.m.sorted(&s.rows, s.keys, s.order), 0
		return
	}
	s.spill()
	// A merge needs a buffer for each run. ways is how many fit into half of the operator's memory.
	runBytes := pageBytes + s.widest
	ways := int(max(2, s.m.WorkBytes/operatorShare/2/runBytes))
	s.charge(min(ways, len(s.runs)) * int(runBytes))
	// If the memory is too small to read all runs at once, merge them into longer runs first.
	for len(s.runs) > ways {
		var longer []spoolReader
		for runs := range slices.Chunk(s.runs, ways) {
			from, rows := s.spilled.size(), s.newMerger(runs)
			for row := rows.next(); row != nil; row = rows.next() {
				s.spilled.addRow(row)
			}
			longer = append(longer, s.spilled.between(from, s.spilled.size()))
		}
		s.runs = longer
	}
	s.merge = s.newMerger(s.runs)
}

// next returns a row that is valid until the next call, or nil.
func (s *sorter) next() []value {
	if s.merge != nil {
		return s.merge.next()
	}
	if s.read == len(s.order) {
		return nil
	}
	s.m.tick()
	s.read++
	return s.rows.row(int(s.order[s.read-1]))
}

// drain sorts the rows, passes them on until each returns false, and resets the sorter.
func (s *sorter) drain(each func(row []value) bool) bool {
	s.sort()
	row := s.next()
	for row != nil && each(row) {
		row = s.next()
	}
	s.reset()
	return row == nil
}

func (s *sorter) reset() {
	if s.runs != nil {
		s.spilled.reset()
	}
	if cap(s.order) > chunkRows {
		s.order = nil
	}
	s.runs, s.merge, s.cutoff = nil, nil, nil
	s.rows.reset()
	s.release()
}

// merger merges sorted runs.
type merger struct {
	keys []sortKey
	// heads are the runs that have a row, in the order of those rows.
	heads   []*mergeHead
	started bool
}

// mergeHead is a run with its current row. number is its position among the runs, which breaks ties
// so that the sort is stable.
type mergeHead struct {
	spoolReader
	number int
	row    []value
	slots  []*value
}

func (s *sorter) newMerger(runs []spoolReader) *merger {
	g := &merger{keys: s.keys}
	for i, run := range runs {
		row := make([]value, s.rows.width)
		g.heads = slices.Insert(g.heads, 0, &mergeHead{run, i, row, slotsIn(row)})
		g.advance()
	}
	return g
}

// advance reads the next row of the first head, and moves that head to its place.
func (g *merger) advance() {
	first, rest := g.heads[0], g.heads[1:]
	if !first.more() {
		g.heads = rest
		return
	}
	decode(first.next(), first.slots)
	compare := func(a, b *mergeHead) int {
		return cmp.Or(compareRows(g.keys, a.row, b.row), a.number-b.number)
	}
	if len(rest) > 0 && compare(first, rest[0]) > 0 {
		n, _ := slices.BinarySearchFunc(rest, first, compare)
		g.heads[copy(g.heads, rest[:n])] = first
	}
}

func (g *merger) next() []value {
	if g.started && len(g.heads) > 0 {
		g.advance()
	}
	g.started = true
	if len(g.heads) == 0 {
		return nil
	}
	return g.heads[0].row
}
