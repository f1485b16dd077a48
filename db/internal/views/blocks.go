package views

import (
	"juno"
	"juno/db/internal/columns"
	"juno/db/sql"
	"juno/internal/command/journal"
)

// The cursors of transfers, postings and journal read column blocks instead of the log if the scan
// asks for a large part of a long range.

const (
	// Reading 1/blockShareMin of a block's entries from the log costs as much as reading the block.
	blockShareMin = 16
	// blockPointCost is how many entries of a block cost as much to read as one entry that is
	// looked up in the log.
	blockPointCost = 256
)

// blocksOf returns a reader of the plan's rows from column blocks, or nil if the log should be read
// instead.
func (v *View) blocksOf(table columns.Table, p *opPlan) (*blockRows, error) {
	// A single entry is read faster from the log. A search for entries with a tag uses blocks only
	// if it wants just the tags.
	if v.l.columns == nil || p.found.count() <= 1 || p.q.Tagged && table != columns.Tags {
		return nil, nil
	}
	// size is the number of log entries in one block, and entries is their number in the range.
	size, entries := uint64(v.l.blockEntries), uint64(p.r.To-p.r.From)
	wanted := p.found.count()
	// RowsHint is how many rows the caller expects to read. It does not reduce the cost of a scan
	// by date or by a common tag, which may read the whole index.
	if p.r.RowsHint > 0 && !p.q.hasDates() && !p.commonTag {
		wanted = min(wanted, uint64(p.r.RowsHint))
	}
	// The log is cheaper if the wanted rows are a small share of one block, or if looking up the
	// candidates costs less than reading the blocks of the whole range.
	if wanted*blockShareMin < size || p.candidates()*blockPointCost < entries+size ||
		!v.hasMemoryForBlocks() {
		return nil, nil
	}
	// The caller may stop after any row, so it is not worth building many missing blocks first. The
	// last argument allows only the fewest.
	scan, err := v.columns(p.q.reader, table, p.r.From, p.r.To, 0)
	if scan == nil {
		return nil, err
	}
	if table == columns.Tags && p.q.TagKey != "" {
		scan.(columns.TagScan).Only(p.q.TagKey, p.q.TagValue)
	}
	b := &blockRows{
		scan: scan, reader: scan.NewReader(), descending: p.r.Descending, plan: p,
		wanted: columns.All,
	}
	b.from, b.to, err = p.q.dates()
	for c := range columns.Count {
		b.names[c] = scan.Dictionary(c)
	}
	if err != nil {
		b.close()
		return nil, err
	}
	return b, nil
}

// hasMemoryForBlocks reports whether memory is plentiful, or several readers of blocks would still
// fit beside the statement's hash tables.
func (v *View) hasMemoryForBlocks() bool {
	const readersBytes = 16 << 20
	if v.memory.Spare() {
		return true
	}
	if v.memory.Take(readersBytes) != nil {
		return false
	}
	v.memory.Drop(readersBytes)
	return true
}

// blockRows steps through the rows of blocks that a plan asks for.
type blockRows struct {
	scan       columns.Scan
	reader     columns.Reader
	names      [columns.Count]columns.Dictionary
	descending bool
	read       int // the number of blocks read so far

	plan      *opPlan
	from, to  journal.Date      // the plan's dates, both inclusive
	rowFilter columns.RowFilter // the statement's conditions; may be nil
	// filterReader is the reader that rowFilter reads. For a limited reader it hides some columns.
	filterReader columns.Reader
	// If accountIn is not empty, a row is wanted only if one of those columns has the code account.
	accountIn columns.Set
	account   uint32
	// carries is set if a running balance is carried over the rows. Then no row of the account may
	// be left out.
	carries bool

	wanted          columns.Set // the columns of batch; the others read as zero
	batch           *columns.Batch
	all, left       []uint32     // the wanted rows of batch, and the ones not returned yet
	reference, memo string       // the texts of the previous row, which most rows share
	dates           [251]dayText // a cache of the texts of recent dates
}

