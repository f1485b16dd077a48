package store

import (
	"slices"
	"time"

	badger "github.com/dgraph-io/badger/v4"
)

const (
	// levelZeroSpare is how many tables may arrive while level 0 is compacted: one less than badger
	// merges among themselves.
	levelZeroSpare = 3
	// compactionLook is how often the levels are looked at, and compactionPatience how long a write
	// waits for them at most.
	compactionLook, compactionPatience = 20 * time.Millisecond, 30 * time.Second
)

// AwaitCompaction holds a write back while level 0 is nearly full and cannot be merged into the
// level below. Badger would merge all of level 0 into one table instead, in memory.
func (s *Store) AwaitCompaction(stopped <-chan struct{}) {
	s.writing.Lock()
	defer s.writing.Unlock()
	for begin := time.Now(); time.Since(s.compacted) >= compactionLook; {
		levels := s.badger.Levels()
		tables, behind := levels[0].NumTables, slices.ContainsFunc(levels[1:], overfull)
		if tables < LevelZeroTables+levelZeroSpare && (tables < LevelZeroTables-1 || !behind) ||
			time.Since(begin) > compactionPatience {
			s.compacted = time.Now()
			return
		}
		select {
		case <-time.After(compactionLook):
		case <-stopped:
			return
		}
	}
}

func overfull(l badger.LevelInfo) bool { return l.Score >= 1 }
