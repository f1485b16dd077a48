package transaction

import (
	"context"
	"errors"
	"slices"
	"sync"

	"juno/internal/access/activity"
	"juno/internal/command/statekey"
)

// lockMode says what a session does with a key.
type lockMode uint8

// Sessions that lock a key in the same mode share it, except in lockExclusive. Payments commute, so
// the payments of a busy account normally do not wait for each other.
const (
	lockShare     lockMode = iota // the session has read the key, and it must not change
	lockWrite                     // the session is sending a write that changes the key
	lockExclusive                 // the session both reads and changes the key
)

func (m lockMode) conflicts(other lockMode) bool { return m != other || m == lockExclusive }

var (
	errLocked   = errors.New("the key is locked")
	errDeadlock = errors.New("deadlock")
)

// lockTable has the locks of one server on keys. The locks only save transactions from failing; the
// preconditions of a commit ensure correctness. The zero value is ready to use.
type lockTable struct {
	mu    sync.Mutex
	byKey map[statekey.Key]*keyLock
	// readers counts the requests, granted or waiting, whose mode is not lockWrite. Only those can
	// make a request in lockWrite wait.
	readers int
}

// excludesWriters reports whether a write may have to wait.
func (t *lockTable) excludesWriters() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.readers > 0
}

// keyLock is the requests for one key: those that are granted, then those that wait.
type keyLock struct {
	key     statekey.Key
	holders []*lockRequest
	queue   []*lockRequest
}

// lockRequest is one session's request for the lock of a key, in one mode.
type lockRequest struct {
	owner   *locker
	lock    *keyLock
	mode    lockMode
	granted chan struct{} // nil unless it had to wait
}

// locker holds the locks of one session. The table's mu guards waiting, and changes of held.
type locker struct {
	held    []*lockRequest // in the order in which they were taken
	waiting *lockRequest
	session *activity.Session // may be nil
}

// blockers returns the owners that a request has to wait for: those that hold a conflicting lock,
// and those with a conflicting request in ahead.
func (r *lockRequest) blockers(ahead []*lockRequest) (all []*locker) {
	for _, list := range [][]*lockRequest{r.lock.holders, ahead} {
		for _, other := range list {
			if other.owner != r.owner && other.mode.conflicts(r.mode) {
				all = append(all, other.owner)
			}
		}
	}
	return all
}

// waitsFor reports whether a locker waits for another one, directly or not.
func (l *locker) waitsFor(other *locker, seen map[*locker]bool) bool {
	r := l.waiting
	if r == nil || seen[l] {
		return false
	}
	seen[l] = true
	ahead := r.lock.queue[:slices.Index(r.lock.queue, r)]
	return slices.ContainsFunc(r.blockers(ahead), func(b *locker) bool {
		return b == other || b.waitsFor(other, seen)
	})
}

// acquire takes a lock, and reports whether the owner did not have it before. Unless it may wait,
// a conflict is errLocked.
func (t *lockTable) acquire(
	ctx context.Context, owner *locker, key statekey.Key, mode lockMode, wait bool,
) (fresh bool, err error) {
	r, err := t.request(owner, key, mode, wait)
	if r == nil || err != nil {
		return false, err
	}
	if r.granted != nil {
		defer owner.session.AwaitLock()()
		select {
		case <-r.granted:
		case <-ctx.Done():
			t.remove([]*lockRequest{r})
			return false, context.Cause(ctx)
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	owner.held = append(owner.held, r)
	return true, nil
}

// request grants or queues a request. It returns nil if the owner has the lock already.
func (t *lockTable) request(
	owner *locker, key statekey.Key, mode lockMode, wait bool,
) (*lockRequest, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	l := t.byKey[key]
	if l == nil {
		if t.byKey == nil {
			t.byKey = make(map[statekey.Key]*keyLock)
		}
		l = &keyLock{key: key}
		t.byKey[key] = l
	}
	ahead := l.queue
	for _, h := range l.holders {
		if h.owner != owner {
			continue
		}
		if h.mode == mode || h.mode == lockExclusive {
			return nil, nil
		}
		ahead = nil // go first, since the queued requests may be waiting for this owner
	}
	r := &lockRequest{owner: owner, lock: l, mode: mode}
	free := len(r.blockers(ahead)) == 0
	if !free && !wait {
		return nil, errLocked
	}
	if mode != lockWrite {
		t.readers++
	}
	if free {
		l.holders = append(l.holders, r)
		return r, nil
	}
	r.granted, owner.waiting = make(chan struct{}), r
	l.queue = slices.Insert(l.queue, len(ahead), r)
	if owner.waitsFor(owner, make(map[*locker]bool)) {
		t.withdraw(r)
		return nil, errDeadlock
	}
	return r, nil
}

// release gives up the locks of an owner after the first n.
func (t *lockTable) release(owner *locker, n int) {
	if n < len(owner.held) {
		t.remove(owner.held[n:])
		t.mu.Lock()
		defer t.mu.Unlock()
		owner.held = slices.Clone(owner.held[:n])
	}
}

// remove withdraws some requests. t.mu is not held.
func (t *lockTable) remove(all []*lockRequest) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, r := range all {
		t.withdraw(r)
	}
}

// withdraw takes out a request, granted or not, and grants what has waited for it. t.mu is held.
func (t *lockTable) withdraw(r *lockRequest) {
	l, same := r.lock, func(other *lockRequest) bool { return other == r }
	l.holders, l.queue = slices.DeleteFunc(l.holders, same), slices.DeleteFunc(l.queue, same)
	r.owner.waiting = nil
	if r.mode != lockWrite {
		t.readers--
	}
	var waiting []*lockRequest
	for _, next := range l.queue {
		if len(next.blockers(waiting)) > 0 {
			waiting = append(waiting, next)
			continue
		}
		l.holders, next.owner.waiting = append(l.holders, next), nil
		close(next.granted)
	}
	if l.queue = waiting; len(l.holders) == 0 {
		delete(t.byKey, l.key)
	}
}

// Waiting returns how many sessions wait for a lock.
func (c *Coordinator) Waiting() (n int) {
	c.locks.mu.Lock()
	defer c.locks.mu.Unlock()
	for _, l := range c.locks.byKey { // order: a sum
		n += len(l.queue)
	}
	return n
}
