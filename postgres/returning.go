package postgres

import (
	"slices"

	"juno/internal/command/transaction"
	"juno/postgres/dialect"
)

// Drivers add RETURNING * to the statements of a batch by themselves. Those rows include log
// positions, which are known only after the commit, and the batch must still apply atomically. So
// the rows are held: they stay in the output buffer with NULL positions, and are rewritten there
// after the commit.

// heldBytesMax is how much output may wait for a commit. The largest transaction needs less.
const heldBytesMax = 128 << 20

// heldRows is the result of one RETURNING, whose messages are the bytes [start, end) of the output
// buffer.
type heldRows struct {
	result     *transaction.Result
	columns    []column
	start, end int
}

func (h *heldRows) appendTo(out []byte) (_ []byte, err error) {
	// The buffer grows once. Growing row by row would leave several times its size as garbage.
	const cellBytes = 16 // the length of a cell, and an ordinary number
	size := 0
	for i := range h.result.Rows {
		for _, v := range h.result.Rows[i].Values {
			size += cellBytes + len(v.Text)
		}
	}
	out = slices.Grow(out, size)
	for i := 0; i < len(h.result.Rows) && err == nil; i++ {
		out, err = appendRow(out, h.columns, h.result.Rows[i].Values)
	}
	return out, err
}

// awaitsCommit reports whether the rows of a write's RETURNING * are to be held until its implicit
// transaction commits. Nothing is held in a client's block, or in the mode immediate. Otherwise
// they are held if the transaction has earlier buffered writes, or if further statements follow. A
// write that is alone in its transaction commits at once instead. In the mode atomic, so does a
// write if it or its transaction has a request number, because the retry must be the same command.
func (s *session) awaitsCommit(st *transaction.Statement) (bool, error) {
	switch {
	case s.inBlock(), !transaction.ReturnsAll(st.Write), st.Mode == transaction.Immediate,
		st.Mode == transaction.Atomic && (st.Request != 0 || s.tx.Request() != 0):
		return false, nil
	case s.tx.Buffered() > 0:
		return true, nil
	case s.implicit.pipelined:
		last, err := s.in.onlySyncFollows()
		return !last, err
	}
	return !s.implicit.last, nil
}

// sendReturned adds the rows of RETURNING to the output.
func (s *session) sendReturned(r *transaction.Result, columns []column) (err error) {
	s.setStyles(columns)
	h := heldRows{result: r, columns: columns, start: len(s.out.out)}
	s.out.out, err = h.appendTo(s.out.out)
	h.end = len(s.out.out)
	if r.Awaited {
		s.held = append(s.held, h)
	}
	return err
}

// confirmAnswers is called after a commit. It rewrites the held rows in the output buffer, now with
// their log positions, and forgets the deferred writes.
func (s *session) confirmAnswers() {
	held := s.held
	s.held, s.deferred = nil, nil
	if len(held) == 0 {
		return
	}
	out, copied := make([]byte, 0, len(s.out.out)), 0
	for _, h := range held {
		var err error
		out, err = h.appendTo(append(out, s.out.out[copied:h.start]...))
		s.out.err, copied = firstOf(s.out.err, err), h.end
	}
	s.out.out = append(out, s.out.out[copied:]...)
}

// releaseRows lets held rows be sent before their transaction ends. The mode atomic promises their
// positions, so it commits. The mode strict promises atomicity, so the positions stay NULL.
func (s *session) releaseRows() error {
	if len(s.held) > 0 && s.mode() == transaction.Atomic {
		return s.cancelable(s.commitEarly)
	}
	s.held = nil
	return nil
}

// releaseBefore releases held rows before a statement that could read their positions, or send
// output.
func (s *session) releaseBefore(c *dialect.Statement) error {
	switch c.Verb {
	case dialect.Insert, dialect.Call, dialect.Execute, dialect.Empty, dialect.Commit,
		dialect.Rollback:
		return nil
	}
	return s.releaseRows()
}
