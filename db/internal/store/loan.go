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

// Loan is the state of another store at the newest sync point in its tables, read in place. It
// needs neither a lock nor write permission, and the writer does not know of it.
//
// Sorted files and column blocks are kept open, so that they outlive their names. That does not
// help with tables, which badger empties before it removes them. But a store never removes a
// version, so its later tables have all records of its earlier ones. A read that fails goes on in
// those, and the records above the sync point are ignored.
type Loan struct {
	dir string
	// registry tells the store from a rebuilt one. While it is open, no other file gets its inode.
	registry *os.File
	files    []*os.File
	point    *lentItem // the record of the sync point
	reach    *lentItem // the newest record of KeyReach when the loan began; may be nil
	unknown  []string  // the tables that had no fingerprint then

	current   atomic.Pointer[lentSet]
	following sync.Mutex
	closed    bool
}

// How often the tables are listed. A loan that cannot begin costs a copy, and one that cannot go on
// costs a replay.
const borrowAttempts, followAttempts = 40, 2000

var (
	errNoSyncPoint = errors.New("its tables have no sync point")
	errReplaced    = errors.New("it was replaced while it was read")
)

// Borrow begins a loan of the store in a directory, and of those of some other files there that can
// be opened. After an error the store may still be usable as a Copy.
func Borrow(dir string, others []string) (*Loan, error) {
	if runtime.GOOS == "windows" { // the writer could not remove an open file
		return nil, errors.ErrUnsupported
	}
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	l := &Loan{dir: dir}
	l.current.Store(&lentSet{})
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

func (l *Loan) begin() (err error) {
	if err := checkFiles(l.dir); err != nil {
		return err
	}
	if l.registry, err = os.Open(filepath.Join(l.dir, registryName)); err != nil {
		return err
	}
	set, err := openLentSet(l.dir, l.current.Load(), borrowAttempts)
	if err != nil {
		return err
	}
	l.current.Store(set)
	if err := l.read(l.findPoint); err != nil {
		return err
	}
	if l.files, err = references.OpenRuns(l.dir); err != nil { // last, so they reach the point
		return err
	}
	return l.checkRegistry()
}

// findPoint checks the tables as Open would, and chooses the sync point.
func (l *Loan) findPoint(set *lentSet) (err error) {
	size := int64(0)
	l.unknown = nil
	for id, t := range set.tables {
		size += t.info.Size()
		if _, known := set.prints[id]; !known {
			l.unknown = append(l.unknown, t.file.Name())
		}
	}
	if err := set.verify(size <= verifiedAtOnce*SmallMemTableBytes); err != nil {
		return err
	}
	if err := set.checkVersion(); err != nil {
		return err
	}
	for _, prefix := range migratedPrefixes() { // a migration does remove records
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

func (set *lentSet) checkVersion() error {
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

func (l *Loan) checkRegistry() error {
	opened, errOpened := l.registry.Stat()
	now, err := os.Stat(l.registry.Name())
	if errOpened != nil || err != nil || !os.SameFile(opened, now) {
		return errReplaced
	}
	return nil
}

// read calls a function with the tables. While it fails, it calls it again with newer ones.
func (l *Loan) read(from func(*lentSet) error) error {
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

// follow replaces the tables in which a read has failed. If there are no newer ones, the failure is
// damage.
func (l *Loan) follow(failed *lentSet, failure error) error {
	l.following.Lock()
	defer l.following.Unlock()
	if l.closed {
		return ErrClosed
	}
	if l.current.Load() != failed {
		return nil
	}
	for tried := failed.manifest; ; {
		set, err := openLentSet(l.dir, failed, followAttempts)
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

// checkSuccessor returns an error unless some tables are later ones of the same store. Those of
// another one divide the same history into other records.
func (l *Loan) checkSuccessor(set *lentSet) error {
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

// get returns the newest record of a key up to a version and the sync point, or nil.
func (l *Loan) get(key []byte, version uint64) (found *lentItem, err error) {
	// This record alone is shown above the point: it tells a log that has lost entries.
	if l.reach != nil && version >= l.reach.Version() && bytes.Equal(key, KeyReach) {
		return l.reach, nil
	}
	err = l.read(func(set *lentSet) (err error) {
		found, err = set.get(key, min(version, l.point.Version()))
		return err
	})
	return found, err
}

// Close closes the files. It may be called again, and for nil.
func (l *Loan) Close() {
	if l == nil {
		return
	}
	l.following.Lock()
	defer l.following.Unlock()
	l.closed = true
	l.current.Load().closeExcept(&lentSet{})
	for _, f := range append(l.files, l.registry) {
		_ = f.Close() // it was only read
	}
}
