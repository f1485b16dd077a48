package columns

import (
	"cmp"
	"io"

	"juno/internal/sys/vfs"
)

// decoder decodes the sections of a block into the columns of one table. It keeps its first error
// until the next call of decode or begin. After an error the decoded values are meaningless, but a
// list of integers has the right length, so that callers need not check after each step.
type decoder struct {
	fsys  vfs.FS
	names *names
	table Table
	batch Batch
	err   error

	block    *block // the current block
	decoded  Set    // the columns of the current block that are already in batch
	header   []byte
	file     vfs.File
	fileName string

	// These fields describe how many rows of the table each statement has. They are valid if
	// counted is set. If each is not 0, every statement has that many rows. Otherwise the three
	// slices have an item for each statement: counts its number of rows, transfers its number of
	// transfers, and stored its number of stored postings.
	counted                   bool
	each                      int
	counts, transfers, stored []uint32
	// statements has, for each row, the number of its statement (see statementOfRows). sources has,
	// for each posting, its position among the values that merge combines (see sourceOfRows). With
	// them, decoding a column needs no branch per statement, which the CPU would mispredict. Each
	// is empty until it is needed.
	statements, sources []uint32

	// The remaining fields are scratch memory that is reused from block to block.
	headerBuffer []byte
	// buffers receives the sections that are read from a file. Decoded texts keep referring to
	// their bytes, so each section of texts has a buffer of its own. All other sections share the
	// first.
	buffers     [sections - postingAmount][]byte
	runs        []int64
	ints        [3][]int64
	codes       [3][]uint32
	texts       [3]Texts
	amounts     [2]Amounts
	mergedInts  []int64
	mergedCodes []uint32
	references  []byte // holds the column Reference when it mixes references and labels
}

func (d *decoder) fail(err error) {
	if d.err == nil {
		d.err = err
	}
}

func (d *decoder) close() {
	if d.file != nil {
		_ = d.file.Close() // it was only read
	}
	d.file, d.fileName = nil, ""
}

// memory returns the bytes that the decoder holds.
func (d *decoder) memory() int {
	n := 4*(cap(d.counts)+cap(d.transfers)+cap(d.stored)) + 8*cap(d.runs) + cap(d.references) +
		d.batch.Bytes() + d.amounts[0].memory() + d.amounts[1].memory()
	n += 4*(cap(d.statements)+cap(d.sources)+cap(d.mergedCodes)) + 8*cap(d.mergedInts)
	for i := range d.ints {
		n += 8*cap(d.ints[i]) + 4*cap(d.codes[i]) + d.texts[i].memory()
	}
	for _, b := range d.buffers {
		n += cap(b)
	}
	return n
}

// decode decodes some columns of a block into d.batch.
func (d *decoder) decode(b *block, columns Set) error {
	if d.block != b || d.err != nil {
		d.begin(b)
	}
	d.batch.Rows = b.rows(d.table)
	for c := Column(0); c < Count && d.err == nil; c++ {
		if (columns &^ d.decoded).Has(c) {
			d.column(c)
		}
	}
	// Amount is decoded afresh each time, because reader.Read renumbers its exact rows in place.
	d.decoded |= columns &^ (1 << Amount)
	return d.err
}

// begin reads the header of a block.
func (d *decoder) begin(b *block) {
	d.block, d.err, d.counted, d.decoded = b, nil, false, 0
	d.statements, d.sources = d.statements[:0], d.sources[:0]
	if b.data == nil && b.file != d.fileName {
		d.close()
		if d.file, d.err = d.fsys.Open(b.file); d.err != nil {
			d.file = nil
			return
		}
		d.fileName = b.file
	}
	header, sum, err := checkedHeader(d.read(&d.headerBuffer, 0, int64(b.headerBytes)))
	if d.header = header; err != nil || sum != b.headerSum {
		d.fail(errMalformed)
	}
}

// read returns a part of the block, in buffer if it comes from a file.
func (d *decoder) read(buffer *[]byte, offset, size int64) []byte {
	if offset+size > int64(d.block.size) {
		d.fail(errMalformed)
		return nil
	}
	if d.block.data != nil {
		return d.block.data[offset : offset+size]
	}
	*buffer = resize(*buffer, int(size))
	if n, err := d.file.ReadAt(*buffer, d.block.offset+offset); n < len(*buffer) {
		d.fail(cmp.Or(err, io.ErrUnexpectedEOF))
	}
	return *buffer
}

// section returns the bytes of a section, and verifies their checksum. The next call overwrites
// them, unless the section holds texts.
func (d *decoder) section(s section) []byte {
	if d.err != nil {
		return nil
	}
	p := locate(d.header, s)
	b := d.read(&d.buffers[max(s, postingAmount)-postingAmount], p.offset, p.size)
	if checksum(b) != p.sum {
		d.fail(errMalformed)
	}
	return b
}

