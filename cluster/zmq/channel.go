package zmq

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"sync/atomic"
	"time"

	"golang.org/x/crypto/nacl/box"

	"juno/cluster/stream"
	"juno/cluster/wire"
)

// These are the flags of a ZMTP frame (ZeroMQ RFC 37), and of the encrypted message inside it.
const (
	flagMore    = 1 // another part follows
	flagLong    = 2 // the length takes eight bytes instead of one
	flagCommand = 4

	sealedCommand = 2 // marks a command inside an encrypted message
)

const (
	// These are the names of the commands after the handshake, each preceded by its length. A
	// MESSAGE is the encrypted envelope of a frame, a PING or a PONG.
	message = "\x07MESSAGE"
	ping    = "\x04PING"
	pong    = "\x04PONG"
	// ttlBytes is the size of a PING's time to live, which precedes its context.
	ttlBytes = 2
	// contextBytesMax bounds the context of a PING, which the PONG echoes.
	contextBytesMax = 16

	// overheadBytes is the size that a message adds to its frame: name, nonce, authenticator and
	// flags.
	overheadBytes = len(message) + shortNonce + box.Overhead + 1

	// These are the sizes of the connection's write and read buffers.
	writeBytes = 16 << 10
	readBytes  = 4 << 10
	// keptBytes is the largest buffer that a channel keeps from one frame to the next.
	keptBytes = 64 << 10
)

// side says which end of a connection a channel is.
type side uint8

const (
	clientSide side = iota
	serverSide
)

// prefixes begin the nonces of the messages that a side sends.
var prefixes = [2]string{clientSide: "CurveZMQMESSAGEC", serverSide: "CurveZMQMESSAGES"}

// channel implements stream.Channel.
type channel struct {
	in         *bufio.Reader
	out        *bufio.Writer
	wake       stream.Wake
	side       side
	shared     curveKey // the encryption key of this connection
	compresses bool     // the other end has offered compression

	sent     uint64 // the nonce of the last message sent
	received uint64 // the nonce of the last message received
	// These buffers are reused. sealed belongs to the reading goroutine, and plain and box to the
	// writing one.
	sealed     []byte
	plain, box []byte
	// asked is the context of a PING that Flush has yet to answer, or nil.
	asked    atomic.Pointer[[]byte]
	answered bool // a PING was answered since the last call of Beat
}

func newChannel(conn net.Conn, wake stream.Wake, s side) *channel {
	return &channel{
		in:  bufio.NewReaderSize(conn, readBytes),
		out: bufio.NewWriterSize(conn, writeBytes), wake: wake, side: s,
	}
}

// readHeader returns the flags, without flagLong, and the length of the next ZMTP frame on the
// wire. Such a frame holds a command of the handshake, or an encrypted message.
func (c *channel) readHeader() (flags byte, length uint64, err error) {
	if flags, err = c.in.ReadByte(); err != nil {
		return 0, 0, err
	}
	size := 1
	if flags&flagLong != 0 {
		size = 8
	}
	var b [8]byte
	_, err = io.ReadFull(c.in, b[8-size:])
	return flags &^ flagLong, binary.BigEndian.Uint64(b[:]), err
}

// readCommand reads the handshake command with a name, and returns its body. Including the name,
// the command must have between least and most bytes.
func (c *channel) readCommand(name string, least, most int) ([]byte, error) {
	flags, length, err := c.readHeader()
	if err != nil {
		return nil, err
	}
	if flags != flagCommand || length > commandBytesMax {
		return nil, &stream.FrameError{Problem: "a frame that is no command of a handshake"}
	}
	b, err := stream.ReadBytes(c.in, int(length))
	if err != nil {
		return nil, err
	}
	// The other end may send an ERROR instead of any command. One byte with the length of the
	// reason follows the name.
	if len(b) > len(commandError) && string(b[:len(commandError)]) == commandError {
		return nil, fmt.Errorf("%w: %q", stream.ErrRefused, b[len(commandError)+1:])
	}
	if len(b) < least || len(b) > most || string(b[:len(name)]) != name {
		return nil, &stream.FrameError{Problem: fmt.Sprintf("a command of %d bytes; expected %s "+
			"of %d", len(b), name[1:], least)}
	}
	return b[len(name):], nil
}

// writeCommand sends a command of the handshake.
func (c *channel) writeCommand(name string, b []byte) error {
	_, _ = c.out.Write(header(nil, flagCommand, len(name)+len(b))) // Flush returns the error
	_, _ = c.out.WriteString(name)
	_, _ = c.out.Write(b)
	return c.out.Flush()
}

// refuse tells a client that its key is not admitted.
func (c *channel) refuse() error {
	return c.writeCommand(commandError, append([]byte{byte(len(refusedReason))}, refusedReason...))
}

// header appends flags and length of a frame.
func header(to []byte, flags byte, length int) []byte {
	if length < 256 {
		return append(to, flags, byte(length))
	}
	return binary.BigEndian.AppendUint64(append(to, flags|flagLong), uint64(length))
}

