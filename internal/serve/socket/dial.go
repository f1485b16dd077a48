package socket

import (
	"net"

	"juno"
)

// Conn is a client's connection to the socket of a directory.
type Conn struct {
	// Ended is closed when the connection has ended.
	Ended chan struct{}
	conn  net.Conn
	out   *queue
}

// Dial connects to the socket of a directory, as the client with the given key. One goroutine calls
// receive with each frame that arrives.
func Dial(dir string, key juno.PublicKey, receive func([]byte)) (*Conn, error) {
	c := &Conn{Ended: make(chan struct{}), out: newQueue()}
	err := withAddress(dir, func(address string) (err error) {
		c.conn, err = net.Dial("unix", address)
		return err
	})
	if err != nil {
		return nil, err
	}
	c.out.put(key[:])
	go func() {
		defer close(c.Ended)
		_ = exchange(c.conn, c.out, receive) // any end means that the server has gone
	}()
	return c, nil
}

// Up reports whether a process is at the other end.
func (c *Conn) Up() bool {
	select {
	case <-c.Ended:
		return false
	default:
		return true
	}
}

// Send queues a frame, and reports whether it could.
func (c *Conn) Send(frame []byte) bool { return c.Up() && c.out.put(frame) }

// Close ends the connection, and waits for the last call of receive.
func (c *Conn) Close() {
	_ = c.conn.Close()
	<-c.Ended
}
