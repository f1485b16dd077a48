package store

import (
	"sync"
	"sync/atomic"

	"github.com/dgraph-io/badger/v4/y"
)

// A table can also be damaged after it was verified. Badger computes the checksum of a block at
// every read, but drops the error, and goes on as if the block were empty. The only trace is that
// it formats y.ErrChecksumMismatch, in the goroutine that reads. So that error counts its uses, and
// each read of a store ends with a look at the count.

// mismatches counts the failed checksums of all Badger databases in the process.
var mismatches atomic.Uint64

type countedMismatch struct{ error }

// Error implements error.
func (e countedMismatch) Error() string {
	mismatches.Add(1)
	return e.error.Error()
}

func init() { y.ErrChecksumMismatch = countedMismatch{y.ErrChecksumMismatch} }

// mismatchWatch is what a store knows of the mismatches.
type mismatchWatch struct {
	ready   atomic.Bool   // badger is open
	foreign atomic.Uint64 // up to this count they were of other databases
	mu      sync.Mutex
	damage  error
}

// confirm returns an error if what was just read may have lacked a damaged block. The store then
// fails.
func (s *Store) confirm() error {
	w := &s.mismatches
	if mismatches.Load() == w.foreign.Load() || !w.ready.Load() {
		return nil
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	count := mismatches.Load()
	if w.damage != nil || count == w.foreign.Load() {
		return w.damage
	}
	if w.damage = s.Check(); w.damage != nil {
		s.log.fail(w.damage)
		return w.damage
	}
	w.foreign.Store(count)
	return nil
}
