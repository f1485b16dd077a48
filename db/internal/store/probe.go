package store

import (
	"math"
	"time"
)

// The tests that drive a whole ledger are in package db. This file lets them control and observe
// badger.

// HoldCompactions keeps regular compactions from creating tables until release is called. It
// pretends that a compaction is running, for which the audit makes them wait. dropCompactor stands
// for a compaction that none of badger's own goroutines has started.
func (s *Store) HoldCompactions() (release func()) {
	s.tableBuilt(dropCompactor, 0)
	return func() { s.compactionEnded(dropCompactor) }
}

// Flatten compacts all tables into one level.
func (s *Store) Flatten() error {
	// The audit counts these compactions as one by dropCompactor, which the deferred call ends.
	defer s.compactionEnded(dropCompactor)
	return s.badger.Flatten(compactors)
}

// SuspectLoss makes the store behave as if a crash had left compactions that were not audited, and
// whose table numbers have a gap. Such a gap can mean a lost table.
func (s *Store) SuspectLoss() { s.audit.gap = auditGap{unaudited: true, skippedTable: true} }

// ExpireSpaceCheck makes the next write check the free space of the disk.
func (s *Store) ExpireSpaceCheck() { s.lastAmple.Store(new(time.Time)) }

// AwaitFiles waits until no sorted file is being written. No entry may be projected
// meanwhile.
func (s *Store) AwaitFiles() {
	for _, set := range s.files {
		set.AwaitIdle()
	}
}

// MemTableBytes returns the size of a memtable.
func (s *Store) MemTableBytes() int64 { return s.memTable }

// FlushedTables counts the tables of level 0.
func (s *Store) FlushedTables() int { return s.badger.Levels()[0].NumTables }

// Committing reports whether a compaction is between its commit and its audit.
func (s *Store) Committing() bool { return s.audit.committing.Load() }

// Restores counts the compactions whose losses the store has tried to repair.
func (s *Store) Restores() uint64 { return s.audit.restores.Load() }

// MergedTables returns the numbers of the tables that audited compactions have created, and none
// while a compaction is running.
func (s *Store) MergedTables() []uint64 {
	s.audit.mu.Lock()
	defer s.audit.mu.Unlock()
	if s.audit.running != nil {
		return nil
	}
	return s.audit.audited.changes(0).merged
}

// VersionBytes returns the length of all values under one key, without those that are spilled.
func (s *Store) VersionBytes(key []byte) (n int64, err error) {
	it, err := s.iterateKey(key, math.MaxUint64)
	if err != nil {
		return 0, err
	}
	defer it.Close()
	for it.Seek(key); it.Valid(); it.Next() {
		n += it.Item().ValueSize()
	}
	return n, it.err
}
