package transaction

import "juno"

// access is the access mode of the current transaction. Unlike a block, it also exists for
// statements that are sent together without BEGIN, and a block that follows them inherits it.
type access struct {
	readOnly bool
	queried  bool // a statement has read or written
}

// Start begins a transaction, with the default access mode of the session. The session must be
// Idle. Begin then turns the transaction into a block.
func (s *Session) Start(readOnly bool) {
	s.access, s.clock = access{readOnly: readOnly}, clock{began: wallClock()}
	s.repeated = repetition{}
}

// ReadOnly reports whether the current transaction refuses writes.
func (s *Session) ReadOnly() bool { return s.readOnly }

// SetReadOnly changes the access mode until the transaction or its newest savepoint ends. As in
// PostgreSQL, a read-only transaction can become writable only before its first query, and not
// inside a savepoint.
func (s *Session) SetReadOnly(on bool) error {
	switch {
	case on || !s.readOnly:
	case len(s.savepoints) > 0:
		return fail("25001",
			"cannot set transaction read-write mode inside a read-only transaction")
	case s.queried:
		return fail("25001", "transaction read-write mode must be set before any query")
	}
	s.readOnly = on
	return nil
}

// ImportSnapshot makes the open block read at an entry, as SET TRANSACTION SNAPSHOT does. The block
// becomes read-only, because a write is validated against the present.
func (s *Session) ImportSnapshot(at juno.Index) error {
	switch {
	case s.state != Open || !s.level.fixed():
		return fail("0A000", "a snapshot-importing transaction must have isolation level "+
			"SERIALIZABLE or REPEATABLE READ")
	case s.queried || len(s.savepoints) > 0:
		return fail("25001", "SET TRANSACTION SNAPSHOT must be called before any query")
	}
	s.snapshot, s.begun, s.access = at, true, access{readOnly: true, queried: true}
	return nil
}

// NoteQuery records a query that does not pass through Read, such as one of a catalog.
func (s *Session) NoteQuery() { s.queried = true }

// CheckWrite refuses a statement of a read-only transaction. Write calls it; a caller that first
// has to receive the rows calls it earlier.
func (s *Session) CheckWrite(statement string) error {
	if s.readOnly {
		return fail("25006", "cannot execute %s in a read-only transaction", statement)
	}
	return nil
}
