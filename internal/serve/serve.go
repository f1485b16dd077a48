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
	"slices"
	"sync"
	"sync/atomic"

	"juno/client"
	"juno/internal/access/budget"
	"juno/internal/access/scope"
	"juno/internal/cli"
	"juno/internal/serve/archiver"
	"juno/internal/serve/backend"
	"juno/internal/serve/gateway"
	"juno/internal/sys/network"
	"juno/internal/sys/peer"
)

// The default addresses. PostgreSQL's own port is 5432.
const (
	HTTPAddress     = "127.0.0.1:7180"
	PostgresAddress = "127.0.0.1:7132"
)

// Options say what is served, and where.
type Options struct {
	Flags
	// HTTP is the address of the HTTP port. If it is empty, that port is not served.
	HTTP string
	// AnyPort falls back to a free port of 127.0.0.1 if an address cannot be listened on.
	AnyPort bool
	// GenerateToken lets a temporary ledger be served without a token file on a system that cannot
	// tell who has connected. Callers then need the token of Server.Token.
	GenerateToken bool
	// Packed is as in explorer.Explorer.
	Packed string
	// Version is the program's version.
	Version string
	// Err receives warnings. If it is nil, they are dropped.
	Err io.Writer
	// Log receives the events of the server, such as writes, reloads and evictions. It must not
	// block. If it is nil, the events are dropped.
	Log *slog.Logger
	// Reload makes the server read its tokens and certificate at once, whenever it delivers a
	// signal; see Hangups. It may be nil.
	Reload <-chan os.Signal
	// Archive says where StartBooks keeps the books and tokens of managing calls. It may be nil.
	Archive *archiver.Flags
	// Source is the archive from which the served ledger was unpacked, or "". Its revocations of
	// tokens count.
	Source string

	// books says that the server was started by StartBooks.
	books bool
	// buffers is the memory for the writes of all books. Tests set a smaller one.
	buffers *budget.Buffers
	// checkSystem is peer.Check. Tests set one that fails.
	checkSystem func() error
}

// authenticates reports whether every caller needs a token.
func (o *Options) authenticates() bool { return o.Tokens != "" || o.books }

// Server is the ports of one ledger, or of the ledgers in a directory.
type Server struct {
	// book has the ledger of the last Serve. With StartBooks it has no ledger, and handles the
	// requests that belong to no other book.
	*book
	access *access  // nil if Start has opened no port
	books  *bookSet // nil with one ledger
	// failed receives the error of a port. It is buffered for both ports.
	failed chan error
	// closing is set when a stop begins. From then on, the end of a port is not a failure.
	closing atomic.Bool
	// unwatch stops the goroutine that polls the tokens, the certificate and the root of the books.
	unwatch func()
	// unserve keeps new PostgreSQL connections from the book of the last Serve.
	unserve func()
	// unfollow stops the goroutine of followOpenFiles.
	unfollow func()

	http, postgres *port        // nil if that port is not served
	web            *http.Server // the server of the HTTP port
	// role and handover pass the callers of the two ports on; see handover.go.
	role     atomic.Pointer[role]
	handover *handover
}

// port is a listener, and the server that accepts from it.
type port struct {
	listener *Callers
	url      string
	close    func() error
}

