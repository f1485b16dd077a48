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

// Protocol encrypts TCP connections, authenticates the keys of both ends, and delimits frames.
type Protocol struct {
	Name juno.Transport
	// Identify maps an ed25519 public key to the key that this protocol's handshake authenticates.
	Identify wire.Identify
	// Own returns the Handshaker for a local key, which is a guest key or one that Identify has
	// already accepted.
	Own func(juno.PrivateKey) (Handshaker, error)
}

// Handshaker performs handshakes with one local key. The caller limits their duration, and closes
// the connection. On Linux, conn is a wrapper that makes cheaper system calls, so the channel must
// read and write through conn itself.
//
// A channel signals wake if Read has found something that the next Flush must send, such as the
// answer to a heartbeat.
type Handshaker interface {
	// Accept performs the handshake on an inbound connection. It returns the key that the other end
	// has proven and that admit has accepted. If admit returns an error, the other end is notified
	// that its key is refused.
	Accept(
		ctx context.Context, conn net.Conn, wake Wake, admit func(wire.HandshakeKey) error,
	) (Channel, wire.HandshakeKey, error)
	// Connect performs the handshake on an outbound connection to the holder of the key server. The
	// error wraps wire.ErrWrongKey if the other end has another key, and ErrRefused if it refuses
	// the local key. With TLS, a refusal shows only at the first Read.
	Connect(
		ctx context.Context, conn net.Conn, wake Wake, server wire.HandshakeKey,
	) (Channel, error)
}

// Channel carries frames over a connection. One goroutine may call Read while another one calls the
// other methods. A Channel that is an io.Closer is closed when its connection ends.
type Channel interface {
	// Read returns the next frame, or an empty frame for a heartbeat. most limits its size. The
	// error is a *FrameError if the other end has sent an invalid frame, and wraps ErrRefused if it
	// refuses the local key.
	Read(most int) ([]byte, error)
	// Write sends a frame, or buffers it until Flush. It does not change the frame.
	Write(frame []byte) error
	// Beat adds a heartbeat to the next Flush. It may omit the heartbeat if the channel already
	// answers the heartbeats of the other end.
	Beat() error
	// Flush sends the buffered data.
	Flush() error
	// Compresses reports whether both ends have offered compression in the handshake.
	Compresses() bool
}

// ErrRefused means that the remote end does not admit the local key.
var ErrRefused = errors.New("the remote end refused the key")

// FrameError reports received bytes that are not a valid frame, a frame that is too long, or too
// many heartbeats.
type FrameError struct{ Problem string }

// TooLong returns the error for a frame beyond the limit.
func TooLong(length uint64, most int) error {
	return &FrameError{fmt.Sprintf("a frame of %d bytes; expected at most %d", length, most)}
}

// Error says what is wrong.
func (e *FrameError) Error() string { return e.Problem }

// growBytes is the most memory that is allocated for a frame before any of it has arrived. The
// buffer grows as the bytes arrive, so that a false length alone cannot use up memory.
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

// heartbeatsMax is how many heartbeats may arrive within HeartbeatTTL. A correct end sends only
// about one in each HeartbeatEvery.
const heartbeatsMax = 100

// frames wraps a channel, and filters out its heartbeats.
type frames struct {
	Channel
	beats int       // the number of heartbeats since the time below
	since time.Time // when the current interval of HeartbeatTTL began
}

// Read returns the next frame that is not a heartbeat. More than heartbeatsMax heartbeats in one
// interval are an error, because no rate limit covers them.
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

// release closes a channel if it implements io.Closer.
func release(c Channel) {
	if closer, holds := c.(io.Closer); holds {
		_ = closer.Close() // the connection has ended anyway
	}
}

// Wake makes the writing goroutine of a connection look for something to write.
type Wake chan struct{}

// NewWake returns a Wake.
func NewWake() Wake { return make(chan struct{}, 1) }

// Signal wakes the goroutine. If it is already awake, it checks for work once more before it
// sleeps.
func (w Wake) Signal() {
	select {
	case w <- struct{}{}:
	default:
	}
}
