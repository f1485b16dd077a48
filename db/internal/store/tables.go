package store

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/dgraph-io/badger/v4/y"

	"juno/internal/sys/vfs"
)

// Badger is a log-structured merge tree. It collects writes in a memtable, which has a log file of
// its own, and flushes a full memtable to a table, an immutable sorted file in level 0. A
// compaction merges tables into new ones, usually in a lower level. The manifest lists the current
// tables. A table consists of blocks with checksums, and of an index that has the first key of each
// block and a Bloom filter. A run is a sorted list of tables whose keys do not overlap. The word
// block is also used for 256 consecutive entries of the log ([BlockOf]).

// tableSet has every table that badger may show to a read. A set is never modified.
type tableSet struct {
	// all has the tables in the order of their numbers.
	all []*tableCheck
	// runs groups the mapped tables into runs. The tables of a run do not overlap, and are in key
	// order.
	runs [][]*tableCheck
	// manifestBytes is the length of the manifest from which the set was made.
	manifestBytes int64
}

// tableList tracks badger's tables by reading the manifest, to which badger appends before it shows
// a table. The inputs of a compaction stay in the list until the compaction has passed the audit.
type tableList struct {
	current atomic.Pointer[tableSet]
	// flushes counts the flushes of memtables that badger has announced, and Open sets it to 1 for
	// those that a crash has left. settled is the value that flushes had when all flushes were last
	// seen to have ended. While the two differ, a table may appear at any time, so reads check the
	// manifest.
	flushes, settled atomic.Uint64
	// tried is the time at which flushesEnded last looked.
	tried atomic.Pointer[time.Time]

	// mu guards known, the part of the manifest that has been read, and tables, which has the open
	// tables by number.
	mu     sync.Mutex
	known  manifest
	tables map[uint64]*tableCheck
}

// settleEvery is the interval at which reads check whether the flushes have ended.
const settleEvery = 5 * time.Millisecond

// publish builds a tableSet from l.tables, and makes it the current one. The caller must hold l.mu,
// unless badger is not running.
func (l *tableList) publish() {
	set := &tableSet{manifestBytes: int64(len(l.known))}
	// The tables of one level form a run. Replaced tables overlap their replacements, so they form
	// a run of their own.
	type runKey struct {
		level    uint32
		unlisted bool
		id       uint64 // set only in level 0, whose tables overlap each other
	}
	runs := make(map[runKey][]*tableCheck)
	for _, id := range slices.Sorted(maps.Keys(l.tables)) {
		t := l.tables[id]
		set.all = append(set.all, t)
		key := runKey{level: t.level, unlisted: t.unlisted.Load()}
		if t.level == 0 {
			key.id = id
		}
		if t.data != nil {
			runs[key] = append(runs[key], t)
		}
	}
	for _, run := range runs {
		slices.SortFunc(run, func(a, b *tableCheck) int { return y.CompareKeys(a.first, b.first) })
		set.runs = append(set.runs, run)
	}
	l.current.Store(set)
}

// follow opens the tables that a manifest adds, and marks the tables that it removes as unlisted.
// The caller must hold l.mu, unless badger is not running.
func (l *tableList) follow(dir string, now manifest) error {
	// If the manifest does not continue the known one, badger has rewritten it, and it is read from
	// its beginning.
	appended := bytes.HasPrefix(now, l.known)
	from := 0
	if appended {
		from = len(l.known)
	}
	changes := now.changes(from)
	if appended && changes.end == len(l.known) {
		return nil
	}
	listed, added := changes.remaining(), 0
	for id, table := range listed {
		if l.tables[id] != nil {
			continue
		}
		err := vfs.Patiently(func() error {
			t, err := openTableCheck(dir, table)
			if err == nil {
				l.tables[id] = t
			}
			return err
		})
		if err != nil {
			return err
		}
		added++
	}
	// Only a compaction rewrites the manifest, and a compaction normally adds tables.
	if !appended && added == 0 {
		return manifestDamage(dir)
	}
	// A table was removed if a new change set deletes it, or if a rewritten manifest lacks it.
	for id, t := range l.tables {
		if _, stays := listed[id]; !appended && !stays || slices.Contains(changes.deleted, id) {
			t.unlisted.Store(true)
		}
	}
	l.known = now[:changes.end]
	l.publish()
	return nil
}

var errManifest = errors.New("it is damaged")

func manifestDamage(dir string) error {
	return fmt.Errorf("%s: %w", filepath.Join(dir, ManifestName), errManifest)
}

// followTables reads the manifest and updates the set of tables. Damage fails the store.
func (s *Store) followTables() error {
	l := &s.tables
	l.mu.Lock()
	defer l.mu.Unlock()
	now, err := readManifest(s.dir)
	if s.memory != nil || s.CheckPath() != nil {
		// The store has no files or was moved, so a manifest at this path is not its own.
		return nil
	}
	if err == nil {
		err = l.follow(s.dir, now)
	}
	if errors.As(err, new(*tableDamage)) || errors.Is(err, errManifest) ||
		errors.Is(err, os.ErrNotExist) {
		return s.FailDamaged(err)
	}
	if err != nil {
		return fmt.Errorf("db: follow the tables of %s: %w", s.dir, err)
	}
	return nil
}

// noticeTables calls followTables if badger may have added a table. Most calls make no system call.
func (s *Store) noticeTables() error {
	l := &s.tables
	flushes := l.flushes.Load()
	flushing := flushes != l.settled.Load()
	// A table can appear only during a flush, or while a compaction commits.
	if !flushing && !s.audit.committing.Load() {
		return nil
	}
	// If the flushes have ended, read the manifest one last time, so that later calls can return
	// early.
	if flushing && s.flushesEnded() {
		err := s.followTables()
		if err == nil {
			l.settled.Store(flushes)
		}
		return err
	}
	// Otherwise the manifest is read only if its size has changed.
	info, err := os.Stat(filepath.Join(s.dir, ManifestName))
	if err == nil && info.Size() == l.current.Load().manifestBytes {
		return nil
	}
	return s.followTables()
}

// flushesEnded reports whether no full memtable waits to be flushed and no compaction is
// committing. To stay cheap, it may report false without checking.
func (s *Store) flushesEnded() bool {
	tried := s.tables.tried.Load()
	// During a write, a full memtable may have no successor yet, and would look like the only one.
	if tried != nil && time.Since(*tried) < settleEvery || !s.writing.TryLock() {
		return false
	}
	defer s.writing.Unlock()
	s.tables.tried.Store(new(time.Now()))
	// Badger removes the log file of a memtable after its flush. So a single file belongs to the
	// memtable that takes the writes.
	names, err := filesOf(vfs.OS{}, s.dir, MemTableSuffix)
	return err == nil && len(names) == 1 && !s.audit.committing.Load()
}

// replaced returns the tables that the running compaction has removed from the manifest.
func (l *tableList) replaced() (inputs []*tableCheck) {
	for _, t := range l.current.Load().all {
		if t.unlisted.Load() {
			inputs = append(inputs, t)
		}
	}
	return inputs
}

// forgetReplaced drops the replaced tables from the list. No new read may be able to use them.
func (l *tableList) forgetReplaced() {
	l.mu.Lock()
	defer l.mu.Unlock()
	maps.DeleteFunc(l.tables, func(_ uint64, t *tableCheck) bool { return t.unlisted.Load() })
	l.publish()
}

// release unmaps the tables. Badger must not be running.
func (l *tableList) release() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, t := range l.tables {
		_ = t.unmap() // the mapping was only read
	}
}
