package stream

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"time"

	"juno/cluster/wire"
	"juno/internal/sys/network"
)

// outbound is an outbound connection, which is reconnected when it breaks. One goroutine connects
// and reads, and another one writes. The executor owns the fields after wake.
type outbound struct {
	*wire.Link
	t      *transport
	ctx    context.Context // cancelled by Close
	cancel context.CancelFunc
	wake   Wake // signals that the outbox has frames

	closed bool
	paused bool               // the wait in progress is a pause, and not a dial
	hurry  context.CancelFunc // ends the pause or the dial in progress; nil if there is none
}

// Start implements wire.Outbound.
func (c *outbound) Start() {
	c.t.outbound[c] = true
	c.t.running.Go(c.run)
}

// Schedule implements wire.Outbound.
func (c *outbound) Schedule() { c.wake.Signal() }

// RetryNow implements wire.Outbound. It is called when the peer has connected to this node, and so
// is known to be up. It ends a pause between two attempts. It also abandons a dial in progress,
// because one that began before the peer was up may hang or fail. A dial that began while PeerUp
// was set is allowed to finish.
func (c *outbound) RetryNow() {
	if c.hurry != nil && (c.paused || !c.PeerUp) {
		c.Pause = 0
		c.hurry()
	}
	// Unless the link is up, remember that the peer is. Link.Down then shortens the next pause.
	c.PeerUp = !c.Up()
}

// Close implements wire.Outbound.
func (c *outbound) Close(err error) {
	if c.closed {
		return
	}
	c.closed = true
	c.cancel()
	delete(c.t.outbound, c)
	c.Link.Close(err)
}

// run connects again and again, with a backoff, until Close.
func (c *outbound) run() {
	for c.ctx.Err() == nil {
		hurried := false
		err := c.attempt(&hurried)
		var pause time.Duration
		c.t.do(func() {
			if c.closed {
				return
			}
			// A dial that RetryNow abandoned is not a failure of the peer, so it is not reported
			// and no pause follows it.
			if pause = c.Down(); !hurried {
				c.Problem(err)
			}
		})
		if !hurried {
			c.interruptibly(true, func(ctx context.Context) {
				select {
				case <-ctx.Done():
				case <-time.After(pause):
				}
			})
		}
	}
}

// interruptibly calls wait with a context that RetryNow or Close can cancel, and reports whether
// that happened. paused says whether wait is the pause between two attempts.
func (c *outbound) interruptibly(paused bool, wait func(ctx context.Context)) (hurried bool) {
	ctx, cancel := context.WithCancel(c.ctx)
	defer cancel()
	c.t.do(func() { c.paused, c.hurry = paused, cancel })
	wait(ctx)
	c.t.do(func() { c.hurry = nil })
	return ctx.Err() != nil
}

// attempt connects and carries frames until the connection breaks, and returns the reason why it
// failed or broke. It sets hurried if the dial was abandoned for an immediate new attempt.
func (c *outbound) attempt(hurried *bool) error {
	var conn net.Conn
	var err error
	*hurried = c.interruptibly(false, func(ctx context.Context) {
		ctx, cancel := context.WithTimeout(ctx, wire.ConnectTimeout)
		defer cancel()
		conn, err = network.Dial(ctx, uint32(c.Hello.From), c.Address)
	})
	if err != nil {
		return fmt.Errorf("%w: %w; is the address right, and does the node run?",
			wire.ErrUnreachable, causeOf(err))
	}
	*hurried = false // the dial has succeeded anyway
	defer conn.Close()
	defer context.AfterFunc(c.ctx, func() { _ = conn.Close() })()
	s := newSocket(conn)
	channel, err := c.handshake(s)
	if err != nil {
		return err
	}
	defer release(channel)
	channel = &frames{Channel: c.t.compress(channel)}
	if err := c.greet(s, channel); err != nil {
		return err
	}
	return c.carry(s, channel)
}

// causeOf strips the addresses from a network error. The local port differs at every attempt, so
// the same problem would otherwise look new each time and be reported again.
func causeOf(err error) error {
	if op := (*net.OpError)(nil); errors.As(err, &op) {
		return op.Err
	}
	return err
}

