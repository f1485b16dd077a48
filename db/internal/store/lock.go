package store

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"

	"github.com/dgraph-io/badger/v4"

	"juno/internal/sys/vfs"
)

// lockStore locks the directory of a store. It takes the same flock that badger would. Badger's own
// lock is turned off, because badger releases it only by closing its descriptor, of which a forked
// child process may still have a copy.
func lockStore(dir string) (unlock func() error, err error) {
	lock, err := vfs.OS{}.Lock(dir)
	if errors.Is(err, vfs.ErrLocked) {
		return nil, fmt.Errorf("%w: %s", ErrLocked, dir)
	}
	if err != nil {
		return nil, fmt.Errorf("db: lock: %w", err)
	}
	return sync.OnceValue(lock.Close), nil // a damaged store is closed twice
}

// unlockIfIdle unlocks a store that was moved, and so cannot be closed. It does so only if badger
// has nothing to flush or compact. Badger then never writes again, so the store can be opened at
// its new path.
func (s *Store) unlockIfIdle() error {
	// A level with a score of 1 or more is due for a compaction.
	due := slices.ContainsFunc(s.badger.Levels(), func(l badger.LevelInfo) bool {
		return l.Score >= 1
	})
	if due || s.audit.committing.Load() || s.tables.flushes.Load() != s.tables.settled.Load() {
		return nil
	}
	return s.unlock()
}

// Remove deletes the directory of a store, unless it is in use.
func Remove(dir string) error {
	// Any other failure to lock, such as a missing directory, does not prevent the removal.
	unlock, err := lockStore(dir)
	if errors.Is(err, ErrLocked) {
		return err
	}
	err = os.RemoveAll(dir)
	if unlock != nil {
		err = errors.Join(err, unlock())
	}
	if err != nil {
		return fmt.Errorf("db: rebuild: %w", err)
	}
	return nil
}
