package rawconn

import (
	"io"
	"net"
	"os"
	"syscall"
	"unsafe"
)

// quickConn is a TCP connection whose reads and writes are raw system calls, which bypass Go's
// scheduler. They never wait, because the socket is non-blocking. For an ordinary system call, the
// scheduler wakes its system monitor, a thread that checks every 20 µs whether the call has ended.
// In a node that gets only an occasional frame, that thread would cause most of the wake-ups. One
// goroutine may read while another writes.
type quickConn struct {
	net.Conn
	raw         syscall.RawConn
	read, write transfer
}

// transfer is one direction of a quickConn, with the call that is under way.
type transfer struct {
	call  uintptr // SYS_READ or SYS_WRITE
	bytes []byte
	n     int
	errno syscall.Errno
	try   func(fd uintptr) (done bool)
}

// Wrap returns a connection that makes raw calls, or conn itself if it is not a socket.
func Wrap(conn net.Conn) net.Conn {
	c, ok := conn.(syscall.Conn)
	if !ok {
		return conn
	}
	raw, err := c.SyscallConn()
	if err != nil {
		return conn
	}
	q := &quickConn{
		Conn: conn, raw: raw,
		read: transfer{call: syscall.SYS_READ}, write: transfer{call: syscall.SYS_WRITE},
	}
	q.read.try, q.write.try = q.read.once, q.write.all
	return q
}

// once makes one system call, and repeats it after EINTR. It is a callback for syscall.RawConn, and
// so returns false if the socket is not ready and the poller has to wait.
func (t *transfer) once(fd uintptr) bool {
	for {
		n, _, errno := syscall.RawSyscall(t.call, fd, uintptr(unsafe.Pointer(&t.bytes[0])),
			uintptr(len(t.bytes)))
		switch t.errno = errno; errno {
		case syscall.EINTR:
			continue
		case syscall.EAGAIN:
			return false
		case 0:
			t.n += int(n)
			t.bytes = t.bytes[n:]
		}
		return true
	}
}

// all makes the call until all bytes are through.
func (t *transfer) all(fd uintptr) bool {
	for len(t.bytes) > 0 {
		if !t.once(fd) {
			return false
		}
		if t.errno != 0 {
			return true
		}
	}
	return true
}

// Read implements net.Conn.
func (q *quickConn) Read(b []byte) (int, error) {
	if len(b) == 0 {
		return 0, nil
	}
	n, err := q.run(&q.read, q.raw.Read, b, "read")
	if n == 0 && err == nil {
		err = io.EOF
	}
	return n, err
}

// Write implements net.Conn.
func (q *quickConn) Write(b []byte) (int, error) { return q.run(&q.write, q.raw.Write, b, "write") }

// run transfers b in the direction t. wait is the method Read or Write of the syscall.RawConn, and
// name is the operation's name in an error.
func (q *quickConn) run(
	t *transfer, wait func(func(uintptr) bool) error, b []byte, name string,
) (int, error) {
	t.bytes, t.n, t.errno = b, 0, 0
	err := wait(t.try)
	t.bytes = nil
	if err == nil && t.errno != 0 {
		err = &net.OpError{
			Op: name, Net: "tcp", Source: q.LocalAddr(), Addr: q.RemoteAddr(),
			Err: os.NewSyscallError(name, t.errno),
		}
	}
	return t.n, err
}
