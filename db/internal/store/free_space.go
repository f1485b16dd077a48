package store

import (
	"errors"
	"fmt"
	"os"
	"syscall"
	"time"

	"juno/internal/sys/inodes"
	"juno/internal/sys/vfs"
)

const (
	// FreeBytesMin is the disk space that must be free before a batch of records is written. Badger
	// writes through mapped sparse files, and on a full disk the kernel then sends SIGBUS, which
	// ends the process. The space is enough for the files of three memtables, each twice as large
	// as its memtable, and 32 MiB more.
	FreeBytesMin = 3*2*LargeMemTableBytes + 32<<20
	// freeInodesMin is the number of inodes that must be free too: for the tables that a compaction
	// creates at a time, the memtables and the log.
	freeInodesMin = 64
	// If ampleBytes more bytes are free and inodes are plentiful, the free space is not checked
	// again for the duration ampleDuration. The disk would have to fill at 20 GB a second to run
	// out meanwhile.
	ampleBytes    = 2 << 30
	ampleDuration = 100 * time.Millisecond
)

// checkFreeSpace returns ErrFull if fewer than FreeBytesMin bytes or freeInodesMin inodes are free.
// It checks nothing if s.free is nil, or if the disk had ample space a moment ago.
func (s *Store) checkFreeSpace() error {
	if s.free == nil || time.Since(*s.lastAmple.Load()) < ampleDuration {
		return nil
	}
	free, err := s.free(s.dir)
	if err != nil {
		return fmt.Errorf("db: ask for free space: %w", err)
	}
	const remedy = "what was acknowledged is in the log: free space and restart"
	if free < FreeBytesMin {
		return fmt.Errorf("%w: %d MiB free in %s, want %d; %s", ErrFull, free>>20, s.dir,
			int64(FreeBytesMin)>>20, remedy)
	}
	files, limited := inodes.Free(s.dir)
	if limited && files < freeInodesMin {
		return fmt.Errorf("%w: %d inodes free in %s, want %d; %s", ErrFull, files, s.dir,
			freeInodesMin, remedy)
	}
	if free >= FreeBytesMin+ampleBytes && (!limited || files >= inodes.Few) {
		s.lastAmple.Store(new(time.Now()))
	}
	return nil
}

// awaitSpaceForTable holds a compaction back while the disk has no space for its next table, so
// that it loses no records. It stops the ledger meanwhile, but does not mark the store as failed.
func (s *Store) awaitSpaceForTable() {
	for err := s.checkFreeSpace(); errors.Is(err, ErrFull); err = s.checkFreeSpace() {
		s.log.stopLedger(err)
		time.Sleep(time.Second)
	}
	// If the table cannot be created after all, the audit finds that.
	_ = s.awaitDescriptor()
}

// AwaitFreeSpace waits until the store could be closed without filling the disk.
func (s *Store) AwaitFreeSpace() {
	for errors.Is(s.checkFreeSpace(), ErrFull) {
		time.Sleep(time.Second)
	}
}

// awaitDescriptor waits until the process can open a file. Badger may need a file for its next
// memtable, and if it cannot open one, it ends the process at the following write.
//
// The test uses package syscall, because package os would make seven system calls instead of two.
func (s *Store) awaitDescriptor() error {
	err := vfs.Patiently(func() error {
		f, err := syscall.Open(s.dir, syscall.O_RDONLY|syscall.O_CLOEXEC, 0)
		for err == syscall.EINTR {
			f, err = syscall.Open(s.dir, syscall.O_RDONLY|syscall.O_CLOEXEC, 0)
		}
		if err != nil {
			return &os.PathError{Op: "open", Path: s.dir, Err: err}
		}
		return syscall.Close(f)
	})
	if err != nil {
		return fmt.Errorf("db: is there a free descriptor: %w", err)
	}
	return nil
}