// list decodes the n integers of the section b into dst, and returns them.
func list[T integer](d *decoder, dst *[]T, b []byte, n uint32) []T {
	*dst = resize(*dst, int(n))
	if rest, err := decodeInts(*dst, b, &d.runs); err != nil || len(rest) > 0 {
		d.fail(errMalformed)
	}
	return *dst
}

// count finds out how many rows each statement has.
func (d *decoder) count() {
	if d.counted {
		return
	}
	// each is the number of rows that one transfer gives: 1 in the table Transfers, and 2 in
	// Postings. It is computed from the constants of these two tables, which are 0 and 1.
	b, each := d.block, 1+int(d.table)
	if d.counted, d.each = true, 0; d.table == Journal {
		d.each = 1
		return
	}
	transfers := d.section(statementTransfers)
	// The common case: every statement has exactly one transfer, and no stored postings.
	if v, ok := constant(transfers); ok && v == 1 && b.transfers == b.statements &&
		(d.table == Transfers || b.storedPostings == 0 && b.postings == 2*b.transfers) {
		d.each = each
		return
	}
	list(d, &d.transfers, transfers, b.statements)
	list(d, &d.stored, d.section(statementPostings), b.statements)
	d.counts = resize(d.counts, int(b.statements))
	var allTransfers, allStored, allRows uint64
	for i, n := range d.transfers {
		rows := uint64(each) * uint64(n)
		// In the table Postings, the stored postings of a statement replace its derived ones. In
		// Transfers, each-1 is 0, so they are ignored without another branch.
		own := uint64(each-1) * uint64(d.stored[i])
		if own > 0 {
			rows = own
		}
		d.counts[i] = uint32(rows)
		allTransfers, allStored = allTransfers+uint64(n), allStored+uint64(d.stored[i])
		allRows += rows
	}
	if allTransfers != uint64(b.transfers) || allStored != uint64(b.storedPostings) ||
		allRows != uint64(d.batch.Rows) {
		d.fail(errMalformed)
	}
}

// spread gives each row the value of its statement.
func spread[T integer](d *decoder, dst *[]T, values []T) {
	*dst = resize(*dst, d.batch.Rows)
	switch rows := *dst; {
	case d.err != nil:
	case d.each == 1:
		copy(rows, values)
	case d.each == 2:
		interleave(rows, values, values)
	default:
		gather(rows, values, d.statementOfRows())
	}
}

// gather sets dst[i] to values[places[i]].
func gather[T integer](dst, values []T, places []uint32) {
	dst = dst[:len(places)]
	for i, place := range places {
		dst[i] = values[place]
	}
}

// statementOfRows returns, for each row, the number of its statement in the block. That is the
// number of statements that end at or before the row, so it marks the ends and takes their running
// sum.
func (d *decoder) statementOfRows() []uint32 {
	if len(d.statements) == 0 {
		ends := resize(d.statements, d.batch.Rows+1) // how many statements end before each row
		clear(ends)
		var at, ended uint32
		for _, n := range d.counts {
			at += n
			ends[at]++
		}
		for row, n := range ends {
			ended += n
			ends[row] = ended
		}
		d.statements = ends[:d.batch.Rows]
	}
	return d.statements
}

// sourceOfRows returns, for each posting, its position in the list that merge builds: first the
// debit and the credit of every transfer, and then the stored postings.
func (d *decoder) sourceOfRows() []uint32 {
	if len(d.sources) == 0 {
		rows := d.batch.Rows
		// The rows of one statement are consecutive in that list too. shifts has, for each
		// statement, the distance from its rows to their positions there. It wraps around if it is
		// negative.
		all := resize(d.sources, rows+len(d.counts))
		sources, shifts := all[:rows], all[rows:]
		row, pair, posting := uint32(0), uint32(0), 2*d.block.transfers
		for i, n := range d.stored {
			from := posting
			if n == 0 {
				from = pair
			}
			shifts[i] = from - row
			row, pair, posting = row+d.counts[i], pair+2*d.transfers[i], posting+n
		}
		for row, statement := range d.statementOfRows() {
			sources[row] = uint32(row) + shifts[statement]
		}
		d.sources = sources
	}
	return d.sources
}

// interleave fills dst with even[0], odd[0], even[1], odd[1] and so on.
func interleave[T integer](dst, even, odd []T) {
	odd = odd[:len(even)]
	for i, v := range even {
		pair := dst[2*i : 2*i+2 : 2*i+2]
		pair[0], pair[1] = v, odd[i]
	}
}

