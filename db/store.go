package db

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"os"
	"sync"
	"sync/atomic"
	"time"

	badger "github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"
	"github.com/dgraph-io/badger/v4/pb"

	"juno"
	"juno/db/hopper"
	"juno/db/internal/history"
	"juno/internal/budget"
	"juno/vfs"
)

// Sizes of the store; memtable.go has that of a table in memory.
const (
	// memTables is how many full tables in memory may wait to be written.
	memTables = 2
	// References are spread over all keys, so each compaction rewrites a whole level. With more
	// tables at a time and fewer levels than badger's defaults, each is rewritten less often.
	levelZeroTables = 12
	baseLevelTables = 8
	// levelZeroStall is at how many tables badger stops flushing until a compaction has run.
	levelZeroStall = 3 * levelZeroTables
	// valueBytesMax is above the longest value, a result, so that all values stay in the tables
	// and badger's value log is empty.
	valueBytesMax = 1 << 20
	// writesPending is how many of badger's own write batches may be on their way. A second one
	// would end the process if the first finds no memtable (store.memTableError).
	writesPending = 1
	// loaderWrites is from how many writes on a KVLoader is cheaper than a WriteBatch: it
	// allocates room for a full batch at once.
	loaderWrites = 512
)

// A result has what a program did, and three texts.
const _ = uint(valueBytesMax - hopper.EffectsBytesMax - 3*juno.ResultTextBytesMax - 1024)

// store is badger with the few operations that a ledger needs. It is safe for concurrent use.
type store struct {
	dir        string
	opened     os.FileInfo  // of dir
	unlock     func() error // of dir, once badger is closed
	memTable   int64        // bytes of a table in memory
	badger     *badger.DB
	log        *storeLog
	verifier   *verifier
	mismatches mismatchWatch
	audit      compactionAudit
	// free returns how many bytes can still be written below a directory; nil does not ask.
	free func(dir string) (int64, error)
	// plenty is when there was last roomPlenty.
	plenty atomic.Pointer[time.Time]
	// warning, if not nil, is Options.Warn.
	warning func(string)
	// balances are not among the elements that badger has under their own keys.
	balances *history.History
	// writing is held by write and awaitCompaction.
	writing sync.Mutex
	// compacted is when the levels were last found in order.
	compacted time.Time
	// overlay, if set, answers the reads of views in the place of badger, which is nil.
	overlay *overlay
}

// openStore opens or creates the store in dir.
func openStore(
	dir string, memTable int64, free func(string) (int64, error), warn func(string),
) (*store, error) {
	s := &store{dir: dir, memTable: memTable, free: free, warning: warn}
	s.log = newStoreLog(s)
	s.plenty.Store(new(time.Time))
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
		if s.verifier != nil {
			s.verifier.release()
		}
		return nil, errors.Join(err, s.unlock())
	}
	s.mismatches.foreign.Store(mismatches.Load())
	if err := s.start(); err != nil {
		return nil, err
	}
	s.mismatches.ready.Store(true)
	s.audit.allowPins(true)
	// Damaged tables that badger finds while opening it leaves out, and only logs that it did.
	if err := errors.Join(s.log.err(), s.keepOwner()); err != nil {
		_ = s.close()
		return nil, err
	}
	return s, nil
}

func (s *store) options() badger.Options {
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
	o = o.WithNumLevelZeroTables(levelZeroTables).WithNumLevelZeroTablesStall(levelZeroStall)
	o = o.WithBaseLevelSize(baseLevelTables * s.memTable)
	o.BaseTableSize = min(o.BaseTableSize, s.memTable)
	if s.memTable >= smallMemTableBytes && !budget.Scarce() {
		o.BaseTableSize, o.TableSizeMultiplier = tableBytes, 1
	}
	return o.WithValueLogFileSize(1 << 20).WithNumCompactors(compactors)
}