// Start is Listen and Serve. o may name no port. If Start fails, no port stays open.
func Start(b backend.Backend, o Options) (*Server, error) {
	if o.HTTP == "" && o.Postgres == "" {
		return newServer(b, o)
	}
	s, err := Listen(o)
	if err != nil {
		return nil, err
	}
	if err := s.Serve(b); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// Listen loads the tokens and the certificate, and opens the ports. Their callers wait for Serve.
// One goroutine calls Serve, Release, Wait and Shutdown.
func Listen(o Options) (*Server, error) {
	s, err := newServer(nil, o)
	if err != nil {
		return nil, err
	}
	if s.access, err = newAccess(s.options); err != nil {
		return nil, err
	}
	if !o.authenticates() {
		if err := s.access.prepareWithoutTokens(); err != nil {
			return nil, err
		}
	}
	if err := s.openPorts(http.HandlerFunc(s.serveRole)); err != nil {
		return nil, err
	}
	return s, nil
}

// Serve gives the callers of the ports to a backend, until Release or Close.
func (s *Server) Serve(b backend.Backend) error {
	if k, remote := b.(*backend.Remote); remote {
		k.LimitQuorumWait(backend.ConfirmWithin)
	}
	unshare, err := s.access.tokens.share(b)
	if err != nil {
		return err
	}
	next := newBook("", b, s.options)
	next.budget = s.budget // The listeners count their connections there.
	if err := next.prepare(s.access.tokens, s.access.postgresTLS()); err != nil {
		unshare()
		return errors.Join(err, next.close())
	}
	s.book = next
	now := s.role.Load()
	now.book = next
	close(now.begun)
	s.unserve = s.serveSessions()
	s.warnOfLimitedKey()
	unwatch := watch(s.access.files, s.options.Reload, s.options.Log)
	s.unwatch = sync.OnceFunc(func() {
		unwatch()
		unshare()
	})
	return nil
}

// Release drains the callers of the backend, which the caller can then close. The ports stay open,
// and new callers wait for the next Serve.
func (s *Server) Release() {
	over := s.role.Swap(newRole())
	s.unserve()
	s.retire()
	over.cancel()
	s.unwatch()
}

// Alive blocks while the node of the present backend hangs. Any goroutine may call it. It
// ignores the books of StartBooks, because one that hangs must not end the others.
func (s *Server) Alive(ctx context.Context) {
	now := s.role.Load()
	select {
	case <-now.begun:
		_ = now.book.backend.Alive(ctx) // A copy has no node, and a failure ends Wait.
	default:
	}
}

// newServer checks the options, fills in their defaults, and returns a server without ports.
func newServer(b backend.Backend, o Options) (*Server, error) {
	if o.Err == nil {
		o.Err = io.Discard
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.LogSlow < 0 {
		return nil, cli.Usagef("--log-slow %s: want a positive duration, or 0", o.LogSlow)
	}
	if o.WriteTimeout < 0 && (o.HTTP != "" || o.Postgres != "") {
		return nil, cli.Usagef("--write-timeout %s: want a positive duration, or 0", o.WriteTimeout)
	}
	if o.checkSystem == nil {
		o.checkSystem = peer.Check
	}
	if o.buffers == nil {
		o.buffers = budget.NewBuffers(budget.BufferBytesMax)
	}
	s := &Server{
		book: newBook("", b, o), unwatch: func() {}, unfollow: func() {},
		failed: make(chan error, 2),
	}
	s.role.Store(newRole())
	return s, nil
}

// openPorts starts the ports that have an address. If one fails, it closes the server.
func (s *Server) openPorts(handler http.Handler) (err error) {
	if s.options.HTTP != "" {
		s.http, err = s.startHTTP(handler)
	}
	if err == nil && s.options.Postgres != "" {
		s.postgres, err = s.startPostgres()
	}
	if err != nil {
		return errors.Join(err, s.Close())
	}
	s.unfollow = s.followOpenFiles()
	return nil
}

// warnOfLimitedKey warns if a gateway to a cluster has an unlimited token, although the nodes limit
// the key with which the gateway reads. The reads of such a token will be refused.
func (s *Server) warnOfLimitedKey() {
	k, remote := s.backend.(*backend.Remote)
	if !remote || s.access.tokens == nil {
		return
	}
	valid, _ := s.access.tokens.tokens.ValidLogins()
	if !slices.ContainsFunc(valid, func(l gateway.Login) bool { return l.Limit == "" }) {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), backend.StatusWithin)
	defer cancel()
	if err := k.Reading(client.Local).CheckUnlimited(ctx); errors.Is(err, scope.ErrForbidden) {
		s.warn(err.Error())
	}
}

// listen opens a listener. Other machines may reach it only if check returns nil for its address.
func (s *Server) listen(address string, check func(net.Addr) error) (net.Listener, error) {
	var config net.ListenConfig
	// A Multipath TCP socket does not accept the filter of stopHandshakes.
	config.SetMultipathTCP(false)
	listener, err := network.Listen(context.Background(), config, "tcp", address)
	if err != nil && s.options.AnyPort {
		listener, err = net.Listen("tcp", "127.0.0.1:0")
	}
	if err != nil {
		return nil, err
	}
	if at := listener.Addr().(*net.TCPAddr); !at.IP.IsLoopback() {
		if err := check(at); err != nil {
			return nil, errors.Join(listener.Close(), err)
		}
	}
	return listener, nil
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
	if s.postgres != nil && s.options.SignAs != "" {
		s.warn("whoever may write there speaks for " + s.options.SignAs)
	}
}

// Wait returns nil when ctx ends, or the error with which a port or the only ledger has failed.
func (s *Server) Wait(ctx context.Context) error {
	var failed <-chan struct{}
	if s.backend != nil {
		failed = s.backend.Failed()
	}
	select {
	case <-ctx.Done():
		return nil
	case <-failed:
		return s.backend.Err()
	case err := <-s.failed:
		return err
	}
}

// Close closes the ports, and the ledgers that StartBooks has opened. The backend of Start stays
// open.
func (s *Server) Close() (err error) {
	s.closing.Store(true)
	s.unwatch()
	s.unfollow()
	var closing sync.WaitGroup
	// The books are closed concurrently with the server's own book. The PostgreSQL server of that
	// book has accepted all connections, so closing it also waits for the sessions of the others.
	for _, b := range s.books.freeze() {
		closing.Go(func() { _ = b.close() }) // it has no listener, so it cannot fail
	}
	err = s.close()
	closing.Wait()
	for _, p := range []*port{s.postgres, s.http} {
		if p != nil {
			err = errors.Join(err, p.close())
		}
	}
	return errors.Join(err, s.books.close())
}
