package store

import (
	"cmp"
	"errors"
	"fmt"
	"runtime"
	"runtime/debug"

	badger "github.com/dgraph-io/badger/v4"

	"juno"
)

// Get returns the value of the newest version of key that is not above version, and the number of
// that version. It returns nil if there is none. The caller owns the value.
func (s *Store) Get(key []byte, version uint64) (value []byte, at uint64, err error) {
	// Reading a mapped table that was truncated must cause a panic, and not end the process.
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	txn := s.begin(version)
	defer txn.Discard()
	var newest item
	// Badger reads first, and then the blocks that decided its result are verified. If verifying
	// fails in a table that a compaction has deleted meanwhile, that is no damage, and the read is
	// repeated.
	for verified := false; !verified; {
		set, panicked, errWhole := s.readWhole(func() { newest, err = txn.Get(key) })
		if errWhole != nil {
			return nil, 0, errWhole
		}
		// found is the damage that the verification has found, or nil. failIfDamaged returns nil
		// for damage in a deleted table, so found can still be set below.
		found := set.verifyKey(key, version)
		if err := s.failIfDamaged(found); err != nil {
			return nil, 0, err
		}
		if err := s.failIfPanicked(panicked); err != nil {
			return nil, 0, err
		}
		if verified = found == nil; !verified {
			// Let the compaction that has deleted the table finish.
			runtime.Gosched()
		}
	}
	if errors.Is(err, badger.ErrKeyNotFound) {
		newest, err = nil, nil
	}
	if err == nil {
		if newest, err = s.newerBorrowed(newest, key, version); err != nil || newest == nil {
			return nil, 0, err
		}
		value, err = s.value(newest, nil)
	}
	if err != nil {
		return nil, 0, fmt.Errorf("db: read %.40q of %s: %w", key, s.dir, err)
	}
	return value, newest.Version(), nil
}

// begin returns a read-only transaction at a version. Get and iterator verify what it has read
// before they return anything.
func (s *Store) begin(version uint64) *badger.Txn {
	return s.badger.NewTransactionAt(version, false)
}

// readWhole calls read, which looks at badger's tables, and repeats the call until no table was
// added, removed or lost meanwhile. It returns the set of tables that read may have used. If read
// panicked, it also returns the panic as an error.
func (s *Store) readWhole(read func()) (set *tableSet, panicked, err error) {
	for {
		if err := s.verifier.err(); err != nil {
			return nil, nil, err
		}
		set, restores := s.tables.current.Load(), s.audit.restores.Load()
		panicked := catch(read)
		if err := s.memTableError(); err != nil {
			return nil, nil, err
		}
		if panicked != nil && s.badger.IsClosed() {
			return nil, nil, cmp.Or(s.verifier.err(), ErrClosed)
		}
		// Wait if a compaction has just lost a table, until its records are restored.
		if err := s.awaitWhole(); err != nil {
			return nil, nil, err
		}
		if err := s.noticeTables(); err != nil {
			return nil, nil, err
		}
		// The read stands if the store has the same tables as before it, and no loss was repaired.
		if set == s.tables.current.Load() && restores == s.audit.restores.Load() {
			return set, panicked, s.verifier.err()
		}
	}
}

// catch calls read, and returns its panic as an error. Badger panics at some damage, and a mapped
// file that was truncated causes a panic too.
func catch(read func()) (panicked error) {
	defer func() {
		if r := recover(); r != nil {
			panicked = fmt.Errorf("a table cannot be read: %.200v", r)
		}
	}()
	read()
	return nil
}

// LastWritten returns the newest entry of which badger or the sorted files have a record. It
// ignores the records of a loan's tables.
func (s *Store) LastWritten() juno.Index {
	_, referenced := s.StoredFiles()
	// An empty badger reports the version 0, which belongs to no index.
	return max(IndexOf(max(s.badger.MaxVersion(), 1)), referenced)
}
