package store

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"sync"
	"sync/atomic"
	"time"

	badger "github.com/dgraph-io/badger/v4"

	"juno/internal/sys/vfs"
)

// Badger does not report damage: a read that meets a damaged block finds an older version or no
// such key. An iterator skips the rest of the table, and so does a compaction. So the store
// verifies what badger has read. A read ends with the blocks that decide its result (read.go), and
// a compaction must have written as many records as its inputs had (audit.go). The tables that a
// store has when it is opened are also verified in the background, and before the first compaction
// takes effect.

// StartsName is a file that makes the next start verify all tables before badger runs. A start that
// leaves the tables unverified creates it, and so does Copy. It is removed once the tables are
// verified, or at a clean close. A compaction that meets a damaged block can end the process, and
// without this file every later start could end in the same way.
const StartsName = "STARTS"

// verifiedAtOnce is a size, in memtables. Tables of at most that total size are verified while the
// store is opened.
const verifiedAtOnce = 2

// storeFileName matches the names that the store and badger use, such as MANIFEST and 000012.sst,
// except for the names of the sorted files.
var storeFileName = regexp.MustCompile(`^[A-Z][A-Z-]+(\.\w+)?$|\.(sst|vlog|mem)$`)

// checkFiles returns an error if a store's directory has a pipe or a link, or a folder whose name
// matches storeFileName. Badger would wait for a pipe, and write through a link to wherever it
// leads, and the directory may have come from a third party. It also refuses a store that has
// failed.
func checkFiles(dir string) error {
	names, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, n := range names {
		if n.Name() == failedName {
			return errors.New("an earlier run found it damaged, or could not write or sync it")
		}
		// Volumes and file servers add folders such as lost+found and .snapshot.
		ofVolume := n.IsDir() && !storeFileName.MatchString(n.Name())
		if !n.Type().IsRegular() && !ofVolume {
			return fmt.Errorf("%s: want regular files only", filepath.Join(dir, n.Name()))
		}
	}
	return nil
}

// verifier holds the state of the first verification of all tables, and the first damage that has
// failed the store.
type verifier struct {
	first  sync.Mutex  // held during that verification
	done   atomic.Bool // it has found nothing
	damage atomic.Pointer[error]

	// closing is closed by stop. background waits for the goroutine of VerifyInBackground.
	closing    chan struct{}
	closeOnce  sync.Once
	background sync.WaitGroup
}

// openTables returns an error if a table cannot be opened. It verifies all of them if they are
// small, or if the file StartsName asks for it.
func (s *Store) openTables() error {
	if err := checkManifest(s.dir); err != nil {
		return err
	}
	now, err := readManifest(s.dir)
	if err != nil {
		return err
	}
	if err := s.tables.follow(s.dir, now); err != nil {
		return err
	}
	if err := s.checkFingerprints(); err != nil {
		return err
	}
	size := s.TableBytes()
	// Large tables are left to the verification in the background, unless the file StartsName
	// exists. That file is created now, in case this process ends before it has verified them.
	if _, err := os.Lstat(filepath.Join(s.dir, StartsName)); err != nil &&
		size > verifiedAtOnce*s.memTable {
		return demandVerification(s.dir)
	}
	for _, t := range s.tables.current.Load().all {
		if err := t.verifyMapped(); err != nil {
			return err
		}
	}
	s.verifier.done.Store(true)
	return forgetStarts(s.dir)
}

// checkManifest returns an error if badger would refuse the manifest. It also returns one if there
// are tables but no manifest, because badger would then delete the tables.
func checkManifest(dir string) error {
	list, err := os.Open(filepath.Join(dir, ManifestName))
	if errors.Is(err, fs.ErrNotExist) {
		tables, errList := filesOf(vfs.OS{}, dir, tableSuffix)
		if len(tables) > 0 {
			return err
		}
		return errList
	}
	if err != nil {
		return err
	}
	defer list.Close()
	_, _, err = badger.ReplayManifestFile(list, 0, badger.Options{})
	return err
}

// demandVerification makes the next start of the store in dir verify all tables first.
func demandVerification(dir string) error {
	return os.WriteFile(filepath.Join(dir, StartsName), nil, 0o600)
}

