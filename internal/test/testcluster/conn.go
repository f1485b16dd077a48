package testcluster

import (
	"io"
	"net"
	"os"
	"slices"
	"syscall"
	"time"
)

// conn is one end of a connection in memory. It has one reader at a time. Writes never block.
type conn struct {
	n             *Network
	in, out       *pipe
	local, remote net.Addr
}

// pipe is one direction of a connection.
type pipe struct {
	link
	changed  chan struct{} // wakes the reader
	segments []segment
	deadline time.Time
	closed   bool // by the reader
}

// segment is the bytes of one write, or nil for the end of the stream.
type segment struct {
	bytes   []byte
	arrives time.Time
}

func newPipe(l link) *pipe { return &pipe{link: l, changed: make(chan struct{}, 1)} }

func (p *pipe) wake() {
	select {
	case p.changed <- struct{}{}:
	default:
	}
}

func (p *pipe) arrived() bool {
	return len(p.segments) > 0 && time.Until(p.segments[0].arrives) <= 0
}

// Read implements net.Conn.
func (c *conn) Read(b []byte) (int, error) {
	c.n.mu.Lock()
	defer c.n.mu.Unlock()
	for p := c.in; ; {
		switch {
		case p.closed:
			return 0, net.ErrClosed
		case !p.deadline.IsZero() && time.Until(p.deadline) <= 0:
			return 0, os.ErrDeadlineExceeded
		case c.n.cuts[p.link] != nil || !p.arrived():
			c.wait()
		case p.segments[0].bytes == nil:
			return 0, io.EOF
		default:
			first := &p.segments[0]
			n := copy(b, first.bytes)
			first.bytes = first.bytes[n:]
			if len(first.bytes) == 0 {
				p.segments = p.segments[1:]
			}
			return n, nil
		}
	}
}

// wait releases the network's lock until a read may have another result.
func (c *conn) wait() {
	var expired, arrived <-chan time.Time
	p, healed := c.in, c.n.cuts[c.in.link]
	if !p.deadline.IsZero() {
		expired = time.After(time.Until(p.deadline))
	}
	if healed == nil && len(p.segments) > 0 {
		arrived = time.After(time.Until(p.segments[0].arrives))
	}
	c.n.mu.Unlock()
	defer c.n.mu.Lock()
	select {
	case <-p.changed:
	case <-healed:
	case <-expired:
	case <-arrived:
	}
}

// Write implements net.Conn.
func (c *conn) Write(b []byte) (int, error) {
	c.n.mu.Lock()
	defer c.n.mu.Unlock()
	switch {
	case c.in.closed:
		return 0, net.ErrClosed
	case c.out.closed && c.n.cuts[c.in.link] == nil && c.in.arrived():
		return 0, syscall.EPIPE
	case len(b) > 0:
		c.send(slices.Clone(b))
	}
	return len(b), nil
}

func (c *conn) send(b []byte) {
	arrives := time.Now().Add(max(delayMin, c.n.delays[c.out.link]))
	c.out.segments = append(c.out.segments, segment{b, arrives})
	c.out.wake()
}

// Close implements net.Conn.
func (c *conn) Close() error {
	c.n.mu.Lock()
	defer c.n.mu.Unlock()
	c.in.closed = true
	c.in.wake()
	c.send(nil)
	return nil
}

// SetReadDeadline implements net.Conn.
func (c *conn) SetReadDeadline(t time.Time) error {
	c.n.mu.Lock()
	defer c.n.mu.Unlock()
	c.in.deadline = t
	c.in.wake()
	return nil
}

// SetDeadline implements net.Conn.
func (c *conn) SetDeadline(t time.Time) error { return c.SetReadDeadline(t) }

// SetWriteDeadline implements net.Conn.
func (c *conn) SetWriteDeadline(time.Time) error { return nil }

// LocalAddr implements net.Conn.
func (c *conn) LocalAddr() net.Addr { return c.local }

// RemoteAddr implements net.Conn.
func (c *conn) RemoteAddr() net.Addr { return c.remote }
