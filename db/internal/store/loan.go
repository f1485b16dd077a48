package store

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"sync/atomic"

	"juno/db/internal/references"
)

// Loan reads the files of another store in place, as of the newest sync point in that store's
// tables. It needs neither a lock nor write permission, and the store's writer does not know of it.
//
// Sorted files and column blocks are kept open, so that they stay readable if the writer removes
// them. That does not work for tables, which badger truncates before it removes them. But only a
// migration removes versions, so a store's later tables have all records of its earlier ones. A
// read that fails therefore continues in the later tables, and ignores the records above the sync
// point.
type Loan struct {
	dir string
	// registry is a file that badger creates once, and so distinguishes the store from a rebuilt
	// one. While it is open, no other file can get its inode.
	registry *os.File
	// files are the open sorted files and column blocks.
	files []*os.File
	// point is the record of the sync point.
	point *borrowedItem
	// reach is the newest record of KeyReach in the tables when the loan began: a log position up
	// to which the writer had begun to write records. It may be nil.
	reach *borrowedItem
	// unknown are the paths of the tables that had no fingerprint when the loan began.
	unknown []string

	// current has the tables that reads use now.
	current atomic.Pointer[borrowedSet]
	// following is held while current is replaced, and guards closed.
	following sync.Mutex
	closed    bool
}

// borrowAttempts and followAttempts bound the attempts to open the tables, at the beginning of a
// loan and during it. The second is higher because failure costs more: a loan that cannot begin is
// replaced by a copy, but one that cannot continue fails the store that reads it.
const borrowAttempts, followAttempts = 40, 2000

var (
	errNoSyncPoint = errors.New("its tables have no sync point")
	errReplaced    = errors.New("it was replaced while it was read")
)

// Borrow begins a loan of the store in a directory. It also keeps the files named in others open,
// as far as they can be opened. After an error the store may still be usable as a Copy.
func Borrow(dir string, others []string) (*Loan, error) {
	// On Windows the writer could not remove a file that the loan has open.
	if runtime.GOOS == "windows" {
		return nil, errors.ErrUnsupported
	}
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	l := &Loan{dir: dir}
	l.current.Store(&borrowedSet{})
	if err := l.begin(); err != nil {
		l.Close()
		return nil, fmt.Errorf("db: read %s in place: %w", dir, err)
	}
	for _, name := range others {
		if f, err := os.Open(filepath.Join(dir, name)); err == nil {
			l.files = append(l.files, f)
		}
	}
	return l, nil
}

// begin opens the files of the loan, and chooses its sync point.
func (l *Loan) begin() (err error) {
	if err := checkFiles(l.dir); err != nil {
		return err
	}
	if l.registry, err = os.Open(filepath.Join(l.dir, registryName)); err != nil {
		return err
	}
	set, err := openBorrowedSet(l.dir, l.current.Load(), borrowAttempts)
	if err != nil {
		return err
	}
	l.current.Store(set)
	if err := l.read(l.findPoint); err != nil {
		return err
	}
	// The sorted files are opened after the sync point is chosen, so that they reach that point.
	if l.files, err = references.OpenRuns(l.dir); err != nil {
		return err
	}
	return l.checkRegistry()
}

// findPoint checks the tables as Open would, and chooses the sync point.
func (l *Loan) findPoint(set *borrowedSet) (err error) {
	size := int64(0)
	l.unknown = nil
	for id, t := range set.tables {
		size += t.info.Size()
		if _, known := set.prints[id]; !known {
			l.unknown = append(l.unknown, t.file.Name())
		}
	}
	// Verify all tables only if they are small, as Store.openTables usually does.
	if err := set.verify(size <= verifiedAtOnce*SmallMemTableBytes); err != nil {
		return err
	}
	if err := set.checkVersion(); err != nil {
		return err
	}
	// A store that is being migrated cannot be borrowed, because a migration does remove records.
	for _, prefix := range append(migratedElements(), fileSets[Tags].prefix) {
		old, err := set.first(place{key: prefix, version: math.MaxUint64}, placeAfter(prefix))
		if err != nil || old != nil {
			return errors.Join(err, errOldFormat)
		}
	}
	if l.reach, err = set.get(KeyReach, math.MaxUint64); err != nil {
		return err
	}
	if l.point, err = set.get(KeyPoint, math.MaxUint64); err == nil && l.point == nil {
		return errNoSyncPoint
	}
	return err
}

