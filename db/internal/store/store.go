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
	"juno/internal/access/budget"
	"juno/internal/sys/vfs"
)

// These are the sizes of the store. memtable.go has the size of a memtable.
const (
	// memTables is the number of full memtables that may wait to be flushed.
	memTables = 2
	// LevelZeroTables is the number of tables in level 0 at which they are compacted, and
	// baseLevelTables is the size of the level below, in memtables. If new records are spread over
	// all keys, each compaction rewrites a whole level. With more tables at a time and fewer levels
	// than badger's defaults, each record is rewritten less often.
	LevelZeroTables = 12
	baseLevelTables = 8
	// levelZeroStall is the number of tables in level 0 at which badger stops flushing until a
	// compaction has run.
	levelZeroStall = 3 * LevelZeroTables
	// valueBytesMax is larger than the longest value, which is the result of an entry. All values
	// therefore stay in the tables, and badger's value log, its separate file for large values, is
	// empty.
	valueBytesMax = 1 << 20
)

// This fails to compile if a result could exceed valueBytesMax. A result consists of the effects of
// a program, three texts and a few short fields.
const _ = uint(valueBytesMax - hopper.EffectsBytesMax - 3*juno.ResultTextBytesMax - 1024)

// Store wraps badger with the few operations that a ledger needs. It is safe for concurrent use,
// unless a method says otherwise.
type Store struct {
	dir string
	// opened identifies the directory that was opened (see CheckPath).
	opened os.FileInfo
	// unlock releases the lock on the directory. Badger must be closed or idle by then.
	unlock func() error
	// memTable is the size of a memtable, in bytes.
	memTable int64
	badger   *badger.DB
	log      *storeLog
	// tables follows badger's list of tables (tables.go), and verifier has the first damage that
	// has failed the store (damage.go).
	tables   tableList
	verifier verifier
	// released is set when closeBadger has closed badger. The mappings of the tables must not be
	// read after that.
	released atomic.Bool
	// audit checks each compaction (audit.go), and recorder keeps the fingerprints of the files
	// (fingerprints.go).
	audit    compactionAudit
	recorder recorder
	// free returns how many bytes can still be written in a directory. If it is nil, free space is
	// not checked.
	free func(dir string) (int64, error)
	// lastAmple is the last time at which the disk had ampleBytes bytes to spare. For a short while
	// after it, writes do not check the free space.
	lastAmple atomic.Pointer[time.Time]
	// warning reports a fault that does not stop the store. It may be nil.
	warning func(string)
	// Balances has the balances, which are not stored under their own keys in badger. OpenParts
	// sets it.
	Balances *history.History
	// files has the elements in sorted files, which are not in badger at all. OpenParts sets it.
	files [FileSets]*references.Set
	// fenced is true for a set of sorted files once the store's format is known to have the version
	// that the set requires, so that releases without the set refuse the store.
	fenced [FileSets]bool
	// raising is held during Raise.
	raising sync.Mutex
	// writing is held during Write and AwaitCompaction.
	writing sync.Mutex
	// compacted is the time at which AwaitCompaction last checked the levels and let a write pass.
	// writing guards it.
	compacted time.Time
	// overlay is set only in the result of Overlay.Store. The field badger is then nil, so only the
	// methods that read through the overlay, such as Element, may be called.
	overlay *Overlay
	// fsys is the file system of the sorted files, and of the column blocks that package columns
	// keeps in the same directory.
	fsys vfs.FS
	// loan and memory are nil, except in a reader's store (see OpenTemporary). memory is set if
	// that store has no files.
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
	s.lastAmple.Store(new(time.Time))
	return s
}

