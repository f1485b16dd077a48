package vfs

import (
	"sync"
	"syscall"
)

// A syncer makes files durable while the goroutine that waits holds no processor of Go's scheduler.
//
// The scheduler is told of a call of fdatasync, and its monitor then looks every 20 µs whether the
// call has ended, until the process rests. For a node that gets a command now and then, that was
// most of the waking up, see docs/adr/0021-waking-up-is-what-a-lone-command-costs.md. So the kernel
// syncs in the background, and Go's poller waits for the end of that as it waits for sockets.
//
// Whatever the kernel refuses to begin, fdatasync does. What has begun is never done again: the
// kernel reports an error once, and a second sync would call the lost bytes durable.
type syncer struct {
	open func() (syncQueue, error)

	mu     sync.Mutex // held for one sync by who uses what follows
	opened bool
	queue  syncQueue // nil if there is none
}

// A syncQueue does one sync at a time, for one goroutine.
type syncQueue interface {
	// submit begins what fdatasync does. After an error nothing has begun.
	submit(fd int) error
	// wait returns what fdatasync would have returned. Other errors say that it is unknown.
	wait() error
	// close waits for a sync that may still be under way.
	close()
}

// syncs is for all files of the process. The log is the one that syncs all the time.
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
	default: // EINVAL is a file system that cannot
		return false, nil
	}
	if err := s.queue.wait(); err != nil {
		// If the result is unknown it may still come, and must not be taken for that of the next.
		s.giveUp()
		return true, err
	}
	return true, nil
}

func (s *syncer) giveUp() {
	s.queue.close()
	s.queue = nil
}