// checkVersion returns an error unless the tables have an identity whose version can be read in
// place.
func (set *borrowedSet) checkVersion() error {
	// The first byte of an identity is the version of the format.
	switch identity, err := set.get(KeyIdentity, 1); {
	case err != nil:
		return err
	case identity == nil:
		return errNoSyncPoint
	case identity.value.Value[0] < IdentityVersion:
		return errOldFormat
	case identity.value.Value[0] > identityVersionNewest:
		return ErrVersion
	}
	return nil
}

// checkRegistry returns errReplaced if the directory now holds another store.
func (l *Loan) checkRegistry() error {
	opened, errOpened := l.registry.Stat()
	now, err := os.Stat(l.registry.Name())
	if errOpened != nil || err != nil || !os.SameFile(opened, now) {
		return errReplaced
	}
	return nil
}

// read calls a function with the current tables. As long as the function fails and there are newer
// tables, read calls it again with those.
func (l *Loan) read(from func(*borrowedSet) error) error {
	for {
		set := l.current.Load()
		failure := guarded(func() error { return from(set) })
		if failure == nil {
			return nil
		}
		if err := l.follow(set, failure); err != nil {
			return err
		}
	}
}

// follow replaces the set of tables in which a read has failed by a newer one. If there is no newer
// one, the failure is damage, and follow returns it.
func (l *Loan) follow(failed *borrowedSet, failure error) error {
	l.following.Lock()
	defer l.following.Unlock()
	if l.closed {
		return ErrClosed
	}
	// Another goroutine may have replaced the set already.
	if l.current.Load() != failed {
		return nil
	}
	// The check of a newer set can fail too, for example if the writer has removed another table
	// meanwhile. So continue until a set passes, or the manifest has stopped changing.
	for tried := failed.manifest; ; {
		set, err := openBorrowedSet(l.dir, failed, followAttempts)
		if err != nil {
			return err
		}
		if bytes.Equal(set.manifest, tried) {
			set.closeExcept(failed)
			return failure
		}
		failure = guarded(func() error { return l.checkSuccessor(set) })
		if failure == nil {
			l.current.Store(set)
			failed.closeExcept(set)
			return nil
		}
		set.closeExcept(failed)
		tried = set.manifest
	}
}

// checkSuccessor returns an error unless a set has later tables of the same store. The tables of a
// rebuilt store will not do, because it may divide the same history into different records.
func (l *Loan) checkSuccessor(set *borrowedSet) error {
	// l.point is nil while the loan is still choosing its sync point.
	if err := l.checkRegistry(); err != nil || l.point == nil {
		return err
	}
	point, err := set.get(KeyPoint, l.point.Version())
	if err != nil {
		return err
	}
	if point == nil || !bytes.Equal(point.value.Value, l.point.value.Value) {
		return errReplaced
	}
	return set.checkVersion()
}

// get returns the newest record of a key that is above neither version nor the sync point, or nil.
// Only the record of KeyReach may be above the sync point.
func (l *Loan) get(key []byte, version uint64) (found *borrowedItem, err error) {
	// This is the only record that is shown from above the sync point. Open needs it to detect a
	// log that has lost entries.
	if l.reach != nil && version >= l.reach.Version() && bytes.Equal(key, KeyReach) {
		return l.reach, nil
	}
	err = l.read(func(set *borrowedSet) (err error) {
		found, err = set.get(key, min(version, l.point.Version()))
		return err
	})
	return found, err
}

// Close closes the files. It may be called more than once, and on a nil loan.
func (l *Loan) Close() {
	if l == nil {
		return
	}
	l.following.Lock()
	defer l.following.Unlock()
	l.closed = true
	l.current.Load().closeExcept(&borrowedSet{})
	for _, f := range append(l.files, l.registry) {
		_ = f.Close() // it was only read
	}
}
