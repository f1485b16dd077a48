package store

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	badger "github.com/dgraph-io/badger/v4"

	"juno/internal/test/testenv"
)

const lentVersion = 2

func mustSucceed(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// lender fills a directory with the numbered keys, up to a sync point at lentVersion.
func lender(t *testing.T, dir string) string {
	s := mustOpenStore(t, dir)
	writeNumbered(t, s, lentVersion)
	mustSucceed(t, s.Write([]Record{
		{KeyIdentity, AppendIdentity(nil, &Identity{Version: IdentityVersion}), 1},
		{KeyPoint, AppendPoint(nil, &Point{}), lentVersion},
	}))
	mustSucceed(t, s.Close())
	return dir
}

func borrower(t *testing.T, dir string) *Store {
	t.Helper()
	loan, err := Borrow(dir, nil)
	mustSucceed(t, err)
	s, err := OpenTemporary(t.TempDir(), loan, smallTableBytes, nil, nil)
	mustSucceed(t, err)
	t.Cleanup(func() { _ = s.Close() })
	return s
}

// emptyTables writes later versions until badger has emptied all tables that the store has now.
func emptyTables(t *testing.T, dir string) {
	before, s := tableNames(t, dir), mustOpenStore(t, dir)
	kept := func(name string) bool { return slices.Contains(before, name) }
	for slices.ContainsFunc(tableNames(t, dir), kept) {
		writeNumbered(t, s, s.badger.MaxVersion()+1)
		mustSucceed(t, s.Flatten())
	}
	mustSucceed(t, s.Close())
}

// readBorrowed wants each numbered key once, at lentVersion. It calls halfway during the scan.
func readBorrowed(t *testing.T, s *Store, halfway func()) error {
	it, err := s.iterate(math.MaxUint64,
		badger.IteratorOptions{AllVersions: true, Prefix: []byte("g")})
	if err != nil {
		return err
	}
	defer it.Close()
	n := 0
	for it.Rewind(); it.Valid(); it.Next() {
		value, _ := it.Item().ValueCopy(nil)
		if it.Item().Version() != lentVersion || !bytes.Equal(value, numberedValue(n)) {
			t.Errorf("record %d is %.11s at version %d", n, value, it.Item().Version())
			return nil
		}
		if n++; n == numberedKeys/2 {
			halfway()
		}
	}
	if it.err == nil && n != numberedKeys {
		t.Errorf("%d records, want %d", n, numberedKeys)
	}
	for i := 0; i < numberedKeys && it.err == nil; i += 7 {
		value, at, err := s.Get(numberedKey(i), math.MaxUint64)
		if err != nil {
			return err
		}
		if at != lentVersion || !bytes.Equal(value, numberedValue(i)) {
			t.Errorf("key %d has %.11s at version %d", i, value, at)
		}
	}
	return it.err
}

func TestLoanOutlivesItsTables(t *testing.T) {
	dir := lender(t, t.TempDir())
	mustSucceed(t, readBorrowed(t, borrower(t, dir), func() { emptyTables(t, dir) }))
}

func TestLoanBesideCompactions(t *testing.T) {
	testenv.Slow(t)
	dir := lender(t, t.TempDir())
	s, done := borrower(t, dir), make(chan struct{})
	var readers sync.WaitGroup
	defer readers.Wait()
	defer close(done)
	for range 3 {
		readers.Go(func() {
			for last := false; !last; {
				select {
				case <-done:
					last = true
				default:
				}
				if err := readBorrowed(t, s, func() {}); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	for range 3 {
		emptyTables(t, dir)
	}
}

// A rebuilt store has the same names and sync points, and may have other records.
func TestLoanNeverContinuesInAnotherStore(t *testing.T) {
	testenv.Slow(t)
	dir := lender(t, t.TempDir())
	emptied := borrower(t, dir)
	emptyTables(t, dir)
	whole := borrower(t, dir)
	mustSucceed(t, Remove(dir))
	emptyTables(t, lender(t, dir))
	mustSucceed(t, readBorrowed(t, whole, func() {}))
	if err := readBorrowed(t, emptied, func() {}); !errors.Is(err, errReplaced) {
		t.Errorf("got %v, want %v", err, errReplaced)
	}
}

// Such a compaction may have lost a table, whose records would read as absent.
func TestUnauditedTablesAreNotLent(t *testing.T) {
	dir := lender(t, t.TempDir())
	emptyTables(t, dir)
	mustSucceed(t, os.Remove(filepath.Join(dir, AuditName)))
	if _, err := openBorrowedSet(dir, &borrowedSet{}, 1); !errors.Is(err, errUnaudited) {
		t.Errorf("got %v, want %v", err, errUnaudited)
	}
}

func TestLoanReportsDamage(t *testing.T) {
	testenv.Slow(t)
	sound := lender(t, t.TempDir())
	name := tableNames(t, sound)[1]
	stored := readFile(t, filepath.Join(sound, name))
	for at := 0; at < len(stored); at += (len(stored)-at)/2 + 1 {
		flipped := bytes.Clone(stored)
		flipped[at] ^= 1
		for _, damaged := range [][]byte{flipped, stored[:at]} {
			dir := t.TempDir()
			copyFiles(t, sound, dir)
			s := borrower(t, dir)
			writeFile(t, filepath.Join(dir, name), damaged)
			err := readBorrowed(t, s, func() {}) // it may have the index in memory
			if !errors.Is(err, ErrDamaged) && (err != nil || at < len(stored)*9/10) {
				t.Errorf("damage at %d: got %v, want ErrDamaged", at, err)
			}
			if _, err := Borrow(dir, nil); err == nil {
				t.Errorf("damage at %d: it is lent", at)
			}
		}
	}
}

func TestOwnRecordsJoinTheLentOnes(t *testing.T) {
	s := borrower(t, lender(t, t.TempDir()))
	for version := range uint64(3) {
		mustSucceed(t, s.Write([]Record{{numberedKey(int(version)), []byte("own"), version + 1}}))
	}
	for all, want := range map[bool]string{
		false: "0:2:val 1:2:own 2:3:own 3:2:val ",
		true:  "0:2:val 0:1:own 1:2:own 2:3:own 2:2:val 3:2:val ",
	} {
		it, err := s.iterate(3, badger.IteratorOptions{AllVersions: all, Prefix: []byte("g")})
		mustSucceed(t, err)
		got := ""
		for it.Rewind(); it.Valid() && len(got) < len(want); it.Next() {
			r := it.Item()
			scanned, _ := r.ValueCopy(nil)
			got += fmt.Sprintf("%s:%d:%.3s ", r.Key()[5:], r.Version(), scanned)
			if value, _, err := s.Get(r.Key(), r.Version()); !bytes.Equal(value, scanned) {
				t.Errorf("%s: a lookup finds %.3s, %v", got, value, err)
			}
		}
		it.Close()
		if got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestStoreInMemoryIsBounded(t *testing.T) {
	full := func(string) (int64, error) { return 0, nil }
	s, err := OpenTemporary(t.TempDir(), nil, smallTableBytes, full, nil)
	mustSucceed(t, err)
	defer s.Close()
	writeNumbered(t, s, lentVersion)
	mustSucceed(t, readBorrowed(t, s, func() {}))
	s.memory.bytes.Store(memoryBytesMax)
	if err := s.Write(numberedRecords(3)); !errors.Is(err, ErrFull) {
		t.Errorf("got %v, want ErrFull", err)
	}
}
