package transaction

import (
	"context"
	"errors"
	"slices"
	"time"

	"juno/internal/access/scope"
	"juno/internal/command/statekey"
	"juno/internal/query"
)

// writerWaitMax is how long a write waits for the locks of others if the session has no lock
// timeout. Then it goes ahead, and their COMMIT may fail. So an application that has not asked for
// a lock never hangs.
const writerWaitMax = 10 * time.Second

var (
	errLockTimeout   = fail("55P03", "canceling statement due to lock timeout")
	errWriterTimeout = errors.New("the write has waited long enough")
)

// SetLockTimeout bounds each wait for a lock. 0 means no limit, except writerWaitMax for a write.
func (s *Session) SetLockTimeout(d time.Duration) { s.lockTimeout = d }

// acquire takes the lock of a key, and reports whether the session did not have it before. With
// wait, it waits for the lock, at most for the session's lock timeout.
func (s *Session) acquire(
	ctx context.Context, key statekey.Key, mode lockMode, wait bool,
) (bool, error) {
	locks := &s.coordinator.locks
	fresh, err := locks.acquire(ctx, &s.locker, key, mode, false)
	if err == nil || !wait {
		return fresh, err
	}
	if s.lockTimeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeoutCause(ctx, s.lockTimeout, errLockTimeout)
		defer cancel()
	}
	return locks.acquire(ctx, &s.locker, key, mode, true)
}

// unlock releases the locks after the first n.
func (s *Session) unlock(n int) { s.coordinator.locks.release(&s.locker, n) }

// lockWritten locks the written keys in the given mode and the read keys in share mode. A key that
// is in both lists is locked exclusively. It goes on without a lock that would deadlock, or that it
// does not get in time (writerWaitMax). It fails if the session's own lock timeout expires.
func (s *Session) lockWritten(
	ctx context.Context, written, read []statekey.Key, mode lockMode,
) error {
	within := scope.From(ctx)
	// A limited session locks only the keys that it can see; see lock_scope.go.
	written, read = locksWithin(within, locksOf(written), true), locksWithin(within, read, false)
	all := written
	if len(read) > 0 {
		all = statekey.Sorted(slices.Concat(written, read))
	}
	waitCtx := context.Context(nil)
	for _, key := range all { // in one order, so that commits do not deadlock
		m := mode
		if _, found := slices.BinarySearch(read, key); found {
			m = lockShare
			if _, found := slices.BinarySearch(written, key); found {
				m = lockExclusive
			}
		}
		if _, err := s.acquire(ctx, key, m, false); err == nil {
			continue
		}
		// All waits of this call share one time limit. It is longer than the session's lock
		// timeout, so that the timeout can still fail the statement.
		if waitCtx == nil {
			var cancel context.CancelFunc
			waitCtx, cancel = context.WithTimeoutCause(ctx, max(writerWaitMax, 2*s.lockTimeout),
				errWriterTimeout)
			defer cancel()
		}
		_, err := s.acquire(waitCtx, key, m, true)
		if err != nil && err != errDeadlock && err != errWriterTimeout {
			return err
		}
	}
	return nil
}

// locksOf returns the keys under which the given keys are locked, sorted. For example, a balance is
// locked through its account.
func locksOf(keys []statekey.Key) []statekey.Key {
	locks := make([]statekey.Key, len(keys))
	for i, k := range keys {
		locks[i] = k.Lock()
	}
	return statekey.Sorted(locks)
}

// learnKeys runs a trial for the keys of the items that have had none yet. It does so only if they
// are needed: at REPEATABLE READ, or while some session has a lock that a write must wait for. It
// does nothing if there are more than trialItemsMax items.
func (s *Session) learnKeys(ctx context.Context, items []*item) error {
	unknown := func(it *item) bool { return !it.plain && it.keys == nil }
	if len(items) > trialItemsMax || !slices.ContainsFunc(items, unknown) ||
		!s.repeatable() && !s.coordinator.locks.excludesWriters() {
		return nil
	}
	// A plain command text is sent under any rules, but a trial needs the current ones.
	err := s.requireRules(ctx)
	if e, ok := errors.AsType[*Error](err); ok && e.Refusal != nil {
		return nil
	}
	if err != nil {
		return err
	}
	found, _, err := s.trySteps(ctx, query.Report{Keys: true}, nil, items, 0)
	for _, f := range found {
		// A refusal is ignored here, because the commit will report it.
		if !f.item.plain && !isRefused(f.Outcome) {
			f.item.keys = f.keys
		}
	}
	return err
}
