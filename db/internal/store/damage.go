package store

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sort"
	"sync"
	"sync/atomic"
	"time"

	badger "github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/table"

	"juno/vfs"
)

// Badger does not report damage: a read that meets a damaged block says that there is no such key,
// an iterator that it is at its end, and a compaction leaves out the rest. So the tables that a
// store has when it is opened are verified: a block before the first read that needs it
// (Store.read), and all of them in the background and before the first compaction takes effect
// (Store.awaitVerified). mismatch.go is about damage after that.

// StartsName is a file that makes the next start verify all tables before badger runs. It exists
// while some are unverified, because a compaction that meets a damaged block can end the process.
// Earlier releases count their starts in it, and verify likewise from startsText on.
const (
	StartsName = "STARTS"
	startsText = "3\n"
)

// verifiedAtOnce is up to how many memtables' size the tables are verified while opening.
const verifiedAtOnce = 2

// checkFiles returns an error if anything in a store's directory is no regular file. Badger would
// wait for a pipe, and write through a link to wherever it leads, and the directory may have come
// from a stranger. It also refuses a store that has failed.
func checkFiles(dir string) error {
	names, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, n := range names {
		if n.Name() == failedName {
			return errors.New("an earlier run found it damaged, or could not write or sync it")
		}
		if !n.Type().IsRegular() {
			return fmt.Errorf("%s: want regular files only", filepath.Join(dir, n.Name()))
		}
	}
	return nil
}

// verifier knows which blocks of a store's tables are still unverified. It is safe for concurrent
// use.
type verifier struct {
	// levels have tables that do not overlap, in the order of their keys. Each table of badger's
	// level 0 is a level here.
	levels [][]*tableCheck
	done   atomic.Bool // all blocks are sound
	damage atomic.Pointer[error]

	closing    chan struct{}
	closeOnce  sync.Once
	background sync.WaitGroup
}

// openVerifier returns an error if a table cannot be opened. It verifies all of them if they are
// small, or if the file startsName asks for it.
func openVerifier(o *badger.Options) (_ *verifier, err error) {
	v := &verifier{closing: make(chan struct{})}
	defer func() {
		if err != nil {
			v.release()
		}
	}()
	size, err := v.load(o)
	if err != nil {
		return nil, err
	}
	starts := filepath.Join(o.Dir, StartsName)
	if _, err := os.Lstat(starts); err != nil && size > verifiedAtOnce*o.MemTableSize {
		return v, demandVerification(o.Dir)
	}
	for _, t := range slices.Concat(v.levels...) {
		if err := t.verify(nil); err != nil {
			return nil, err
		}
	}
	v.done.Store(true)
	return v, forgetStarts(o.Dir)
}

// demandVerification makes the next start of the store in dir verify all tables first.
func demandVerification(dir string) error {
	return os.WriteFile(filepath.Join(dir, StartsName), []byte(startsText), 0o600)
}

func forgetStarts(dir string) error {
	if err := os.Remove(filepath.Join(dir, StartsName)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// load opens the tables that badger lists, and returns their size.
func (v *verifier) load(o *badger.Options) (size int64, err error) {
	list, err := os.Open(filepath.Join(o.Dir, ManifestName))
	if errors.Is(err, fs.ErrNotExist) {
		// A new store, unless it has tables, which badger would delete.
		tables, errList := filesOf(vfs.OS{}, o.Dir, tableSuffix)
		if len(tables) > 0 {
			return 0, err
		}
		return 0, errList
	}
	if err != nil {
		return 0, err
	}
	defer list.Close()
	m, _, err := badger.ReplayManifestFile(list, 0, *o)
	if err != nil {
		return 0, err
	}
	v.levels = make([][]*tableCheck, len(m.Levels))
	for id, listed := range m.Tables {
		file := table.NewFilename(id, o.Dir)
		t, err := openTableCheck(file, id, listed.Compression)
		if err != nil {
			return 0, fmt.Errorf("%s: %w", file, err)
		}
		if size += t.size; listed.Level == 0 {
			v.levels = append(v.levels, []*tableCheck{t})
		} else {
			v.levels[listed.Level] = append(v.levels[listed.Level], t)
		}
	}
	for _, level := range v.levels {
		slices.SortFunc(level, func(a, b *tableCheck) int {
			return cmp.Or(bytes.Compare(a.first, b.first), bytes.Compare(a.last, b.last))
		})
	}
	return size, nil
}

// err returns the damage that was found.
func (v *verifier) err() error {
	if e := v.damage.Load(); e != nil {
		return *e
	}
	return nil
}

// stop ends the background verification. Nothing reads the store after it.
func (v *verifier) stop() {
	v.closeOnce.Do(func() { close(v.closing) })
	v.background.Wait()
}

// release gives up the mappings, when badger does not run.
func (v *verifier) release() {
	for _, t := range slices.Concat(v.levels...) {
		t.mu.Lock()
		_ = t.release() // only read from
		t.mu.Unlock()
	}
}

// read begins a transaction that reads keys with a prefix, and no others, as of a version. Every
// read of the store begins here, through get or iterate, and calls confirm before it returns
// anything.
func (s *Store) read(prefix []byte, version uint64) (*badger.Txn, error) {
	if err := s.verify(prefix, nil); err != nil {
		return nil, err
	}
	return s.badger.NewTransactionAt(version, false), nil
}

// verify verifies the blocks that are needed for the keys with a prefix, unless quit is closed
// before. Damage fails the store.
func (s *Store) verify(prefix []byte, quit <-chan struct{}) error {
	v := s.verifier
	if v.done.Load() {
		return nil
	}
	for _, level := range v.levels {
		i := sort.Search(len(level), func(i int) bool {
			return compareToPrefix(level[i].last, prefix) >= 0
		})
		for ; i < len(level) && compareToPrefix(level[i].first, prefix) <= 0; i++ {
			select {
			case <-quit:
				return ErrClosed
			default:
			}
			if err := level[i].verify(prefix); err != nil {
				err = s.Damaged(err)
				v.damage.CompareAndSwap(nil, &err)
				s.log.fail(err)
				return err
			}
		}
	}
	if err := v.err(); err != nil {
		return err
	}
	if len(prefix) == 0 && v.done.CompareAndSwap(false, true) && s.CheckPath() == nil {
		_ = forgetStarts(s.dir) // if it stays, the next start is slower
	}
	return nil
}

// verifyDelay leaves the cores to the start, and to a process that only asks one question.
const verifyDelay = 500 * time.Millisecond

// VerifyInBackground verifies what no read has needed yet.
func (s *Store) VerifyInBackground() {
	v := s.verifier
	v.background.Go(func() {
		select {
		case <-time.After(verifyDelay):
			_ = s.verify(nil, v.closing) // damage has failed the store
		case <-v.closing:
		}
	})
}

// awaitVerified is called by a compaction before its tables replace those that it has read. If one
// is damaged it does not return until nobody reads the store and nobody will open it again.
func (s *Store) awaitVerified() {
	if s.verify(nil, nil) == nil && s.confirm() == nil {
		return
	}
	<-s.verifier.closing
	for !s.markFailed() {
		s.log.fail(errors.New("a damaged store cannot be marked")) // so that close gives up
		time.Sleep(time.Second)
	}
}

// Verified reports whether no read will have to wait for the verification of a block.
func (s *Store) Verified() bool { return s.verifier.done.Load() }

// StopVerifying ends the background verification, and lets a compaction go on that damage has held
// back. Nothing reads the store after it.
func (s *Store) StopVerifying() { s.verifier.stop() }