// blockCursor is a cursor over blockRows. It implements columns.Cursor.
type blockCursor[Row any] struct {
	cursor[Row]
	rows *blockRows
	// always is the set of columns that the cursor needs itself, whatever the caller reads. It is
	// empty if the cursor makes the rows of another table from the blocks, and so ignores Narrow.
	always columns.Set
}

// Narrow implements columns.Cursor. The executor calls it with the columns that it reads, and with
// a function that compiles its conditions.
func (c *blockCursor[Row]) Narrow(
	read columns.Set, newFilter func(columns.Scan) columns.RowFilter,
) {
	b := c.rows
	if c.always == 0 {
		return
	}
	b.wanted, b.filterReader = read&^columns.Links|c.always, b.reader
	if newFilter == nil {
		return
	}
	scan := b.scan
	if scoped, ok := scan.(*scopedScan); ok { // conditions must see only the permitted values
		shown := scoped.redacted()
		scan, b.filterReader = shown, shown.redact(b.reader)
	}
	b.rowFilter = newFilter(scan)
}

// only restricts the rows to those that have the account in one of the columns in. It replaces an
// earlier restriction, unless that has ended the scan. It does nothing for an empty account.
func (b *blockRows) only(account string, in columns.Set) {
	if account == "" {
		return
	}
	code, ok := b.names[columns.Account].Code(account)
	// If the dictionary lacks the account, no row has it, and the scan is at its end.
	if b.account, b.accountIn = code, in; !ok {
		b.read = b.scan.Blocks()
	}
}

// next returns the next row of b.batch, or -1 at the end.
func (b *blockRows) next() (int, error) {
	for len(b.left) == 0 {
		if b.read == b.scan.Blocks() {
			return -1, nil
		}
		if err := b.load(); err != nil {
			return -1, err
		}
	}
	var row uint32
	if last := len(b.left) - 1; b.descending {
		row, b.left = b.left[last], b.left[:last]
	} else {
		row, b.left = b.left[0], b.left[1:]
	}
	return int(row), nil
}

// load reads the next block: first the columns that decide which rows are wanted, and then, if any
// row is wanted, the other columns.
func (b *blockRows) load() (err error) {
	block := b.read
	if b.read++; b.descending {
		block = b.scan.Blocks() - b.read
	}
	q, found, deciding := b.plan.q, b.plan.found, b.accountIn
	// If a running balance is carried, the plan may leave out rows only by their account.
	if !b.carries {
		s := b.scan.Summary(block)
		if s.Max[columns.Date] < int64(b.from) || s.Min[columns.Date] > int64(b.to) {
			return nil
		}
		deciding |= when(q.hasDates(), columns.Date) | when(len(found) > 1, columns.LogIndex) |
			when(q.TagKey != "", columns.TagKey) | when(q.TagValue != "", columns.TagValue)
	}
	// b.all begins as the rows that may meet the statement's conditions. filtered is false if there
	// is no such filter, or if it has given up, and then b.all gets all rows.
	filtered := false
	if b.all = b.all[:0]; b.rowFilter != nil {
		var rows []uint32
		if rows, filtered = b.rowFilter.Rows(b.filterReader, block); filtered && len(rows) == 0 {
			return nil
		}
		b.all = append(b.all, rows...)
	}
	if b.batch, err = b.reader.Read(block, deciding); err != nil {
		return err
	}
	for row := 0; !filtered && row < b.batch.Rows; row++ {
		b.all = append(b.all, uint32(row))
	}
	if b.decide(deciding); len(b.all) > 0 {
		b.batch, err = b.reader.Read(block, b.wanted)
	}
	if err == nil {
		b.left = b.all
	}
	return err
}

// when returns the set of a column if a condition holds, and otherwise the empty set.
func when(condition bool, c columns.Column) columns.Set {
	if condition {
		return 1 << c
	}
	return 0
}

