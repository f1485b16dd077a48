package sql

import (
	"errors"
	"slices"

	"juno"
	"juno/db/internal/columns"
	"juno/internal/access/budget"
	"juno/internal/access/scope"
)

const (
	// A block has a quarter of vector.Limits.EntriesMin entries, which is 1,024 outside tests.
	keptPerEntriesMin, keptEntriesMin = 4, 8
	// A range usually ends inside a block, at the head of the log. Its ends are therefore kept in
	// small blocks, of 1/keptSmallShare of that size.
	keptSmallShare, keptSmallEntriesMin = 32, 2
	// keptBlockBytesMax bounds the cells that one scan keeps of a block.
	keptBlockBytesMax = 2 << 20
	// keptStepBytes is how much memory a scan counts at a time.
	keptStepBytes = 32 << 10
)

// keptRange is some columns of a table in a range of the log, divided into blocks. It implements
// columns.Scan, but only for the statement's own goroutine, because a block that is not kept must
// come from the table's cursor.
type keptRange struct {
	scan scan
	kind keptKind
	// edges has the first entry of each block, and then the end of the last one. The first and the
	// last block may reach beyond the range.
	edges []juno.Index
	// columns are the columns that the statement reads, and the column position, log_index.
	columns  []int
	position int
	held     budget.Buffer

	// batch has the rows of the block current, as far as they are in the range. current is -1 if
	// there is none. The texts of the batch are in encoded.
	batch   columns.Batch
	current int
	encoded [][]byte // by column

	// rows serves the blocks that are not kept, and may be nil. It has passed the entries before
	// passed, and is at a later row if hasRow is set.
	rows     *keptReader
	passed   juno.Index
	hasRow   bool
	encoders []cellEncoder // by column
}

// keptEntries returns the number of entries of a block.
func (r *run) keptEntries() juno.Index {
	return max(r.limits.EntriesMin/keptPerEntriesMin, keptEntriesMin)
}

// newKeptRange returns the range of a scan. It ignores the scan's other bounds, since the executor
// checks every condition again.
func (r *run) newKeptRange(t *tableInfo, s *scan, read []int) *keptRange {
	k := &keptRange{
		scan: scan{run: r, Range: s.Range, at: s.at, ofLog: true, needs: s.needs},
		kind: keptKind{scanKind{t, s.needs, scope.From(r.ctx)}, r.first, r.low},
		held: budget.Buffer{Account: r.memory}, position: t.described.Position, current: -1,
		encoded: make([][]byte, len(t.columns)), encoders: make([]cellEncoder, len(t.columns)),
	}
	k.batch.Cells = make([]columns.Cells, len(t.columns))
	for c := range t.columns {
		if c == k.position || slices.Contains(read, c) && t.columns[c].push != pushAsOf {
			k.columns = append(k.columns, c)
		}
	}
	large := r.keptEntries()
	for at := s.From; at < s.To; at = k.edges[len(k.edges)-1] {
		from, size := at-at%large, max(large/keptSmallShare, keptSmallEntriesMin)
		whole := max(from, 1) >= s.From && from+large <= s.To
		if (at == from || at == s.From) &&
			(whole || r.disk.kept.has(keptKey{k.kind, from, from + large}, k.columns)) {
			size = large
		}
		from = at - at%size
		if k.edges == nil {
			k.edges = append(k.edges, from)
		}
		k.edges = append(k.edges, from+size)
	}
	return k
}

func (k *keptRange) key(block int) keptKey {
	return keptKey{k.kind, k.edges[block], k.edges[block+1]}
}

// part returns the entries [from, to) that a block has in the range.
func (k *keptRange) part(block int) (from, to juno.Index) {
	return max(k.edges[block], k.scan.From), min(k.edges[block+1], k.scan.To)
}

// count counts the memory for a block with so many rows and encoded bytes, and reports whether the
// statement has it. One block may be loaded, and another in the encoders, and slices grow by
// doubling.
func (k *keptRange) count(rows, bytes int) bool {
	const copies = 3
	bytes = copies*bytes + 2*rows*len(k.columns)*decodedCellBytes
	return k.held.Grow(int64((bytes/keptStepBytes+1)*keptStepBytes)) == nil
}

