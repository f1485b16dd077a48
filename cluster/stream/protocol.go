package stream

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"juno"
	"juno/cluster/wire"
)

// Protocol encrypts TCP connections, proves the keys of both ends, and says where frames begin.
type Protocol struct {
	Name     juno.Transport
	Identify wire.Identify
	// Own prepares what all handshakes under a key have in common. Identify has accepted the key.
	Own func(juno.PrivateKey) (Handshaker, error)
}

// Handshaker shakes hands under one key. The caller bounds the time, and closes the connection.
// What it reads and writes goes past Go's scheduler, so the connection must be used as it is given.
type Handshaker interface {
	// Accept shakes hands on a connection that others have made. It returns the key that they have
	// proven, which admit has accepted. If admit returns an error, the other end is told that its
	// key is refused.
	Accept(
		ctx context.Context, conn net.Conn, wake Wake, admit func(wire.HandshakeKey) error,
	) (Channel, wire.HandshakeKey, error)
	// Connect shakes hands on a connection to the holder of a key. The error wraps wire.ErrWrongKey
	// if the other end is somebody else, and ErrRefused if that refuses the key of this side.
	Connect(
		ctx context.Context, conn net.Conn, wake Wake, server wire.HandshakeKey,
	) (Channel, error)
}

// Channel carries frames over a connection. One goroutine reads, another one calls the other
// methods. One that is an io.Closer is closed when its connection ends.
type Channel interface {
	// Read returns the next frame, an empty one for a heartbeat. The error is a *FrameError if the
	// other end has sent what is none, and wraps ErrRefused if it refuses the key of this side.
	Read(most int) ([]byte, error)
	// Write takes a frame, and may keep it until Flush. It does not change it.
	Write(frame []byte) error
	// Beat tells the other end, with the next Flush, that this one lives, unless the other end asks
	// for that.
	Beat() error
	// Flush sends what waits.
	Flush() error
}

// ErrRefused is a remote end that does not admit the key of this side.
var ErrRefused = errors.New("the remote end refused the key")

// FrameError is what is no frame, or too long.
type FrameError struct{ Problem string }

// TooLong returns the error for a frame beyond the limit.
func TooLong(length uint64, most int) error {
	return &FrameError{fmt.Sprintf("a frame of %d bytes; expected at most %d", length, most)}
}

// Error says what is wrong.
func (e *FrameError) Error() string { return e.Problem }

// growBytes is how much room a frame gets before any of it has arrived. More follows as its bytes
// do, so that a length alone takes no memory.
const growBytes = 256 << 10

// ReadBytes returns the next n bytes.
func ReadBytes(r io.Reader, n int) ([]byte, error) {
	frame := make([]byte, min(n, growBytes))
	for have := 0; ; {
		if _, err := io.ReadFull(r, frame[have:]); err != nil {
			return nil, err
		}
		if have = len(frame); have == n {
			return frame, nil
		}
		grown := make([]byte, min(n, 4*have))
		copy(grown, frame)
		frame = grown
	}
}

// heartbeatsMax is how many heartbeats may come within HeartbeatTTL. Both ends together send five.
const heartbeatsMax = 100

// frames reads a channel, without its heartbeats.
type frames struct {
	Channel
	beats int
	since time.Time // when beats was 0
}

// Read returns the next frame that is not empty. Heartbeats in masses are an error: they count
// towards no rate.
func (f *frames) Read(most int) ([]byte, error) {
	for {
		frame, err := f.Channel.Read(most)
		if err != nil || len(frame) > 0 {
			return frame, err
		}
		if now := time.Now(); now.Sub(f.since) > wire.HeartbeatTTL {
			f.beats, f.since = 0, now
		}
		if f.beats++; f.beats > heartbeatsMax {
			return nil, &FrameError{fmt.Sprintf("more than %d heartbeats within %s", heartbeatsMax,
				wire.HeartbeatTTL)}
		}
	}
}

// release closes a channel that holds more than memory.
func release(c Channel) {
	if closer, holds := c.(io.Closer); holds {
		_ = closer.Close() // the connection has ended anyway
	}
}

// Wake makes the writing goroutine of a connection look for something to write.
type Wake chan struct{}

// NewWake returns a Wake.
func NewWake() Wake { return make(chan struct{}, 1) }

// Signal wakes the goroutine. One that is awake looks again before it sleeps.
func (w Wake) Signal() {
	select {
	case w <- struct{}{}:
	default:
	}
}
