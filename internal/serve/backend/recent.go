package backend

import (
	"context"
	"errors"

	"juno"
	"juno/internal/query"
)

// queryRecent runs a query on the session's backend. A query AS OF a time fails with
// juno.ErrMissing if an entry with that time could still be appended. For a recent time with no
// later entry, only the process that runs the node can rule that out. A shell releases the lock
// while its input pauses, which must not change its results. So a session that has released the
// lock takes it again for such a query, unless a service has asked for it.
func (s *Session) queryRecent(ctx context.Context, q juno.Query) (juno.Rows, error) {
	rows, err := s.queryWithHistory(ctx, q)
	if d := s.dir; d == nil || d.started || d.released.Index == 0 || isWanted(d.path) {
		return rows, err
	}
	// A time that the query computes causes the error only at the first row, so read that row.
	if err == nil {
		first, ok := rows.Next()
		if err = rows.Err(); !errors.Is(err, juno.ErrMissing) {
			return &peekedRows{Rows: query.Wrap(rows), first: first, unread: ok}, nil
		}
		_ = rows.Close() // err has the cause
	}
	if errors.Is(err, juno.ErrMissing) {
		if b, locked := s.writing(); locked == nil {
			return b.Query(ctx, q)
		}
	}
	return nil, err
}

// peekedRows is a result whose first row has been read ahead.
type peekedRows struct {
	query.Rows
	first  []juno.Value
	unread bool // there is a first row, and Next has not returned it yet
}

// Next implements juno.Rows.
func (r *peekedRows) Next() ([]juno.Value, bool) {
	if r.unread {
		r.unread = false
		return r.first, true
	}
	return r.Rows.Next()
}
