package backend

import (
	"context"

	"juno"
	"juno/embedded"
	"juno/internal/query/nearby"
	"juno/internal/storage/takeover"
	"juno/internal/sys/inside"
)

// startsFirst reports whether the node of a reader's directory must start before a query, because a
// write depends on the query. The result behind says that the directory may not write as it is,
// typically because the start must first append entries from the archive. A trial in a transaction
// may be rolled back, so it leaves an up-to-date copy passive.
func startsFirst(ctx context.Context, reader *embedded.Ledger) (starts, behind bool) {
	writes, selects := nearby.Writes(ctx)
	if !writes || !reader.ReadOnly() {
		return false, false
	}
	guard := reader.Internal(inside.Key{}).Guard()
	// A node of a cluster never takes over. A directory that is no copy needs the comparison only
	// if the statement signs the rows of its query, and there is an archive that may be ahead.
	if !IsCopy(guard.Dir) && (!selects || guard.Archive == "") || !guard.Alone() {
		return false, false
	}
	behind = guard.Admit(ctx) != nil
	return selects || behind, behind
}

// checkCaughtUp fails a transaction whose snapshot is from before its directory caught up.
func checkCaughtUp(node *embedded.Ledger, q *juno.Query, behind bool) error {
	if !behind {
		return nil
	}
	return checkSnapshot(node, q, takeover.ErrBehind.Error())
}

// startForWrite lets the session's directory take over before a writing statement reads it.
func (s *Session) startForWrite(ctx context.Context, q *juno.Query) error {
	d := s.dir
	if d == nil || d.writer != nil || s.unsigned != nil {
		return nil
	}
	starts, behind := startsFirst(ctx, d.ledger)
	if !starts {
		return nil
	}
	if _, err := s.signer(); err != nil {
		return err
	}
	if _, err := s.reading(); err != nil {
		return err
	}
	return checkCaughtUp(d.ledger, q, behind && d.started)
}

// startForWrite lets the standby take over before a writing statement reads it.
func (s *Standby) startForWrite(ctx context.Context, q *juno.Query) error {
	o, done := s.use()
	starts, behind := startsFirst(ctx, o.Ledger)
	done()
	if !starts {
		return nil
	}
	node, err := s.takeOver()
	if err != nil {
		return err
	}
	return checkCaughtUp(node.Ledger, q, behind)
}
