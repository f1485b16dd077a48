package ports

import (
	"net"
	"syscall"
)

// release frees the port of a listener at once. Closing alone does not while a child that another
// goroutine has forked still has a copy of the descriptor.
func release(l *net.TCPListener) error {
	conn, err := l.SyscallConn()
	if err != nil {
		return err
	}
	_ = conn.Control(func(fd uintptr) { _ = syscall.Shutdown(int(fd), syscall.SHUT_RD) })
	return l.Close()
}
