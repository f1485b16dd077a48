//go:build libzmq

package libzmq

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"sync"
	"syscall"
	"time"

	zmq4 "github.com/pebbe/zmq4"
	"golang.org/x/sys/unix"
)

// Descriptors is how many file descriptors a connection takes: the TCP connection, both ends of
// the pipe, the socket's own and its duplicate.
const Descriptors = 5

// Key is a CURVE key, public or secret.
type Key = [32]byte

// Options configure a socket.
type Options struct {
	Public, Secret Key
	Server         *Key // the key of the other end; nil: this end is the CURVE server
	HeartbeatEvery time.Duration
}

// Socket is a DEALER socket with a single connection, which ends in this process. Its queues have
// no limits, so the caller must bound what it puts in on either side: libzmq 4.3 can abort if a
// connection breaks while a queue is full (libzmq issue 4364).
type Socket struct {
	// Pipe is the other end of the connection. Only Close may close it.
	Pipe *net.UnixConn
	// Ready is signalled when Receive may have a message.
	Ready chan struct{}
	// Proven receives the client's key on a server socket, before the socket completes the
	// handshake with the command READY.
	Proven chan Key

	name   string
	events *os.File // a duplicate of ZMQ_FD, for Go's poller

	mu     sync.Mutex // libzmq's sockets are not thread-safe
	socket *zmq4.Socket
}

// Open returns a socket that has connected to its Pipe. ctx bounds the wait for that.
func Open(ctx context.Context, o Options) (*Socket, error) {
	socket, err := shared.NewSocket(zmq4.DEALER)
	if err != nil {
		return nil, fmt.Errorf("open a libzmq socket: %w", err)
	}
	s := &Socket{
		Ready: make(chan struct{}, 1), Proven: make(chan Key, 1),
		name: "@juno-" + rand.Text(), socket: socket,
	}
	if err = errors.Join(s.configure(o), s.watch()); err == nil {
		err = s.connect(ctx)
	}
	if err != nil {
		s.Close()
		return nil, fmt.Errorf("open a libzmq socket: %w", err)
	}
	return s, nil
}

func (s *Socket) configure(o Options) error {
	z, z85 := s.socket, func(k Key) string { return zmq4.Z85encode(string(k[:])) }
	// The options are: drop queued messages at Close, no limits on the queues, and no reconnection.
	err := errors.Join(z.SetLinger(0), z.SetSndhwm(0), z.SetRcvhwm(0), z.SetReconnectIvl(-1),
		// The heartbeat timeout is off, because libzmq would mistake a long message on a slow link
		// for a dead peer. The caller detects a dead peer itself.
		z.SetHeartbeatIvl(o.HeartbeatEvery), z.SetHeartbeatTimeout(0),
		z.SetCurvePublickey(z85(o.Public)), z.SetCurveSecretkey(z85(o.Secret)))
	if o.Server != nil {
		return errors.Join(err, z.SetCurveServerkey(z85(*o.Server)))
	}
	servers.Store(s.name, s.Proven)
	return errors.Join(err, z.SetCurveServer(1), z.SetZapDomain(s.name))
}

// watch signals Ready whenever libzmq signals the socket, until Close.
func (s *Socket) watch() error {
	fd, err := s.socket.GetFd()
	if err == nil {
		fd, err = unix.FcntlInt(uintptr(fd), unix.F_DUPFD_CLOEXEC, 0)
	}
	if err != nil {
		return err
	}
	s.events = os.NewFile(uintptr(fd), "ZMQ_FD")
	raw, err := s.events.SyscallConn()
	if err != nil {
		return err
	}
	// The callback returns false, so Read keeps waiting and calls it at each signal, until Close.
	go func() { _ = raw.Read(func(uintptr) bool { s.signal(); return false }) }()
	return nil
}

func (s *Socket) signal() {
	select {
	case s.Ready <- struct{}{}:
	default:
	}
}

// connect makes the pipe. libzmq connects rather than listens, also as a CURVE server, because it
// aborts if it cannot accept for want of a descriptor.
func (s *Socket) connect(ctx context.Context) error {
	l, err := net.ListenUnix("unix", &net.UnixAddr{Name: s.name})
	if err != nil {
		return err
	}
	defer l.Close()
	defer context.AfterFunc(ctx, func() { _ = l.Close() })()
	if err := s.socket.Connect("ipc://" + s.name); err != nil {
		return err
	}
	pipe, err := l.AcceptUnix()
	if err != nil {
		return err
	}
	if !fromThisProcess(pipe) {
		return errors.Join(errors.New("another process connected in its place"), pipe.Close())
	}
	s.Pipe = pipe
	return nil
}

// fromThisProcess reports whether the peer of a Unix socket is this process. The pipe has an
// abstract address, to which any local process could connect.
func fromThisProcess(conn *net.UnixConn) (is bool) {
	raw, err := conn.SyscallConn()
	return err == nil && raw.Control(func(fd uintptr) {
		peer, err := unix.GetsockoptUcred(int(fd), unix.SOL_SOCKET, unix.SO_PEERCRED)
		is = err == nil && int(peer.Pid) == os.Getpid()
	}) == nil && is
}

// Send queues a message. It never waits.
func (s *Socket) Send(message []byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, err := s.socket.SendBytes(message, zmq4.DONTWAIT); err != nil {
		return err
	}
	// Any operation may consume the signal of ZMQ_FD; see zmq_getsockopt(3).
	events, err := s.socket.GetEvents()
	if events&zmq4.POLLIN != 0 {
		s.signal()
	}
	return err
}

// Receive returns the next part of a message, or nil if there is none. It never waits.
func (s *Socket) Receive() (part []byte, more bool, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if part, err = s.socket.RecvBytes(zmq4.DONTWAIT); err == zmq4.Errno(syscall.EAGAIN) {
		return nil, false, nil
	} else if err != nil {
		return nil, false, err
	}
	more, err = s.socket.GetRcvmore()
	return part, more, err
}

// Close releases the socket and drops what is queued. libzmq closes its end of the pipe first, so
// it never sees a connection break.
func (s *Socket) Close() {
	servers.Delete(s.name)
	_ = s.events.Close() // may be nil
	s.mu.Lock()
	_ = s.socket.Close()
	s.mu.Unlock()
	if s.Pipe != nil {
		_, _ = io.Copy(io.Discard, s.Pipe)
		_ = s.Pipe.Close()
	}
}
