package postgres

import (
	"context"
	"strconv"

	"juno"
)

// The workers of pg_dump --jobs read one snapshot, which the first connection exports. A snapshot
// of the ledger is a log index, so its id is that number, and needs no state in the server.

// exportSnapshot implements the SQL function pg_export_snapshot.
func (s *session) exportSnapshot(ctx context.Context) (_ string, err error) {
	at := s.settings.asOf
	if at == 0 {
		at, err = s.tx.Snapshot(ctx)
	}
	// Outside a block, the statement has no snapshot of its own.
	if at == 0 {
		at = s.server.ledger.Head().Index
	}
	return strconv.FormatUint(uint64(at), 10), err
}

// importSnapshot runs SET TRANSACTION SNAPSHOT.
func (s *session) importSnapshot(id string) error {
	at, err := strconv.ParseUint(id, 10, 63)
	if err != nil || at == 0 {
		return fail("22023", "invalid snapshot identifier: %.80q", id).
			advise("Use the result of pg_export_snapshot().")
	}
	return s.tx.ImportSnapshot(juno.Index(at))
}
