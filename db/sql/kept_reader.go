package sql

import (
	"slices"
	"unsafe"

	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/execute"
	"juno/internal/access/scope"
	"juno/internal/sql/types"
)

// A range of less than 1/keptRangeShare of a block costs less to compute than to find in it.
const keptRangeShare = 8

// keptReader reads the rows of a keptRange: the blocks that are kept from their cells, and the
// others through the table's own reader, whose cells it keeps.
type keptReader struct {
	*keptRange
	// index is the entry of the current row, which is in block.
	index juno.Index
	block int

	// These fields serve a kept block. row is the current row of its batch, and left has the later
	// ones that pass filter, which may be nil. every is the list 0, 1, 2, …
	row         uint32
	left, every []uint32
	filter      columns.RowFilter

	// These fields serve the other blocks. own reads those before the block end, and is nil in a
	// kept one. If whole is set, the encoders have all rows of the current block so far, which are
	// encodedRows, and the block will be kept at its end.
	own              reader
	end, encodedRows int
	whole            bool
	// keeps is false if the scan adds no further blocks.
	keeps bool
}

// openKept returns a keptReader for a scan, or nil if the table's own reader suits it better.
func (r *run) openKept(t *tableInfo, s *scan, q *execute.Request) reader {
	// These bounds have no index by themselves, so the table's own reader reads the whole range.
	hasIndex := func(b execute.Bound) bool {
		return !slices.Contains([]push{pushIndex, pushTime, pushAsOf, pushCurrency, pushClient},
			t.columns[b.Column].push)
	}
	// A view with transit has other rows. A verification must read the log itself.
	if !t.kept || r.disk.Disk == nil || r.fromLog || r.transit || r.overdue || s.Descending ||
		s.RowsHint > 0 || s.page != nil || s.To <= s.From+r.keptEntries()/keptRangeShare ||
		slices.ContainsFunc(q.Bounds, hasIndex) || slices.ContainsFunc(q.Columns, t.isUnkept) {
		return nil
	}
	// Keeping cells costs time, and many questions are asked only once. So the first statement with
	// a long scan of some kind keeps nothing.
	kind := scanKind{t, s.needs, scope.From(r.ctx)}
	if !r.disk.kept.wasScanned(kind) && s.To >= s.From+r.keptEntries() {
		r.disk.kept.noteScanned(kind)
		r.firstScans = append(r.firstScans, kind)
	}
	if slices.Contains(r.firstScans, kind) || !r.disk.kept.wasScanned(kind) {
		return nil
	}
	return newKeptReader(r.newKeptRange(t, s, q.Columns))
}

func (t *tableInfo) isUnkept(column int) bool { return isListed(t.unkept, t.columns[column].name) }

func newKeptReader(of *keptRange) *keptReader {
	// Nothing that a transaction has computed may reach other statements.
	r := of.scan.run
	return &keptReader{keptRange: of, keeps: of.scan.at <= r.head.Index && r.memory.Spare()}
}

// Narrow implements columns.Cursor. The filter applies only to the blocks that are kept.
func (k *keptReader) Narrow(_ columns.Set, newFilter func(columns.Scan) columns.RowFilter) {
	if newFilter != nil {
		k.filter = newFilter(k.keptRange)
	}
}

func (k *keptReader) next() (bool, error) {
	for len(k.left) == 0 {
		if k.own != nil {
			if more, err := k.nextOwn(); more || err != nil {
				return more, err
			}
		}
		if k.end == k.Blocks() {
			return false, nil
		}
		if err := k.beginPart(); err != nil {
			return false, err
		}
	}
	k.row, k.left = k.left[0], k.left[1:]
	k.index = juno.Index(k.batch.Ints[columns.LogIndex][k.row])
	return true, nil
}

// beginPart loads the next block, or else opens the table's own reader up to a block that is kept.
func (k *keptReader) beginPart() error {
	r := k.scan.run
	if k.block, k.end = k.end, k.end+1; k.load(k.block) {
		k.left = k.passingRows()
		return r.tick()
	}
	for k.end < k.Blocks() && !r.disk.kept.has(k.key(k.end), k.columns) {
		k.end++
	}
	k.beginBlock()
	part := k.scan
	part.From, _ = k.part(k.block)
	_, part.To = k.part(k.end - 1)
	own, err := r.openTable(k.kind.table, &part)
	if err == nil {
		k.own = own
	}
	return err
}

// passingRows returns the rows of the loaded block that the filter leaves.
func (k *keptReader) passingRows() []uint32 {
	if k.filter != nil {
		if rows, ok := k.filter.Rows(k.NewReader(), k.block); ok {
			return rows
		}
	}
	for len(k.every) < k.batch.Rows {
		k.every = append(k.every, uint32(len(k.every)))
	}
	return k.every[:k.batch.Rows]
}

// beginBlock prepares the encoders for the current block.
func (k *keptReader) beginBlock() {
	k.resetEncoders()
	k.encodedRows, k.whole = 0, k.keeps && k.block < k.end &&
		k.scan.From <= max(k.edges[k.block], 1) && k.edges[k.block+1] <= k.scan.To
}

// endBlock keeps the current block, and begins the next one.
func (k *keptReader) endBlock() {
	// If retention has dropped entries during the statement, the scan may have skipped some.
	if r := k.scan.run; k.whole {
		k.keeps = r.source.FirstEntry() == r.first && r.skippedTo.Load() <= uint64(r.first) &&
			r.disk.kept.keep(k.key(k.block), k.encodedRows, k.columns, k.encoders)
	}
	k.block++
	k.beginBlock()
}

// nextOwn moves to the next row of the table's own reader, and closes that at its end.
func (k *keptReader) nextOwn() (bool, error) {
	from, _ := k.part(k.block)
	_, to := k.part(k.end - 1)
	for cell := &k.scan.run.cell; ; {
		more, err := k.own.next()
		if err != nil {
			return false, err
		} else if !more {
			break
		}
		// A cursor may return rows outside its range, which belong to other parts.
		k.own.column(k.position, cell)
		if k.index = juno.Index(cell.Int); from <= k.index && k.index < to {
			for k.edges[k.block+1] <= k.index {
				k.endBlock()
			}
			k.encodedRows++
			k.whole = k.whole && k.encode(k.own, k.encodedRows)
			return true, nil
		}
	}
	for k.block < k.end {
		k.endBlock()
	}
	k.own.close()
	k.own = nil
	return false, nil
}

func (k *keptReader) column(i int, out *result) {
	switch cells := &k.batch.Cells[i]; {
	case k.own != nil && k.whole && len(k.encoders[i].bytes) > 0:
		out.Value = k.encoders[i].last
	case k.own != nil:
		k.own.column(i, out)
	case k.kind.table.columns[i].push == pushAsOf:
		out.integer(int64(k.scan.at))
	default:
		// A text is copied, because the next block overwrites it.
		out.Value = cells.Values[cells.Codes[k.row]]
		if out.Class == types.String {
			out.bytes(unsafe.Slice(unsafe.StringData(out.Text), len(out.Text)))
		}
	}
}

func (k *keptReader) close() {
	if k.own != nil {
		k.own.close()
		k.own = nil
	}
	if k.filter != nil {
		k.filter.Close()
		k.filter = nil
	}
	k.Close()
}
