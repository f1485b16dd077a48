package backend

import (
	"cmp"
	"context"

	"juno"
	"juno/cluster/unfit"
	"juno/internal/query/nearby"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
)

// startForWrite runs before a query reads the session's directory. It does nothing unless the query
// belongs to a statement that signs its rows, as INSERT … SELECT does (see nearby.Writing). A copy
// refuses such a statement. The only voter with an archive starts its node first, because that
// start may append entries from the archive. A trial in a transaction may be rolled back, so it
// needs neither, and a copy refuses only the commit.
func (s *Session) startForWrite(ctx context.Context, q *juno.Query) error {
	d := s.dir
	_, selects := nearby.Writes(ctx)
	if !selects || d == nil || d.writer != nil || s.unsigned != nil || !d.ledger.ReadOnly() {
		return nil
	}
	if d.passive() {
		return s.refuseCopy()
	}
	guard := d.ledger.Internal().Guard()
	if guard.Archive == "" || !guard.Alone() {
		return nil
	}
	behind := guard.Admit(ctx) != nil || takeover.IsBound(vfs.OS{}, d.path)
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
	return cmp.Or(guard.CheckVoter(), guard.CheckCopy(), unfit.ErrCopy)
}