// ofStatements decodes a column that the rows of a statement share.
func ofStatements[T integer](d *decoder, dst *[]T, scratch *[3][]T, s section) {
	d.count()
	b := d.section(s)
	// If all statements have the same value, or each has one row, the section can be decoded
	// straight into the rows.
	if _, same := constant(b); same || d.each == 1 {
		list(d, dst, b, uint32(d.batch.Rows))
		return
	}
	spread(d, dst, list(d, &scratch[0], b, d.block.statements))
}

// merge builds a column of the table postings in dst. debits and credits have a value for each
// transfer, and stored has one for each stored posting.
func merge[T integer](d *decoder, dst, scratch *[]T, debits, credits, stored []T) {
	d.count()
	*dst = resize(*dst, d.batch.Rows)
	rows := *dst
	if d.err != nil {
		return
	}
	if len(stored) == 0 {
		interleave(rows, debits, credits)
		return
	}
	*scratch = resize(*scratch, 2*len(debits)+len(stored))
	interleave(*scratch, debits, credits)
	copy((*scratch)[2*len(debits):], stored)
	gather(rows, *scratch, d.sourceOfRows())
}

// ofTransfers decodes a section that has one integer for each transfer.
func ofTransfers[T integer](d *decoder, dst *[]T, s section) []T {
	return list(d, dst, d.section(s), d.block.transfers)
}

// ofStored decodes a section that has one integer for each stored posting.
func ofStored[T integer](d *decoder, dst *[]T, s section) []T {
	if d.block.storedPostings == 0 {
		return nil
	}
	return list(d, dst, d.section(s), d.block.storedPostings)
}

// column decodes one column into d.batch. The columns of the first six cases are filled for every
// table. Any other column that the table does not have is left unfilled.
func (d *decoder) column(c Column) {
	ints, codes := &d.batch.Ints[c], &d.batch.Codes[c]
	switch c {
	case LogIndex:
		ofStatements(d, ints, &d.ints, statementIndex)
	case Entry:
		ofStatements(d, ints, &d.ints, statementEntry)
	case CommittedAt:
		ofStatements(d, ints, &d.ints, statementTime)
	case Date:
		ofStatements(d, ints, &d.ints, statementDate)
	case Actor:
		ofStatements(d, codes, &d.codes, statementActor)
	case Memo:
		d.statementTexts(&d.batch.Texts[c], statementMemo)
	default:
		switch d.table {
		case Transfers:
			d.transferColumn(c, ints, codes)
		case Postings:
			d.postingColumn(c, ints, codes)
		default:
			d.journalColumn(c)
		}
	}
	// A code beyond its dictionary would make a later lookup panic.
	if names := d.names.dictionary(c); names != nil && !below(*codes, names.Len()) {
		d.fail(errMalformed)
	}
}

// below reports whether all codes are below n. It avoids a branch for each code: n-1-code is
// negative for a code that is too large, and the OR of all differences keeps that sign bit.
func below(codes []uint32, n int) bool {
	var a, b int64
	last := int64(n) - 1
	for ; len(codes) >= 4; codes = codes[4:] {
		a |= (last - int64(codes[0])) | (last - int64(codes[1]))
		b |= (last - int64(codes[2])) | (last - int64(codes[3]))
	}
	for _, code := range codes {
		a |= last - int64(code)
	}
	return a|b >= 0
}

func (d *decoder) transferColumn(c Column, ints *[]int64, codes *[]uint32) {
	switch c {
	case Op:
		ofTransfers(d, ints, transferOp)
	case SourceName:
		ofTransfers(d, codes, transferSource)
	case TargetName:
		ofTransfers(d, codes, transferTarget)
	case Kind:
		ofTransfers(d, codes, transferKind)
	case Currency:
		ofTransfers(d, codes, transferCurrency)
	case Amount:
		d.amountList(&d.batch.Amounts, transferAmount, d.block.transfers)
	case ID:
		d.fail(d.batch.Texts[c].decode(d.section(transferID), d.batch.Rows, &d.runs))
	case Reference:
		// A transfer shows the reference of its statement, or else its own label, a name that a
		// program gave it. If the block has only references or only labels, that list is swapped
		// into place without copying.
		t, references, labels := &d.batch.Texts[c], &d.texts[1], &d.texts[2]
		d.statementTexts(references, statementReference)
		d.fail(labels.decode(d.section(transferLabel), d.batch.Rows, &d.runs))
		switch {
		case d.err != nil:
		case len(labels.Bytes) == 0:
			*t, *references = *references, *t
		case len(references.Bytes) == 0:
			*t, *labels = *labels, *t
		default:
			t.Bytes = d.references
			t.either(references, labels)
			d.references = t.Bytes
		}
	}
}

