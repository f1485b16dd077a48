package transaction

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"slices"

	"juno"
	"juno/internal/command/statekey"
	"juno/internal/query"
	"juno/internal/sql/reach"
)

// These constants limit the recorded reads of a block. A block that exceeds them can commit writes
// only if nobody else has changed the ledger since its first recorded read.
const (
	readsMax     = 1000
	readBytesMax = 16 << 20
)

// Snapshot returns the entry that a statement of the block reads at, 0 outside a block.
func (s *Session) Snapshot(ctx context.Context) (juno.Index, error) {
	if s.state == Idle {
		return 0, nil
	}
	if s.snapshot == 0 || s.moves(&s.buffer) {
		head, err := s.head(ctx)
		if err != nil {
			return 0, err
		}
		s.snapshot, s.seen, s.triedAhead = max(s.snapshot, head.Index), head, false
	}
	return s.snapshot, nil
}

// Read returns a query as the session must run it: in a block, at the snapshot and with the
// buffered writes. A locking read first waits for its locks. ctx must come from Timed.
func (s *Session) Read(ctx context.Context, q juno.Query, of Traits) (_ juno.Query, err error) {
	if s.state == Failed {
		return q, ErrAborted
	}
	s.NoteQuery()
	s.begun, s.read, s.leftUnlocked = s.state == Open, s.state == Open, false
	if err := s.Settle(ctx); err != nil {
		return q, err
	}
	var parsed *reach.Query
	if s.level.fixed() || s.locked || s.buffer.count > 0 || of.mayLock {
		parsed = s.parse(ctx, q)
	}
	// checked is the text of the query that COMMIT checks, if that is not the one that runs.
	checked := ""
	if _, locking := parsed.Lock(); locking {
		s.Lock()
		q, checked, err = s.lockRows(ctx, parsed.Rows())
	} else {
		q, err = s.inBlock(ctx, q, parsed)
	}
	read := recorded{query: q, clock: query.ClockFrom(ctx), before: s.before}
	if checked != "" {
		read.query.Text = checked
		parsed = s.parse(ctx, read.query)
	}
	read.keys, read.confined = parsed.Keys()
	if s.level == RepeatableRead {
		s.observed.addQuery(parsed)
	}
	// Outside a block, the locks of a locking read end with the statement.
	if s.state == Idle {
		s.unlock(0)
	} else if err == nil && s.records() {
		s.reads.add(&read)
	}
	if err == nil {
		err = s.reserve(ctx, nil)
	}
	return q, err
}

func (s *Session) parse(ctx context.Context, q juno.Query) *reach.Query {
	return reach.Parse(q, func() []juno.TableInfo { return s.ledger.Tables(ctx) })
}

// records reports whether COMMIT checks what the block reads now.
func (s *Session) records() bool { return s.locked || s.level == Serializable }

// inBlock returns a query at the snapshot of the block and with its writes, if there is a block. of
// is the parsed form of q.
func (s *Session) inBlock(
	ctx context.Context, q juno.Query, of *reach.Query,
) (_ juno.Query, err error) {
	b := &s.buffer
	// Outside a block the query needs no snapshot. Nor does it at READ COMMITTED, as long as the
	// block has no snapshot, no writes and no recorded reads.
	if s.state == Idle || s.moves(b) && s.snapshot == 0 && !s.records() && b.count == 0 {
		return q, nil // it reads the newest entry by itself
	}
	if q.At, err = s.Snapshot(ctx); err != nil || b.count == 0 {
		return q, err
	}
	return s.attach(ctx, q, of)
}

// readSet is the queries whose results a commit depends on.
type readSet struct {
	queries []*recorded
	bytes   int
	memory  int        // an estimate
	oldest  juno.Index // the entry of the first read; 0 if there are none
	dropped bool       // the limits were exceeded, and queries was discarded
}

