package store

import (
	"errors"
	"fmt"
	"os"
	"syscall"
	"time"

	"juno/internal/sys/inodes"
	"juno/vfs"
)

const (
	// RoomBytes is the disk space that must be free before a batch is written. Badger writes
	// through mapped sparse files, and on a full disk the kernel then sends SIGBUS, which cannot be
	// caught.
	RoomBytes = 3*2*LargeMemTableBytes + 32<<20
	// roomInodes is the number of inodes that must be free too: for the tables that a compaction
	// creates at a time, the memtables and the log.
	roomInodes = 64
	// If roomPlenty more bytes are free, the free space is not checked again for the duration
	// roomMoment. The disk would have to fill at 20 GB a second to run out meanwhile.
	roomPlenty = 2 << 30
	roomMoment = 100 * time.Millisecond
)

// room returns ErrFull if too little space or too few inodes are free, before the disk is really
// full.
func (s *Store) room() error {
	if s.free == nil || time.Since(*s.plenty.Load()) < roomMoment {
		return nil
	}
	free, err := s.free(s.dir)
	if err != nil {
		return fmt.Errorf("db: ask for free space: %w", err)
	}
	const remedy = "what was acknowledged is in the log: free space and restart"
	if free < RoomBytes {
		return fmt.Errorf("%w: %d MiB free in %s, want %d; %s", ErrFull, free>>20, s.dir,
			int64(RoomBytes)>>20, remedy)
	}
	files, limited := inodes.Free(s.dir)
	if limited && files < roomInodes {
		return fmt.Errorf("%w: %d inodes free in %s, want %d; %s", ErrFull, files, s.dir,
			roomInodes, remedy)
	}
	if free >= RoomBytes+roomPlenty && (!limited || files >= inodes.Few) {
		s.plenty.Store(new(time.Now()))
	}
	return nil
}

// awaitRoom holds a compaction back while the disk has no space for its next table, so that it
// loses no records. It stops the ledger meanwhile, but does not mark the store as failed.
func (s *Store) awaitRoom() {
	for err := s.room(); errors.Is(err, ErrFull); err = s.room() {
		s.log.stopLedger(err)
		time.Sleep(time.Second)
	}
	// If the table cannot be created after all, the audit finds that.
	_ = s.awaitDescriptor()
}

// AwaitFreeSpace waits until the store could be closed without filling the disk.
func (s *Store) AwaitFreeSpace() {
	for errors.Is(s.room(), ErrFull) {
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
