package views

import (
	"context"

	"juno"
	"juno/db/internal/columns"
	"juno/db/sql"
)

// ReadEntries is how many entries are read at a time for a block: so few that none are read ahead.
const ReadEntries = stretchEntries / 2

// AddRows adds the entries before to, as far as they fit, from the log to a column block.
func (l *Ledger) AddRows(ctx context.Context, b *columns.Builder, to juno.Index) error {
	if to = min(to, b.Limit()); b.Next() >= to {
		return nil
	}
	v := &View{l: l, ctx: ctx, at: to - 1} // its memory is that of no statement
	entries := v.newRangeScan(sql.Range{From: b.Next(), To: to, RowsHint: ReadEntries}, depthOps)
	defer entries.close()
	for b.Next() < min(to, b.Limit()) {
		e, err := entries.next()
		if err != nil {
			return err
		}
		for i := range e.moves {
			b.Add(e.Time, e.actor, &e.moves[i])
		}
		b.Advance(e.Index + 1)
	}
	return nil
}