// decide removes from b.all the rows that the plan does not want. It looks only at the columns in
// by.
func (b *blockRows) decide(by columns.Set) {
	// accountIn has at most two columns, the source and the target of a transfer.
	var first, second []uint32
	for c := range columns.Count {
		if b.accountIn.Has(c) {
			if second = b.batch.Codes[c]; first == nil {
				first = second
			}
		}
	}
	if first != nil {
		b.keep(func(row uint32) bool { return first[row] == b.account || second[row] == b.account })
	}
	if dates := b.batch.Ints[columns.Date]; by.Has(columns.Date) {
		b.keep(func(row uint32) bool {
			return dates[row] >= int64(b.from) && dates[row] <= int64(b.to)
		})
	}
	if by.Has(columns.LogIndex) {
		rest := b.plan.found
		b.keep(func(row uint32) bool {
			index := b.index(int(row))
			if len(rest) > 0 && rest[0].to <= index {
				rest = rest.after(index)
			}
			return len(rest) > 0 && rest[0].from <= index
		})
	}
	// TagValue is the column after TagKey.
	for i, want := range []string{b.plan.q.TagKey, b.plan.q.TagValue} {
		if c := columns.TagKey + columns.Column(i); by.Has(c) {
			b.keep(func(row uint32) bool { return string(b.batch.Texts[c].At(int(row))) == want })
		}
	}
}

// keep removes from b.all the rows for which wanted is false.
func (b *blockRows) keep(wanted func(row uint32) bool) {
	n := 0
	for _, row := range b.all {
		if b.all[n] = row; wanted(row) {
			n++
		}
	}
	b.all = b.all[:n]
}

func (b *blockRows) close() {
	if b.rowFilter != nil {
		b.rowFilter.Close()
	}
	b.reader.Close()
	b.scan.Close()
}

// name returns a cell of a column with a dictionary. Like integer, bytes and amount, it returns the
// zero value for a column that was not read.
func (b *blockRows) name(c columns.Column, row int) string {
	if !b.wanted.Has(c) {
		return ""
	}
	return b.names[c].Text(b.batch.Codes[c][row])
}

func (b *blockRows) integer(c columns.Column, row int) int64 {
	if !b.wanted.Has(c) {
		return 0
	}
	return b.batch.Ints[c][row]
}

func (b *blockRows) bytes(c columns.Column, row int) []byte {
	if !b.wanted.Has(c) {
		return nil
	}
	return b.batch.Texts[c].At(row)
}

func (b *blockRows) amount(row int) (none juno.Amount) {
	if !b.wanted.Has(columns.Amount) {
		return none
	}
	return b.batch.Amounts.At(row)
}

// text returns a text of a row. It reuses the string in last if the text is the same, and otherwise
// replaces it.
func (b *blockRows) text(last *string, c columns.Column, row int) string {
	if text := b.bytes(c, row); string(text) != *last {
		*last = string(text)
	}
	return *last
}

func (b *blockRows) index(row int) juno.Index {
	return juno.Index(b.batch.Ints[columns.LogIndex][row])
}

func (b *blockRows) date(row int) string {
	if !b.wanted.Has(columns.Date) {
		return ""
	}
	date := journal.Date(b.batch.Ints[columns.Date][row])
	known := &b.dates[int(date)%len(b.dates)]
	if known.day != date {
		known.day, known.text = date, date.String()
	}
	return known.text
}

