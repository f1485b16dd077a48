package serve

import (
	"crypto/tls"
	"fmt"

	"juno/internal/serve/backend"
	"juno/internal/sys/inside"
	"juno/internal/sys/rawconn"
	"juno/postgres"
)

func (s *Server) startPostgres() (*port, error) {
	socket, err := s.listen("--pg ", s.options.Postgres)
	if err != nil {
		return nil, err
	}
	listener := s.callers(rawconn.Listener(socket))
	var config *tls.Config
	if pair := s.access.pair.Load(); pair != nil { // SCRAM binds to it, so it is given by value
		config = &tls.Config{Certificates: []tls.Certificate{*pair}}
	}
	server := postgres.New(backend.Postgres(s.backend), postgres.Options{
		Version: s.options.Version,
		Logins:  s.access.logins,
		Sign:    s.postgresSigner(),
		TLS:     config,
		Idle:    listener.NoteIdle,
		Traffic: &s.traffic,
		Warn:    s.warn,

		RequireTLS:   s.options.RequireTLS,
		Transactions: string(s.options.Transactions),
	})
	server.InternalUseRegistry(inside.Key{}, &s.registry)
	s.access.postgres = server
	go func() {
		err := server.Serve(listener)
		if !s.closing.Load() {
			s.failed <- fmt.Errorf("PostgreSQL: %w", err)
		}
	}()
	return &port{listener, "postgresql://" + listener.Addr().String() + "/juno", func() error {
		defer listener.Close() // the server may not have begun to accept
		return server.Close()
	}}, nil
}
