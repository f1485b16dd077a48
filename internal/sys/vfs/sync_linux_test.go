package vfs

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
)

// watchedQueue is a syncQueue that wants one sync at a time, and counts.
type watchedQueue struct {
	syncQueue
	busy  atomic.Bool
	syncs atomic.Int32
	wrong atomic.Int32
}

func (q *watchedQueue) submit(fd int) error {
	if q.busy.Swap(true) {
		q.wrong.Add(1)
	}
	return q.syncQueue.submit(fd)
}

func (q *watchedQueue) wait() error {
	err := q.syncQueue.wait()
	q.syncs.Add(1)
	if !q.busy.Swap(false) {
		q.wrong.Add(1)
	}
	return err
}

func createOS(t *testing.T, name string) osFile {
	t.Helper()
	f, err := OS{}.Create(filepath.Join(t.TempDir(), name))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = f.Close() })
	return f.(osFile)
}

func TestManySyncAtOnce(t *testing.T) {
	kernel, err := openAIO()
	if err != nil {
		t.Skip("this kernel, or its filter, has no asynchronous I/O:", err)
	}
	queue := &watchedQueue{syncQueue: kernel}
	s := syncer{open: func() (syncQueue, error) { return queue, nil }}
	var all sync.WaitGroup
	for i := range 16 {
		f := createOS(t, fmt.Sprint(i))
		all.Go(func() {
			for at := range int64(20) {
				if _, err := f.WriteAt([]byte("some bytes"), at*4096); err != nil {
					t.Error(err)
				}
				if err := f.control("sync", s.sync); err != nil {
					t.Error(err)
				}
			}
		})
	}
	all.Wait()
	if queue.wrong.Load() != 0 || queue.syncs.Load() == 0 {
		t.Errorf("got %d syncs in the queue, %d of them beside another", queue.syncs.Load(),
			queue.wrong.Load())
	}
	s.giveUp()
}

// fakeQueue gives the errors that it is told to.
type fakeQueue struct {
	submitted, waited error
	asked, closed     int
}

func (q *fakeQueue) submit(int) error { q.asked++; return q.submitted }
func (q *fakeQueue) wait() error      { return q.waited }
func (q *fakeQueue) close()           { q.closed++ }

// TestLostBytesStayLost has the kernel report an error, which it does once. The file itself is
// sound, so a sync that is tried again would succeed.
func TestLostBytesStayLost(t *testing.T) {
	for _, lost := range []error{syscall.EIO, syscall.ENOSPC, syscall.EDQUOT, syscall.EINVAL} {
		queue := &fakeQueue{waited: lost}
		s := syncer{open: func() (syncQueue, error) { return queue, nil }}
		f := createOS(t, "a")
		err := f.control("sync", s.sync)
		var pathErr *os.PathError
		if !errors.As(err, &pathErr) || pathErr.Err != lost || pathErr.Path != f.Name() {
			t.Errorf("got %v, want %v with the path", err, lost)
		}
		// A result that was late must not be taken for that of another sync.
		if err := f.control("sync", s.sync); err != nil || queue.asked != 1 || queue.closed != 1 {
			t.Errorf("got %v, queue asked %d times and closed %d times", err, queue.asked,
				queue.closed)
		}
	}
}

// TestSyncWithoutQueue wants fdatasync where the queue does nothing. It is known by its error: a
// pipe cannot be synced, and the queue says nothing of the kind.
func TestSyncWithoutQueue(t *testing.T) {
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _, _ = r.Close(), w.Close() }()
	for _, c := range []struct {
		name            string
		opened, refused error
		asked           int // in two syncs
	}{
		{"no queue", syscall.ENOSYS, nil, 0},
		{"no such call", nil, syscall.ENOSYS, 1},
		{"filtered", nil, syscall.EPERM, 1},
		{"file system cannot", nil, syscall.EINVAL, 2},
		{"busy", nil, syscall.EAGAIN, 2},
	} {
		queue := &fakeQueue{submitted: c.refused}
		s := syncer{open: func() (syncQueue, error) { return queue, c.opened }}
		for range 2 {
			if err := (osFile{w}).control("sync", s.sync); !errors.Is(err, syscall.EINVAL) {
				t.Errorf("%s: got %v, want that a pipe cannot be synced", c.name, err)
			}
		}
		if queue.asked != c.asked {
			t.Errorf("%s: queue asked %d times, want %d", c.name, queue.asked, c.asked)
		}
	}
	if err := (osFile{w}).SyncParked(); !errors.Is(err, syscall.EINVAL) {
		t.Errorf("kernel's queue: got %v, want that a pipe cannot be synced", err)
	}
}

// TestQueueLeavesNothing opens queues, of which the kernel refuses some, and counts what is left.
func TestQueueLeavesNothing(t *testing.T) {
	held := func() (n int) {
		files, err := os.ReadDir("/proc/self/fd")
		if err != nil {
			t.Fatal(err)
		}
		for _, file := range files {
			to, _ := os.Readlink("/proc/self/fd/" + file.Name()) // one is closed by now
			if strings.Contains(to, "eventfd") {
				n++
			}
		}
		maps, err := os.ReadFile("/proc/self/maps")
		if err != nil {
			t.Fatal(err)
		}
		return n + bytes.Count(maps, []byte("[aio]"))
	}
	if queue, err := openAIO(); err == nil {
		queue.close() // Go's poller has an eventfd of its own, from its first use on
	}
	before := held()
	if _, err := newAIOQueue(1 << 30); err == nil {
		t.Error("the kernel made a queue of 2^30 requests")
	}
	if queue, err := openAIO(); err == nil {
		if got := held(); got != before+2 {
			t.Errorf("got %d things held by a queue, want an eventfd and a context", got-before)
		}
		queue.close()
	}
	if got := held(); got != before {
		t.Errorf("%d descriptors and contexts are left", got-before)
	}
}
