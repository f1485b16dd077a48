package serve

import (
	"errors"
	"fmt"
	"net"
	"sync"

	"juno/internal/sys/rawconn"
)

// startPostgres opens the PostgreSQL port, whose connections wait for serveSessions.
func (s *Server) startPostgres() (*port, error) {
	socket, err := s.listen(s.options.Postgres, s.options.checkPublicPostgres)
	if err != nil {
		return nil, err
	}
	listener := Limit(rawconn.Listener(socket))
	listener.own, listener.ownUserOnly = s.budget, s.checksUsers(socket)
	s.handover = &handover{listener, make(chan net.Conn), make(chan struct{})}
	go func() {
		if err := s.handover.run(); !s.closing.Load() {
			s.failed <- fmt.Errorf("PostgreSQL: %w", err)
		}
	}()
	closeHandover := sync.OnceFunc(func() { close(s.handover.closed) })
	url := "postgresql://" + listener.Addr().String() + "/juno"
	if token := s.Token(); token != "" {
		url = fmt.Sprintf("postgresql://%s:%s@%s/juno", generatedName, token, listener.Addr())
	}
	if s.books != nil {
		url = "postgresql://" + listener.Addr().String() + "/NAME"
	}
	return &port{listener, url, func() error {
		closeHandover()
		// Shutdown has closed the listener already.
		if err := listener.Close(); !errors.Is(err, net.ErrClosed) {
			return err
		}
		return nil
	}}, nil
}

// serveSessions gives the connections of the PostgreSQL port, if there is one, to the server's
// book, until that is closed or stop is called.
func (s *Server) serveSessions() (stop func()) {
	if s.postgres == nil {
		return func() {}
	}
	sessions, listener := s.sessions, s.handover.next()
	s.access.postgres = sessions
	go func() { _ = sessions.Serve(listener) }() // only the end of the listener ends it
	return func() { _ = listener.Close() }
}
