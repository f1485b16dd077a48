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

	"juno/vfs"
)

// tableSet has every table that badger may show to a read. It never changes.
type tableSet struct {
	all []*tableCheck // ascending by number
	// runs have tables that do not overlap, in the order of their keys.
	runs          [][]*tableCheck
	manifestBytes int64
}

// tableList follows badger's tables through the manifest, to which badger appends before it shows a
// table. The inputs of a compaction stay until that has passed the audit.
type tableList struct {
	current atomic.Pointer[tableSet]
	// flushes counts the memtables that became full. While settled differs, one of them may still
	// become a table, and reads look at the manifest.
	flushes, settled atomic.Uint64
	tried            atomic.Pointer[time.Time] // to settle

	mu     sync.Mutex
	known  manifest
	tables map[uint64]*tableCheck
}

// settleEvery is how often reads look whether the flushes have ended.
const settleEvery = 5 * time.Millisecond

// publish makes a set of the tables. l.mu is held, or badger is not running.
func (l *tableList) publish() {
	set := &tableSet{manifestBytes: int64(len(l.known))}
	type runKey struct {
		level    uint32
		unlisted bool
		id       uint64 // in level 0, whose tables overlap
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

// follow opens the tables that a manifest adds, and marks those that it removes. l.mu is held, or
// badger is not running.
func (l *tableList) follow(dir string, now manifest) error {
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
	if !appended && added == 0 { // only a compaction rewrites the file, and that adds tables
		return manifestDamage(dir)
	}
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

// followTables brings the set of tables up to the manifest. Damage fails the store.
func (s *Store) followTables() error {
	l := &s.tables
	l.mu.Lock()
	defer l.mu.Unlock()
	now, err := readManifest(s.dir)
	if s.memory != nil || s.CheckPath() != nil {
		return nil // the store writes nothing there, and this manifest is not its own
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

// noticeTables is followTables if badger may have added a table. Most calls make no system call.
func (s *Store) noticeTables() error {
	l := &s.tables
	flushes := l.flushes.Load()
	flushing := flushes != l.settled.Load()
	if !flushing && !s.audit.committing.Load() {
		return nil
	}
	if flushing && s.flushesEnded() {
		err := s.followTables()
		if err == nil {
			l.settled.Store(flushes)
		}
		return err
	}
	info, err := os.Stat(filepath.Join(s.dir, ManifestName))
	if err == nil && info.Size() == l.current.Load().manifestBytes {
		return nil
	}
	return s.followTables()
}

// flushesEnded reports whether no memtable is full. It may say false without looking.
func (s *Store) flushesEnded() bool {
	tried := s.tables.tried.Load()
	// During a write a full memtable may have no successor yet.
	if tried != nil && time.Since(*tried) < settleEvery || !s.writing.TryLock() {
		return false
	}
	defer s.writing.Unlock()
	s.tables.tried.Store(new(time.Now()))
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

// forgetReplaced is called when no new read can meet those tables.
func (l *tableList) forgetReplaced() {
	l.mu.Lock()
	defer l.mu.Unlock()
	maps.DeleteFunc(l.tables, func(_ uint64, t *tableCheck) bool { return t.unlisted.Load() })
	l.publish()
}

// release gives up the mappings, when badger does not run.
func (l *tableList) release() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, t := range l.tables {
		_ = t.unmap() // only read from
	}
}
