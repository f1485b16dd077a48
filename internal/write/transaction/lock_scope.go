package transaction

import (
	"juno/internal/access/scope"
	"juno/internal/command/statekey"
	"juno/internal/sql/reach"
)

// A lock delays the payments of others, and a conflict reveals that they use a key. So a session
// whose login may not write takes no lock, and a limited one locks only the keys that it can see.

// ForbidLocks makes the session's locking reads take no lock; LeftUnlocked then reports each.
func (s *Session) ForbidLocks() { s.locksForbidden = true }

// lockByName returns the lock that a session takes for a key that it has named, for example in a
// WHERE clause, and not read. ok is false if the session may not lock the key.
//
// A reference or a payment id does not say whose entry it is, so a limited session may not be
// allowed to see that entry. Its lock is therefore qualified: the name is prefixed by the scope.
// Sessions of the same scope still wait for each other, for example over an unpaid invoice.
func lockByName(within scope.Scope, key statekey.Key) (_ statekey.Key, ok bool) {
	if !within.Limited() {
		return key, true
	}
	switch kind, name, _ := key.Parts(); kind {
	case statekey.Account:
		return key, within.Covers(name)
	case statekey.Row:
		return key, within.CoversModule(name)
	case statekey.Reference, statekey.ID:
		return kind.Key("\x00" + within.Encode() + "\x00" + name), true
	}
	return key, false
}

// namedWithin returns the rows that a query's conditions name, with the locks that a session of the
// given scope may take for them. all says that the query has no further rows for the session to
// lock.
func namedWithin(within scope.Scope, rows *reach.Rows) (visible []reach.Row, all bool) {
	named, all := rows.Named()
	for _, row := range named {
		if lock, ok := lockByName(within, row.Key); ok {
			all = all && lock == row.Key
			row.Key = lock
			visible = append(visible, row)
		}
	}
	return visible, all
}

// locksWithin returns the locks that a session of the given scope takes for some sorted keys, in
// order. written says that the session writes the keys. It may then see a reference, and so takes
// its unqualified lock too.
func locksWithin(within scope.Scope, keys []statekey.Key, written bool) (locks []statekey.Key) {
	if !within.Limited() {
		return keys
	}
	for _, key := range keys {
		lock, ok := lockByName(within, key)
		if ok {
			locks = append(locks, lock)
		}
		if ok && written {
			locks = append(locks, key)
		}
	}
	return statekey.Sorted(locks)
}
