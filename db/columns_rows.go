package db

import (
	"context"

	"juno"
	"juno/db/internal/columns"
	"juno/db/sql"
	"juno/db/state"
)

// readEntries is how many entries are read at a time for a block: so few that none are read ahead.
const readEntries = stretchEntries / 2

// Read implements columns.Log.
func (c *columnBlocks) Read(ctx context.Context, b *columns.Builder, to juno.Index) error {
	if to = min(to, b.Limit()); b.Next() >= to {
		return nil
	}
	v := &view{l: c.l, ctx: ctx, at: to - 1} // its memory is that of no statement
	entries := v.newRangeScan(sql.Range{From: b.Next(), To: to, RowsHint: readEntries}, depthOps)
	defer entries.close()
	var s columns.Statement
	for b.Next() < min(to, b.Limit()) {
		e, err := entries.next()
		if err != nil {
			return err
		}
		addEntry(b, &s, e)
		b.Advance(e.Index + 1)
	}
	return nil
}

// addEntry adds the rows that transferRows and postings.ofEntry make of an entry. It overwrites s.
func addEntry(b *columns.Builder, s *columns.Statement, e *decoded) {
	if len(e.ops) > 0 {
		*s = columns.Statement{
			Time: e.Time, Actor: e.actor, Memo: e.ops[0].Memo,
			Transfers: s.Transfers[:0], Postings: s.Postings[:0],
		}
		for i := range e.ops {
			s.Transfers = append(s.Transfers, transferOf(&e.ops[i]))
		}
		b.Add(s)
	}
	if e.moves == nil {
		return
	}
	payments, lines := e.moves.Payments, e.moves.Lines
	for len(lines) > 0 {
		place := lines[0].Statement
		entry := &e.statements[place].Entry
		*s = columns.Statement{
			Entry: place, Time: e.Time, Date: entry.Date, Actor: e.actor,
			Reference: entry.Reference, Memo: entry.Memo,
			Transfers: s.Transfers[:0], Postings: s.Postings[:0],
		}
		for ; len(payments) > 0 && payments[0].Statement == place; payments = payments[1:] {
			p := &payments[0]
			s.Transfers = append(s.Transfers, columns.Transfer{
				Op: p.Op, Kind: p.Kind(), Source: p.Source, Target: p.Target, Currency: p.Currency,
				Amount: p.Amount, Label: p.Label,
			})
		}
		for ; len(lines) > 0 && lines[0].Statement == place; lines = lines[1:] {
			l := &lines[0]
			s.Postings = append(s.Postings, columns.Posting{
				Op: l.Op, TransferOp: l.Payment, Debit: l.Debit, Account: l.Account,
				Currency: l.Currency, Amount: l.Amount,
			})
		}
		b.Add(s)
	}
}

func transferOf(op *state.Op) columns.Transfer {
	return columns.Transfer{
		Op: op.Number, Kind: uint8(op.Kind), Source: op.Source, Target: op.Target,
		Currency: op.Currency, Amount: op.Amount, Label: op.Label,
	}
}
