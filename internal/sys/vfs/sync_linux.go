package vfs

import (
	"sync"
	"syscall"
)

// A syncer makes files durable while the goroutine that waits holds no processor of Go's scheduler.
//
// A blocking call of fdatasync makes the scheduler's monitor check every 20 µs whether the call has
// ended, until the process is idle. For a node that gets only occasional commands, those checks
// cause most wake-ups. So the kernel syncs in the background, and Go's poller waits for the end as
// it waits for sockets.
//
// If the kernel refuses to start an asynchronous sync, fdatasync is used. A sync that has started
// is never repeated: the kernel reports an error only once, so a second sync would report the lost
// bytes as durable.
type syncer struct {
	open func() (syncQueue, error)

	mu     sync.Mutex // held during a sync, and guards the fields below
	opened bool
	queue  syncQueue // nil if there is none
}

// A syncQueue does one sync at a time, for one goroutine.
type syncQueue interface {
	// submit starts the equivalent of fdatasync. After an error, no sync has started.
	submit(fd int) error
	// wait returns what fdatasync would have returned, or another error if the result is unknown.
	wait() error
	// close waits for a sync that may still be under way.
	close()
}

// syncs is shared by all files of the process. One is enough, because only the log syncs all the
// time.
var syncs = syncer{open: openAIO}

// sync is fdatasync, for SyncParked.
func (s *syncer) sync(fd int) error {
	if begun, err := s.queued(fd); begun {
		return err
	}
	return syscall.Fdatasync(fd)
}

// queued syncs a file through the queue. It reports false if no sync has begun.
func (s *syncer) queued(fd int) (begun bool, err error) {
	if !s.mu.TryLock() {
		return false, nil // another sync is under way
	}
	defer s.mu.Unlock()
	if !s.opened {
		s.opened = true
		if queue, err := s.open(); err == nil {
			s.queue = queue
		}
	}
	if s.queue == nil {
		return false, nil
	}
	switch s.queue.submit(fd) {
	case nil:
	case syscall.ENOSYS, syscall.EPERM: // from a filter of system calls
		s.giveUp()
		return false, nil
	default: // EINVAL means that this file system does not support it
		return false, nil
	}
	if err := s.queue.wait(); err != nil {
		// An unknown result may still arrive, and must not be taken for the result of the next
		// sync.
		s.giveUp()
		return true, err
	}
	return true, nil
}

// giveUp closes the queue for good, so that all later syncs use fdatasync.
func (s *syncer) giveUp() {
	s.queue.close()
	s.queue = nil
}
