package store

import (
	"errors"
	"fmt"
	"math"
	"os"
	"sync"
	"sync/atomic"
	"time"

	badger "github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"

	"juno"
	"juno/db/hopper"
	"juno/db/internal/history"
	"juno/db/internal/references"
	"juno/internal/sys/budget"
	"juno/vfs"
)

// Sizes of the store; memtable.go has that of a table in memory.
const (
	// memTables is how many full tables in memory may wait to be written.
	memTables = 2
	// Tags are spread over all keys, so each compaction rewrites a whole level. With more
	// tables at a time and fewer levels than badger's defaults, each is rewritten less often.
	LevelZeroTables = 12
	baseLevelTables = 8
	// levelZeroStall is at how many tables badger stops flushing until a compaction has run.
	levelZeroStall = 3 * LevelZeroTables
	// valueBytesMax is above the longest value, a result, so that all values stay in the tables
	// and badger's value log is empty.
	valueBytesMax = 1 << 20
)

// A result has what a program did, and three texts.
const _ = uint(valueBytesMax - hopper.EffectsBytesMax - 3*juno.ResultTextBytesMax - 1024)

// Store is badger with the few operations that a ledger needs. It is safe for concurrent use.
type Store struct {
	dir      string
	opened   os.FileInfo  // of dir
	unlock   func() error // of dir, once badger is closed
	memTable int64        // bytes of a table in memory
	badger   *badger.DB
	log      *storeLog
	tables   tableList
	verifier verifier
	released atomic.Bool // badger is closed, and the mappings are gone
	audit    compactionAudit
	recorder recorder
	// free returns how many bytes can still be written below a directory; nil does not ask.
	free func(dir string) (int64, error)
	// plenty is when there was last roomPlenty.
	plenty atomic.Pointer[time.Time]
	// warning, if not nil, is Options.Warn.
	warning func(string)
	// Balances are not among the elements that badger has under their own keys.
	Balances *history.History
	// The elements in sorted files are not among them either.
	files [FileSets]*references.Set
	// fenced says of each set that the identity is known to have its version.
	fenced [FileSets]bool
	// raising is held by Raise.
	raising sync.Mutex
	// writing is held by write and awaitCompaction.
	writing sync.Mutex
	// innerChunks counts the bytes that were cut into chunks under V, until chunksLast is set.
	innerChunks atomic.Int64
	chunksLast  atomic.Bool
	// compacted is when the levels were last found in order.
	compacted time.Time
	// overlay, if set, answers the reads of views in the place of badger, which is nil.
	overlay *Overlay
	fsys    vfs.FS // see FS
	// Both are nil except in a reader's store (OpenTemporary).
	loan   *Loan
	memory *memoryUse
}

func newStore(
	dir string, memTable int64, free func(string) (int64, error), warn func(string),
) *Store {
	s := &Store{dir: dir, memTable: memTable, free: free, warning: warn, fsys: vfs.OS{}}
	s.log = newStoreLog(s)
	s.verifier.closing, s.tables.tables = make(chan struct{}), make(map[uint64]*tableCheck)
	s.tables.publish()
	s.plenty.Store(new(time.Time))
	return s
}

// Open opens or creates the store in dir.
func Open(
	dir string, memTable int64, free func(string) (int64, error), warn func(string),
) (*Store, error) {
	s := newStore(dir, memTable, free, warn)
	s.tables.flushes.Store(1) // of the memtables that a crash has left
	err := vfs.OS{}.MkdirAll(dir)
	if err == nil {
		s.opened, err = os.Stat(dir)
	}
	if err != nil {
		return nil, fmt.Errorf("db: make directory: %w", err)
	}
	if err := s.room(); err != nil {
		return nil, err
	}
	if s.unlock, err = lockStore(dir); err != nil {
		return nil, err
	}
	if err := s.prepare(); err != nil {
		s.tables.release()
		return nil, errors.Join(err, s.unlock())
	}
	if err := s.start(); err != nil {
		return nil, err
	}
	s.audit.allowPins(true)
	s.noticeFiles()
	// Damaged tables that badger finds while opening it leaves out, and only logs that it did.
	if err := errors.Join(s.log.err(), s.keepOwner()); err != nil {
		_ = s.Close()
		return nil, err
	}
	return s, nil
}

func (s *Store) options() badger.Options {
	o := badger.DefaultOptions(s.dir).WithLogger(s.log).WithBypassLockGuard(true) // see lockStore
	o = o.WithNumVersionsToKeep(math.MaxInt).WithDetectConflicts(false).WithSyncWrites(false)
	// Badger ends a table by its compressed size and builds it in memory uncompressed, so
	// repetitive values would make a compaction take twenty times the memory.
	o = o.WithMetricsEnabled(false).WithCompression(options.None)
	o = o.WithChecksumVerificationMode(options.OnBlockRead)
	o = o.WithMemTableSize(s.memTable).WithNumMemtables(memTables)
	// Blocks and indexes are read in place. The cache of blocks would count each with the rest of
	// its file, and so hold next to none.
	o = o.WithBlockCacheSize(0).WithIndexCacheSize(0)
	o = o.WithValueThreshold(min(valueBytesMax, s.memTable*15/100))
	o = o.WithNumLevelZeroTables(LevelZeroTables).WithNumLevelZeroTablesStall(levelZeroStall)
	o = o.WithBaseLevelSize(baseLevelTables * s.memTable)
	o.BaseTableSize = min(o.BaseTableSize, s.memTable)
	if s.memTable >= SmallMemTableBytes && !budget.Scarce() {
		o.BaseTableSize, o.TableSizeMultiplier = tableBytes, 1
	}
	return o.WithValueLogFileSize(1 << 20).WithNumCompactors(compactors)
}

