package transaction

import (
	"slices"

	"juno/internal/access/activity"
	"juno/internal/command/statekey"
)

// modeNames are PostgreSQL's modes that conflict in the same way.
var modeNames = [...]string{
	lockShare: "ShareLock", lockWrite: "RowExclusiveLock", lockExclusive: "ExclusiveLock",
}

// lockedTables has the table under which the lock of a kind of key is shown.
var lockedTables = map[statekey.Kind]string{
	statekey.Account: "accounts", statekey.Reference: "entry_references", statekey.ID: "transfers",
}

// Register names the session in the registry of its server, before its first statement.
func (s *Session) Register(as *activity.Session) { s.locker.session = as }

// Locks returns the locks that the session holds or awaits. Any goroutine may call it.
func (s *Session) Locks() (all []activity.Lock) {
	t := &s.coordinator.locks
	t.mu.Lock()
	requests, awaited := slices.Clip(s.locker.held), s.locker.waiting
	t.mu.Unlock()
	if awaited != nil {
		requests = append(requests, awaited)
	}
	for _, r := range requests {
		all = append(all, activity.Lock{
			Table: lockedTables[r.lock.key.Kind()], Key: string(r.lock.key),
			Mode: modeNames[r.mode], Granted: r != awaited,
		})
	}
	return all
}

// Blockers returns the sessions that hold a lock which this one awaits, and then those that await
// it earlier. Any goroutine may call it.
func (s *Session) Blockers() (all []*activity.Session) {
	t := &s.coordinator.locks
	t.mu.Lock()
	defer t.mu.Unlock()
	r := s.locker.waiting
	if r == nil {
		return nil
	}
	for _, b := range r.blockers(r.lock.queue[:slices.Index(r.lock.queue, r)]) {
		if b.session != nil {
			all = append(all, b.session)
		}
	}
	return slices.Compact(all)
}