// blockTransfers returns the transfers of blocks that a scan asks for.
func (v *View) blockTransfers(b *blockRows, scan *sql.TransferScan) sql.Cursor[sql.TransferRow] {
	// Only the last account that is given restricts the blocks. wantsTransfer checks the others.
	b.only(scan.Account, 1<<columns.SourceName|1<<columns.TargetName)
	b.only(scan.Target, 1<<columns.TargetName)
	b.only(scan.Source, 1<<columns.SourceName)
	var r sql.TransferRow
	next := func() (*sql.TransferRow, error) {
		for {
			i, err := b.next()
			if i < 0 {
				return nil, err
			}
			r.Source, r.Target = b.name(columns.SourceName, i), b.name(columns.TargetName, i)
			r.Reference = b.text(&b.reference, columns.Reference, i)
			r.Entry = uint32(b.integer(columns.Entry, i))
			if !wantsTransfer(scan, r.Source, r.Target, r.Reference, int(r.Entry)) {
				continue
			}
			if currency := b.name(columns.Currency, i); currency != r.Currency {
				r.Currency = currency
				r.Scale, err = v.scale(currency)
			}
			r.LogIndex, r.Op = b.index(i), uint32(b.integer(columns.Op, i))
			r.Amount, r.ID = b.amount(i), string(b.bytes(columns.ID, i))
			r.Kind = b.name(columns.Kind, i)
			r.Memo, r.Actor = b.text(&b.memo, columns.Memo, i), b.name(columns.Actor, i)
			r.CommittedAt, r.Date = juno.Millis(b.integer(columns.CommittedAt, i)), b.date(i)
			return &r, err
		}
	}
	rows := cursor[sql.TransferRow]{ctx: v.ctx, next: next, end: b.close}
	return &blockCursor[sql.TransferRow]{rows, b, 1 << columns.LogIndex}
}

// blockPostings returns the postings of blocks that a scan asks for. balances carries the running
// balances, unless the scan has NoBalance.
func (v *View) blockPostings(
	b *blockRows, scan *sql.PostingScan, q *lookup, balances *carried,
) sql.Cursor[sql.PostingRow] {
	b.only(scan.Account, 1<<columns.Account)
	b.carries = !scan.NoBalance
	var r sql.PostingRow
	next := func() (*sql.PostingRow, error) {
		for {
			i, err := b.next()
			if i < 0 {
				return nil, err
			}
			if index := b.index(i); index != r.LogIndex && !scan.NoBalance {
				balances.begin()
			}
			r.LogIndex, r.Entry = b.index(i), uint32(b.integer(columns.Entry, i))
			r.Account, r.Currency = b.name(columns.Account, i), b.name(columns.Currency, i)
			r.Side, r.Amount = b.name(columns.Side, i)[0], b.amount(i)
			if !scan.NoBalance {
				if err := carryOver(balances, &r, b.descending); err != nil {
					return nil, err
				}
			}
			r.Reference, r.Date = b.text(&b.reference, columns.Reference, i), b.date(i)
			if q.Reference != "" && q.Reference != r.Reference || !q.admits(int(r.Entry), r.Date) {
				continue
			}
			// transfer is the number of the transfer that the posting belongs to, or -1 if there is
			// none.
			op, transfer := b.integer(columns.Op, i), b.integer(columns.TransferOp, i)
			r.Op, r.TransferShift, r.NoTransfer = uint32(op), int32(transfer-op), transfer < 0
			r.Memo, r.Actor = b.text(&b.memo, columns.Memo, i), b.name(columns.Actor, i)
			r.CommittedAt = juno.Millis(b.integer(columns.CommittedAt, i))
			return &r, nil
		}
	}
	rows := cursor[sql.PostingRow]{ctx: v.ctx, next: next, end: func() {
		b.close()
		balances.held.Release()
	}}
	var always columns.Set = 1<<columns.LogIndex | 1<<columns.Side
	if b.carries {
		always |= 1<<columns.Account | 1<<columns.Currency | 1<<columns.Amount
	}
	return &blockCursor[sql.PostingRow]{rows, b, always}
}

// carryOver sets r.BalanceAfter, and moves the running balance past the posting in the direction of
// the scan. The scan must meet every posting of the account.
func carryOver(balances *carried, r *sql.PostingRow, descending bool) error {
	change, index := r.Amount, r.LogIndex
	// Going forward, a debit lowers the balance. Going backward, the posting is undone instead,
	// starting from the balance after its log entry.
	if (r.Side == 'D') != descending {
		change = change.Neg()
	}
	if descending {
		index++
	}
	b, err := balances.before(index, balanceOf{r.Account, r.Currency})
	if err != nil {
		return err
	}
	r.BalanceAfter = b.Amount
	if b.Amount, err = b.Amount.Add(change); !descending {
		r.BalanceAfter = b.Amount
	}
	return err
}