// prepare looks at the files before badger does, and removes what it cannot open.
func (s *Store) prepare() error {
	if err := checkFiles(s.dir); err != nil {
		return openError(s.dir, err)
	}
	if err := removeEmpty(s.dir); err != nil {
		return err
	}
	if err := s.openTables(); err != nil {
		return openError(s.dir, err)
	}
	if err := rewriteLogs(vfs.OS{}, s.dir); err != nil {
		return err
	}
	if err := s.loadAudit(); err != nil {
		return openError(s.dir, err)
	}
	return nil
}

// start opens badger. If that cannot flush the memtables that a crash left, it may try for ever:
// then it is left alone, with the lock, as in close.
func (s *Store) start() error {
	gaveUp := func(err error) error {
		if !errors.Is(err, errFlush) {
			return nil
		}
		return fmt.Errorf("%w: open %s: %w", ErrFailed, s.dir, err)
	}
	return s.unlessStuck(gaveUp, func() (err error) {
		if s.badger, err = openBadger(s.options()); err != nil {
			s.tables.release()
			return errors.Join(openError(s.dir, err), s.unlock())
		}
		return nil
	})
}

// unlessStuck returns the result of run, or without waiting for it the first error that stuck makes
// of one in badger's log.
func (s *Store) unlessStuck(stuck func(error) error, run func() error) error {
	first := make(chan error, 1)
	report := func(err error) {
		select {
		case first <- err:
		default:
		}
	}
	s.log.failed.Store(new(func(logged error) {
		if err := stuck(logged); err != nil {
			report(err)
		}
	}))
	go func() { report(run()) }()
	return <-first
}

// openBadger turns the panics with which badger meets some damaged files into errors.
func openBadger(o badger.Options) (db *badger.DB, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("panic while opening: %v", r)
		}
	}()
	return badger.OpenManaged(o)
}

// removeEmpty removes the logs of badger's that have no byte. A crash leaves them where badger was
// making one, or removing it, which it does by cutting it to nothing first; but it cannot open
// them.
func removeEmpty(dir string) error {
	names, err := filesOf(vfs.OS{}, dir, MemTableSuffix, valueLogSuffix)
	if err != nil {
		return fmt.Errorf("db: look for empty files: %w", err)
	}
	for _, name := range names {
		info, err := os.Stat(name)
		if err == nil && info.Size() == 0 {
			err = os.Remove(name)
		}
		if err != nil {
			return fmt.Errorf("db: remove an empty file: %w", err)
		}
	}
	return nil
}

func (s *Store) warn(text string) {
	if s.warning != nil {
		s.warning(text)
	}
}

// Damaged returns an ErrDamaged for the store in a directory.
func Damaged(dir string, err error) error {
	return fmt.Errorf("%w: %s: %w", ErrDamaged, dir, err)
}

// registryName is badger's list of encryption keys. It has none, but must be readable.
const registryName = "KEYREGISTRY"

// The ends of the names of the files behind badger's tables in memory, and of its value log.
const (
	MemTableSuffix = ".mem"
	valueLogSuffix = ".vlog"
)

// Close flushes and closes badger. Where badger cannot write it would try for ever: then it is left
// alone, and its files are as a crash leaves them.
func (s *Store) Close() error {
	s.verifier.stop()
	for _, set := range s.files {
		if set != nil {
			set.Close()
		}
	}
	s.endLoan()
	if s.memory != nil {
		return s.badger.Close()
	}
	if err := s.CheckPath(); err != nil {
		return fmt.Errorf("db: close %s: %w", s.dir, errors.Join(err, s.unlockIfIdle()))
	}
	gaveUp := func(err error) error {
		if errors.Is(err, ErrDamaged) { // badger itself is sound, and the store is marked
			return nil
		}
		return err
	}
	if err := s.unlessStuck(gaveUp, s.closeBadger); err != nil {
		return fmt.Errorf("db: close %s: %w", s.dir, err)
	}
	return nil
}

func (s *Store) closeBadger() error {
	var inputs *pinnedTables // of a compaction that begins while badger closes
	if s.audit.allowPins(false) && s.verifier.err() == nil {
		inputs = s.pinTables()
	}
	err := s.badger.Close()
	s.released.Store(true)
	if s.verifier.err() == nil {
		inputs.close()
	}
	if err == nil {
		s.recordLastFiles()
	}
	s.tables.release()
	if err == nil && s.verifier.err() == nil {
		err = forgetStarts(s.dir)
	}
	if errors.Is(err, os.ErrNotExist) {
		err = nil
	}
	if err == nil {
		err = s.keepOwner()
	} else if !vfs.IsShortage(err) {
		s.markFailed()
	}
	return errors.Join(err, s.unlock())
}

// Damaged returns an error for a record that is not what was written.
func (s *Store) Damaged(err error) error {
	if s.loan != nil {
		return Damaged(s.loan.dir, fmt.Errorf("%w; if this recurs, run juno scrub", err))
	}
	return Damaged(s.dir, err)
}

// Dir returns where the store is.
func (s *Store) Dir() string { return s.dir }

// Err returns the first failure of the store, or nil.
func (s *Store) Err() error { return s.log.err() }

// OnFailure has failed called with every failure from now on, from any goroutine.
func (s *Store) OnFailure(failed func(error)) { s.log.failed.Store(&failed) }

// Again empties the store.
func (s *Store) Again() (*Store, error) {
	if s.memory != nil { // nothing was left in it
		return s, nil
	}
	if err := s.Close(); err != nil {
		return nil, err
	}
	if err := os.RemoveAll(s.dir); err != nil {
		return nil, fmt.Errorf("db: make anew: %w", err)
	}
	return Open(s.dir, s.memTable, s.free, s.warning)
}
