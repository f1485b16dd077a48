package postgres

import (
	"juno"
	"juno/internal/write/transaction"
)

// implicit is the state of an implicit transaction: the statements of one simple query, or before
// one Sync, outside a block. PostgreSQL runs them as one transaction, and so does Juno, except in
// the mode immediate. There each write commits by itself, and a later error names it.
type implicit struct {
	// started is true once s.tx has been started as read-only or read-write.
	started bool
	// before holds the settings as they were at the start.
	before settings
	// several is true if more than one statement may come.
	several bool
	// script is true for a simple query with several statements.
	script bool
	// pipelined is true for statements of the extended protocol.
	pipelined bool
	// last is true if it is known that no statement follows the running one.
	last bool
	// open is true if s.tx is a transaction block that the server, and not the client, has begun.
	open bool
	// committed describes the writes that have committed by themselves, for the message of a later
	// error.
	committed []string
	// resent is set if an earlier transaction of the same message ended with COMMIT and was a
	// retry: its request number was in the log already, at this index. The later writes of the
	// message may then be retries too. Otherwise it is 0.
	resent juno.Index
}

// committedShown is how many of those writes an error names.
const committedShown = 10

// startImplicit begins a transaction for a statement that is in none.
func (s *session) startImplicit() {
	if !s.implicit.started && s.tx.State() == transaction.Idle {
		s.tx.Start(s.settings.readOnly())
		s.implicit.started, s.implicit.before = true, s.settings
	}
}

// mode returns the setting juno.transactions.
func (s *session) mode() transaction.Mode {
	return transaction.Mode(s.settings.get(transaction.ModeSetting))
}

// openImplicit begins a transaction block on the server's own initiative, so that the running
// statement and the following ones commit together. It does nothing if a block is open or no
// statement follows, or in the mode immediate.
func (s *session) openImplicit() {
	if s.tx.State() == transaction.Idle && s.implicit.several && !s.implicit.last &&
		s.mode() != transaction.Immediate {
		s.tx.Begin(s.isolation())
		s.implicit.open = true
	}
}

// joinImplicit puts a write outside a block into the implicit transaction, unless it is known to be
// the only write and the last statement.
func (s *session) joinImplicit(st *transaction.Statement) error {
	if s.tx.State() != transaction.Idle || st.Mode == transaction.Immediate {
		return nil
	}
	// In a pipeline, only the next message shows whether more follows. It is worth waiting for if
	// the write is different outside a transaction: there it needs no trial for its RETURNING, and
	// each of its rows has a request number of its own.
	numbersRows := st.Request != 0 && (len(st.Texts) != 1 || st.Rows != nil)
	if s.implicit.pipelined && (numbersRows || transaction.ReturnsOutcome(st.Write)) {
		if last, err := s.in.onlySyncFollows(); last || err != nil {
			return err
		}
	}
	s.openImplicit()
	return nil
}

// endImplicit ends an implicit transaction. It commits the block that openImplicit has begun, if
// there is one.
func (s *session) endImplicit() {
	if s.implicit.open {
		s.implicit.open, s.numbering.writing = false, false
		if err := s.commit(); err != nil {
			s.fail(err)
		}
	}
	if s.implicit = (implicit{}); len(s.settings.hidden) > 0 && !s.inBlock() {
		s.putBack(s.settings.committed()) // SET LOCAL ends here
	}
}

// noteCommitted records a description of the log entries that a statement outside a block has
// committed. An empty description is ignored, and the list is cut after committedShown items.
func (i *implicit) noteCommitted(entries string) {
	switch n := len(i.committed); {
	case entries == "" || n > committedShown:
	case n == committedShown:
		i.committed = append(i.committed, "and more")
	default:
		i.committed = append(i.committed, entries)
	}
}
