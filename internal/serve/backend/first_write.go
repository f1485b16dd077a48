package backend

import (
	"context"

	"juno"
	"juno/embedded"
	"juno/internal/query/nearby"
	"juno/internal/storage/takeover"
)

// startsFirst reports whether the node of a reader's directory must start before a query of a
// writing statement (see nearby.Writing). The result behind says that the directory may not
// write as it is, typically because the start must first append entries from the archive.
//
// If the directory is not behind, the node starts only for a statement that signs the rows of
// its query, such as INSERT … SELECT. A trial in a transaction may be rolled back, so it leaves
// an up-to-date copy passive.
func startsFirst(ctx context.Context, reader *embedded.Ledger) (starts, behind bool) {
	writes, selects := nearby.Writes(ctx)
	if !writes || !reader.ReadOnly() {
		return false, false
	}
	guard := reader.Internal().Guard()
	// Only the single voter of a ledger takes over, and never a node of a cluster. A directory
	// that is not a copy is compared with the archive only if the statement signs the rows of
	// its query, and there is an archive that may be ahead.
	if !IsCopy(guard.Dir) && (!selects || guard.Archive == "") || !guard.Alone() {
		return false, false
	}
	behind = guard.Admit(ctx) != nil
	return selects || behind, behind
}

// checkCaughtUp returns a serialization failure if the directory was behind, and the query
// reads at an entry before the head that the directory has now.
func checkCaughtUp(node *embedded.Ledger, q *juno.Query, behind bool) error {
	if !behind {
		return nil
	}
	return checkSnapshot(node, q, takeover.ErrBehind.Error())
}

// startForWrite lets the session's directory take over before a writing statement reads it, if
// startsFirst says so.
func (s *Session) startForWrite(ctx context.Context, q *juno.Query) error {
	d := s.dir
	if d == nil || d.writer != nil || s.unsigned != nil {
		return nil
	}
	starts, behind := startsFirst(ctx, d.ledger)
	if !starts {
		return nil
	}
	// The signer is not needed yet. Obtaining it starts the node, or connects to the holder.
	if _, err := s.signer(); err != nil {
		return err
	}
	if _, err := s.reading(); err != nil {
		return err
	}
	return checkCaughtUp(d.ledger, q, behind && d.started)
}

// startForWrite lets the standby take over before a writing statement reads it, if startsFirst
// says so.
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
