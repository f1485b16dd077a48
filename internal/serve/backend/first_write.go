package backend

import (
	"cmp"
	"context"

	"juno"
	"juno/internal/health"
	"juno/internal/query/nearby"
	"juno/internal/storage/takeover"
)

// startForWrite runs before a query reads the session's directory. It does nothing unless the query
// belongs to a writing statement (see nearby.Writing), which a copy refuses. If the statement signs
// the rows of its query, as INSERT … SELECT does, the only voter with an archive starts its node
// first, because that start may append entries from the archive.
func (s *Session) startForWrite(ctx context.Context, q *juno.Query) error {
	d := s.dir
	writes, selects := nearby.Writes(ctx)
	if !writes || d == nil || d.writer != nil || s.unsigned != nil || !d.ledger.ReadOnly() {
		return nil
	}
	guard := d.ledger.Internal().Guard()
	if d.passive() {
		return s.refuseCopy()
	}
	if !selects || guard.Archive == "" || !guard.Alone() {
		return nil
	}
	behind := guard.Admit(ctx) != nil
	// The signer is not needed yet. Obtaining it starts the node, or connects to the holder.
	if _, err := s.signer(); err != nil {
		return err
	}
	if _, err := s.reading(); err != nil || !behind || !d.started {
		return err
	}
	// A query that reads at an entry before the new head gets a serialization failure.
	return checkSnapshot(d.ledger, q, takeover.ErrBehind.Error())
}

// refuseCopy returns the error for a write to the session's directory, which is passive.
func (s *Session) refuseCopy() error {
	if _, err := s.reading(); err != nil {
		return err
	}
	guard := s.dir.ledger.Internal().Guard()
	return cmp.Or(guard.CheckVoter(), guard.CheckCopy(), health.ErrCopy)
}
