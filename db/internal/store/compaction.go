package store

import (
	"slices"
	"time"

	badger "github.com/dgraph-io/badger/v4"
)

const (
	// levelZeroSpare is the number of tables that may arrive in level 0 while it is being
	// compacted. With one more, badger could merge the tables of level 0 with each other.
	levelZeroSpare = 3
	// compactionCheckInterval is the interval at which the levels are checked. compactionTimeout is
	// the longest time that AwaitCompaction waits for a compaction.
	compactionCheckInterval, compactionTimeout = 20 * time.Millisecond, 30 * time.Second
)

// AwaitCompaction holds a write back while level 0 has too many tables, or is nearly full while a
// lower level waits for a compaction. Badger could otherwise merge many tables of level 0 into one
// table, in memory. The wait ends after compactionTimeout at the latest, or when stopped, which may
// be nil, is closed.
func (s *Store) AwaitCompaction(stopped <-chan struct{}) {
	s.writing.Lock()
	defer s.writing.Unlock()
	// The levels are not checked again if they let a write pass less than an interval ago.
	for begin := time.Now(); time.Since(s.compacted) >= compactionCheckInterval; {
		levels := s.badger.Levels()
		tables, behind := levels[0].NumTables, slices.ContainsFunc(levels[1:], overfull)
		overflowing := tables >= LevelZeroTables+levelZeroSpare
		// Level 0 is about to be due for a compaction, and a lower level is still waiting for one.
		blocked := tables >= LevelZeroTables-1 && behind
		mustWait := overflowing || blocked
		if !mustWait || time.Since(begin) > compactionTimeout {
			s.compacted = time.Now()
			return
		}
		select {
		case <-time.After(compactionCheckInterval):
		case <-stopped:
			return
		}
	}
}

// overfull reports whether a level is due for a compaction.
func overfull(l badger.LevelInfo) bool { return l.Score >= 1 }
