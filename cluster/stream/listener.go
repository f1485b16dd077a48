package stream

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"sync/atomic"
	"time"

	"juno/cluster/wire"
	"juno/internal/sys/network"
)

const (
	// acceptPause is the pause after a failed accept, for example for lack of a file descriptor.
	acceptPause = 10 * time.Millisecond
	// lingerTime is how long a connection whose handshake failed is still read. If it were closed
	// at once, TCP would reset it, and the other end would not learn the reason.
	lingerTime = time.Second
)

// listener accepts the connections of peers and clients.
type listener struct {
	*wire.Listener
	t      *transport
	socket net.Listener
	timer  *time.Timer // calls wire.Listener.Tick at the time given to WakeAt
}

var errNotAdmitted = errors.New("the key is not admitted here")

// listen begins to accept connections for admission, which decides who may connect. It returns the
// "host:port" that is listened on.
func (t *transport) listen(admission *wire.Listener) (address string, err error) {
	l := &listener{Listener: admission, t: t}
	kind, address, err := localAddress(admission.Config().Listen)
	if err != nil {
		return "", err
	}
	options := net.ListenConfig{KeepAlive: -1} // the heartbeats make TCP keepalives unnecessary
	if l.socket, err = network.Listen(t.ctx, options, kind, address); err != nil {
		return "", fmt.Errorf("%w; does the node run already, and is this an address of this "+
			"machine?", err)
	}
	// The hour is only a placeholder: WakeAt resets the timer whenever there is a deadline.
	l.timer = time.AfterFunc(time.Hour, func() { t.Post(func() { l.Tick(time.Now()) }) })
	admission.WakeAt = func(at time.Time) { l.timer.Reset(time.Until(at)) }
	t.running.Go(l.run)
	// Closing the transport waits for this goroutine, so that the port is free afterwards.
	t.running.Go(func() {
		<-t.ctx.Done()
		_ = l.socket.Close()
	})
	return l.socket.Addr().String(), nil
}

// localAddress returns the network and the address to listen on for "host:port". The host may be
// the name of a network interface.
func localAddress(listen string) (kind, address string, err error) {
	host, port, err := net.SplitHostPort(listen)
	if err != nil {
		return "", "", fmt.Errorf("expected host:port: %w", err)
	}
	// An empty host means all IPv4 addresses; see wire.Config.Listen.
	if host == "" {
		return "tcp4", listen, nil
	}
	named, err := net.InterfaceByName(host)
	if err != nil {
		return "tcp", listen, nil // the host is an IP address or a host name
	}
	all, err := named.Addrs()
	if err != nil {
		return "", "", err
	}
	for _, a := range all {
		if ip, ok := a.(*net.IPNet); ok && ip.IP.To4() != nil {
			return "tcp", net.JoinHostPort(ip.IP.String(), port), nil
		}
	}
	return "", "", fmt.Errorf("interface %s has no IPv4 address", host)
}

// run accepts until the transport closes.
func (l *listener) run() {
	defer l.timer.Stop()
	for l.t.ctx.Err() == nil {
		conn, err := l.socket.Accept()
		if err == nil {
			l.t.running.Go(func() { l.serve(conn) })
			continue
		}
		// The process may have run out of file descriptors. Free one by closing a connection that
		// has not sent a valid hello yet.
		l.Gate.Shortage()
		select {
		case <-l.t.ctx.Done():
		case <-time.After(acceptPause):
		}
	}
}

// serve performs the handshake of an inbound connection, starts its writing goroutine, and then
// reads its frames until it ends.
func (l *listener) serve(conn net.Conn) {
	defer conn.Close()
	defer context.AfterFunc(l.t.ctx, func() { _ = conn.Close() })()
	remote, err := netip.ParseAddrPort(conn.RemoteAddr().String())
	if err != nil {
		return // this cannot happen for a TCP connection
	}
	var ended atomic.Bool
	c := &wire.Inbound{
		Remote: netip.AddrPortFrom(remote.Addr().Unmap(), remote.Port()),
		HangUp: func() { _ = conn.Close() }, Open: func() bool { return !ended.Load() },
	}
	// The gate counts the connection against the limits, and closes it unless its hello is accepted
	// by the time due. LookAt schedules the check of that deadline.
	due := l.Gate.Enter(c, time.Now())
	defer l.Gate.Leave(c)
	l.t.Post(func() { l.LookAt(due) })
	socket := newSocket(conn)
	line := &line{wake: NewWake(), socket: socket}
	channel, proof, err := l.t.own.Accept(l.t.ctx, socket, line.wake, l.admit)
	if err != nil {
		l.Gate.Refused()
		dismiss(conn)
		return
	}
	defer release(channel)
	// Wrap the channel, from the inside out, to compress frames, to count the bytes of an
	// incomplete frame, and to filter out heartbeats.
	channel = &frames{Channel: measured{l.t.compress(channel), socket}}
	socket.setLive()
	done := make(chan struct{})
	defer close(done)
	l.t.running.Go(func() {
		defer conn.Close() // so that the reader ends, too
		write(channel, line.wake, done, l.t.pulse, line.next)
	})
	l.read(c, channel, line, proof)
	ended.Store(true)
	l.t.do(func() {
		if line.session != nil {
			l.Remove(line.session)
		}
	})
}

func (l *listener) admit(proof wire.HandshakeKey) error {
	if !l.Allows(proof) {
		return errNotAdmitted
	}
	return nil
}

// dismiss gives the other end time to read why the handshake failed.
func dismiss(conn net.Conn) {
	if tcp, ok := conn.(*net.TCPConn); ok && tcp.CloseWrite() == nil &&
		tcp.SetReadDeadline(time.Now().Add(lingerTime)) == nil {
		_, _ = io.CopyN(io.Discard, tcp, 1<<20) // the deadline or the limit ends this
	}
}

// read passes the frames of a connection to the wire.Listener until the connection ends. Until a
// hello is accepted, each frame is taken for a hello.
func (l *listener) read(
	c *wire.Inbound, channel Channel, line *line, proof wire.HandshakeKey,
) {
	var session *wire.Session
	for {
		frame, err := channel.Read(l.FrameMax(session))
		// A nil frame tells the listener that the session has sent an invalid one.
		if no := (*FrameError)(nil); errors.As(err, &no) && session != nil {
			l.t.do(func() { l.Receive(session, nil) })
		}
		if err != nil {
			return
		}
		running := l.t.do(func() {
			if session != nil {
				l.Receive(session, frame)
			} else if session = l.Greet(c, line, frame, proof); session != nil {
				line.accept(session)
			}
		})
		if !running {
			return
		}
	}
}
