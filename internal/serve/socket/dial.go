package socket

import (
	"context"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"juno"
)

// retryPause is the time between two attempts to connect, or to accept.
const retryPause = 50 * time.Millisecond

// Conn is a client's connection to the socket of a directory. It connects again when it breaks, to
// whichever process holds the directory then.
type Conn struct {
	dir     string
	key     juno.PublicKey
	first   net.Conn
	out     *queue
	up      atomic.Bool
	breaks  atomic.Uint64
	ctx     context.Context
	cancel  context.CancelFunc
	running sync.WaitGroup
}

// Dial connects to the socket of a directory. Frames are exchanged from Start on.
func Dial(dir string, key juno.PublicKey) (_ *Conn, err error) {
	c := &Conn{dir: dir, key: key, out: newQueue()}
	if c.first, err = c.connect(); err != nil {
		return nil, err
	}
	c.up.Store(true)
	c.ctx, c.cancel = context.WithCancel(context.Background())
	return c, nil
}

func (c *Conn) connect() (conn net.Conn, err error) {
	err = withAddress(c.dir, func(address string) (err error) {
		conn, err = net.Dial("unix", address)
		return err
	})
	if err != nil {
		return nil, err
	}
	if _, err := conn.Write(append(lengthOf(c.key[:]), c.key[:]...)); err != nil {
		_ = conn.Close()
		return nil, err
	}
	return conn, nil
}

// Start calls receive and changed from now on, as client.Dial describes. It is called once.
func (c *Conn) Start(receive func([]byte), changed func(problem error)) {
	c.running.Go(func() {
		for conn := c.first; conn != nil; conn = c.reconnect() {
			changed(nil)
			c.up.Store(true)
			release := context.AfterFunc(c.ctx, func() { _ = conn.Close() })
			err := exchange(conn, c.out, receive)
			release()
			c.up.Store(false)
			c.breaks.Add(1)
			c.out.take()
			changed(err)
		}
	})
}

// reconnect returns nil after Close.
func (c *Conn) reconnect() net.Conn {
	for {
		select {
		case <-time.After(retryPause):
		case <-c.ctx.Done():
			return nil
		}
		if conn, err := c.connect(); err == nil {
			return conn
		}
	}
}

// Up reports whether a process is at the other end.
func (c *Conn) Up() bool { return c.up.Load() }

// Breaks counts how often the connection has ended.
func (c *Conn) Breaks() uint64 { return c.breaks.Load() }

// Send implements client.Conn. Without a connection it drops the frame, which must not be
// delivered after its sender has given up.
func (c *Conn) Send(frame []byte) bool { return c.Up() && c.out.put(frame) }

// Close implements client.Conn.
func (c *Conn) Close() {
	c.cancel()
	_ = c.first.Close() // in case it was never started
	c.running.Wait()
}