// handshake encrypts a connection and authenticates both keys. It translates a failure into one of
// the errors of package wire.
func (c *outbound) handshake(conn net.Conn) (Channel, error) {
	channel, err := c.t.own.Connect(c.ctx, conn, c.wake, c.Server)
	switch {
	case err == nil:
		return channel, nil
	case errors.Is(err, ErrRefused):
		return nil, c.refused()
	case errors.Is(err, os.ErrDeadlineExceeded):
		return nil, errSilent
	}
	// A node that uses the other transport also fails the handshake. Probe for that, because it
	// gives the operator a more useful error.
	if other := wire.CheckTransport(c.ctx, c.Address, c.t.protocol.Name); other != nil {
		return nil, other
	}
	if errors.Is(err, wire.ErrWrongKey) {
		return nil, err
	}
	return nil, fmt.Errorf("%w: the handshake failed: %w; is it a Juno node, and does it accept "+
		"connections?", wire.ErrUnreachable, causeOf(err))
}

// refused returns the error for a node that does not admit the local key.
func (c *outbound) refused() error {
	return fmt.Errorf("%w: the node refused key %s; is it the key of a member or of a registered "+
		"client there?", wire.ErrNotAdmitted, c.Hello.Key.ID())
}

// errSilent reports a remote end that does not answer in time.
var errSilent = fmt.Errorf("%w: the remote end accepted the connection but did not answer "+
	"within %s; is it stopped, overloaded, or not a Juno node?", wire.ErrUnreachable,
	wire.HandshakeTimeout)

// greet sends the hello, and handles the answer.
func (c *outbound) greet(s *socket, channel Channel) error {
	_ = channel.Write(wire.AppendHello(nil, &c.Hello)) // if this fails, Read returns the reason
	_ = channel.Flush()
	answer, readErr := channel.Read(wire.HelloBytesMax)
	switch no := (*FrameError)(nil); {
	case readErr == nil:
	case errors.Is(readErr, ErrRefused):
		return c.refused()
	case errors.Is(readErr, os.ErrDeadlineExceeded):
		return errSilent
	case errors.As(readErr, &no):
		return fmt.Errorf("%w: the remote end answered the hello with %w", wire.ErrVersion, readErr)
	default:
		return fmt.Errorf("%w: the remote end closed it before it answered the hello: %w",
			wire.ErrLost, causeOf(readErr))
	}
	err := wire.ErrClosed
	c.t.do(func() {
		if c.closed {
			return
		}
		if err = c.Accept(answer); err == nil {
			s.setLive()
			c.Established()
		}
	})
	return err
}

// carry moves frames until the connection breaks.
func (c *outbound) carry(s *socket, channel Channel) error {
	done, written := make(chan struct{}), make(chan struct{})
	defer func() {
		close(done)
		_ = s.Close()
		<-written // the next attempt's writer must not compete for the outbox
	}()
	c.t.running.Go(func() {
		defer close(written)
		defer s.Close() // so that the reader ends, too
		write(channel, c.wake, done, c.t.pulse, func() ([]byte, bool) {
			frame, ok := c.Outbox.Pop()
			if ok {
				c.Sent(frame)
			}
			return frame, ok
		})
	})
	// A client receives responses of full size. A peer receives at most another answer to its
	// hello.
	most := wire.HelloBytesMax
	if c.OnFrame != nil {
		most = c.t.frameBytesMax
	}
	for {
		frame, err := channel.Read(most)
		switch no := (*FrameError)(nil); {
		case errors.As(err, &no):
			return fmt.Errorf("%w: the remote end sent %w", wire.ErrLost, err)
		case errors.Is(err, os.ErrDeadlineExceeded):
			return fmt.Errorf("%w: the remote end was silent for %s", wire.ErrLost,
				wire.HeartbeatTTL)
		case err != nil:
			return fmt.Errorf("%w: the remote end closed it: %w", wire.ErrLost, causeOf(err))
		}
		// OnFrame is nil on a link to a peer, whose only valid frame is a second answer that
		// revokes the session.
		if c.OnFrame == nil {
			err = wire.ErrClosed
			c.t.do(func() { err = c.Rejected(frame) })
			return err
		}
		c.t.do(func() {
			if !c.closed {
				c.OnFrame(frame)
			}
		})
	}
}
