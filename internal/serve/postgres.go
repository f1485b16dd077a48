package serve

import (
	"errors"
	"fmt"
	"net"

	"juno/internal/sys/rawconn"
)

// startPostgres opens the PostgreSQL port, and serves it in a new goroutine.
func (s *Server) startPostgres() (*port, error) {
	socket, err := s.listen(s.options.Postgres, s.options.checkPublicPostgres)
	if err != nil {
		return nil, err
	}
	listener := Limit(rawconn.Listener(socket))
	listener.own, listener.ownUserOnly = s.budget, s.checksUsers(socket)
	s.access.postgres = s.sessions
	go func() {
		err := s.sessions.Serve(listener)
		if !s.closing.Load() {
			s.failed <- fmt.Errorf("PostgreSQL: %w", err)
		}
	}()
	url := "postgresql://" + listener.Addr().String() + "/juno"
	if token := s.Token(); token != "" {
		url = fmt.Sprintf("postgresql://%s:%s@%s/juno", generatedName, token, listener.Addr())
	}
	if s.books != nil {
		url = "postgresql://" + listener.Addr().String() + "/NAME"
	}
	return &port{listener, url, func() error {
		// Closing s.sessions has closed the listener too, unless Serve had not begun by then.
		if err := listener.Close(); !errors.Is(err, net.ErrClosed) {
			return err
		}
		return nil
	}}, nil
}
