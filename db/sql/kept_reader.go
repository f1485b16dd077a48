package sql

import (
	"slices"

	"juno"
	"juno/internal/access/budget"
)

const (
	// A block has a quarter of vector.Limits.EntriesMin entries, which is 1,024 outside tests.
	keptPerEntriesMin, keptEntriesMin = 4, 8
	// A range of less than 1/keptRangeShare of a block costs less to compute than to find in it.
	keptRangeShare = 8
	// keptBlockBytesMax bounds the cells that one scan keeps of a block.
	keptBlockBytesMax = 2 << 20
	// keptStepBytes is how much memory a scan counts at a time.
	keptStepBytes = 32 << 10
)

// keptReader reads a range of the log: the blocks that are kept from their cells, and the others
// through the table's own reader, whose cells it keeps.
type keptReader struct {
	scan    scan    // the whole range
	key     keptKey // names the block of the current row
	entries juno.Index
	// columns are the kept columns that the statement reads, and the column position, log_index.
	columns  []int
	position int
	// The current part of the range, a kept block or a run of others, is [from, to).
	from, to juno.Index
	held     budget.Buffer // counts loaded and encoders

	// These fields serve a kept block, of which left rows follow the current one.
	decoders []cellDecoder // by column
	loaded   []byte
	left     int

	// These fields serve the other blocks. own is nil in a kept one. If whole is set, the encoders
	// have all rows of the current block so far, and the block will be kept at its end.
	own      reader
	encoders []cellEncoder // by column
	rows     int
	whole    bool
	// keeps is false if the scan adds no further blocks.
	keeps bool
	cell  result
}

// openKept returns a keptReader for a scan whose only bounds are its range and its moment. It
// returns nil if the table's own reader suits the scan better.
func (r *run) openKept(t *tableInfo, s *scan, read []int) reader {
	entries := max(r.limits.EntriesMin/keptPerEntriesMin, keptEntriesMin)
	// A limited reader and a view with transit have other rows. A verification must read the log
	// itself.
	if !t.kept || r.disk.Disk == nil || r.limited || r.fromLog || r.transit || r.overdue ||
		s.Descending || s.RowsHint > 0 || s.page != nil || s.To <= s.From+entries/keptRangeShare ||
		slices.ContainsFunc(read, t.isUnkept) {
		return nil
	}
	// Keeping cells costs time, and many questions are asked only once. So the first statement with
	// a long scan of some kind keeps nothing.
	kind := scanKind{t, s.needs}
	if !r.disk.kept.wasScanned(kind) && s.To >= s.From+entries {
		r.disk.kept.noteScanned(kind)
		r.firstScans = append(r.firstScans, kind)
	}
	if slices.Contains(r.firstScans, kind) || !r.disk.kept.wasScanned(kind) {
		return nil
	}
	k := &keptReader{
		scan: *s, key: keptKey{scanKind: kind, first: r.first, low: r.low}, entries: entries,
		position: t.described.Position, to: s.From, held: budget.Buffer{Account: r.memory},
		decoders: make([]cellDecoder, len(t.columns)),
		encoders: make([]cellEncoder, len(t.columns)),
		// Nothing that a transaction has computed may reach other statements.
		keeps: s.at <= r.head.Index && r.memory.Spare(),
	}
	for c := range t.columns {
		if c == k.position || slices.Contains(read, c) && t.columns[c].push != pushAsOf {
			k.columns = append(k.columns, c)
		}
	}
	return k
}

func (t *tableInfo) isUnkept(column int) bool { return isListed(t.unkept, t.columns[column].name) }

func (k *keptReader) next() (bool, error) {
	for {
		for k.left > 0 {
			k.left--
			for _, c := range k.columns {
				k.decoders[c].next()
			}
			if k.covers(k.decoders[k.position].value.Int) {
				return true, nil
			}
		}
		if k.own != nil {
			if more, err := k.nextOwn(); more || err != nil {
				return more, err
			}
		}
		if k.to >= k.scan.To {
			return false, nil
		}
		if err := k.beginPart(); err != nil {
			return false, err
		}
	}
}

// covers reports whether an entry belongs to the current part of the range.
func (k *keptReader) covers(index int64) bool {
	return k.from <= juno.Index(index) && juno.Index(index) < k.to
}