// Open opens or creates the store in dir, with memtables of memTable bytes. The function free
// returns the free space of a directory, and warn reports a fault that does not stop the store.
// Both may be nil. The caller must call OpenParts before it reads balances or anything in the
// sorted files.
func Open(
	dir string, memTable int64, free func(string) (int64, error), warn func(string),
) (*Store, error) {
	s := newStore(dir, memTable, free, warn)
	// Badger will flush any memtables that a crash has left, so reads must watch the manifest.
	s.tables.flushes.Store(1)
	err := vfs.OS{}.MkdirAll(dir)
	if err == nil {
		s.opened, err = os.Stat(dir)
	}
	if err != nil {
		return nil, fmt.Errorf("db: make directory: %w", err)
	}
	if err := s.checkFreeSpace(); err != nil {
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
	// Badger can create iterators from now on, so the audit may pin the inputs of a compaction.
	s.audit.allowPins(true)
	s.noticeFiles()
	// Badger only logs some errors, so it may have opened in spite of one.
	if err := errors.Join(s.log.err(), s.keepOwner()); err != nil {
		_ = s.Close()
		return nil, err
	}
	return s, nil
}

// options returns the options with which badger is opened.
func (s *Store) options() badger.Options {
	o := badger.DefaultOptions(s.dir).WithLogger(s.log).WithBypassLockGuard(true) // see lockStore
	// Keep every version. The store uses no transactions that could conflict, and syncs its files
	// itself (sync.go).
	o = o.WithNumVersionsToKeep(math.MaxInt).WithDetectConflicts(false).WithSyncWrites(false)
	// Badger ends a table by its compressed size and builds it in memory uncompressed, so
	// repetitive values would make a compaction take twenty times the memory.
	o = o.WithMetricsEnabled(false).WithCompression(options.None)
	o = o.WithChecksumVerificationMode(options.OnBlockRead)
	o = o.WithMemTableSize(s.memTable).WithNumMemtables(memTables)
	// Blocks and indexes are read in place. Badger's cache would count the rest of a block's file
	// as part of the block's size, and so hold almost no blocks.
	o = o.WithBlockCacheSize(0).WithIndexCacheSize(0)
	// Keep values in the tables and out of the value log. Badger refuses a threshold above the size
	// of a transaction, which is 15 % of a memtable.
	o = o.WithValueThreshold(min(valueBytesMax, s.memTable*15/100))
	o = o.WithNumLevelZeroTables(LevelZeroTables).WithNumLevelZeroTablesStall(levelZeroStall)
	o = o.WithBaseLevelSize(baseLevelTables * s.memTable)
	o.BaseTableSize = min(o.BaseTableSize, s.memTable)
	if s.memTable >= SmallMemTableBytes && !budget.Scarce() {
		o.BaseTableSize, o.TableSizeMultiplier = tableBytes, 1
	}
	return o.WithValueLogFileSize(1 << 20).WithNumCompactors(compactors)
}

// prepare checks the files before badger opens them, removes the empty ones that badger cannot
// open, and makes badger's logs durable.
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

// start opens badger. If badger cannot flush the memtables that a crash has left, it may retry for
// ever. start then returns an error, and leaves badger running with the directory locked, as Close
// does.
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

// unlessStuck calls run in a goroutine and returns its result, unless badger gets stuck first.
// Meanwhile it passes each error that would stop the ledger to stuck. If stuck returns an error,
// unlessStuck returns that at once, and abandons run. It replaces the callback of OnFailure.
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

// openBadger opens badger, and returns an error instead of the panic that some damaged files cause.
func openBadger(o badger.Options) (db *badger.DB, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("panic while opening: %v", r)
		}
	}()
	return badger.OpenManaged(o)
}

// removeEmpty removes badger's empty log files, which badger cannot open. A crash leaves such a
// file if badger was creating it, or was removing it, because badger truncates a file first.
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

// registryName is the file with badger's encryption keys. It has no keys, but must be readable.
const registryName = "KEYREGISTRY"

// These are the suffixes of the log files of badger's memtables, and of its value log.
const (
	MemTableSuffix = ".mem"
	valueLogSuffix = ".vlog"
)

// Close flushes and closes badger. If badger cannot write, it would retry for ever. Close then
// returns an error and leaves badger running. Its files are in the state that a crash would leave.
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
	// Badger closes by writing to its path, which may now belong to another store.
	if err := s.CheckPath(); err != nil {
		return fmt.Errorf("db: close %s: %w", s.dir, errors.Join(err, s.unlockIfIdle()))
	}
	gaveUp := func(err error) error {
		// After damage, keep waiting: badger itself works, and the store is marked as failed.
		if errors.Is(err, ErrDamaged) {
			return nil
		}
		return err
	}
	if err := s.unlessStuck(gaveUp, s.closeBadger); err != nil {
		return fmt.Errorf("db: close %s: %w", s.dir, err)
	}
	return nil
}

// closeBadger closes badger, records the fingerprints of its last files, and unlocks the directory.
func (s *Store) closeBadger() error {
	// Badger may begin a compaction while it closes, and can make no iterator then. So the tables
	// are pinned now, which keeps the inputs of that compaction.
	var inputs *pinnedTables
	if s.audit.allowPins(false) && s.verifier.err() == nil {
		inputs = s.pinTables()
	}
	err := s.badger.Close()
	s.released.Store(true)
	// After damage the pinned tables stay on the disk, for the next start to find.
	if s.verifier.err() == nil {
		inputs.close()
	}
	if err == nil {
		s.recordLastFiles()
	}
	s.tables.release()
	// The file StartsName makes the next start verify all tables first. Keep it only after damage
	// or an unclean close.
	if err == nil && s.verifier.err() == nil {
		err = forgetStarts(s.dir)
	}
	if errors.Is(err, os.ErrNotExist) {
		err = nil
	}
	// Any failure so far, except a shortage of descriptors, keeps later processes from using the
	// store.
	if err == nil {
		err = s.keepOwner()
	} else if !vfs.IsShortage(err) {
		s.markFailed()
	}
	return errors.Join(err, s.unlock())
}

// Damaged returns an ErrDamaged for a record that is not what was written. Unlike FailDamaged, it
// does not fail the store.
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

// OnFailure registers a function that is called with every later failure until Close, from any
// goroutine.
func (s *Store) OnFailure(failed func(error)) { s.log.failed.Store(&failed) }

// Again begins the store anew, as after an interrupted creation. It closes the store, deletes its
// directory, and returns a new empty store there. It returns a store in memory unchanged.
func (s *Store) Again() (*Store, error) {
	// A store in memory has no files of an earlier process.
	if s.memory != nil {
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