// prepare looks at the files before badger does, and removes what it cannot open.
func (s *store) prepare() (err error) {
	if err := checkFiles(s.dir); err != nil {
		return openError(s.dir, err)
	}
	if err := removeEmpty(s.dir); err != nil {
		return err
	}
	o := s.options()
	if s.verifier, err = openVerifier(&o); err != nil {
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
func (s *store) start() error {
	started := make(chan error, 1)
	report := func(err error) {
		select {
		case started <- err:
		default:
		}
	}
	s.log.failed.Store(new(func(err error) {
		if errors.Is(err, errFlush) {
			report(fmt.Errorf("%w: open %s: %w", ErrFailed, s.dir, err))
		}
	}))
	go func() {
		var err error
		if s.badger, err = openBadger(s.options()); err != nil {
			s.verifier.release()
			err = errors.Join(openError(s.dir, err), s.unlock())
		}
		report(err)
	}()
	return <-started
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
	names, err := filesOf(vfs.OS{}, dir, memTableSuffix, valueLogSuffix)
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

func (s *store) warn(text string) {
	if s.warning != nil {
		s.warning(text)
	}
}

func damaged(dir string, err error) error {
	return fmt.Errorf("%w: %s: %w", ErrDamaged, dir, err)
}

// record is one version of one key, to be written. Its bytes must not change until write returns.
type record struct {
	key, value []byte
	version    uint64
}

// write writes records in order; it returns when all are in badger's memory and in its own log,
// which nobody has synced. Reads see them one by one.
func (s *store) write(records []record) error {
	if len(records) == 0 {
		return nil
	}
	s.writing.Lock()
	defer s.writing.Unlock()
	if err := cmp.Or(s.memTableError(), s.room()); err != nil {
		return err
	}
	if err := s.awaitDescriptor(); err != nil {
		return err
	}
	records, marks, err := s.writeChunks(records)
	if err == nil {
		err = s.send(records, marks)
	}
	if err != nil {
		return fmt.Errorf("db: write %d records to %s: %w", len(records), s.dir, err)
	}
	if err := s.log.err(); err != nil {
		return fmt.Errorf("db: %s: %w", s.dir, err)
	}
	return nil
}

// send hands records over. Of a batch that fits one of badger's transactions the order inside is
// badger's own: callers whose order matters call write twice. marks, if not nil, has the user
// meta of each.
func (s *store) send(records []record, marks []byte) error {
	if len(records) < loaderWrites {
		batch := s.badger.NewManagedWriteBatch()
		batch.SetMaxPendingTxns(writesPending)
		defer batch.Cancel()
		for i := range records {
			r := &records[i]
			e := badger.NewEntry(r.key, r.value)
			if marks != nil {
				e.UserMeta = marks[i]
			}
			if err := batch.SetEntryAt(e, r.version); err != nil {
				return err
			}
		}
		return batch.Flush()
	}
	loader := s.badger.NewKVLoader(writesPending)
	kv := &pb.KV{}
	for i := range records {
		r := &records[i]
		kv.Key, kv.Value, kv.Version = r.key, r.value, r.version
		if marks != nil {
			kv.UserMeta = marks[i : i+1]
		}
		if err := s.load(loader, kv); err != nil {
			return err
		}
	}
	return s.finishLoad(loader)
}

// load adds a record to a loader. After an error nothing is on its way, and the loader is dropped.
func (s *store) load(loader *badger.KVLoader, kv *pb.KV) error {
	if err := s.memTableError(); err != nil {
		return err
	}
	return loader.Set(kv)
}

func (s *store) finishLoad(loader *badger.KVLoader) error {
	if err := s.memTableError(); err != nil {
		return err
	}
	return loader.Finish()
}

// registryName is badger's list of encryption keys. It has none, but must be readable.
const registryName = "KEYREGISTRY"

// The ends of the names of the files behind badger's tables in memory, and of its value log.
const (
	memTableSuffix = ".mem"
	valueLogSuffix = ".vlog"
)

// get returns the newest version of key that is not above version, and that version. It returns
// nil if there is none. The value is the caller's.
func (s *store) get(key []byte, version uint64) (value []byte, at uint64, err error) {
	txn, err := s.read(key, version)
	if err != nil {
		return nil, 0, err
	}
	defer txn.Discard()
	var item *badger.Item
	errWhole := s.readWhole(func() { item, err = txn.Get(key) })
	if err := cmp.Or(errWhole, s.confirm()); err != nil {
		return nil, 0, err
	}
	if errors.Is(err, badger.ErrKeyNotFound) {
		return nil, 0, nil
	}
	if err == nil {
		value, err = s.value(item, nil)
	}
	if err != nil {
		return nil, 0, fmt.Errorf("db: read %.40q of %s: %w", key, s.dir, err)
	}
	return value, item.Version(), nil
}

// iterator is an iterator of badger's with its transaction.
type iterator struct {
	*badger.Iterator
	txn *badger.Txn
}

// Close releases both.
func (it *iterator) Close() {
	it.Iterator.Close()
	it.txn.Discard()
}

// iterate returns an iterator over the records with o.Prefix, as of a version. It must be closed.
func (s *store) iterate(version uint64, o badger.IteratorOptions) (*iterator, error) {
	return s.iterateBy(o.Prefix, version, func(txn *badger.Txn) *badger.Iterator {
		return txn.NewIterator(o)
	})
}

// iterateBy is iterate for an iterator that open makes. An iterator keeps the tables that it began
// with, so they need to be whole only then.
func (s *store) iterateBy(
	prefix []byte, version uint64, open func(*badger.Txn) *badger.Iterator,
) (*iterator, error) {
	txn, err := s.read(prefix, version)
	if err != nil {
		return nil, err
	}
	it := &iterator{txn: txn}
	err = s.readWhole(func() {
		if it.Iterator != nil {
			it.Iterator.Close()
		}
		it.Iterator = open(txn)
	})
	if err != nil {
		if it.Iterator != nil {
			it.Iterator.Close() // not the transaction: it may count one that was never made
		}
		return nil, err
	}
	return it, nil
}

// check reads every block and verifies its checksum, also of those that were sound before. Badger
// panics at some damaged ones.
func (s *store) check() (err error) {
	if err := s.verify(nil, nil); err != nil {
		return err
	}
	defer func() {
		if recover() != nil {
			err = damaged(s.dir, errors.New("a block of a table cannot be read"))
		}
	}()
	if err := s.badger.VerifyChecksum(); err != nil {
		return damaged(s.dir, err)
	}
	return s.log.err()
}

// close flushes and closes badger. Where badger cannot write it would try for ever: then it is left
// alone, and its files are as a crash leaves them.
func (s *store) close() error {
	s.verifier.stop()
	if err := s.checkPath(); err != nil {
		return fmt.Errorf("db: close %s: %w", s.dir, err)
	}
	closed := make(chan error, 2) // neither sender ever waits: the first word counts
	s.log.failed.Store(new(func(err error) {
		if errors.Is(err, ErrDamaged) { // badger itself is sound, and the store is marked
			return
		}
		select {
		case closed <- err:
		default:
		}
	}))
	go func() {
		s.audit.allowPins(false)
		err := s.badger.Close()
		s.verifier.release()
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
		select {
		case closed <- errors.Join(err, s.unlock()):
		default:
		}
	}()
	if err := <-closed; err != nil {
		return fmt.Errorf("db: close %s: %w", s.dir, err)
	}
	return nil
}
