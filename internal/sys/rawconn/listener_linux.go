package rawconn

import (
	"net"
	"sync/atomic"
	"syscall"
	"time"
)

// monitorSleep is how long the system monitor (sysmon, a thread of Go's runtime) may sleep through
// the work of a request. It is the scheduler's time slice.
const monitorSleep = 10 * time.Millisecond

// Listener returns a listener whose connections make raw calls, as with Wrap, for requests that may
// compute for a long time. Only the system monitor preempts such a request, and polls the network
// while it runs, so these connections limit how long the monitor sleeps.
func Listener(l net.Listener) net.Listener { return &listener{Listener: l} }

type listener struct {
	net.Listener
	timed atomic.Bool // the monitor knows of a timer that ends within monitorSleep
}

// Accept implements net.Listener.
func (l *listener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &monitored{Wrap(conn), conn, l}, nil
}

// Unwrap returns the connection that lies under one of a Listener, or else conn itself.
func Unwrap(conn net.Conn) net.Conn {
	if m, ok := conn.(*monitored); ok {
		return m.accepted
	}
	return conn
}

// limitSleep makes sure that the monitor wakes within monitorSleep, to check for goroutines that
// have run too long. When the process is idle, the monitor sleeps until the earliest timer that it
// saw, or until an ordinary system call.
func (l *listener) limitSleep() {
	if l.timed.Load() || l.timed.Swap(true) {
		return
	}
	time.AfterFunc(monitorSleep, func() { l.timed.Store(false) })
	// Wake the monitor with an ordinary system call, so that it sees the timer. syscall.Getpid
	// would not do, because it is a raw call.
	_, _, _ = syscall.Syscall(syscall.SYS_GETPID, 0, 0, 0)
}

// monitored is a connection of a listener. The process may have been idle during either call.
type monitored struct {
	net.Conn
	accepted net.Conn
	of       *listener
}

// Read implements net.Conn.
func (c *monitored) Read(b []byte) (int, error) {
	defer c.of.limitSleep()
	return c.Conn.Read(b)
}

// Write implements net.Conn.
func (c *monitored) Write(b []byte) (int, error) {
	defer c.of.limitSleep()
	return c.Conn.Write(b)
}
