//go:build libzmq

package zmq

import (
	"context"
	"errors"
	"io"
	"net"
	"sync/atomic"
	"time"

	"juno"
	"juno/cluster/stream"
	"juno/cluster/wire"
	"juno/internal/sys/libzmq"
)

// implementation runs the handshakes and channels of Listen and Dial; builtin.go has the other one.
func implementation(key juno.PrivateKey) (stream.Handshaker, error) {
	public, err := curvePublic(key.Public())
	return &library{public: public, secret: curveSecret(key)}, errors.Join(err, libzmq.Start())
}

// library implements stream.Handshaker with libzmq.
type library handshaker

const (
	// queuedBytesMax is how many bytes may wait inside libzmq before Write blocks. It is small
	// because libzmq's queue does not respect the priority of lanes.
	queuedBytesMax = 64 << 10
	// The next two constants limit the frames that are given to libzmq without a message coming
	// out. Such frames are normal: libzmq answers heartbeats by itself. But it also holds back the
	// parts of an unfinished message, which would fill its memory, and the relay cannot tell an
	// encrypted short part from a heartbeat.
	//
	// unansweredMax limits these frames within HeartbeatTTL. idleFramesMax limits them in a row, to
	// three days of heartbeats or 16 MiB of parts.
	unansweredMax = 100
	idleFramesMax = 1 << 18
)

// relay implements stream.Channel. It passes the encrypted frames of a TCP connection to a libzmq
// socket and back, and checks their lengths and their number. libzmq could limit only the length of
// each frame.
//
// The socket has two sides. Its Pipe carries the encrypted bytes that libzmq would otherwise
// exchange with the network. Its Send and Receive carry the plain messages.
type relay struct {
	*libzmq.Socket
	ctx          context.Context
	conn         net.Conn
	outer, inner *channel // read and write the raw frames of conn and of the socket's pipe

	queued  atomic.Int64  // bytes that Write has given to libzmq, and conn has not taken
	drained stream.Wake   // signals that queued has fallen
	ended   chan struct{} // closed when forward returns
	cause   error         // why forward returned

	// These fields belong to the goroutine that calls Read.
	peeking    bool       // a goroutine waits for the next byte of conn
	arrived    chan error // receives the result of that goroutine
	long       bool       // libzmq was given a frame too long to be a heartbeat
	unanswered int        // frames given to libzmq since the time below, minus messages returned
	since      time.Time
	idle       int // frames given to libzmq since it last returned a message
}

// open exchanges the greetings with the remote end, and then separately with a new libzmq socket.
// A remote end that does not speak ZeroMQ thus costs no socket. server is nil on the listening
// side.
func (l *library) open(ctx context.Context, conn net.Conn, server *curveKey) (*relay, error) {
	own := clientSide
	if server == nil {
		own = serverSide
	}
	r := &relay{
		ctx: ctx, conn: conn, outer: newChannel(conn, nil, own),
		drained: stream.NewWake(), ended: make(chan struct{}), arrived: make(chan error, 1),
	}
	err := r.outer.greet(conn)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, wire.HandshakeTimeout)
	defer cancel()
	r.Socket, err = libzmq.Open(ctx, libzmq.Options{
		Public: l.public, Secret: l.secret, Server: (*libzmq.Key)(server),
		HeartbeatEvery: wire.HeartbeatEvery,
	})
	if err != nil {
		return nil, err
	}
	r.inner = newChannel(r.Pipe, nil, 1-own)
	if err := r.inner.greet(r.Pipe); err != nil {
		r.Socket.Close()
		return nil, err
	}
	return r, nil
}

// pass passes on one command of the handshake.
func pass(from, to *channel, name string) error {
	b, err := from.readCommand(name, len(name), commandBytesMax)
	if err != nil {
		return err
	}
	return to.writeCommand(name, b)
}

// introduce passes on the commands that precede READY.
func introduce(client, server *channel) error {
	if err := pass(client, server, commandHello); err != nil {
		return err
	}
	if err := pass(server, client, commandWelcome); err != nil {
		return err
	}
	return pass(client, server, commandInitiate)
}

// Accept implements stream.Handshaker.
func (l *library) Accept(
	ctx context.Context, conn net.Conn, _ stream.Wake, admit func(wire.HandshakeKey) error,
) (_ stream.Channel, proof wire.HandshakeKey, err error) {
	r, err := l.open(ctx, conn, nil)
	if err != nil {
		return nil, proof, err
	}
	defer r.begin(&err)
	if err := introduce(r.outer, r.inner); err != nil {
		return nil, proof, err
	}
	if _, err := r.inner.in.Peek(1); err != nil { // libzmq has refused the command INITIATE
		return nil, proof, err
	}
	// If libzmq has accepted the INITIATE, it has already reported the client's key.
	select {
	case proof = <-r.Proven:
	default:
		return nil, proof, errBox
	}
	if err := admit(proof); err != nil {
		return nil, proof, errors.Join(err, r.outer.refuse())
	}
	return r, proof, pass(r.inner, r.outer, commandReady)
}

