package stream

import (
	"net"
	"sync/atomic"
	"time"

	"juno/cluster/wire"
	"juno/internal/sys/rawconn"
)

// socket is a TCP connection. Until it is live, all has to happen within HandshakeTimeout. Then a
// read fails that waits longer than HeartbeatTTL.
type socket struct {
	net.Conn
	live atomic.Bool
	// incomplete counts the bytes that were read since a frame or a heartbeat last ended.
	incomplete atomic.Uint64
}

// newSocket returns a socket that reads and writes as cheaply as the system allows.
func newSocket(conn net.Conn) *socket {
	_ = conn.SetDeadline(time.Now().Add(wire.HandshakeTimeout)) // fails where reads do, too
	return &socket{Conn: rawconn.Wrap(conn)}
}

// setLive replaces the time of the handshake by that of heartbeats.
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

// measured is a channel that tells its socket where frames end.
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

// pulse is when the connections of a transport send their heartbeats: all at the same moments, so
// that a node with many connections wakes up once for all of them, and so does its peer.
type pulse struct{ began time.Time }

// next returns the time until the next heartbeat.
func (p pulse) next() time.Duration {
	return wire.HeartbeatEvery - time.Since(p.began)%wire.HeartbeatEvery
}

// write writes what next returns, whenever there is something, and heartbeats, until done or until
// the connection breaks.
func write(
	c Channel, wake Wake, done <-chan struct{}, p pulse, next func() (frame []byte, ok bool),
) {
	beat := time.NewTimer(p.next())
	defer beat.Stop()
	tell := func() error {
		beat.Reset(p.next())
		return c.Beat()
	}
	for {
		for frame, ok := next(); ok; frame, ok = next() {
			if c.Write(frame) != nil {
				return
			}
			select { // there may always be another frame
			case <-beat.C:
				if tell() != nil {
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
			if tell() != nil {
				return
			}
		case <-done:
			return
		}
	}
}
