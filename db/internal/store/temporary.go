package store

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync/atomic"

	"juno/db/internal/pinned"
	"juno/internal/sys/vfs"
)

// OpenTemporary is like Open, for the store of a process that reads a ledger without being its
// writer. Such a store is never opened again. It takes over a loan, which may be nil, and itself
// stores only what is written on top of the loan. The store is kept in memory if the disk is full,
// or if the parent directory of dir does not exist.
func OpenTemporary(
	dir string, loan *Loan, memTable int64, free func(string) (int64, error), warn func(string),
) (*Store, error) {
	var s *Store
	_, err := os.Stat(filepath.Dir(dir))
	missing := err != nil
	if !missing {
		s, err = Open(dir, memTable, free, warn)
	}
	if missing || err != nil && (errors.Is(err, ErrFull) || lacksSpace(err)) {
		s, err = openInMemory(dir, memTable, warn)
	}
	if err != nil || loan == nil {
		loan.Close()
		return s, err
	}
	// Make the loan's open files appear in the store's own directory. A pinned.FS serves them from
	// their descriptors, so they stay readable after the other store's writer has removed them.
	files := pinned.New(s.fsys)
	s.loan, s.fsys, s.recorder.unknown = loan, files, loan.unknown
	for _, f := range loan.files {
		if err := files.Pin(filepath.Join(dir, filepath.Base(f.Name())), f); err != nil {
			return nil, errors.Join(err, s.Close())
		}
	}
	return s, nil
}

// FS returns the file system of the sorted files, and of the column blocks that package columns
// keeps beside them.
func (s *Store) FS() vfs.FS { return s.fsys }

// endLoan closes the loan and its files. It does nothing in a store without a loan.
func (s *Store) endLoan() {
	if files, ok := s.fsys.(*pinned.FS); ok {
		files.Close()
	}
	s.loan.Close()
}

// memoryBytesMax bounds the records and files of a store in memory. With a loan, the store must
// hold what was written after the loan's sync point.
const memoryBytesMax = 128 << 20

// memoryUse counts the bytes of the records that were written to a store in memory.
type memoryUse struct{ bytes atomic.Int64 }

// openInMemory returns an empty store that has no file to verify, audit or sync.
func openInMemory(dir string, memTable int64, warn func(string)) (_ *Store, err error) {
	s := newStore(dir, memTable, nil, warn)
	s.memory, s.fsys = &memoryUse{}, vfs.NewMem()
	s.verifier.done.Store(true)
	if err := s.fsys.MkdirAll(dir); err != nil {
		return nil, err
	}
	o := s.options().WithDir("").WithValueDir("").WithInMemory(true).WithLogger(nil)
	if s.badger, err = openBadger(o); err != nil {
		return nil, err
	}
	return s, nil
}

// admit is called before records are written, and returns an error if the store has no space for
// them. On a disk it also waits until badger could open a file. In memory it adds the records to
// the count of used bytes.
func (s *Store) admit(records []Record) error {
	if s.memory == nil {
		if err := s.checkFreeSpace(); err != nil {
			return err
		}
		return s.awaitDescriptor()
	}
	for i := range records {
		s.memory.bytes.Add(int64(len(records[i].Key) + len(records[i].Value)))
	}
	used := s.memory.bytes.Load()
	// Count the store's own files too, but not the loan's, which are on the disk.
	files := s.fsys
	if p, ok := files.(*pinned.FS); ok {
		files = p.FS
	}
	names, _ := files.List(s.dir)
	for _, name := range names {
		info, _ := files.Stat(filepath.Join(s.dir, name)) // a merge may have removed it
		used += info.Bytes
	}
	if used > memoryBytesMax {
		return fmt.Errorf("%w: %s has no space for the state; set TMPDIR to another disk", ErrFull,
			s.dir)
	}
	return nil
}
