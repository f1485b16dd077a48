package serve

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"sync/atomic"

	"juno/client"
	"juno/internal/access/activity"
	"juno/internal/access/scope"
	"juno/internal/cli"
	"juno/internal/command/transaction"
	"juno/internal/serve/backend"
	"juno/internal/sys/inside"
	"juno/internal/sys/network"
	"juno/postgres"
)

// The default addresses. PostgreSQL's own port is 5432.
const (
	HTTPAddress     = "127.0.0.1:7180"
	PostgresAddress = "127.0.0.1:7132"
)

// Options say what is served, and where.
type Options struct {
	Flags
	// HTTP is the address of the HTTP port; empty: none.
	HTTP string
	// AnyPort takes a free port of the loopback address for an address that is in use.
	AnyPort bool
	// Version is that of the program.
	Version string
	// Err takes warnings; nil: they are dropped.
	Err io.Writer
	// Log takes the events of writes and reloads; nil: they are dropped. It must not block.
	Log *slog.Logger
	// Reload makes the server read its tokens and certificate at once; see Hangups. It may be nil.
	Reload <-chan os.Signal
}

// Server is the ports of a ledger.
type Server struct {
	backend backend.Backend
	options Options
	access  *access
	signer  postgres.Signer // nil: nothing is signed here
	traffic postgres.Traffic
	failed  chan error // has room for an error of each port
	closing atomic.Bool
	drain   drain
	unwatch func()

	coordinator transaction.Coordinator // of the writes of both ports
	registry    activity.Registry       // of their sessions
	shared      sharedKey
	keyCheck    backend.KeyCheck // of signer

	http, postgres *port // nil: not served
	web            *http.Server
}

// port is a listener, and the server that accepts from it.
type port struct {
	listener *Callers
	url      string
	close    func() error
}

// Start opens the ports that o names, which may be none. If it fails, none stays open.
func Start(b backend.Backend, o Options) (_ *Server, err error) {
	if o.Err == nil {
		o.Err = io.Discard
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	s := &Server{backend: b, options: o, unwatch: func() {}, failed: make(chan error, 2)}
	if o.LogSlow < 0 {
		return nil, cli.Usagef("--log-slow %s: want a positive duration, or 0", o.LogSlow)
	}
	s.registry.Log, s.registry.Slow = o.Log, o.LogSlow
	if node, ok := b.(*backend.Local); ok {
		node.Internal(inside.Key{}).Registry().Store(&s.registry)
	}
	if o.HTTP == "" && o.Postgres == "" {
		return s, nil
	}
	if o.WriteTimeout < 0 {
		return nil, cli.Usagef("--write-timeout %s: want a positive duration, or 0", o.WriteTimeout)
	}
	if node, ok := b.(*backend.Local); ok && o.WriteTimeout > 0 {
		node.QuorumWithin = o.WriteTimeout
	}
	if s.access, err = newAccess(o); err != nil {
		return nil, err
	}
	if o.SignAs != "" {
		var signer backend.Signer
		signer, err = backend.Guard(b).Signer(o.SignAs)
		s.shared.client = o.SignAs
		s.signer = markingSigner{loggedSigner{signer, s}, &s.shared}
		if err == nil {
			s.keyCheck, err = backend.NewKeyCheck(b, o.SignAs)
		}
	}
	if err == nil && o.HTTP != "" {
		s.http, err = s.startHTTP()
	}
	if err == nil && o.Postgres != "" {
		s.postgres, err = s.startPostgres()
	}
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	s.warnOfLimitedKey()
	s.unwatch = watch(s.access.files, o.Reload, o.Log)
	if s.signer != nil {
		go s.logKeyChanges()
	}
	return s, nil
}

// warnOfLimitedKey warns if there are unlimited tokens whose reads will be refused.
func (s *Server) warnOfLimitedKey() {
	k, remote := s.backend.(*backend.Remote)
	if !remote || s.access.tokens == nil || len(s.access.tokens.Logins()) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), backend.StatusWithin)
	defer cancel()
	if err := k.Reading(client.Local).CheckUnlimited(ctx); errors.Is(err, scope.ErrForbidden) {
		s.warn(err.Error())
	}
}

// listen opens a port; flag is how an error names it.
func (s *Server) listen(flag, address string) (net.Listener, error) {
	var config net.ListenConfig
	config.SetMultipathTCP(false) // such a socket takes no filter; see stopHandshakes
	listener, err := network.Listen(context.Background(), config, "tcp", address)
	if err != nil && s.options.AnyPort {
		listener, err = net.Listen("tcp", "127.0.0.1:0")
	}
	if err != nil {
		return nil, err
	}
	if at := listener.Addr().(*net.TCPAddr); !at.IP.IsLoopback() && s.options.Tokens == "" {
		return nil, errors.Join(listener.Close(), cli.Usagef("%s%s can be reached from other "+
			"machines, and every node shows the whole ledger: say with --tokens who may read it",
			flag, at))
	}
	return listener, nil
}

// callers returns the listener of a port.
func (s *Server) callers(socket net.Listener) *Callers {
	l := Limit(socket)
	if s.options.AccessLog {
		l.accessLog = s.options.Log
	}
	return l
}

// URL returns the address of the HTTP port, which must be served.
func (s *Server) URL() string { return s.http.url }

// PostgresURL returns the connection string of the PostgreSQL port, which must be served.
func (s *Server) PostgresURL() string { return s.postgres.url }

// Announce prints where the ports are; subject is the ledger or the node.
func (s *Server) Announce(out io.Writer, subject string) {
	if s.http != nil {
		fmt.Fprintf(out, "%s is served at %s\n", subject, s.URL())
	}
	if s.postgres != nil {
		fmt.Fprintf(out, "psql %s\n", s.PostgresURL())
	}
	if s.postgres != nil && s.signer != nil {
		s.warn("whoever may write there speaks for " + s.options.SignAs)
	}
}

func (s *Server) warn(text string) { fmt.Fprintf(s.options.Err, "warning: %s\n", text) }

// Wait returns nil when ctx ends, or the error with which a port or the ledger has failed.
func (s *Server) Wait(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return nil
	case <-s.backend.Failed():
		return s.backend.Err()
	case err := <-s.failed:
		return err
	}
}

// Close closes the ports. The backend stays open.
func (s *Server) Close() (err error) {
	s.closing.Store(true)
	s.unwatch()
	for _, p := range []*port{s.postgres, s.http} {
		if p != nil {
			err = errors.Join(err, p.close())
		}
	}
	return err
}
