package transaction

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/sql/parse"
	"juno/internal/sql/reach"
)

// lockedRowsMax is the largest number of result rows of one query that are locked.
const lockedRowsMax = 100_000

// The warnings for a lock that is not taken.
const (
	TableNotLocked = "LOCK TABLE makes no other session wait: COMMIT fails instead if the result " +
		"of a later query has changed"
	RowsNotLocked = "not every row of this query can be locked, so other sessions neither wait " +
		"for those rows nor skip them: COMMIT fails instead if the result has changed"
)

// Lock implements LOCK TABLE and the start of a locking read. It takes no lock, but makes COMMIT
// check the reads that follow. Outside a block it does nothing.
func (s *Session) Lock() { s.locked = s.state != Idle }

// LeftUnlocked reports whether the last Read has asked for locks that it could not take.
func (s *Session) LeftUnlocked() bool { return s.leftUnlocked }

// lockRows locks the keys of a locking read, which is a query with FOR UPDATE or FOR SHARE. It
// returns the query to run. If COMMIT should check a different query, it also returns that query's
// text.
//
// leftUnlocked matters only for a valid query, since an invalid one gets an error instead of a
// warning.
func (s *Session) lockRows(
	ctx context.Context, rows *reach.Rows,
) (q juno.Query, checked string, err error) {
	if s.locksForbidden {
		s.leftUnlocked = rows.Valid()
		q, err = s.inBlock(ctx, rows.Without(nil), rows.Query)
		return q, "", err
	}
	clause, _ := rows.Lock()
	// skips says that the clause has SKIP LOCKED. named has the keys that the query's conditions
	// name, and all says that there is nothing else to lock.
	skips := clause.Skip
	named, all := namedWithin(scope.From(ctx), rows)
	// SKIP LOCKED has to leave busy rows out of the result, which only the loop below does. That
	// needs a table with a key column, which Listed reports.
	if skips && rows.Listed() {
		named, all = nil, false
	}
	_, busy, err := s.lockAll(ctx, named, clause)
	if err != nil {
		return q, "", err
	}
	// Either the conditions have named every key, or the result cannot show further keys.
	if all || !rows.Listed() {
		s.leftUnlocked = !all && rows.Valid() || len(busy) > 0
		q, err = s.inBlock(ctx, rows.Without(nil), rows.Query)
		return q, "", err
	}
	// The rows are known only by reading them, and others may change them until they are locked. So
	// read the keys and lock them, and repeat until a read finds only rows that are locked already.
	// rows.Naming is the query for the keys, and rows.Without the user's query; both leave out the
	// skipped rows.
	for skipped := []reach.Row(nil); ; skipped = append(skipped, busy...) {
		var found []reach.Row
		var complete, fresh bool
		q, err = s.inBlock(ctx, rows.Naming(skipped), rows.Query)
		if err == nil {
			found, complete, err = s.keysOfRows(ctx, &q, rows)
		}
		// The query for the keys is invalid, for example because the user's query is.
		if _, invalid := errors.AsType[*juno.QueryError](err); invalid && skipped == nil {
			s.leftUnlocked = true
			q, err = s.inBlock(ctx, rows.Without(nil), rows.Query) // which reports its own error
			return q, "", err
		}
		if err == nil {
			fresh, busy, err = s.lockAll(ctx, found, clause)
		}
		// A row may have changed before its new lock was taken, and a busy row must be left out.
		if err == nil && (fresh || len(busy) > 0) {
			continue
		}
		// Warn unless some rows were locked by name or the keys of all the rows to lock are known.
		s.leftUnlocked = len(named) == 0 && (rows.Keyless || !complete)
		// With SKIP LOCKED, a worker depends only on the rows that it took, and not on the rest of
		// its queue.
		if skips && complete && s.level != Serializable && len(found) <= expectationsAtOnce {
			checked = rows.Only(found)
		}
		q.Text = rows.Without(skipped).Text
		return q, checked, err
	}
}

// lockAll locks rows as a clause says. It reports whether it took a new lock, and returns the rows
// that SKIP LOCKED leaves out.
func (s *Session) lockAll(
	ctx context.Context, rows []reach.Row, clause parse.Lock,
) (fresh bool, busy []reach.Row, _ error) {
	mode, skips := lockShare, clause.Skip
	if clause.Exclusive {
		mode = lockExclusive
	}
	slices.SortFunc(rows, func(a, b reach.Row) int { return cmp.Compare(a.Key, b.Key) })
	for _, row := range slices.Compact(slices.Clone(rows)) {
		taken, err := s.acquire(ctx, row.Key, mode, !clause.NoWait && !skips)
		switch {
		case err == errLocked && skips:
			busy = append(busy, row)
		case err == errLocked:
			return false, nil, fail("55P03", "could not obtain lock on row in relation %q",
				row.Table)
		case err == errDeadlock:
			return false, nil, fail("40P01", "deadlock detected").
				advise("The transaction might succeed if retried.")
		case err != nil:
			return false, nil, err
		}
		fresh = fresh || taken
	}
	return fresh, busy, nil
}

// keysOfRows runs a query from Rows.Naming, returns the keys of its rows, and sets q.At to the
// entry at which it was read. complete says that the keys of every row are known.
func (s *Session) keysOfRows(
	ctx context.Context, q *juno.Query, of *reach.Rows,
) (all []reach.Row, complete bool, _ error) {
	rows, err := s.ledger.Query(ctx, *q)
	if err != nil {
		return nil, false, err
	}
	defer rows.Close()
	complete = true
	row, more := rows.Next()
	for n := 0; more && n < lockedRowsMax; n++ {
		var keyed bool
		all, keyed = of.Append(all, row)
		complete = complete && keyed
		row, more = rows.Next()
	}
	q.At = rows.Head().Index
	return all, complete && !more, rows.Err()
}
