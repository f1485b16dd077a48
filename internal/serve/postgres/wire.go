package postgres

import (
	"bufio"
	"encoding/binary"
	"io"
	"net"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"
)

const (
	// messageBytesMax bounds one message of a client: a text with the rows of a long INSERT.
	messageBytesMax = 4 << 20
	// keptBytes is how much memory a connection keeps between messages, in each direction.
	keptBytes = 4 << 10
	// flushBytes is the size at which output is sent without waiting for Sync or Flush.
	flushBytes = 64 << 10
)

// reader reads the messages of a client. A client may be idle between messages, but once it has
// begun a message, it has stuckAfter for the header, and as long again for the body.
type reader struct {
	conn       net.Conn
	in         *bufio.Reader
	body       []byte
	stuckAfter time.Duration
	traffic    *Traffic
	// hurried is true while the method hurry has a read deadline set.
	hurried bool
	// strict is true during authentication, which has one overall deadline and only short messages.
	strict bool
	idle   idleLimit // for the next message

	// reserve, if it is set, is called before a long message is read. If it fails, the message is
	// skipped, and refusal has the error until the next message.
	reserve func(bytes int) error
	refusal error

	interrupted atomic.Bool
}

func newReader(conn net.Conn, o *Options) *reader {
	return &reader{
		conn: conn, in: bufio.NewReaderSize(conn, keptBytes), stuckAfter: o.StuckAfter,
		traffic: o.Traffic,
	}
}

// headerBytes is the length of a message's header: its type, and a length that includes its own
// four bytes.
const headerBytes = 5

// waiting reports whether no byte of the next message is buffered.
func (r *reader) waiting() bool { return r.in.Buffered() == 0 }

// follows reports whether the next message has begun to arrive, and has the type kind.
func (r *reader) follows(kind byte) bool {
	if r.waiting() {
		return false
	}
	b, _ := r.in.Peek(1)
	return b[0] == kind
}

// onlySyncFollows reports whether the next Sync has arrived, and only Close and Flush come before
// it. It waits for the next message to begin. That is safe, because a client expects no response
// before it has sent Sync or Flush.
func (r *reader) onlySyncFollows() (bool, error) {
	if err := r.await(); err != nil {
		return false, err
	}
	b, _ := r.in.Peek(r.in.Buffered())
	for len(b) >= headerBytes && (b[0] == 'C' || b[0] == 'H') {
		b = b[min(1+uint64(binary.BigEndian.Uint32(b[1:])), uint64(len(b))):]
	}
	return len(b) > 0 && b[0] == 'S', nil
}

// next returns the type and the body of the next message. The body is valid until the next call. If
// its memory could not be reserved, the body is nil and r.refusal has the reason.
func (r *reader) next() (kind byte, body []byte, err error) {
	if err := r.await(); err != nil {
		return 0, nil, err
	}
	header, err := r.peek(headerBytes)
	if err != nil {
		return 0, nil, err
	}
	kind = header[0]
	n := int(int32(binary.BigEndian.Uint32(header[1:]))) - 4
	most := messageBytesMax
	if r.strict {
		most = startupBytesMax
	}
	if n < 0 || n > most {
		return kind, nil, fail("08P01", "message %q of %d bytes: want at most %d", kind, n, most)
	}
	_, _ = r.in.Discard(headerBytes)
	r.refusal = nil
	if n > keptBytes && r.reserve != nil {
		r.refusal = r.reserve(n)
	}
	if n > r.in.Buffered() {
		if err := r.hurry(true); err != nil {
			return 0, nil, err
		}
	}
	if r.refusal != nil {
		r.traffic.received.Add(uint64(headerBytes + n))
		_, err = r.in.Discard(n)
		return kind, nil, cutOff(err)
	}
	err = r.read(n)
	r.traffic.received.Add(uint64(headerBytes + len(r.body)))
	return kind, r.body, err
}

// interrupt ends the current and every later wait for a message. Any goroutine may call it. The
// deadline alone would be lost if the session cleared a deadline of its own at the same time.
func (r *reader) interrupt() {
	r.interrupted.Store(true)
	_ = r.conn.SetReadDeadline(time.Unix(1, 0))
}

