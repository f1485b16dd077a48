package sql

import (
	"juno"
	"juno/db/internal/books"
	"juno/db/internal/columns"
)

// reportSource is a view as package books reads it. That package cannot import this one, so it has
// its own types for cursors, ranges and rows.
type reportSource struct {
	bookView
	*scan
	view *openView
}

func logRange(r books.Range) Range { return Range{From: r.From, To: r.To} }

// Accounts implements books.Source.
func (r *reportSource) Accounts(s books.AccountScan) (books.Cursor[books.Account], error) {
	rows, err := r.view.Accounts(AccountScan{
		Name: s.Name, NameFrom: s.NameFrom, NameTo: s.NameTo,
		NoOwner: true, NoFloor: true, NoUpdated: s.NoUpdated, NoEmpty: s.NoEmpty,
	})
	return copied(rows, func(to *books.Account, a *AccountRow) {
		to.Name, to.Currency, to.Kind, to.Balance = a.Name, a.Currency, a.Kind, a.Balance
	}), err
}

// Postings implements books.Source.
func (r *reportSource) Postings(s books.PostingScan) (books.Cursor[books.Posting], error) {
	rows, err := r.view.Postings(PostingScan{
		Range: logRange(s.Range), Account: s.Account, DateFrom: s.DateFrom, DateTo: s.DateTo,
		Entry: s.Entry, NoBalance: true,
	})
	// Reports need only some columns of the blocks, so the others are not read. The lines of an
	// account statement need reference and memo only if the query shows or tests them.
	if blocks, ok := rows.(columns.Cursor); ok {
		read := columns.All &^ (1<<columns.TransferOp | 1<<columns.CommittedAt)
		if s.ForLines {
			read &^= 1 << columns.Actor
		}
		if s.ForLines && r.omits(needDetails) {
			read &^= 1<<columns.Reference | 1<<columns.Memo
		}
		blocks.Narrow(read, nil)
	}
	return copied(rows, func(to *books.Posting, p *PostingRow) {
		to.LogIndex, to.Op, to.Entry, to.Date = p.LogIndex, p.Op, p.Entry, p.Date
		to.Account, to.Currency, to.Side, to.Amount = p.Account, p.Currency, p.Side, p.Amount
		to.Actor, to.Reference, to.Memo = p.Actor, p.Reference, p.Memo
	}), err
}

// Balances implements books.Source.
func (r *reportSource) Balances(s books.BalanceScan) (books.Cursor[books.Balance], error) {
	return r.bookView.Balances(s)
}

// Prices implements books.Source.
func (r *reportSource) Prices() (books.Cursor[books.Price], error) {
	return r.bookView.Prices()
}

// Journal implements books.Source.
func (r *reportSource) Journal(
	entries books.Range, s books.EntryScan,
) (books.Cursor[books.Entry], error) {
	return r.bookView.Journal(logRange(entries), s)
}

// LostAfter implements books.Source.
func (r *reportSource) LostAfter(s books.BalanceScan) (books.Cursor[books.Sums], error) {
	return r.bookView.LostAfter(s)
}

// Restatements implements books.Source.
func (r *reportSource) Restatements(
	entries books.Range, in books.Inputs,
) (books.Cursor[books.Restatement], error) {
	return r.bookView.Restatements(logRange(entries), in)
}

// ImportRecords implements books.Source.
func (r *reportSource) ImportRecords() (books.Cursor[books.ImportRecord], error) {
	return r.bookView.ImportRecords()
}

// copied returns the rows of a cursor in another type.
func copied[From, To any](rows Cursor[From], fill func(*To, *From)) Cursor[To] {
	return &copiedRows[From, To]{Cursor: rows, fill: fill}
}

type copiedRows[From, To any] struct {
	Cursor[From]
	fill func(*To, *From)
	row  To
}

// Next implements Cursor.
func (c *copiedRows[From, To]) Next() (*To, error) {
	row, err := c.Cursor.Next()
	if row == nil || err != nil {
		return nil, err
	}
	c.fill(&c.row, row)
	return &c.row, nil
}

// reportHost is a statement as package books sees it.
type reportHost struct{ run *run }

// Take implements books.Host.
func (h reportHost) Take(bytes int64) error { return h.run.take(bytes) }

// Drop implements books.Host.
func (h reportHost) Drop(bytes int64) { h.run.drop(bytes) }

// Err implements books.Host.
func (h reportHost) Err() error { return h.run.ctx.Err() }

// Lack implements books.Host.
func (h reportHost) Lack() error { return h.run.lack() }

// Warn implements books.Host.
func (h reportHost) Warn(text string) { h.run.warnings.Warn(text) }

// Inform implements books.Host.
func (h reportHost) Inform(text string) { h.run.harmless.Warn(text) }

// IsPending implements books.Host.
func (h reportHost) IsPending(index juno.Index) bool { return h.run.isPending(int64(index)) }
