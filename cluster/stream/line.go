package stream

import (
	"sync"

	"juno/cluster/wire"
)

// answersMax is how many answers to hellos may wait to be sent. A connection sends only one hello,
// unless that is refused.
const answersMax = 8

// line is the sending side of an inbound connection. It implements wire.Line.
type line struct {
	wake    Wake
	socket  *socket
	session *wire.Session // nil until the hello is accepted; belongs to the executor

	mu      sync.Mutex
	answers [][]byte
	replies *wire.Session // a copy of session for the writing goroutine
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

// Incomplete implements wire.Line.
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

// next returns the next frame to send. Answers to hellos come before replies.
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
