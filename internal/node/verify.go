package node

import (
	"context"
	"fmt"
	"math"

	"juno"
	"juno/db/sql"
)

// Verify runs all checks over the entries [from, to) of an open ledger. A from of 0 stands for the
// first entry of the log, and a to of 0 for the end of the executed entries. A directory that
// another copy has replaced gives an error.
func (l *Ledger) Verify(
	ctx context.Context, from, to juno.Index, progress juno.Progress,
) ([]juno.Finding, error) {
	if err := l.guard.FindFence(ctx); err != nil {
		return nil, err
	}
	if err := l.backfill.awaitRestored(ctx); err != nil {
		return nil, err
	}
	first, last := l.log.Start().Index+1, l.Head().Index
	if from != 0 && from < first || to > last+1 {
		return nil, fmt.Errorf("no such entries: asked for [%d,%d), held are [%d,%d)", from, to,
			first, last+1)
	}
	if to == 0 {
		to = math.MaxInt64
	}
	if l.node != nil {
		if err := l.node.Flush(ctx); err != nil {
			return nil, err
		}
	}
	var report func(done, total juno.Index)
	if progress != nil {
		report = func(done, total juno.Index) { progress(int(done), int(total)) }
	}
	store, release := l.borrow()
	defer release()
	return store.Audit(ctx, sql.VerifyRequest{Kind: sql.VerifyAll, From: from, To: to}, report)
}
