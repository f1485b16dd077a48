package vfs

import (
	"errors"
	"os"
	"runtime"
	"syscall"
	"time"
	"unsafe"
)

// aioQueue is a syncQueue that uses the kernel's asynchronous I/O: see io_setup(2), io_submit(2)
// and io_getevents(2). It submits an fdatasync, and lets Go's poller wait for its end.
type aioQueue struct {
	context uintptr
	// ended is an eventfd, which becomes readable when a sync ends. It is never read: each end
	// wakes the poller anew, and the result is in the context by then.
	ended *os.File
	conn  syscall.RawConn

	// The kernel reads and writes request, requests and event, so they must not be on a goroutine's
	// stack, which can move.
	request  aioRequest
	requests [1]*aioRequest
	event    aioEvent
	errno    syscall.Errno      // of io_getevents
	try      func(uintptr) bool // q.take, bound once
}

// aioRequest is struct iocb of linux/aio_abi.h on little-endian machines of 64 bits.
type aioRequest struct {
	_       uint64 // data, which the event repeats
	_, _    uint32 // key and rw_flags
	opcode  uint16
	_       int16 // priority
	fd      uint32
	_, _    uint64 // buffer and its length
	_       int64  // offset
	_       uint64
	flags   uint32
	eventFD uint32
}

// aioEvent is struct io_event.
type aioEvent struct {
	data, request   uint64
	result, result2 int64
}

const (
	aioDataSync    = 3 // IOCB_CMD_FDSYNC
	aioFlagEventFD = 1 // IOCB_FLAG_RESFD
)

func openAIO() (syncQueue, error) { return newAIOQueue(1) }

// newAIOQueue returns a queue whose kernel context has capacity for the given number of requests.
func newAIOQueue(requests uint32) (syncQueue, error) {
	// aioRequest is written for little-endian machines of 64 bits.
	if runtime.GOARCH != "amd64" && runtime.GOARCH != "arm64" {
		return nil, errors.ErrUnsupported
	}
	fd, _, errno := syscall.Syscall(syscall.SYS_EVENTFD2, 0,
		syscall.O_NONBLOCK|syscall.O_CLOEXEC, 0)
	if errno != 0 {
		return nil, os.NewSyscallError("eventfd", errno)
	}
	q := &aioQueue{ended: os.NewFile(fd, "eventfd")}
	q.try = q.take
	q.request = aioRequest{opcode: aioDataSync, flags: aioFlagEventFD, eventFD: uint32(fd)}
	q.requests[0] = &q.request
	err := q.setUp(requests)
	if err != nil {
		q.close()
		return nil, err
	}
	return q, nil
}

func (q *aioQueue) setUp(requests uint32) (err error) {
	if q.conn, err = q.ended.SyscallConn(); err != nil {
		return err
	}
	// Setting a deadline fails unless Go's poller watches the file.
	if err := q.ended.SetReadDeadline(time.Time{}); err != nil {
		return err
	}
	_, _, errno := syscall.Syscall(syscall.SYS_IO_SETUP, uintptr(requests),
		uintptr(unsafe.Pointer(&q.context)), 0)
	if errno != 0 {
		return os.NewSyscallError("io_setup", errno)
	}
	// Detect a system call filter that allows starting a sync but not fetching its result.
	if q.take(0); q.errno != 0 {
		return os.NewSyscallError("io_getevents", q.errno)
	}
	return nil
}

func (q *aioQueue) submit(fd int) error {
	q.request.fd = uint32(fd)
	_, _, errno := syscall.Syscall(syscall.SYS_IO_SUBMIT, q.context, 1,
		uintptr(unsafe.Pointer(&q.requests[0])))
	if errno != 0 {
		return errno
	}
	return nil
}

func (q *aioQueue) wait() error {
	if err := q.conn.Read(q.try); err != nil {
		return err
	}
	if q.errno != 0 {
		return os.NewSyscallError("io_getevents", q.errno)
	}
	if q.event.result < 0 {
		return syscall.Errno(-q.event.result)
	}
	return nil
}

// take fetches the result without waiting. It reports false if there is none yet. Its unused
// parameter makes it a callback for syscall.RawConn.Read, which calls it again whenever the eventfd
// signals.
func (q *aioQueue) take(uintptr) (done bool) {
	for {
		n, _, errno := syscall.Syscall6(syscall.SYS_IO_GETEVENTS, q.context, 0, 1,
			uintptr(unsafe.Pointer(&q.event)), 0, 0)
		if errno == syscall.EINTR {
			continue
		}
		q.errno = errno
		return n == 1 || errno != 0
	}
}

func (q *aioQueue) close() {
	if q.context != 0 {
		_, _, _ = syscall.Syscall(syscall.SYS_IO_DESTROY, q.context, 0, 0)
	}
	_ = q.ended.Close() // nothing was written
}
