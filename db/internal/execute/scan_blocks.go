package execute

import (
	"slices"

	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/vector"
)

// blockReader loads the rows of a cursor from column blocks.
type blockReader struct {
	*cursor
	source columns.Scan
	reader columns.Reader
	filter columns.RowFilter // may be nil
	// read counts the blocks so far.
	read  int
	batch *columns.Batch
	// left has the numbers of the rows of batch that are still to come. every is the list 0, 1, 2,
	// …, which serves as left for a block that is not filtered.
	left, every  []uint32
	loading      *loading
	dictionaries [columns.Count]columns.Dictionary
	// last has the previous text of each column, which the next row often shares.
	last     [columns.Count]value // indexed by column
	lastTime int64                // the time whose text is in last
}

func (c *cursor) newBlockReader(source columns.Scan) *blockReader {
	b := &blockReader{cursor: c, source: source, reader: source.NewReader()}
	if c.blockFilter != nil || c.narrowed {
		b.filter = c.newBlockFilter(source)
	}
	for _, f := range slices.Concat(c.all.early, c.all.late) {
		if vector.IsCoded(f.stored) {
			b.dictionaries[f.stored] = source.Dictionary(f.stored)
		}
	}
	return b
}

func (b *blockReader) close() {
	if b.filter != nil {
		b.filter.Close()
	}
	b.reader.Close()
	b.source.Close()
}

// next implements cursor.next for column blocks.
func (b *blockReader) next() bool {
	for len(b.left) > 0 || b.nextBlock() {
		var row uint32
		if last := len(b.left) - 1; b.side.descending {
			row, b.left = b.left[last], b.left[:last]
		} else {
			row, b.left = b.left[0], b.left[1:]
		}
		if b.from > 0 && b.batch.Ints[columns.LogIndex][row] < b.from {
			continue
		}
		b.tick()
		b.loadFields(b.loading.early, row)
		if !b.loading.rejects() {
			b.loadFields(b.loading.late, row)
			return true
		}
	}
	return false
}

// nextBlock reads the next block that has rows for the scan.
func (b *blockReader) nextBlock() bool {
	for len(b.left) == 0 && b.cost <= b.pauseAt {
		if b.read == b.source.Blocks() {
			b.cursor.close()
			break
		}
		b.checkContext()
		block := b.read
		b.read++
		if b.side.descending {
			block = b.source.Blocks() - b.read
		}
		if b.source.Summary(block).Max[columns.LogIndex] >= b.from {
			b.readBlock(block)
			b.cost += blockRowCost * len(b.left)
		}
	}
	return len(b.left) > 0
}

// readBlock reads the needed columns of a block, and sets left to the rows that pass the block
// filter, or to all rows if the filter gives no answer.
func (b *blockReader) readBlock(block int) {
	filtered := false
	if b.filter != nil {
		b.left, filtered = b.filter.Rows(b.reader, block)
	}
	switch {
	case !filtered:
		b.loading = &b.all
	case len(b.left) == 0:
		return
	default:
		b.loading = &b.filtered
	}
	var set columns.Set
	for _, f := range slices.Concat(b.loading.early, b.loading.late) {
		set |= 1 << f.stored
	}
	b.batch = must(b.reader.Read(block, set))
	if !filtered {
		for len(b.every) < b.batch.Rows {
			b.every = append(b.every, uint32(len(b.every)))
		}
		b.left = b.every[:b.batch.Rows]
	}
}

// loadFields loads some columns of a row of the batch into their slots. Blocks have no NULL, and
// store it as 0 or as an empty text.
func (b *blockReader) loadFields(fields []*field, row uint32) {
	batch := b.batch
	for _, f := range fields {
		switch c := f.stored; {
		case b.dictionaries[c] != nil:
			*f.slot = textOrNull(b.dictionaries[c].Text(batch.Codes[c][row]))
		case c <= columns.Entry:
			// These are the first three columns: LogIndex, Op and Entry.
			*f.slot = integer(batch.Ints[c][row])
		case columns.Links.Has(c):
			*f.slot = integerOrNull(batch.Ints[c][row])
		case c == columns.Date:
			*f.slot = value{&tags[tagDate], batch.Ints[c][row]}
		case c == columns.Amount:
			*f.slot = amountAt(&batch.Amounts, row)
		case c == columns.CommittedAt:
			*f.slot = b.timeOf(batch.Ints[c][row])
		default:
			*f.slot = b.textOf(c, stringOf(batch.Texts[c].At(int(row))))
		}
	}
}

func integerOrNull(n int64) value {
	if n == 0 {
		return value{}
	}
	return integer(n)
}

func textOrNull(s string) value {
	if s == "" {
		return value{}
	}
	return text(s)
}

// amountAt returns the amount in a row of a batch. It is taken from its units if those are short
// and not 0, and otherwise from its text.
func amountAt(amounts *columns.Amounts, row uint32) value {
	if units := amounts.Units[row]; units != 0 && isShort(units) {
		return trimmed(units, uintptr(amounts.Scale))
	}
	return parseDecimal(amounts.At(int(row)).String())
}

func (b *blockReader) timeOf(millis int64) value {
	if millis == 0 {
		return value{}
	}
	if millis != b.lastTime {
		b.lastTime, b.last[columns.CommittedAt] = millis, text(juno.Millis(millis).String())
	}
	return b.last[columns.CommittedAt]
}

// textOf copies a text out of the batch.
func (b *blockReader) textOf(c columns.Column, s string) value {
	switch {
	case s == "" && c == columns.TagValue: // which is never NULL
		return text(s)
	case s == "":
		return value{}
	case s != b.last[c].text():
		b.last[c] = text(b.texts.copy(s))
	}
	return b.last[c]
}
