package postgres

import (
	"errors"
	"slices"

	"juno/internal/write/transaction"
)

// A driver sends a batch as many INSERTs before one Sync, and does not wait for responses. So the
// INSERTs are deferred: they are validated together later, or committed at once. Their success
// responses wait in the output buffer meanwhile. If one INSERT is refused, its response and all
// later ones are removed, so that the client sees the error where PostgreSQL would have sent it.

// deferredWrite is an INSERT whose response is buffered, but which has not been validated yet.
type deferredWrite struct {
	// number is its number among the writes of the transaction.
	number int
	// offset is where its response begins in the output buffer.
	offset int
}

// settle validates the deferred writes.
func (s *session) settle() error {
	if len(s.deferred) == 0 {
		return nil
	}
	err := s.cancelable(s.tx.Settle)
	if err == nil {
		s.deferred = nil
	}
	return err
}

// settleBefore validates the deferred writes before a message whose effects could not be undone.
// Bind, Describe, an unnamed Parse and Terminate need no validation. For Execute, session.run
// validates them unless the statement is an INSERT.
func (s *session) settleBefore(kind byte, body []byte) {
	unnamed := len(body) > 0 && body[0] == 0
	switch {
	case kind == 'B', kind == 'D', kind == 'E', kind == 'P' && unnamed, kind == 'X':
	case kind == 'S' && s.implicit.open:
		// The commit at this Sync validates them.
	default:
		s.skipAfter(s.settle())
	}
}

// skipAfter reports an error, if there is one, and skips the messages up to the next Sync.
func (s *session) skipAfter(err error) {
	if err != nil {
		s.fail(err)
		s.skip = true
	}
}

// spill sends the output once it reaches flushBytes, or heldBytesMax while rows of RETURNING wait
// for a commit.
func (s *session) spill() error {
	if n := len(s.out.out); n < flushBytes || len(s.held) > 0 && n < heldBytesMax {
		return s.out.err
	}
	s.skipAfter(s.settle())
	s.skipAfter(s.releaseRows())
	return s.out.spill()
}

// takeBack removes the buffered responses that an error replaces. It cuts the output at the
// deferred write that the error names, or at the first one if a commit has failed for another
// reason. Either way it forgets the deferred writes and the held rows.
func (s *session) takeBack(err error) {
	i := -1
	if e, ok := errors.AsType[*transaction.Error](err); ok {
		i = slices.IndexFunc(s.deferred, func(d deferredWrite) bool { return d.number == e.Write })
	}
	// No write is named, and the transaction has ended, so its commit has failed.
	if i < 0 && len(s.deferred) > 0 && s.tx.State() == transaction.Idle {
		i = 0
	}
	if i >= 0 {
		s.out.out = s.out.out[:s.deferred[i].offset]
	}
	s.deferred, s.held = nil, nil
}