// Connect implements stream.Handshaker.
func (l *library) Connect(
	ctx context.Context, conn net.Conn, _ stream.Wake, server wire.HandshakeKey,
) (_ stream.Channel, err error) {
	r, err := l.open(ctx, conn, &server)
	if err != nil {
		return nil, err
	}
	defer r.begin(&err)
	if err := introduce(r.inner, r.outer); err != nil {
		return nil, wrongKey(err)
	}
	return r, pass(r.outer, r.inner, commandReady)
}

// begin starts to forward after a handshake, or releases the socket if that has failed.
func (r *relay) begin(err *error) {
	if *err != nil {
		r.Socket.Close()
		return
	}
	go r.forward()
}

// forward copies libzmq's output to the remote end, until one of them has closed.
func (r *relay) forward() {
	defer close(r.ended)
	for b := make([]byte, writeBytes); ; r.drained.Signal() {
		n, err := r.inner.in.Read(b)
		if err != nil {
			r.cause = &stream.FrameError{Problem: "a frame that libzmq refused, or none in time"}
			return
		}
		if _, r.cause = r.conn.Write(b[:n]); r.cause != nil {
			return
		}
		if left := r.queued.Add(-int64(n)); left < 0 { // libzmq adds headers and heartbeats
			r.queued.Add(-left)
		}
	}
}

// Read implements stream.Channel. After a long frame, it gives libzmq the next frame only when that
// one has come out as a message. So a sender cannot fill libzmq's queue.
func (r *relay) Read(most int) ([]byte, error) {
	for {
		switch frame, more, err := r.Receive(); {
		case err != nil:
			return nil, err
		case more:
			return nil, &stream.FrameError{Problem: "a message of several parts; expected one"}
		case frame != nil:
			// A message that is longer than a heartbeat is the long frame that was awaited.
			r.long = r.long && len(frame) <= heartbeatBytesMax
			r.unanswered, r.idle = max(r.unanswered-1, 0), 0
			return frame, nil
		}
		if err := r.await(most); err != nil {
			return nil, err
		}
	}
}

// await waits until libzmq may have a message, or has been given another frame.
func (r *relay) await(most int) error {
	var late <-chan time.Time
	var arrived <-chan error
	switch {
	// Give libzmq no further frame until it returns a message, and fail if it returns none in time.
	case r.long || r.unanswered >= unansweredMax || r.idle >= idleFramesMax:
		late = time.After(wire.HeartbeatTTL)
	// The next frame has begun to arrive.
	case !r.peeking && r.outer.in.Buffered() > 0:
		return r.feed(most)
	// A read cannot be part of a select, so another goroutine waits for the next byte. It outlives
	// this call if libzmq has a message first.
	case !r.peeking:
		r.peeking = true
		go func() {
			_, err := r.outer.in.Peek(1)
			r.arrived <- err
		}()
		fallthrough
	default:
		arrived = r.arrived
	}
	select {
	case <-r.Ready:
		return nil
	case err := <-arrived:
		r.peeking = false
		return err
	case <-late:
		return &stream.FrameError{Problem: "too many heartbeats, or an unfinished message"}
	case <-r.ended:
		return r.cause
	case <-r.ctx.Done():
		return net.ErrClosed
	}
}

// feed passes the next frame of the remote end to libzmq.
func (r *relay) feed(most int) error {
	length, err := r.outer.readLength(most)
	if err != nil {
		return err
	}
	if now := time.Now(); now.Sub(r.since) > wire.HeartbeatTTL {
		r.unanswered, r.since = 0, now
	}
	r.unanswered++
	r.idle++
	r.long = int(length) > overheadBytes+heartbeatBytesMax
	_, _ = r.inner.out.Write(header(nil, 0, int(length))) // Flush returns the error
	if _, err := io.CopyN(r.inner.out, r.outer.in, int64(length)); err != nil {
		return err
	}
	return r.inner.out.Flush()
}

// Write implements stream.Channel.
func (r *relay) Write(frame []byte) error {
	for r.queued.Load() > queuedBytesMax {
		select {
		case <-r.drained:
		case <-r.ended:
			return r.cause
		}
	}
	r.queued.Add(int64(len(frame) + overheadBytes))
	return r.Send(frame)
}

// Beat implements stream.Channel. libzmq sends the heartbeats.
func (r *relay) Beat() error { return nil }

// Compresses implements stream.Channel. This handshake does not offer compression.
func (r *relay) Compresses() bool { return false }

// Flush implements stream.Channel. libzmq sends at once.
func (r *relay) Flush() error { return nil }

// Close releases the socket, and closes the connection.
func (r *relay) Close() error {
	err := r.conn.Close()
	r.Socket.Close()
	<-r.ended
	return err
}
