package serve

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"juno"
	"juno/client"
	"juno/dataset"
	"juno/db/sql"
	"juno/gateway"
	"juno/internal/access/caller"
	"juno/internal/access/proxy"
	"juno/internal/serve/backend"
	"juno/internal/sys/inside"
)

// httpClosesWithin is how long running requests have to end. Feed streams are cut off, and their
// readers resume where they were.
const httpClosesWithin = 2 * time.Second

func (s *Server) startHTTP() (*port, error) {
	socket, err := s.listen("", s.options.HTTP)
	if err != nil {
		return nil, err
	}
	listener := s.callers(socket)
	handler := gateway.New(s.logged(backend.Gateway(s.backend)), s.gatewayOptions())
	handler.InternalUseRegistry(inside.Key{}, &s.registry)
	requests, cancelRequests := context.WithCancel(context.Background())
	server := &http.Server{
		Handler:           abortUnfinished(s.drain.guard(handler)),
		BaseContext:       func(net.Listener) context.Context { return requests },
		ReadHeaderTimeout: 10 * time.Second, ReadTimeout: time.Minute,
		IdleTimeout: 2 * time.Minute, MaxHeaderBytes: 64 << 10, ConnState: listener.Note,
		TLSConfig: s.access.tlsConfig(),
		ConnContext: func(ctx context.Context, conn net.Conn) context.Context {
			return proxy.With(caller.WithConn(ctx, withoutTLS(conn)), s.options.Trust)
		},
	}
	s.web = server
	scheme, run := "http", server.Serve
	if server.TLSConfig != nil {
		scheme, run = "https", func(l net.Listener) error { return server.ServeTLS(l, "", "") }
	}
	go func() {
		if err := run(listener); !s.closing.Load() {
			s.failed <- fmt.Errorf("gateway: %w", err)
		}
	}()
	return &port{listener, scheme + "://" + listener.Addr().String(), func() error {
		defer listener.Close() // the server may not have begun to accept
		defer cancelRequests()
		within := httpClosesWithin
		if s.drain.ended.Load() { // a write that is cancelled still names its request number
			cancelRequests()
			within = lull
		}
		ctx, cancel := context.WithTimeout(context.Background(), within)
		defer cancel()
		if err := server.Shutdown(ctx); err != nil && !errors.Is(err, net.ErrClosed) {
			listener.abortAll(scheme == "https")
			return server.Close()
		}
		return nil
	}}, nil
}

func (s *Server) gatewayOptions() gateway.Options {
	o := gateway.Options{
		Version: s.options.Version, Tokens: s.access.tokens, Sign: s.httpSigner(),
		Parquet: s.parquet, ParseWrite: sql.ParseWrite, NumbersSpread: client.NumbersSpread,
		QueryReceipt: backend.Guard(s.backend).QueryReceipt,
	}
	if s.options.Hosts != "" {
		o.Hosts = strings.Split(s.options.Hosts, ",")
	}
	if s.options.Postgres != "" {
		o.Postgres = s.traffic.Report
	}
	return o
}

// parquet writes an answer as juno export writes tables.
func (s *Server) parquet(ctx context.Context, w io.Writer, rows juno.Rows) error {
	scale, err := backend.FixedScale(ctx, s.backend, rows.Head().Index)
	if err != nil {
		return err
	}
	_, err = dataset.WriteParquet(w, dataset.Table{
		Name: "query", Ledger: s.backend.Genesis().ID(), Decimals: scale,
		Software: s.options.Version,
	}, rows)
	return err
}
