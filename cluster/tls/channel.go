package tls

import (
	"bufio"
	"context"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"

	"juno"
	"juno/cluster/stream"
	"juno/cluster/wire"
)

const (
	lengthBytes = 4
	// writeBytes is the size of the write buffer, and of one TLS record. Short frames are collected
	// in it and encrypted together.
	writeBytes = 16 << 10
	readBytes  = 4 << 10
)

var protocol = &stream.Protocol{Name: juno.TransportTLS, Identify: identify, Own: own}

// Listen returns an endpoint that listens and has begun to connect to its peers. It admits only
// peers until SetClients or SetAdmins.
func Listen(cfg wire.Config) (*wire.Endpoint, error) { return stream.Listen(protocol, cfg) }

// Dial begins to connect to a node and returns at once. Conn.Err returns the state.
func Dial(cfg wire.DialConfig) (*wire.Conn, error) { return stream.Dial(protocol, cfg) }

// handshaker implements stream.Handshaker.
type handshaker struct{ certificate tls.Certificate }

// own returns the handshaker for a local key; see stream.Protocol.Own.
func own(key juno.PrivateKey) (stream.Handshaker, error) {
	c, err := newCertificate(key)
	return &handshaker{c}, err
}

// Accept implements stream.Handshaker.
func (h *handshaker) Accept(
	ctx context.Context, conn net.Conn, _ stream.Wake, admit func(wire.HandshakeKey) error,
) (stream.Channel, wire.HandshakeKey, error) {
	var proof wire.HandshakeKey
	c := tls.Server(conn, newConfig(h.certificate, func(key wire.HandshakeKey) error {
		proof = key
		return admit(key)
	}))
	err := c.HandshakeContext(ctx)
	// The other end does not speak TLS. Send it an alert, by which wire.CheckTransport recognizes a
	// TLS listener.
	if foreign := (tls.RecordHeaderError{}); errors.As(err, &foreign) {
		_, _ = conn.Write(wire.TLSRefusal) // the other end may already be gone
	}
	return newChannel(c), proof, err
}

// errOtherKey is the hint for a remote end that has proven another key than the expected one.
var errOtherKey = errors.New("do address and key belong to the same node?")

// Connect implements stream.Handshaker.
func (h *handshaker) Connect(
	ctx context.Context, conn net.Conn, _ stream.Wake, server wire.HandshakeKey,
) (stream.Channel, error) {
	c := tls.Client(conn, newConfig(h.certificate, func(proof wire.HandshakeKey) error {
		if proof != server {
			return fmt.Errorf("%w: the remote end does not hold the expected key; %w",
				wire.ErrWrongKey, errOtherKey)
		}
		return nil
	}))
	return newChannel(c), c.HandshakeContext(ctx)
}

// channel implements stream.Channel.
type channel struct {
	conn *tls.Conn
	in   *bufio.Reader
	out  *bufio.Writer
}

func newChannel(c *tls.Conn) *channel {
	return &channel{c, bufio.NewReaderSize(c, readBytes), bufio.NewWriterSize(c, writeBytes)}
}

// compressedProtocol is the name by which ALPN negotiates compressed frames.
const compressedProtocol = "juno-zstd"

// Compresses implements stream.Channel.
func (c *channel) Compresses() bool {
	return c.conn.ConnectionState().NegotiatedProtocol == compressedProtocol
}

// Read implements stream.Channel.
func (c *channel) Read(most int) ([]byte, error) {
	var length [lengthBytes]byte
	if _, err := io.ReadFull(c.in, length[:]); err != nil {
		return nil, refusal(err)
	}
	n := binary.BigEndian.Uint32(length[:])
	if uint64(n) > uint64(most) {
		return nil, stream.TooLong(uint64(n), most)
	}
	return stream.ReadBytes(c.in, int(n))
}

// refusal turns a TLS alert from the other end into stream.ErrRefused, because that is how a server
// refuses the local key. The alert arrives at the first read, because in TLS 1.3 the server checks
// the client's key after the client's handshake has ended.
func refusal(err error) error {
	if remote := (*net.OpError)(nil); errors.As(err, &remote) && remote.Op == "remote error" {
		return fmt.Errorf("%w: %w", stream.ErrRefused, err)
	}
	return err
}

// Write implements stream.Channel.
func (c *channel) Write(frame []byte) error {
	var length [lengthBytes]byte
	binary.BigEndian.PutUint32(length[:], uint32(len(frame)))
	if _, err := c.out.Write(length[:]); err != nil {
		return err
	}
	_, err := c.out.Write(frame)
	return err
}

// Beat implements stream.Channel.
func (c *channel) Beat() error { return c.Write(nil) }

// Flush implements stream.Channel.
func (c *channel) Flush() error { return c.out.Flush() }
