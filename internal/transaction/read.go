package transaction

import (
	"context"
	"crypto/sha256"
	"errors"
	"slices"

	"juno"
	"juno/internal/query"
)

// Limits of the recorded reads of a block. One that exceeds them commits only if nothing at all
// has changed since its first read.
const (
	readsMax     = 1000
	readBytesMax = 16 << 20
)

// Snapshot returns the entry that the block reads at, 0 outside a block.
func (s *Session) Snapshot(ctx context.Context) (juno.Index, error) {
	if s.state != Idle && s.snapshot == 0 {
		head, err := s.ledger.Head(ctx)
		if err != nil {
			return 0, err
		}
		s.snapshot, s.seen = head.Index, head.Time
	}
	return s.snapshot, nil
}

// Read returns a query as the session runs it: in a block, at the snapshot and with the buffered
// writes. ctx is that of Timed.
func (s *Session) Read(ctx context.Context, q juno.Query) (_ juno.Query, err error) {
	s.NoteQuery()
	switch s.state {
	case Idle:
		return q, nil
	case Failed:
		return q, ErrAborted
	}
	if q.At, err = s.Snapshot(ctx); err != nil {
		return q, err
	}
	if items := s.buffer.complete(); len(items) > 0 {
		c, err := together(items)
		if err != nil {
			return q, err
		}
		q = query.Writes{Client: s.ledger.Client(), Command: c.Text, Time: s.time}.Attach(q)
	}
	if s.locked || s.level == Serializable {
		s.reads.add(q, query.ClockFrom(ctx))
	}
	return q, nil
}

// Lock is LOCK TABLE, or a locking read: COMMIT checks the reads that follow. Outside a block it
// does nothing.
func (s *Session) Lock(ctx context.Context) error {
	if s.state == Idle {
		return nil
	}
	s.locked = true
	return s.advance(ctx)
}

// advance moves the snapshot to the newest entry, if the isolation level allows.
func (s *Session) advance(ctx context.Context) error {
	if !s.moves(s.buffer) || s.snapshot == 0 {
		return nil
	}
	t, err := s.try(ctx, s.buffer.complete(), 0)
	if err == nil && isRefused(t.Outcome) {
		return rowError(nil, &refusedItem{outcome: t.Outcome, earlier: true})
	}
	s.snapshot = max(s.snapshot, t.at.Index)
	return err
}

// readSet is the queries whose results a commit depends on.
type readSet struct {
	queries []*recorded
	bytes   int
	oldest  juno.Index // entry that one was read at; 0: there are none
	dropped bool       // some are not in queries
}

// recorded is a query. Its result is not kept: the same entry gives it again, however much of it
// the application has fetched.
type recorded struct {
	query  juno.Query
	clock  query.Clock
	digest *[sha256.Size]byte // of its result at query.At; nil until a commit needs it
}

func (r *readSet) any() bool { return r.oldest != 0 }

func (r *readSet) add(q juno.Query, c query.Clock) {
	if r.oldest == 0 {
		r.oldest = q.At
	}
	r.bytes += len(q.Text)
	for _, a := range q.Args {
		r.bytes += len(a.Value.Text) + len(a.Value.Blob) + argBytes
	}
	if r.dropped = r.dropped || len(r.queries) == readsMax || r.bytes > readBytesMax; r.dropped {
		r.queries = nil
		return
	}
	q.Args = slices.Clone(q.Args)
	for i := range q.Args { // a server may reuse the memory of a message
		q.Args[i].Value.Blob = slices.Clone(q.Args[i].Value.Blob)
	}
	r.queries = append(r.queries, &recorded{query: q, clock: c})
}

// argBytes is about the size of a juno.Arg.
const argBytes = 96

// rebase makes the results at an entry the ones to compare with. The entry is a write of the block
// itself, which applied under the precondition of these reads.
func (r *readSet) rebase(at juno.Index) {
	if !r.any() {
		return
	}
	r.oldest = at
	for _, read := range r.queries {
		read.query.At, read.digest = at, nil
	}
}

// validate returns the newest entry, and a serialization failure if a read would have another
// result there.
func (s *Session) validate(ctx context.Context) (juno.Index, error) {
	if s.reads.dropped {
		return s.reads.oldest, nil
	}
	_, head, err := s.ask(ctx, juno.Query{Text: "SELECT 1"})
	if err != nil {
		return 0, err
	}
	for _, read := range s.reads.queries {
		ctx, q := query.WithClock(ctx, read.clock), read.query
		if q.At >= head.Index {
			continue
		}
		if read.digest == nil {
			if read.digest, err = s.digest(ctx, q); err != nil {
				return 0, err
			}
		}
		q.At = head.Index
		now, err := s.digest(ctx, q)
		if err != nil {
			return 0, err
		}
		if now == nil || read.digest == nil || *now != *read.digest {
			return 0, serializationFailure("a concurrent write changed what the transaction read")
		}
	}
	return head.Index, nil
}

// digest returns the hash of the result of a query. It is nil if the query fails at its entry, so
// that nothing is known about what it depends on.
func (s *Session) digest(ctx context.Context, q juno.Query) (*[sha256.Size]byte, error) {
	h := sha256.New()
	rows, err := s.ledger.Query(ctx, q)
	if err == nil {
		defer rows.Close()
		var b []byte
		for row, ok := rows.Next(); ok; row, ok = rows.Next() {
			b = appendRow(b[:0], rows.Columns(), row, q.At+1)
			h.Write(b)
		}
		err = rows.Err()
	}
	_, refused := errors.AsType[*juno.QueryError](err)
	if refused || errors.Is(err, juno.ErrLocal) {
		return nil, nil
	}
	return (*[sha256.Size]byte)(h.Sum(nil)), err
}

// appendRow encodes a row for a digest. A row that the buffered writes made or changed shows the
// entry after the snapshot. That index, its time and its transfer ids are provisional, and left
// out.
func appendRow(b []byte, columns []juno.Column, row []juno.Value, provisional juno.Index) []byte {
	isProvisional := func(i int) bool {
		return columns[i].Kind == juno.LogIndex && row[i].Integer == int64(provisional)
	}
	own := false
	for i := range row {
		own = own || isProvisional(i)
	}
	for i := range row {
		v, c := &row[i], columns[i]
		if own && (isProvisional(i) || c.Kind == juno.Instant || c.Name == "transfer_id") {
			b = append(b, 0)
			continue
		}
		b = juno.AppendText(append(b, 1, byte(v.Kind)), v.Plain())
	}
	return b
}
