package postgres

import (
	"slices"

	"juno/internal/sql/dialect"
	"juno/internal/write/transaction"
)

// The rows of RETURNING may include log positions, which are known only after the commit. The
// statements of a query or a batch must still apply atomically. So the rows are held: they stay in
// the output buffer with NULL positions, and are rewritten there after the commit.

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

// releaseRows lets held rows be sent before their transaction ends, with NULL positions. If a
// statement has asked for a position by name, it returns an error instead. It then removes the
// held rows from the output, because the client would take their NULL for a position.
func (s *session) releaseRows() error {
	if len(s.held) == 0 {
		return nil
	}
	err := s.tx.StopAwaiting()
	if err != nil {
		s.out.out = s.out.out[:s.held[0].start]
	}
	s.held = nil
	return err
}

// releaseBefore releases held rows before a statement after which the client must get its responses
// without a commit: BEGIN takes the writes into its block, and COPY FROM waits for the client.
func (s *session) releaseBefore(c *dialect.Statement) error {
	if c.Verb == dialect.Begin && c.Name == "" || c.Verb == dialect.Copy && c.Copy.From {
		return s.releaseRows()
	}
	return nil
}
