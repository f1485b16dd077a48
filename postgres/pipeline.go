package postgres

import (
	"errors"
	"slices"

	"juno/internal/command/transaction"
)

// A driver's batch is many INSERTs before one Sync. The client reads no answer before then, so they
// are tried together, or at once committed. Their answers wait in the output meanwhile. If one is
// refused, its answer and all later ones are taken back, so that the client sees the error where
// PostgreSQL would have sent it.

// deferredWrite is an INSERT that is answered and not tried yet.
type deferredWrite struct {
	number int // among the writes of the transaction
	offset int // of its answer in the output
}

// settle tries the deferred writes.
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

// settleBefore settles before a message whose effects could not be taken back. Execute does that
// for what is no INSERT.
func (s *session) settleBefore(kind byte, body []byte) {
	unnamed := len(body) > 0 && body[0] == 0
	switch {
	case kind == 'B', kind == 'D', kind == 'E', kind == 'P' && unnamed, kind == 'X':
	case kind == 'S' && s.implicit.open: // its commit judges them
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

// spill sends the output if that is much.
func (s *session) spill() error {
	if n := len(s.out.out); n < flushBytes || len(s.held) > 0 && n < heldBytesMax {
		return s.out.err
	}
	s.skipAfter(s.settle())
	s.skipAfter(s.releaseRows())
	return s.out.spill()
}

// takeBack removes the answers that an error replaces: from the deferred write that it names, or
// all of them if a commit has failed for another reason.
func (s *session) takeBack(err error) {
	i := -1
	if e, ok := errors.AsType[*transaction.Error](err); ok {
		i = slices.IndexFunc(s.deferred, func(d deferredWrite) bool { return d.number == e.Write })
	}
	if i < 0 && len(s.deferred) > 0 && s.tx.State() == transaction.Idle {
		i = 0
	}
	if i >= 0 {
		s.out.out = s.out.out[:s.deferred[i].offset]
	}
	s.deferred, s.held = nil, nil
}