// beginPart loads the next block, or else opens the table's own reader up to a block that is kept.
func (k *keptReader) beginPart() (err error) {
	r := k.scan.run
	k.from, k.key.block = k.to, k.to/k.entries
	k.to = min((k.key.block+1)*k.entries, k.scan.To)
	// The entries after the head are the writes of a transaction. Other entries may have been
	// committed with their indexes, and be kept.
	if k.to <= r.head.Index+1 {
		if rows, found := r.disk.kept.load(k.key, k.columns, k.decoders, k.space); found {
			k.left = rows
			return r.tick()
		}
	}
	for later := k.key; k.to < k.scan.To; k.to = min(k.to+k.entries, k.scan.To) {
		later.block++
		if r.disk.kept.has(later, k.columns) {
			break
		}
	}
	k.beginBlock()
	part := k.scan
	part.From, part.To = k.from, k.to
	own, err := r.openTable(k.key.table, &part)
	if err == nil {
		k.own = own
	}
	return err
}

// space returns memory for the cells of a block, or nil if the statement has none.
func (k *keptReader) space(bytes int) []byte {
	if bytes > cap(k.loaded) {
		bytes := bytes + bytes/4
		if !k.count(bytes) {
			return nil
		}
		k.loaded = make([]byte, bytes)
	}
	return k.loaded[:bytes]
}

// count counts the memory for a block with so many bytes, and reports whether the statement has it.
// One block may be loaded, and another in the encoders, whose slices grow by doubling.
func (k *keptReader) count(bytes int) bool {
	const copies = 3
	return k.held.Grow(int64(copies*(bytes/keptStepBytes+1)*keptStepBytes)) == nil
}

// beginBlock prepares the encoders for the block k.key.block.
func (k *keptReader) beginBlock() {
	for _, c := range k.columns {
		k.encoders[c] = cellEncoder{bytes: k.encoders[c].bytes[:0]}
	}
	from, to := k.key.block*k.entries, (k.key.block+1)*k.entries
	k.rows, k.whole = 0, k.keeps && k.from <= max(from, 1) && to <= k.to
}

// endBlocks keeps the blocks before an entry.
func (k *keptReader) endBlocks(index juno.Index) {
	r := k.scan.run
	for (k.key.block+1)*k.entries <= index {
		// If retention has dropped entries during the statement, the scan may have skipped some.
		if k.whole {
			k.keeps = r.source.FirstEntry() == r.first &&
				r.skippedTo.Load() <= uint64(r.first) &&
				r.disk.kept.keep(k.key, k.rows, k.columns, k.encoders)
		}
		k.key.block++
		k.beginBlock()
	}
}

// nextOwn moves to the next row of the table's own reader, and closes that at its end.
func (k *keptReader) nextOwn() (bool, error) {
	for {
		more, err := k.own.next()
		if err != nil {
			return false, err
		}
		if !more {
			k.endBlocks(k.to)
			k.own.close()
			k.own = nil
			return false, nil
		}
		// A cursor may return rows outside its range, which belong to other parts.
		k.own.column(k.position, &k.cell)
		if k.covers(k.cell.Int) {
			k.endBlocks(juno.Index(k.cell.Int))
			k.whole = k.whole && k.encode()
			return true, nil
		}
	}
}

// encode adds the current row to the encoders. It reports false if the block cannot be kept.
func (k *keptReader) encode() bool {
	bytes := 0
	for _, c := range k.columns {
		// The statement must learn of a cell whose entry may not be held (run.lackCell).
		k.cell.unheld = false
		k.own.column(c, &k.cell)
		if k.cell.unheld || !k.encoders[c].add(&k.cell.Value) {
			return false
		}
		bytes += len(k.encoders[c].bytes)
	}
	k.rows++
	return bytes <= keptBlockBytesMax && k.count(bytes)
}

func (k *keptReader) column(i int, out *result) {
	switch {
	case k.own == nil && k.decoders[i].rest != nil:
		k.decoders[i].show(out)
	case k.own != nil && k.whole && len(k.encoders[i].bytes) > 0:
		out.Value = k.encoders[i].last
	case k.own != nil:
		k.own.column(i, out)
	case k.key.table.columns[i].push == pushAsOf:
		out.integer(int64(k.scan.at))
	default:
		panic("sql: a scan reads a column that it has not asked for")
	}
}

func (k *keptReader) close() {
	if k.own != nil {
		k.own.close()
		k.own = nil
	}
	k.held.Release()
}