// await waits until the next message has begun to come.
func (r *reader) await() error {
	limit := r.idle
	r.idle = idleLimit{}
	if !r.waiting() {
		return nil
	}
	if err := r.hurry(false); err != nil {
		return err
	}
	if r.interrupted.Load() {
		return os.ErrDeadlineExceeded
	}
	var timer *time.Timer
	// The idle timeout uses a timer and not a read deadline. A new deadline could replace the
	// expired one with which a closing server interrupts the session.
	if limit.within > 0 {
		timer = time.AfterFunc(limit.within, r.interrupt)
	}
	_, err := r.in.Peek(1)
	if timer != nil && !timer.Stop() {
		return limit.err
	}
	return err
}

// peek returns the next n bytes. After authentication, it waits at most stuckAfter for them.
func (r *reader) peek(n int) ([]byte, error) {
	if r.in.Buffered() < n {
		if err := r.hurry(true); err != nil {
			return nil, err
		}
	}
	b, err := r.in.Peek(n)
	return b, cutOff(err)
}

// release lets go of a long message that has been answered.
func (r *reader) release() {
	if cap(r.body) > keptBytes {
		r.body = nil
	}
}

// read reads n bytes into body, which grows only as they come.
func (r *reader) read(n int) error {
	r.release()
	r.body = r.body[:0]
	for len(r.body) < n {
		have := len(r.body)
		step := min(n-have, max(have, keptBytes))
		r.body = slices.Grow(r.body, step)[:have+step]
		if _, err := io.ReadFull(r.in, r.body[have:]); err != nil {
			return cutOff(err)
		}
	}
	return nil
}

// hurry sets the read deadline to stuckAfter from now, or clears it. During authentication it does
// nothing.
func (r *reader) hurry(on bool) error {
	if r.strict || !on && !r.hurried {
		return nil
	}
	r.hurried = on
	if on {
		return r.conn.SetReadDeadline(time.Now().Add(r.stuckAfter))
	}
	return r.conn.SetReadDeadline(time.Time{})
}

// cutOff turns io.EOF into io.ErrUnexpectedEOF, for a read in the middle of a message.
func cutOff(err error) error {
	if err == io.EOF {
		return io.ErrUnexpectedEOF
	}
	return err
}

// writer buffers the messages to a client. Its first error is kept, and ends the connection.
type writer struct {
	conn       net.Conn
	out        []byte
	stuckAfter time.Duration
	traffic    *Traffic
	err        error

	mu      sync.Mutex // orders the changes of the deadline
	hurried bool
	waited  time.Duration // for the client, in the writes that began after hurry
}

// hurry is called when the session is being terminated. It gives the client closesWithin to read
// the current write, and as much for all later writes together. Any goroutine may call it.
func (w *writer) hurry() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.hurried {
		w.hurried = true
		_ = w.conn.SetWriteDeadline(time.Now().Add(closesWithin)) // write finds a broken connection
	}
}

// write sends the buffer to the client. It allows stuckAfter for that, or after hurry whatever is
// left of closesWithin.
func (w *writer) write() error {
	w.mu.Lock()
	began, within, hurried := time.Now(), w.stuckAfter, w.hurried
	if hurried {
		within = closesWithin - w.waited
	}
	err := w.conn.SetWriteDeadline(began.Add(within))
	w.mu.Unlock()
	if err != nil {
		return err
	}
	w.traffic.sent.Add(uint64(len(w.out)))
	_, err = w.conn.Write(w.out)
	if hurried {
		w.waited += time.Since(began)
	}
	return err
}

// send adds a message.
func (w *writer) send(m pgproto3.BackendMessage) {
	out, err := m.Encode(w.out)
	if err != nil {
		w.err = firstOf(w.err, err)
		return
	}
	w.out = out
}

// flush sends the buffered messages. It fails if the client does not read them in time.
func (w *writer) flush() error {
	if w.err != nil || len(w.out) == 0 {
		return w.err
	}
	w.err = w.write()
	if w.out = w.out[:0]; cap(w.out) > flushBytes*2 {
		w.out = nil
	}
	return w.err
}

// rest gives back memory that a connection does not need while it waits.
func (w *writer) rest() {
	if cap(w.out) > keptBytes && len(w.out) == 0 {
		w.out = nil
	}
}

// spill sends the buffered messages if they have reached flushBytes.
func (w *writer) spill() error {
	if len(w.out) < flushBytes {
		return w.err
	}
	return w.flush()
}

func firstOf(a, b error) error {
	if a != nil {
		return a
	}
	return b
}
