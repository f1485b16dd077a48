package db

import (
	"context"

	"juno"
	"juno/db/internal/columns"
	"juno/db/sql"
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
