package transaction

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/sql/parse"
	"juno/internal/sql/reach"
)

const (
	// writerWaitMax is how long a write waits for the locks of others. Then it goes ahead, and
	// their COMMIT fails: a program that has not asked for a lock never hangs.
	writerWaitMax = 10 * time.Second
	// lockedRowsMax is how many rows of one query are locked.
	lockedRowsMax = 100_000
)

var (
	errLockTimeout = fail("55P03", "canceling statement due to lock timeout")
	errImpatient   = errors.New("the write has waited long enough")
)

// SetLockTimeout bounds each wait for a lock; 0 does not.
func (s *Session) SetLockTimeout(d time.Duration) { s.lockTimeout = d }

// acquire takes the lock of an account, and reports whether the session did not have it before.
func (s *Session) acquire(
	ctx context.Context, account string, mode lockMode, wait bool,
) (bool, error) {
	locks := &s.coordinator.locks
	fresh, err := locks.acquire(ctx, &s.locker, account, mode, false)
	if err == nil || !wait {
		return fresh, err
	}
	if s.lockTimeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeoutCause(ctx, s.lockTimeout, errLockTimeout)
		defer cancel()
	}
	return locks.acquire(ctx, &s.locker, account, mode, true)
}

// unlock releases the locks after the first n.
func (s *Session) unlock(n int) { s.coordinator.locks.release(&s.locker, n) }

// lockWritten locks the accounts that are written in a mode, and shares those that were read. It
// does without a lock that would be a deadlock, or that it does not get in time.
func (s *Session) lockWritten(ctx context.Context, written, read []string, mode lockMode) error {
	all := written
	if len(read) > 0 {
		all = slices.Compact(slices.Sorted(slices.Values(slices.Concat(written, read))))
	}
	patient := context.Context(nil)
	for _, account := range all { // in one order, so that commits do not deadlock
		m := mode
		if _, found := slices.BinarySearch(read, account); found {
			m = lockShare
			if _, found := slices.BinarySearch(written, account); found {
				m = lockExclusive
			}
		}
		if _, err := s.acquire(ctx, account, m, false); err == nil {
			continue
		}
		if patient == nil {
			var cancel context.CancelFunc
			patient, cancel = context.WithTimeoutCause(ctx, max(writerWaitMax, 2*s.lockTimeout),
				errImpatient)
			defer cancel()
		}
		_, err := s.acquire(patient, account, m, true)
		if err != nil && err != errDeadlock && err != errImpatient {
			return err
		}
	}
	return nil
}

// Lock is LOCK TABLE, or a locking read of the catalog: COMMIT checks the reads that follow.
// Outside a block it does nothing.
func (s *Session) Lock() { s.locked = s.state != Idle }

// lockingQuery returns a query if it has FOR UPDATE or FOR SHARE, and otherwise nil.
func lockingQuery(q juno.Query) *reach.Query {
	text := strings.ToLower(q.Text)
	if !strings.Contains(text, "update") && !strings.Contains(text, "share") {
		return nil
	}
	parsed := reach.Parse(q)
	if _, locking := parsed.Lock(); !locking {
		return nil
	}
	return parsed
}

// lockRows locks the accounts of a locking read, and returns the query as it is then run.
func (s *Session) lockRows(
	ctx context.Context, q juno.Query, parsed *reach.Query,
) (juno.Query, error) {
	clause, _ := parsed.Lock()
	skips := clause.Skip != [2]int{}
	if skips {
		q = parsed.Without(nil)
	}
	accounts, confined := parsed.Accounts(juno.RulesVersion())
	if !parsed.ListsAccounts() || confined && !skips {
		if _, _, err := s.lockAll(ctx, accounts, clause); err != nil {
			return q, err
		}
		return s.inBlock(ctx, q)
	}
	// The rows are known only by reading them, and others may change them until they are locked.
	for skipped := []string(nil); ; {
		naming, err := s.inBlock(ctx, parsed.Naming(skipped))
		if err == nil {
			accounts, naming.At, err = s.lastColumn(ctx, naming)
		}
		if _, invalid := errors.AsType[*juno.QueryError](err); invalid && skipped == nil {
			return s.inBlock(ctx, q) // an aggregate, or an error that the query reports itself
		}
		if err != nil {
			return q, err
		}
		fresh, busy, err := s.lockAll(ctx, accounts, clause)
		if err != nil || !fresh && len(busy) == 0 {
			naming.Text = parsed.Without(skipped).Text
			return naming, err
		}
		skipped = append(skipped, busy...)
	}
}

// lockAll locks accounts as a clause says. It reports whether it took a new lock, and returns the
// accounts that SKIP LOCKED leaves out.
func (s *Session) lockAll(
	ctx context.Context, accounts []string, clause parse.Lock,
) (fresh bool, busy []string, _ error) {
	mode, skips := lockShare, clause.Skip != [2]int{}
	if clause.Exclusive {
		mode = lockExclusive
	}
	for _, account := range slices.Compact(slices.Sorted(slices.Values(accounts))) {
		taken, err := s.acquire(ctx, account, mode, !clause.NoWait && !skips)
		switch {
		case err == errLocked && skips:
			busy = append(busy, account)
		case err == errLocked:
			return false, nil, fail("55P03", `could not obtain lock on row in relation "accounts"`)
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

// lastColumn returns the texts in the last column of a result, and the entry that it was read at.
func (s *Session) lastColumn(ctx context.Context, q juno.Query) ([]string, juno.Index, error) {
	rows, err := s.ledger.Query(ctx, q)
	if err != nil {
		return nil, 0, err
	}
	defer rows.Close()
	var all []string
	for row, ok := rows.Next(); ok && len(all) < lockedRowsMax; row, ok = rows.Next() {
		all = append(all, strings.Clone(row[len(row)-1].Text))
	}
	return all, rows.Head().Index, rows.Err()
}
