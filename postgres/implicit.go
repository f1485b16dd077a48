package postgres

import (
	"context"
	"fmt"

	"juno"
	"juno/internal/command/transaction"
)

// implicit is the state of an implicit transaction: the statements of one simple query, or before
// one Sync, outside a block. PostgreSQL runs them as one transaction, and so does Juno as far as
// the mode allows. If some writes had to commit early, a later error names them.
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
	// committed describes the writes that have committed early, for the message of a later error.
	committed []string
	// resent is set if an earlier transaction of the same message ended with COMMIT and was a
	// retry: its request number was in the log already, at this index. The later writes of the
	// message may then be retries too. Otherwise it is 0.
	resent juno.Index
}

// committedShown is how many early commits an error names.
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

// joinImplicit puts a write outside a block into the implicit transaction. In the mode atomic, some
// writes cannot join the buffered ones (see transaction.Session.Joins). The buffered writes are
// then committed first, and the write either begins a new transaction or commits by itself.
func (s *session) joinImplicit(ctx context.Context, st *transaction.Statement) error {
	if s.inBlock() {
		return nil
	}
	joins := func() bool { return st.Mode == transaction.Strict || s.tx.Joins(st) }
	if !joins() && s.implicit.open && s.tx.Writes() > 0 {
		if err := s.commitEarly(ctx); err != nil {
			return err
		}
	}
	if joins() {
		s.openImplicit()
	}
	return nil
}

// commitEarly commits the writes of an implicit transaction before its last statement.
func (s *session) commitEarly(ctx context.Context) error {
	s.implicit.open = false
	o, err := s.tx.Commit(ctx)
	if err != nil {
		return unknownOutcome(err, "transaction")
	}
	s.confirmAnswers()
	if o.Index != 0 && !o.Replayed {
		s.implicit.noteCommitted(fmt.Sprintf("the writes up to entry %d", o.Index))
	}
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