func (d *decoder) postingColumn(c Column, ints *[]int64, codes *[]uint32) {
	switch c {
	case Op:
		debits := ofTransfers(d, &d.ints[0], transferOp)
		credits := ofTransfers(d, &d.ints[1], transferCreditStep)
		for i, op := range debits {
			credits[i] += op
		}
		merge(d, ints, &d.mergedInts, debits, credits, ofStored(d, &d.ints[2], postingOp))
	case TransferOp:
		ops := ofTransfers(d, &d.ints[0], transferOp)
		merge(d, ints, &d.mergedInts, ops, ops, ofStored(d, &d.ints[2], postingTransferOp))
	case Account:
		merge(d, codes, &d.mergedCodes, ofTransfers(d, &d.codes[0], transferSource),
			ofTransfers(d, &d.codes[1], transferTarget), ofStored(d, &d.codes[2], postingAccount))
	case Side:
		// The code of a debit is 0, and the code of a credit is 1.
		for side := range uint32(2) {
			d.codes[side] = resize(d.codes[side], int(d.block.transfers))
			fill(d.codes[side], side)
		}
		merge(d, codes, &d.mergedCodes, d.codes[0], d.codes[1],
			ofStored(d, &d.codes[2], postingSide))
	case Currency:
		currencies := ofTransfers(d, &d.codes[0], transferCurrency)
		merge(d, codes, &d.mergedCodes, currencies, currencies,
			ofStored(d, &d.codes[2], postingCurrency))
	case Amount:
		d.postingAmounts()
	case Reference:
		d.statementTexts(&d.batch.Texts[c], statementReference)
	}
}

func (d *decoder) journalColumn(c Column) {
	switch t := &d.batch.Texts[c]; c {
	case Reference:
		d.statementTexts(t, statementReference)
	case TagsJSON:
		d.statementTexts(t, statementTags)
	case Reverses, Mark:
		d.statementTexts(t, statementReverses)
		if d.err == nil && len(t.Bytes) > 0 {
			cutMarks(t, c)
		}
	case Captures:
		d.statementTexts(t, statementCaptures)
	}
}

// cutMarks trims each text of the section statementReverses to the part that belongs to the column
// c. A leading control character is the Mark, and the rest is Reverses. So the position after the
// mark becomes the end of the text for Mark, and its start for Reverses.
func cutMarks(t *Texts, c Column) {
	bounds := t.Starts
	if c == Mark {
		bounds = t.Ends
	}
	for row, at := range t.Starts {
		if at < t.Ends[row] && t.Bytes[at] < ' ' {
			at++
		}
		bounds[row] = at
	}
}

// statementTexts decodes a section of texts, and gives each row the text of its statement.
func (d *decoder) statementTexts(t *Texts, s section) {
	if d.count(); d.each == 1 {
		d.fail(t.decode(d.section(s), d.batch.Rows, &d.runs))
		return
	}
	shared := &d.texts[0]
	d.fail(shared.decode(d.section(s), int(d.block.statements), &d.runs))
	t.Bytes = shared.Bytes
	spread(d, &t.Starts, shared.Starts)
	spread(d, &t.Ends, shared.Ends)
}

func (d *decoder) amountList(a *Amounts, s section, n uint32) {
	d.fail(a.decode(d.section(s), int(n), int(d.block.scale), &d.runs))
}

// postingAmounts decodes the column Amount of the table postings. The amount of a transfer serves
// both of its derived postings.
func (d *decoder) postingAmounts() {
	a, moved, stored := &d.batch.Amounts, &d.amounts[0], &d.amounts[1]
	d.amountList(moved, transferAmount, d.block.transfers)
	d.amountList(stored, postingAmount, d.block.storedPostings)
	a.Scale, a.ExactRows, a.Exact = moved.Scale, a.ExactRows[:0], a.Exact[:0]
	merge(d, &a.Units, &d.mergedInts, moved.Units, moved.Units, stored.Units)
	if d.err != nil || len(moved.Exact)+len(stored.Exact) == 0 {
		return
	}
	// The exact amounts must reach the same rows as their units. So they are numbered from 1 across
	// both lists, and each list gets a column with those numbers, and 0 for its other rows. These
	// columns are then merged like the units.
	number := uint32(0)
	for i := range d.amounts {
		d.codes[i] = resize(d.codes[i], len(d.amounts[i].Units))
		clear(d.codes[i])
		for _, row := range d.amounts[i].ExactRows {
			number++
			d.codes[i][row] = number
		}
	}
	moved.Exact = append(moved.Exact, stored.Exact...)
	merge(d, &d.codes[2], &d.mergedCodes, d.codes[0], d.codes[0], d.codes[1])
	for row, number := range d.codes[2] {
		if number > 0 {
			a.ExactRows = append(a.ExactRows, uint32(row))
			a.Exact = append(a.Exact, moved.Exact[number-1])
		}
	}
}
