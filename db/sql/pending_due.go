package sql

import (
	"context"

	"juno"
	"juno/internal/query"
	"juno/internal/query/substitute"
)

// With query.Clock.Deadlines, a statement reads the entries that would end the overdue pending
// entries of a stopped ledger. They are uncommitted, like the writes of a transaction, which follow
// them. Their positions are not provisional, because a node appends them before any command.

// deadlinesShare is the part of a statement's memory that the writes of these entries may take.
const deadlinesShare = 8

const warnDeadlines = "more deadlines have passed than one query can process, so the later " +
	"pending entries are shown as pending; any write to the ledger ends them"

// passDeadlines extends a basis by the entries that process the deadlines up to the time t.
func (e *Engine) passDeadlines(ctx context.Context, b *basis, t juno.Millis) error {
	return b.withView(ctx, func(v query.View[Source]) error {
		source, all, err := v.WithDeadlines(t, int(e.options.statementBytes()/deadlinesShare))
		if source != nil {
			b.source, b.uncommitted, b.overdue = source, true, !all
			b.written = source.Head().Time
		}
		return err
	})
}

// withView calls f with the view of the last entry of a basis.
func (b *basis) withView(ctx context.Context, f func(query.View[Source]) error) error {
	last := b.head.Index
	if b.uncommitted {
		last = b.source.Head().Index
	}
	v, err := b.source.View(ctx, last)
	if err != nil {
		return err
	}
	defer v.Close()
	able, ok := v.(query.View[Source])
	if !ok {
		return refuse("", "this source cannot read the writes of a transaction")
	}
	if !b.fromLog && substitute.From(ctx) == nil {
		able.UseBlocks() // which also allows the caches
	}
	return f(able)
}
