package stream

import (
	"net"
	"sync/atomic"
	"time"

	"juno/cluster/wire"
	"juno/internal/sys/rawconn"
)

// socket is a TCP connection with deadlines. Until setLive is called, all reads and writes must
// finish within HandshakeTimeout of its creation. Afterwards a read fails if it waits longer than
// HeartbeatTTL.
type socket struct {
	net.Conn
	live atomic.Bool
	// incomplete counts the bytes that were read since a frame or a heartbeat last ended.
	incomplete atomic.Uint64
}

// newSocket returns a socket that reads and writes as cheaply as the system allows.
func newSocket(conn net.Conn) *socket {
	_ = conn.SetDeadline(time.Now().Add(wire.HandshakeTimeout)) // if this fails, so do the reads
	return &socket{Conn: rawconn.Wrap(conn)}
}

// setLive replaces the deadline of the handshake by the heartbeat timeout.
func (s *socket) setLive() {
	_ = s.SetDeadline(time.Time{}) // as in newSocket
	s.live.Store(true)
}

// Read implements net.Conn.
func (s *socket) Read(b []byte) (int, error) {
	if s.live.Load() {
		if err := s.SetReadDeadline(time.Now().Add(wire.HeartbeatTTL)); err != nil {
			return 0, err
		}
	}
	n, err := s.Conn.Read(b)
	s.incomplete.Add(uint64(max(n, 0)))
	return n, err
}

// measured wraps a channel, and resets its socket's count of incomplete bytes at the end of each
// frame.
type measured struct {
	Channel
	socket *socket
}

// Read implements Channel.
func (m measured) Read(most int) ([]byte, error) {
	frame, err := m.Channel.Read(most)
	m.socket.incomplete.Store(0)
	return frame, err
}

// pulse is the clock on which all connections of a transport send their heartbeats. They send them
// at the same moments, so that a node with many connections wakes up once for all of them, and so
// does its peer. Over ZeroMQ, the listening end usually answers heartbeats instead, and libzmq has
// its own clock.
type pulse struct{ began time.Time }

// next returns the time until the next heartbeat.
func (p pulse) next() time.Duration {
	return wire.HeartbeatEvery - time.Since(p.began)%wire.HeartbeatEvery
}

// write is the writing goroutine of a connection. It writes the frames that next returns, and the
// heartbeats, until done is closed or the connection breaks.
func write(
	c Channel, wake Wake, done <-chan struct{}, p pulse, next func() (frame []byte, ok bool),
) {
	beat := time.NewTimer(p.next())
	defer beat.Stop()
	sendBeat := func() error {
		beat.Reset(p.next())
		return c.Beat()
	}
	for {
		for frame, ok := next(); ok; frame, ok = next() {
			if c.Write(frame) != nil {
				return
			}
			// Send heartbeats here too, because on a busy connection this loop may never end.
			select {
			case <-beat.C:
				if sendBeat() != nil {
					return
				}
			default:
			}
		}
		if c.Flush() != nil {
			return
		}
		select {
		case <-wake:
		case <-beat.C:
			if sendBeat() != nil {
				return
			}
		case <-done:
			return
		}
	}
}