// Read implements stream.Channel.
func (c *channel) Read(most int) ([]byte, error) {
	plain, err := c.readMessage(most)
	if err != nil {
		return nil, err
	}
	switch flags, frame := plain[0], plain[1:]; {
	case flags&flagMore != 0:
		return nil, &stream.FrameError{Problem: "a message of several parts; expected one"}
	case flags == sealedCommand:
		return nil, c.heartbeat(frame)
	case flags != 0:
		return nil, &stream.FrameError{Problem: fmt.Sprintf("a message with flags %#x", flags)}
	default:
		return frame, nil
	}
}

// readLength reads the header of the next message, and returns how many bytes follow.
func (c *channel) readLength(most int) (uint64, error) {
	flags, length, err := c.readHeader()
	switch {
	case err != nil:
		return 0, err
	case flags != 0 || length < uint64(overheadBytes):
		return 0, &stream.FrameError{Problem: "a frame that is not encrypted"}
	case length > uint64(max(most, heartbeatBytesMax)+overheadBytes):
		return 0, stream.TooLong(length-uint64(overheadBytes), most)
	}
	return length, nil
}

// readMessage reads and decrypts the next message. It returns the flags byte followed by the frame.
// The nonce must increase, so that a message cannot be replayed.
func (c *channel) readMessage(most int) ([]byte, error) {
	length, err := c.readLength(most)
	if err != nil {
		return nil, err
	}
	var b []byte
	if length <= keptBytes {
		if uint64(cap(c.sealed)) < length {
			c.sealed = make([]byte, length, min(keptBytes, 2*length))
		}
		b = c.sealed[:length]
		_, err = io.ReadFull(c.in, b)
	} else {
		b, err = stream.ReadBytes(c.in, int(length))
	}
	if err != nil {
		return nil, err
	}
	sealed := b[len(message):]
	if string(b[:len(message)]) != message || binary.BigEndian.Uint64(sealed) <= c.received {
		return nil, &stream.FrameError{Problem: "a frame that is no message, or is an old one"}
	}
	plain, n, ok := openNumbered(sealed, prefixes[1-c.side], &c.shared)
	if !ok {
		return nil, &stream.FrameError{Problem: "a frame that was not encrypted for this end"}
	}
	c.received = n
	return plain, nil
}

// heartbeatBytesMax is the length of the longest heartbeat.
const heartbeatBytesMax = len(ping) + ttlBytes + contextBytesMax

// heartbeat handles a command after the handshake. It ignores a PONG. For a PING, it wakes the
// writing goroutine, whose next Flush sends the PONG. Any other command is an error.
func (c *channel) heartbeat(b []byte) error {
	switch {
	case len(b) >= len(pong) && string(b[:len(pong)]) == pong:
		return nil
	case len(b) < len(ping)+ttlBytes || len(b) > heartbeatBytesMax:
	case string(b[:len(ping)]) == ping:
		context := b[len(ping)+ttlBytes:]
		c.asked.Store(&context)
		c.wake.Signal()
		return nil
	}
	return &stream.FrameError{Problem: "a command that is no heartbeat"}
}

// Write implements stream.Channel.
func (c *channel) Write(frame []byte) error { return c.write(0, frame) }

// write encrypts flags and the concatenated parts as one message, and buffers it until Flush.
func (c *channel) write(flags byte, parts ...[]byte) error {
	c.plain = append(c.plain[:0], flags)
	for _, part := range parts {
		c.plain = append(c.plain, part...)
	}
	b := header(c.box[:0], 0, len(message)+shortNonce+box.Overhead+len(c.plain))
	b = c.sealNext(append(b, message...), c.plain, prefixes[c.side], &c.shared)
	_, err := c.out.Write(b)
	if c.box = b; cap(b) > keptBytes {
		c.plain, c.box = nil, nil
	}
	return err
}

// Beat implements stream.Channel. The connecting end sends a PING, which says how long the other
// end should wait for the next one, and the listening end answers with a PONG. So each interval
// costs two messages. If no PING has arrived, for example because it is queued behind a long frame,
// the listening end sends a PONG anyway.
func (c *channel) Beat() error {
	if c.side == serverSide {
		if c.answered {
			c.answered = false
			return nil
		}
		return c.write(sealedCommand, []byte(pong))
	}
	// ZMTP gives the time to live in tenths of a second.
	const tenth = time.Second / 10
	ttl := binary.BigEndian.AppendUint16(nil, uint16(wire.HeartbeatTTL/tenth))
	return c.write(sealedCommand, []byte(ping), ttl)
}

// Flush implements stream.Channel.
func (c *channel) Flush() error {
	var err error
	if context := c.asked.Swap(nil); context != nil {
		err = c.write(sealedCommand, []byte(pong), *context)
		c.answered = true
	}
	return errors.Join(err, c.out.Flush())
}
