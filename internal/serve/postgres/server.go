package postgres

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/binary"
	"errors"
	"fmt"
	"iter"
	"net"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"juno/internal/access/activity"
	"juno/internal/access/budget"
	"juno/internal/write/transaction"
	"juno/internal/write/typed"
)

// Server serves one ledger to any number of connections.
type Server struct {
	ledger  Ledger
	options Options
	wait    sync.WaitGroup // for the connections
	// texts caches the statements that the sessions have parsed.
	texts          texts
	registry       *activity.Registry
	budget         *budget.Book // nil: no limits
	coordinator    *transaction.Coordinator
	catalogs       catalogs
	publicCatalogs catalogs // without the tables of contracts
	// logins has, for each user name, one login for each of its passwords.
	logins   atomic.Pointer[map[string][]Login]
	identity atomic.Pointer[identity]
	// decoy is the secret from which the salts of unknown users are derived.
	decoy     [sha256.Size]byte
	rules     typed.Rules
	draining  atomic.Bool
	databases iter.Seq2[string, *Server] // nil: every name stands for the ledger

	life context.Context // of all sessions, also during their login
	stop context.CancelCauseFunc

	mu        sync.Mutex
	listeners map[net.Listener]struct{}
	conns     map[net.Conn]struct{}
	sessions  map[uint32]*session // by the number that clients cancel them with
	closing   bool
	suspended error // refuses every login; see Suspend
}

// New returns a server of a ledger.
func New(ledger Ledger, o Options) *Server {
	s := &Server{
		ledger: ledger, options: o.withDefaults(),
		listeners: make(map[net.Listener]struct{}), conns: make(map[net.Conn]struct{}),
		sessions: make(map[uint32]*session), registry: new(activity.Registry),
	}
	s.life, s.stop = context.WithCancelCause(context.Background())
	s.SetLogins(o.Logins)
	s.identity.Store(&identity{o.TLS, bindingOf(o.TLS)})
	s.coordinator = new(transaction.Coordinator)
	if signer, ok := o.Sign.(transaction.Coordinated); ok {
		s.coordinator = signer.Coordinator()
	}
	_, _ = rand.Read(s.decoy[:]) // it never fails
	return s
}

// Serve accepts connections until the listener fails, or the server is closed: then it returns
// net.ErrClosed.
func (s *Server) Serve(l net.Listener) error {
	s.mu.Lock()
	s.listeners[l] = struct{}{}
	closing := s.closing
	s.mu.Unlock()
	if closing {
		return errors.Join(net.ErrClosed, l.Close())
	}
	for {
		conn, err := l.Accept()
		if err != nil {
			var temporary interface{ Temporary() bool }
			if errors.As(err, &temporary) && temporary.Temporary() { // too many open files
				time.Sleep(acceptPause)
				continue
			}
			return err
		}
		if !s.track(conn) {
			return errors.Join(net.ErrClosed, conn.Close())
		}
		go s.run(conn, func() { s.serve(conn) })
	}
}

// run counts a tracked connection while it is served, and then closes it.
func (s *Server) run(conn net.Conn, serve func()) {
	defer s.forget(conn)
	defer s.survive(conn)
	traffic := s.options.Traffic
	traffic.accepted.Add(1)
	traffic.open.Add(1)
	defer traffic.open.Add(-1)
	serve()
}

// survive recovers from a panic, so that it ends one connection and not the process. No input from
// a client may stop a ledger.
func (s *Server) survive(conn net.Conn) {
	if p := recover(); p != nil {
		s.options.Warn(fmt.Sprintf("the connection of %s ended with a bug, please report it: "+
			"%v\n%s", conn.RemoteAddr(), p, debug.Stack()))
	}
}

// acceptPause is the wait after a temporary error of Accept.
const acceptPause = 50 * time.Millisecond

// track records a connection, so that Close ends it and waits for it. It reports false if the
// server is closing. After true, the caller must call forget.
func (s *Server) track(conn net.Conn) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.closing {
		s.conns[conn] = struct{}{}
		s.wait.Add(1)
	}
	return !s.closing
}

func (s *Server) forget(conn net.Conn) {
	_ = conn.Close() // the client has gone, or was told why
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.conns, conn)
	s.wait.Done()
}

// Close ends all statements and connections, and waits for them.
func (s *Server) Close() error {
	s.mu.Lock()
	s.closing = true
	s.stop(errClosing)
	var err error
	for l := range s.listeners { // order: each by itself
		if e := l.Close(); !errors.Is(e, net.ErrClosed) {
			err = errors.Join(err, e)
		}
	}
	for _, session := range s.sessions { // order: each by itself
		session.in.interrupt()
	}
	for conn := range s.conns { // order: each by itself
		_ = conn.SetReadDeadline(time.Unix(1, 0)) // for connections without a session yet
	}
	s.mu.Unlock()
	late := time.AfterFunc(closesWithin, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		for conn := range s.conns { // order: each by itself
			_ = conn.Close() // its client has had closesWithin to read why it ends
		}
	})
	defer late.Stop()
	s.wait.Wait()
	s.catalogs.close()
	s.publicCatalogs.close()
	return err
}

// closesWithin is how long a client whose connection is being ended may take to read the remaining
// output.
const closesWithin = time.Second

// enter registers a session, and gives it the process id and the secret for cancel requests.
func (s *Server) enter(of *session) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closing || s.draining.Load() {
		return errClosing
	}
	if s.suspended != nil {
		return s.suspended
	}
	if !of.stillAdmitted() { // the logins were replaced during authentication
		return errRevoked
	}
	_, _ = rand.Read(of.secret[:]) // it never fails
	of.register()
	s.sessions[of.process] = of
	return nil
}

func (s *Server) isClosing() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.closing
}

func (s *Server) leave(of *session) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.sessions, of.process)
	of.activity.Close()
}

// cancelRequestBytes is the length of a cancel request's body: a process id and its secret.
const cancelRequestBytes = 4 + secretBytes

// cancel ends the running statement of the session that a cancel request names. As in PostgreSQL,
// the sender gets no response.
func (s *Server) cancel(request []byte) {
	if len(request) != cancelRequestBytes {
		return
	}
	if s.databases != nil {
		for _, database := range s.databases {
			database.cancel(request)
		}
	}
	s.mu.Lock()
	of := s.sessions[binary.BigEndian.Uint32(request)]
	s.mu.Unlock()
	if of != nil && subtle.ConstantTimeCompare(of.secret[:], request[4:]) == 1 {
		of.cancel(errCanceled)
	}
}
