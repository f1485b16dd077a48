package rpc

import (
	"context"
	"sync"
	"time"

	"juno"
)

// sessionName identifies a session. It includes the authenticated key, so that nobody can use the
// session of another key.
type sessionName struct {
	client juno.PublicKey
	id     uint64
}

// session is the server's state of one running client.
type session struct {
	name  sessionName
	key   juno.KeyID
	admin bool // the key is an administrator's

	mu       sync.Mutex
	reply    func([]byte)        // sends on the connection of the newest request
	heard    time.Time           // when the newest request arrived
	requests map[uint64]*request // the requests in progress, by their number
	commands int                 // the number of commands that have no outcome yet
	bytes    int                 // the size of those commands
	// oversized counts the batches in progress that exceed the session's limits by themselves, and
	// are not included in commands and bytes. It is 0 or 1.
	oversized int
}

// request is a request that is being answered in a goroutine of its own.
type request struct {
	cancel context.CancelFunc
	credit chan struct{} // holds one token for each frame that may be sent
}

// send sends a response. It is dropped if the client is gone.
func (s *session) send(number uint64, r Response) {
	s.sendFrame(AppendResponse(nil, Header{Session: s.name.id, Number: number}, r))
}

func (s *session) sendFrame(frame []byte) {
	s.mu.Lock()
	reply := s.reply
	s.mu.Unlock()
	reply(frame)
}

// begin registers a request. It returns false if the session has too many requests, or already has
// one with that number.
func (s *session) begin(number uint64, cancel context.CancelFunc) (*request, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, known := s.requests[number]; known || len(s.requests) >= sessionRequestsMax {
		return nil, false
	}
	r := &request{cancel: cancel, credit: make(chan struct{}, CreditMax)}
	for range CreditFirst {
		r.credit <- struct{}{}
	}
	s.requests[number] = r
	return r, true
}

// finish undoes begin.
func (s *session) finish(number uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.requests, number)
}

// find returns the request in progress that has a number, or nil.
func (s *session) find(number uint64) *request {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.requests[number]
}

// grant allows a stream to send more frames. Credit beyond CreditMax is discarded.
func (s *session) grant(c *Credit) {
	r := s.find(c.Of)
	if r == nil {
		return // it has ended meanwhile
	}
	for range c.Frames {
		select {
		case r.credit <- struct{}{}:
		default:
			return
		}
	}
}

// cancel cancels a request, unless it has ended.
func (s *session) cancel(number uint64) {
	if r := s.find(number); r != nil {
		r.cancel()
	}
}

// cancelAll cancels all requests in progress.
func (s *session) cancelAll() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, r := range s.requests {
		r.cancel()
	}
}

// take charges commands to the session until give is called. It returns false if that would exceed
// the session's limits. In addition to those limits, a session may have one atomic batch that
// exceeds them by itself.
func (s *session) take(commands, bytes int) (give func(), ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	oversized := 0
	if commands > sessionCommandsMax || bytes > sessionBytesMax {
		commands, bytes, oversized = 0, 0, 1
	}
	if s.commands+commands > sessionCommandsMax || s.bytes+bytes > sessionBytesMax ||
		s.oversized+oversized > 1 {
		return nil, false
	}
	s.commands, s.bytes, s.oversized = s.commands+commands, s.bytes+bytes, s.oversized+oversized
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.commands, s.bytes, s.oversized = s.commands-commands, s.bytes-bytes, s.oversized-oversized
	}, true
}

// idle reports whether the session has no request or command in progress. The caller holds mu.
func (s *session) idle() bool { return len(s.requests) == 0 && s.commands+s.oversized == 0 }
