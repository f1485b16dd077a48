package postgres

// Drain begins a graceful shutdown: an idle session ends now, and a busy one after its next
// ReadyForQuery. It returns at once, and the caller must call Close later.
func (s *Server) Drain() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.draining.Store(true)
	for _, session := range s.sessions { // order: each by itself
		if !session.busy.Load() {
			session.in.interrupt()
		}
	}
}

// nextMessage reads a message. During a drain it returns errClosing instead, unless the session is
// busy: then the client may send the rest of its messages, up to the next ReadyForQuery.
//
// busy is set before draining is read for the second time. So either Drain sees that the
// session is busy and leaves it alone, or the session sees the drain and begins nothing.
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