// recorded is a query that COMMIT checks. Its result is not kept, because running it at the same
// entry gives the whole result again, however much of it the application has fetched.
type recorded struct {
	query  juno.Query
	clock  query.Clock
	digest *[sha256.Size]byte // the hash of its result at query.At; nil until a commit needs it
	before juno.Index         // see clock.before

	keys     []statekey.Key // see reach.Query.Keys
	confined bool
}

func (r *readSet) any() bool { return r.oldest != 0 }

// add records a query. If that exceeds readsMax or readBytesMax, it discards all queries.
func (r *readSet) add(read *recorded) {
	q := &read.query
	if r.oldest == 0 {
		r.oldest = q.At
	}
	bytes := len(q.Text)
	for _, a := range q.Args {
		bytes += len(a.Value.Text) + len(a.Value.Blob) + argBytes
	}
	r.bytes += bytes
	r.memory += recordedBytes + bytes + keyBytes*len(read.keys)
	if r.dropped = r.dropped || len(r.queries) == readsMax || r.bytes > readBytesMax; r.dropped {
		r.queries, r.memory = nil, 0
		return
	}
	q.Args = slices.Clone(q.Args)
	for i := range q.Args { // a server may reuse the memory of a message
		q.Args[i].Value.Blob = slices.Clone(q.Args[i].Value.Blob)
	}
	r.queries = append(r.queries, read)
}

// argBytes is about the size of a juno.Arg.
const argBytes = 96

// keys returns the sorted keys that the results depend on: no result changes unless one of the keys
// does. whole says that there is no such list, because a query is not confined or was discarded.
func (r *readSet) keys() (all []statekey.Key, whole bool) {
	for _, read := range r.queries {
		if !read.confined {
			return nil, true
		}
		all = append(all, read.keys...)
	}
	return statekey.Sorted(all), r.dropped
}

// validate returns the newest entry, and a serialization failure if a read would have another
// result there. If the reads were too many to keep, it checks nothing and returns the entry of the
// first read, after which the ledger must be unchanged.
func (s *Session) validate(ctx context.Context) (juno.Index, error) {
	if s.reads.dropped {
		return s.reads.oldest, nil
	}
	_, head, err := s.ask(ctx, juno.Query{Text: "SELECT 1"})
	if err != nil {
		return 0, err
	}
	return head.Index, s.eachRead(func(read *recorded) error {
		err := s.repeat(ctx, read, head.Index)
		if later := s.atCommitTime(read, head); err == nil && later != nil {
			err = s.repeat(ctx, later, head.Index)
		}
		return err
	})
}

// atCommitTime returns a copy of a serializable read in which now() is just after the newest entry,
// or nil if that cannot change its result. COMMIT checks the copy too. The transaction is ordered
// after that entry, so a condition such as committed_at <= now() must not hide a concurrent write
// from the check.
func (s *Session) atCommitTime(read *recorded, head juno.Head) *recorded {
	if s.level != Serializable || head.Time < read.clock.Transaction ||
		!query.MayReadClock(read.query) {
		return nil
	}
	later := &recorded{query: read.query, clock: read.clock}
	later.clock.Transaction, later.clock.Statement = head.Time+1, head.Time+1
	later.query.At = cmp.Or(read.before, read.query.At)
	return later
}

// repeat returns a serialization failure if a read has another result at a later entry.
func (s *Session) repeat(ctx context.Context, read *recorded, at juno.Index) (err error) {
	ctx, q := query.WithClock(ctx, read.clock), read.query
	if q.At >= at {
		return nil
	}
	if read.digest == nil {
		if read.digest, err = s.digest(ctx, q); err != nil {
			return err
		}
	}
	q.At = at
	now, err := s.digest(ctx, q)
	if err == nil && (now == nil || read.digest == nil || *now != *read.digest) {
		return changedRead()
	}
	return err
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
			b = appendRow(b[:0], row)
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

// appendRow encodes a row for a digest. The indexes and times of buffered writes cannot make two
// runs of a query differ, because a result shows NULL for them.
func appendRow(b []byte, row []juno.Value) []byte {
	for i := range row {
		b = juno.AppendText(append(b, byte(row[i].Kind)), row[i].Plain())
	}
	return b
}
