package postgres

import "juno/internal/sys/inside"

// InternalDrain begins a graceful shutdown: no further statement may begin, and each session ends
// after its running one. It returns at once, and the caller must call Close later. It is for Juno's
// own programs.
func (s *Server) InternalDrain(inside.Key) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.draining.Store(true)
	for _, session := range s.sessions { // order: each by itself
		if !session.busy.Load() {
			session.in.interrupt()
		}
	}
}

// nextMessage reads a message, unless it would begin a statement during a drain. busy is set before
// draining is read, so a session that InternalDrain interrupts has begun nothing.
func (s *session) nextMessage() (kind byte, body []byte, err error) {
	if s.busy.Load() {
		return s.in.next()
	}
	if !s.server.draining.Load() {
		kind, body, err = s.in.next()
		s.busy.Store(true)
	}
	if s.server.draining.Load() {
		return 0, nil, errClosing
	}
	return kind, body, err
}
