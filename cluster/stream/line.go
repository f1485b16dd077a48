package stream

import (
	"sync"

	"juno/cluster/wire"
	"juno/internal/sys/optional"
)

// answersMax is how many answers to hellos may wait: a connection says one hello, unless that is
// refused.
const answersMax = 8

// line is how a listener speaks to a connection. It implements wire.Line.
type line struct {
	wake    Wake
	socket  *socket
	session *wire.Session // nil until the hello is accepted; belongs to the executor
	legacy  bool          // what the channel says of the other end, if it has a method Legacy

	mu      sync.Mutex
	answers [][]byte
	replies *wire.Session // what next looks for replies in
}

// Answer implements wire.Line.
func (l *line) Answer(frame []byte) {
	l.mu.Lock()
	if len(l.answers) < answersMax {
		l.answers = append(l.answers, frame)
	}
	l.mu.Unlock()
	l.Schedule()
}

var _ optional.LegacyChannel = (*line)(nil)

// Legacy tells the listener whose connection this is; see wire.Config.ServeLegacy.
func (l *line) Legacy() bool { return l.legacy }

var _ optional.ProgressLine = (*line)(nil)

// Incomplete implements optional.ProgressLine.
func (l *line) Incomplete() uint64 { return l.socket.incomplete.Load() }

// Schedule implements wire.Line.
func (l *line) Schedule() { l.wake.Signal() }

// accept makes next return the replies of a session.
func (l *line) accept(s *wire.Session) {
	l.session = s
	l.mu.Lock()
	l.replies = s
	l.mu.Unlock()
	l.Schedule()
}

// next returns the frame that is sent next.
func (l *line) next() (frame []byte, ok bool) {
	l.mu.Lock()
	if len(l.answers) > 0 {
		frame, l.answers = l.answers[0], l.answers[1:]
		l.mu.Unlock()
		return frame, true
	}
	s := l.replies
	l.mu.Unlock()
	if s == nil {
		return nil, false
	}
	if frame, ok = s.First(); ok {
		s.Pop()
	}
	return frame, ok
}
