package wire

import (
	"sync"
	"time"

	"juno"
)

// Line is the transport's sending side of an inbound connection.
type Line interface {
	// Answer sends an answer to the hello, ahead of any queued replies. It may drop the answer if
	// too many are waiting.
	Answer(frame []byte)
	// Schedule asks the transport to send the queued replies, which it takes with Session.First and
	// Session.Pop. Any goroutine may call it.
	Schedule()
	// Incomplete returns how many bytes of the next frame have arrived. Any goroutine may call it.
	Incomplete() uint64
}

// Session is a connection to the listener whose hello was accepted. The executor of the endpoint
// owns the fields before mu.
type Session struct {
	line       Line
	conn       *Inbound
	purpose    Purpose
	key        juno.PublicKey
	use        *keyUse     // the shared limits of a client's key; nil for a node
	node       juno.NodeID // 0 for a client
	peer       *peer       // nil for a client, and for a node that is not a peer any more
	authorized bool        // its frames are accepted
	until      time.Time   // when a client without authorization is disconnected
	heard      time.Time   // when the newest frame of a node arrived

	frameBytesMax int

	mu        sync.Mutex
	replies   Queue
	scheduled bool // the transport has been asked to send the replies
	closed    bool
}

// reply queues a frame for a client. It drops the frame if it is empty or too long, or if the queue
// is full or closed. Any goroutine may call it.
func (s *Session) reply(response []byte) {
	if len(response) == 0 || len(response) > s.frameBytesMax {
		return
	}
	s.mu.Lock()
	// An empty queue accepts a reply even if that is longer than replyBytesMax.
	full := s.replies.Len() > 0 && s.replies.Bytes+len(response) > replyBytesMax
	if s.closed || full || s.replies.Len() >= laneFramesMax {
		s.mu.Unlock()
		return
	}
	s.replies.Push(response)
	mustSchedule := !s.scheduled
	s.scheduled = true
	s.mu.Unlock()
	if mustSchedule {
		s.line.Schedule()
	}
}

// First returns the first queued reply, without removing it. If there is none, the transport stops
// sending, so the next reply calls Line.Schedule again.
func (s *Session) First() (frame []byte, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.replies.Len() == 0 {
		s.scheduled = false
		return nil, false
	}
	return s.replies.frames[s.replies.head], true
}

// Pop removes the reply that First returned.
func (s *Session) Pop() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.replies.Len() > 0 {
		s.replies.Pop()
	}
}

// close drops the replies, and refuses more.
func (s *Session) close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed, s.replies = true, Queue{}
}