// load makes a block the current one if it is kept.
func (k *keptRange) load(block int) bool {
	// The entries after the head are the writes of a transaction. Other entries may have been
	// committed with their indexes, and be kept.
	r := k.scan.run
	if _, to := k.part(block); to > r.head.Index+1 {
		return false
	}
	k.current = -1
	rows, found := r.disk.kept.load(k.key(block), k.columns, k.encoded, k.count)
	if found {
		k.decode(block, rows)
	}
	return found
}

// decode makes the cells in k.encoded the current block.
func (k *keptRange) decode(block, rows int) {
	b := &k.batch
	for _, c := range k.columns {
		decodeCells(k.encoded[c], rows, &b.Cells[c])
	}
	positions, indexes := &b.Cells[k.position], b.Ints[columns.LogIndex][:0]
	for _, code := range positions.Codes {
		indexes = append(indexes, positions.Values[code].Int)
	}
	from, to := k.part(block)
	first, _ := slices.BinarySearch(indexes, int64(from))
	end, _ := slices.BinarySearch(indexes, int64(to))
	for _, c := range k.columns {
		b.Cells[c].Codes = b.Cells[c].Codes[first:end]
	}
	b.Ints[columns.LogIndex], b.Rows, k.current = indexes[first:end], end-first, block
}

// errNoBatch makes the executor read rows instead.
var errNoBatch = errors.New("sql: a block does not fit into a batch")

// compute makes a block the current one by reading its rows, which keeps them for later scans. The
// reader stays open for the next block, since a cursor may carry balances along the log.
func (k *keptRange) compute(block int) (err error) {
	from, to := k.part(block)
	if k.rows == nil || k.passed > from || k.hasRow && k.rows.index < from {
		k.closeRows()
		rest := k.scan
		rest.From = from
		k.rows = newKeptReader(rest.run.newKeptRange(k.kind.table, &rest, k.columns))
		k.hasRow, err = k.rows.next()
	}
	k.resetEncoders()
	rows := 0
	for ; err == nil && k.hasRow && k.rows.index < to; k.hasRow, err = k.rows.next() {
		rows++
		if !k.encode(k.rows, rows) {
			err = errNoBatch
			break
		}
	}
	k.passed = to
	if err != nil {
		k.closeRows()
		return err
	}
	for _, c := range k.columns {
		k.encoded[c] = append(k.encoded[c][:0], k.encoders[c].bytes...)
	}
	k.decode(block, rows)
	return nil
}

func (k *keptRange) resetEncoders() {
	for _, c := range k.columns {
		k.encoders[c].reset()
	}
}

// encode adds the current row of a reader to the encoders, which then have so many rows. It reports
// false if the block cannot be encoded.
func (k *keptRange) encode(from reader, rows int) bool {
	cell, bytes := &k.scan.run.cell, 0
	for _, c := range k.columns {
		// The statement must learn of a cell whose entry may not be held (run.lackCell), but only
		// if it reads that cell.
		from.column(c, cell)
		if cell.unheld || !k.encoders[c].add(&cell.Value) {
			cell.unheld = false
			return false
		}
		bytes += len(k.encoders[c].bytes)
	}
	return bytes <= keptBlockBytesMax && k.count(rows, bytes)
}

func (k *keptRange) closeRows() {
	if k.rows != nil {
		k.rows.close()
		k.rows = nil
	}
}

// Blocks implements columns.Scan.
func (k *keptRange) Blocks() int { return max(len(k.edges)-1, 0) }

// Summary implements columns.Scan.
func (k *keptRange) Summary(block int) *columns.Summary {
	from, to := k.part(block)
	s := &columns.Summary{Rows: int(to - from), Estimated: true}
	s.Min[columns.LogIndex], s.Max[columns.LogIndex] = int64(from), int64(to-1)
	return s
}

// Dictionary implements columns.Scan. No kept column has one.
func (*keptRange) Dictionary(columns.Column) columns.Dictionary { return nil }

// NewReader implements columns.Scan. All readers share one batch.
func (k *keptRange) NewReader() columns.Reader { return keptBatches{k} }

// Close implements columns.Scan.
func (k *keptRange) Close() {
	k.closeRows()
	k.held.Release()
}

// keptBatches implements columns.Reader.
type keptBatches struct{ of *keptRange }

// Read implements columns.Reader. It reads all columns of the range.
func (b keptBatches) Read(block int, _ columns.Set) (*columns.Batch, error) {
	if k := b.of; k.current != block && !k.load(block) {
		return &k.batch, k.compute(block)
	}
	return &b.of.batch, nil
}

// Close implements columns.Reader. The memory belongs to the range.
func (keptBatches) Close() {}
