package views

import (
	"juno"
	"juno/db/internal/columns"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/journal"
)

// The cursors of transfers and postings read column blocks where they want much of a long range.

const (
	// blockShareMin is the part of a block, 1/n, whose entries cost as much to read from the log.
	blockShareMin = 16
	// blockPointCost is how many entries of a block cost as much as one that is looked up.
	blockPointCost = 128
	// blockDensityMin is the part of a range, 1/n, that the candidates of an index must be.
	blockDensityMin = 4
)

// blocksOf returns the rows of a plan in blocks, or nil if the log is to be read.
func (v *View) blocksOf(table columns.Table, p *opPlan) (*blockRows, error) {
	if v.l.columns == nil || p.found.count() <= 1 {
		return nil, nil
	}
	size, entries := uint64(v.l.blockEntries), uint64(p.r.To-p.r.From)
	wanted := p.found.count()
	if p.r.RowsHint > 0 {
		wanted = min(wanted, uint64(p.r.RowsHint))
	}
	if wanted*blockShareMin < size || p.found.count()*blockDensityMin < entries ||
		p.account != nil && p.account.count*blockPointCost < entries+size || !v.memory.Spare() {
		return nil, nil
	}
	// The reader may stop after any row, so it does not wait for many missing blocks.
	scan, err := v.columns(table, p.r.From, p.r.To, 0)
	if scan == nil {
		return nil, err
	}
	b := &blockRows{scan: scan, reader: scan.NewReader(), descending: p.r.Descending}
	for c := range columns.Count {
		b.names[c] = scan.Dictionary(c)
	}
	return b, nil
}

// blockRows steps through the rows of blocks, all or those with some account.
type blockRows struct {
	scan       columns.Scan
	reader     columns.Reader
	names      [columns.Count]columns.Dictionary
	descending bool
	read       int // blocks
	// Rows are wanted if they have the code account in a column of accountIn, unless that is empty.
	accountIn columns.Set
	account   uint32

	batch           *columns.Batch
	all, left       []uint32 // the wanted rows of batch, and those that are still to come
	reference, memo string   // of the row before, which most rows share
}

// only narrows the rows to those with an account in one of some columns.
func (b *blockRows) only(account string, in columns.Set) {
	if account == "" {
		return
	}
	code, ok := b.names[columns.Account].Code(account)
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

// load reads the next block: first the accounts, and the rest if any row is wanted.
func (b *blockRows) load() (err error) {
	block := b.read
	if b.read++; b.descending {
		block = b.scan.Blocks() - b.read
	}
	if b.batch, err = b.reader.Read(block, b.accountIn); err != nil {
		return err
	}
	var first, second []uint32
	for c := range columns.Count {
		if b.accountIn.Has(c) {
			if second = b.batch.Codes[c]; first == nil {
				first = second
			}
		}
	}
	b.all = b.all[:0]
	for row := 0; first == nil && row < b.batch.Rows; row++ {
		b.all = append(b.all, uint32(row))
	}
	for row, code := range first {
		if code == b.account || second[row] == b.account {
			b.all = append(b.all, uint32(row))
		}
	}
	if len(b.all) > 0 {
		b.batch, err = b.reader.Read(block, 1<<columns.Count-1)
	}
	if err == nil {
		b.left = b.all
	}
	return err
}

func (b *blockRows) close() {
	b.reader.Close()
	b.scan.Close()
}

func (b *blockRows) name(c columns.Column, row int) string {
	return b.names[c].Text(b.batch.Codes[c][row])
}

// text returns a text of a row, which it keeps in last.
func (b *blockRows) text(last *string, c columns.Column, row int) string {
	if text := b.batch.Texts[c].At(row); string(text) != *last {
		*last = string(text)
	}
	return *last
}

func (b *blockRows) index(row int) juno.Index {
	return juno.Index(b.batch.Ints[columns.LogIndex][row])
}

func (b *blockRows) date(v *View, row int) string {
	return v.dateOf(journal.Date(b.batch.Ints[columns.Date][row]), 0)
}

// blockTransfers returns the transfers of blocks that a scan asks for.
func (v *View) blockTransfers(b *blockRows, scan *sql.TransferScan) sql.Cursor[sql.TransferRow] {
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
			ints := &b.batch.Ints
			r.Source, r.Target = b.name(columns.SourceName, i), b.name(columns.TargetName, i)
			r.Reference = b.text(&b.reference, columns.Reference, i)
			r.Entry = uint32(ints[columns.Entry][i])
			if !wantsTransfer(scan, r.Source, r.Target, r.Reference, int(r.Entry)) {
				continue
			}
			if currency := b.name(columns.Currency, i); currency != r.Currency {
				r.Currency = currency
				r.Scale, err = v.scale(currency)
			}
			r.LogIndex, r.Op = b.index(i), uint32(ints[columns.Op][i])
			r.Amount, r.ID = b.batch.Amounts.At(i), string(b.batch.Texts[columns.ID].At(i))
			r.Kind = state.OpKind(b.batch.Codes[columns.Kind][i]).String()
			r.Memo, r.Actor = b.text(&b.memo, columns.Memo, i), b.name(columns.Actor, i)
			r.CommittedAt, r.Date = juno.Millis(ints[columns.CommittedAt][i]), b.date(v, i)
			return &r, err
		}
	}
	return &cursor[sql.TransferRow]{ctx: v.ctx, next: next, end: b.close}
}

// blockPostings returns the postings of blocks that a scan asks for.
func (v *View) blockPostings(
	b *blockRows, scan *sql.PostingScan, q *lookup, balances *carried,
) sql.Cursor[sql.PostingRow] {
	b.only(scan.Account, 1<<columns.Account)
	var r sql.PostingRow
	next := func() (*sql.PostingRow, error) {
		for {
			i, err := b.next()
			if i < 0 {
				return nil, err
			}
			ints := &b.batch.Ints
			if index := b.index(i); index != r.LogIndex && !scan.NoBalance {
				balances.begin()
			}
			r.LogIndex, r.Entry = b.index(i), uint32(ints[columns.Entry][i])
			r.Account, r.Currency = b.name(columns.Account, i), b.name(columns.Currency, i)
			r.Side, r.Amount = b.name(columns.Side, i)[0], b.batch.Amounts.At(i)
			if !scan.NoBalance {
				if err := carryOver(balances, &r, b.descending); err != nil {
					return nil, err
				}
			}
			r.Reference, r.Date = b.text(&b.reference, columns.Reference, i), b.date(v, i)
			if q.Reference != "" && q.Reference != r.Reference || !q.admits(int(r.Entry), r.Date) {
				continue
			}
			op, transfer := ints[columns.Op][i], ints[columns.TransferOp][i]
			r.Op, r.TransferShift, r.NoTransfer = uint32(op), int32(transfer-op), transfer < 0
			r.Memo, r.Actor = b.text(&b.memo, columns.Memo, i), b.name(columns.Actor, i)
			r.CommittedAt = juno.Millis(ints[columns.CommittedAt][i])
			return &r, nil
		}
	}
	return &cursor[sql.PostingRow]{ctx: v.ctx, next: next, end: func() {
		b.close()
		balances.held.Release()
	}}
}

// carryOver sets the balance after a posting, and carries it over that posting in the direction of
// a scan that meets every posting of the account.
func carryOver(balances *carried, r *sql.PostingRow, descending bool) error {
	change, index := r.Amount, r.LogIndex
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