// forgetStarts undoes demandVerification.
func forgetStarts(dir string) error {
	if err := os.Remove(filepath.Join(dir, StartsName)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// err returns the first damage that has failed the store, or nil.
func (v *verifier) err() error {
	if e := v.damage.Load(); e != nil {
		return *e
	}
	return nil
}

// stop ends the background verification. The store must not be read afterwards.
func (v *verifier) stop() {
	v.closeOnce.Do(func() { close(v.closing) })
	v.background.Wait()
}

// FailDamaged fails the store, so that later reads of its tables and sorted files return an error.
// It returns the first damage that has failed the store, as an ErrDamaged.
func (s *Store) FailDamaged(cause error) error {
	s.verifier.damage.CompareAndSwap(nil, new(s.Damaged(cause)))
	err := s.verifier.err()
	s.log.fail(err)
	return err
}

// failIfDamaged takes the result of a verification, and fails the store if it is an error. It
// ignores an error in a table that badger has deleted, because no read uses that table any more.
// Once badger is closed, it returns ErrClosed or the earlier damage instead.
func (s *Store) failIfDamaged(found error) error {
	if found == nil {
		return nil
	}
	if s.released.Load() {
		return cmp.Or(s.verifier.err(), ErrClosed)
	}
	if d := (*tableDamage)(nil); errors.As(found, &d) {
		if err := s.followTables(); err != nil {
			return err
		}
		info, err := os.Stat(d.table.file)
		if d.table.unlisted.Load() && (err != nil || info.Size() == 0) {
			return nil
		}
	}
	return s.FailDamaged(found)
}

// failIfPanicked fails the store if panicked, a panic of badger's, is not nil. It first verifies
// all tables, so that the error can name the damaged one.
func (s *Store) failIfPanicked(panicked error) error {
	if panicked == nil {
		return nil
	}
	if err := s.verifyTables(s.tables.current.Load().all, nil); err != nil {
		return err
	}
	return s.failIfDamaged(panicked)
}

// verifyTables verifies whole tables. If quit is closed, it returns ErrClosed before the next
// table.
func (s *Store) verifyTables(tables []*tableCheck, quit <-chan struct{}) error {
	for _, t := range tables {
		select {
		case <-quit:
			return ErrClosed
		default:
		}
		if err := s.failIfDamaged(t.verifyMapped()); err != nil {
			return err
		}
	}
	return s.verifier.err()
}

// verifyOnce verifies all tables, unless that was done since the store was opened.
func (s *Store) verifyOnce(quit <-chan struct{}) error {
	v := &s.verifier
	v.first.Lock()
	defer v.first.Unlock()
	if v.done.Load() {
		return v.err()
	}
	if err := s.verifyTables(s.tables.current.Load().all, quit); err != nil {
		return err
	}
	v.done.Store(true)
	if s.CheckPath() == nil {
		_ = forgetStarts(s.dir) // if it stays, the next start is slower
	}
	return nil
}

// Check verifies every table again. Damage fails the store.
func (s *Store) Check() error {
	if err := s.followTables(); err != nil {
		return err
	}
	if s.loan != nil {
		err := s.loan.read(func(set *borrowedSet) error { return set.verify(true) })
		if err != nil {
			return s.loanError(err)
		}
	}
	if !s.Verified() {
		return cmp.Or(s.verifyOnce(nil), s.log.err())
	}
	return cmp.Or(s.verifyTables(s.tables.current.Load().all, nil), s.log.err())
}

// verifyDelay postpones the background verification, so that it takes no CPU time from the startup,
// or from a process that runs one query and exits.
const verifyDelay = 500 * time.Millisecond

// VerifyInBackground starts a goroutine that verifies all tables after verifyDelay, unless they
// have been verified by then.
func (s *Store) VerifyInBackground() {
	v := &s.verifier
	v.background.Go(func() {
		select {
		case <-time.After(verifyDelay):
			_ = s.verifyOnce(v.closing) // damage has failed the store
		case <-v.closing:
		}
	})
}

// awaitVerified verifies all tables, unless that has been done. A compaction calls it before its
// outputs replace its inputs. If a table is damaged, the call blocks until the store is being
// closed and is durably marked as failed, so that nobody reads what the compaction has left.
func (s *Store) awaitVerified() {
	if s.verifyOnce(nil) == nil {
		return
	}
	<-s.verifier.closing
	for !s.markFailed() {
		s.log.fail(errors.New("a damaged store cannot be marked")) // so that close gives up
		time.Sleep(time.Second)
	}
}

// Verified reports whether all tables were verified since the store was opened.
func (s *Store) Verified() bool { return s.verifier.done.Load() }

// StopVerifying ends the background verification, and lets a compaction continue that damage has
// held back. The store must not be read afterwards.
func (s *Store) StopVerifying() { s.verifier.stop() }
