package sql

import (
	"context"
	"fmt"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/substitute"
)

// A running node appends an entry when the deadline of a pending entry passes, to expire or capture
// it. A stopped ledger lacks those entries. With query.Clock.Deadlines, a statement computes them
// and reads them after its head. They are uncommitted, like the writes of a transaction, which
// follow them. But their log indexes are not provisional, because a node would append them before
// any command.

// deadlinesShare divides a statement's memory: the writes of these entries may take an eighth.
const deadlinesShare = 8

// refuseOverdue is the error for reading the present if those entries could not process all passed
// deadlines. The other pending entries would still be shown as pending, and their money as held.
func refuseOverdue(head juno.Index) error {
	hint := fmt.Sprintf("juno snapshot create DIR records them; AS OF %d reads a table as it was "+
		"before they passed", head)
	return refuseAs(stateLimit, hint, "more deadlines have passed than one query can process")
}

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
	// The substitute of the tests, like a request with FromLog, must not depend on derived data.
	if !b.fromLog && substitute.From(ctx) == nil {
		able.UseBlocks() // which also allows the caches
	}
	return f(able)
}
