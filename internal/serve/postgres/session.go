package postgres

import (
	"context"
	"errors"
	"net"
	"sync"
	"sync/atomic"

	"github.com/jackc/pgx/v5/pgproto3"

	"juno"
	"juno/internal/access/activity"
	"juno/internal/access/caller"
	"juno/internal/access/scope"
	"juno/internal/node/health"
	"juno/internal/write/transaction"
)

// secretBytes is the length of the secret in a cancel request.
const secretBytes = 4

// session is one connection after its startup message. One goroutine reads its messages and
// responds in their order. Other goroutines can cancel its statement or terminate it.
type session struct {
	server *Server
	// raw is the connection as the listener returned it, without TLS. slot is its entry in the
	// listener's count of connections.
	raw     net.Conn
	slot    caller.Slot
	in      *reader
	out     *writer
	process uint32
	secret  [secretBytes]byte

	// parameters come from the startup message.
	parameters map[string]string
	settings   settings
	initial    settings    // as the client began, for RESET
	login      Login       // as it was at authentication
	scope      scope.Scope // of the login
	texts      *texts
	catalogs   *catalogs
	caller     *caller.Caller
	activity   *activity.Session
	// submits is true if the login may add entries to the log.
	submits bool
	// writes is true if submits is, and the server has a signer.
	writes     bool
	tx         *transaction.Session
	block      block
	implicit   implicit
	numbering  numbering
	deferred   []deferredWrite
	held       []heldRows
	statements map[string]*prepared // by name; the unnamed one is under ""
	portals    map[string]*portal
	// bytes is the total size of the prepared statements.
	bytes  int
	memory memory
	// skip is true after an error in the extended protocol: messages are discarded until Sync.
	skip bool

	// life is the parent context of the calls to the ledger, also outside a statement.
	life context.Context
	stop context.CancelCauseFunc

	hangup   hangupWatch
	canceled atomic.Bool // by another session, since the statement began

	// reportedUnfit is true while the client takes the server for read-only because it was unfit at
	// the login; see reportSettings.
	reportedUnfit bool

	busy atomic.Bool // a message has come since the last ReadyForQuery

	mu sync.Mutex
	// running cancels the statement that is being executed. It is nil between statements.
	running context.CancelCauseFunc
}

func newSession(
	s *Server, raw, conn net.Conn, parameters map[string]string,
) *session {
	made := &session{
		server: s, raw: raw, slot: caller.SlotOf(raw), in: newReader(conn, &s.options),
		out: &writer{
			conn: conn, stuckAfter: s.options.StuckAfter, traffic: s.options.Traffic,
		},
		caller: &caller.Caller{
			Port: "postgres", Address: raw.RemoteAddr().String(), Log: caller.LogOf(s.life),
		},
		texts: &s.texts, catalogs: &s.catalogs,
		parameters: parameters, settings: newSettings(s.options.Version),
		statements: make(map[string]*prepared), portals: make(map[string]*portal),
	}
	made.life, made.stop = context.WithCancelCause(s.life)
	made.tx = transaction.New(signing{made}, s.coordinator)
	return made
}

// begin authenticates the client and sends the messages up to the first ReadyForQuery. It reports
// whether the session may go on.
func (s *session) begin() bool {
	// During authentication the reader accepts only short messages.
	s.in.strict = true
	err := s.authenticate()
	s.in.strict = false
	if err == nil && s.server.ledger == nil {
		err = errUnavailable
	}
	verdict := health.Of(s.server.ledger)
	if err == nil {
		// A server that cannot read refuses the login, so that libpq tries its next host.
		err = verdict.Reads
	}
	if err == nil {
		err = s.limit()
	}
	s.logLogin(err)
	if err == nil && s.server.budget != nil {
		err = s.slot.Claim(s.server.budget, s.caller.Token, s.evict)
	}
	if err == nil {
		// AuthenticationOk comes before start, which may send notices, because drivers accept no
		// notice during authentication.
		s.out.send(&pgproto3.AuthenticationOk{})
		err = s.start()
	}
	if err == nil {
		err = s.server.enter(s)
	}
	if err != nil {
		s.refuse(err)
		return false
	}
	s.openMemory()
	s.learnSchemaAtLogin()
	s.reportSettings(verdict)
	s.out.send(&pgproto3.BackendKeyData{ProcessID: s.process, SecretKey: s.secret[:]})
	s.ready()
	return s.out.flush() == nil
}

// refuse ends the connection with an error.
func (s *session) refuse(err error) {
	// The deferred writes are rolled back, so their success responses must not be sent.
	if len(s.deferred) > 0 {
		s.out.out = s.out.out[:s.deferred[0].offset]
	}
	r := responseTo(err)
	r.Severity, r.SeverityUnlocalized = "FATAL", "FATAL"
	s.out.send(r)
	_ = s.out.flush() // the client may have gone
}

// end releases what the client has left open.
func (s *session) end() {
	defer s.stop(nil)
	defer s.memory.holder.Close()
	s.closePortals(true)
	if s.catalogs != &s.server.catalogs {
		s.catalogs.close()
	}
	if s.process != 0 {
		s.rollback()
		s.server.leave(s)
	}
}

// ready ends an implicit transaction, and sends ReadyForQuery.
func (s *session) ready() {
	s.endImplicit()
	s.endNumber()
	s.reportIdle()
	s.reportRecovery()
	s.protect()
	s.in.idle = s.idleLimit()
	s.busy.Store(false)
	// The memory is released before the client learns that it may go on, so that the client finds
	// it free in another session too.
	s.settleMemory()
	s.out.send(&pgproto3.ReadyForQuery{TxStatus: s.status()})
}

// serve answers messages until the client goes.
func (s *session) serve() {
	idle := s.server.options.Idle
	for {
		waits := s.in.waiting()
		if waits && idle != nil {
			idle(s.raw, true)
		}
		kind, body, err := s.nextMessage()
		if waits && idle != nil {
			idle(s.raw, false)
		}
		if before := s.server.options.BeforeMessage; before != nil {
			before()
		}
		// A session that was terminated still answers a Sync. Without that answer, a driver would
		// report an applied write as failed.
		if ended := s.caller.BeginRequest(); ended != nil && (err != nil || kind != 'S') {
			err = ended
		}
		if err == nil {
			err = s.answer(kind, body)
		}
		if err == nil {
			err = s.spill()
		}
		if err != nil {
			s.leave(err)
			return
		}
		s.settleMemory()
		s.protect()
	}
}

// protect tells the listener whether the session has an open transaction, which it would lose if
// the listener closed its connection in favour of another.
func (s *session) protect() { s.slot.Protect(s.tx.State() == transaction.Open) }

// errTerminate is how a client ends a connection.
var errTerminate = errors.New("the client ends the connection")

// leave sends the reason why the connection ends, if the error is a failure or the server is
// closing.
func (s *session) leave(err error) {
	var f *failure
	switch {
	case errors.As(err, &f):
		s.refuse(err)
	case s.server.isClosing():
		s.refuse(errClosing)
	}
}

// answer handles one message. A returned error ends the connection. The error of a statement is
// sent to the client instead.
func (s *session) answer(kind byte, body []byte) error {
	// numbering.writing is cleared first, because an error from settleBefore is not about this
	// message. A Query or a Parse counts as a write until its text has been parsed.
	s.numbering.writing = false
	s.settleBefore(kind, body)
	s.numbering.writing = kind == 'Q' || kind == 'P'
	switch kind {
	case 'X':
		return errTerminate
	case 'S': // Sync
		s.skip = false
		if !s.inBlock() {
			s.closePortals(false)
		}
		s.ready()
		return s.flush()
	case 'Q':
		if s.skip {
			return nil
		}
		s.query(body)
		s.ready()
		return s.flush()
	case 'H': // Flush
		s.skipAfter(s.releaseRows())
		s.reportIdle()
		return s.out.flush()
	// These are CopyData, CopyDone and CopyFail. They are left over from a COPY that was refused.
	case 'd', 'c', 'f':
		return nil
	// These are Parse, Bind, Describe, Execute and Close of the extended protocol.
	case 'P', 'B', 'D', 'E', 'C':
		if s.skip {
			return nil
		}
		s.implicit.several = true
		s.skipAfter(s.extended(kind, body))
		return s.out.err
	case 'F':
		s.fail(fail("0A000", "function calls of protocol 2 are not supported"))
		s.ready()
		return s.flush()
	}
	return fail("08P01", "unknown message type %q", kind)
}

// flush sends everything before the session waits for its client.
func (s *session) flush() error {
	err := s.out.flush()
	s.out.rest()
	return err
}

// fail sends an error to the client, and aborts the current transaction.
func (s *session) fail(err error) {
	err = s.withCause(s.life, err)
	s.server.options.Traffic.errors.Add(1)
	if s.numbering.writing {
		s.noteWrite(true)
	}
	s.takeBack(err)
	r := responseTo(s.abort(err))
	s.suggestDialect(r, err)
	s.out.send(r)
}

// notice sends a NoticeResponse, unless client_min_messages suppresses it.
func (s *session) notice(severity, state, message, hint string) {
	if s.settings.quiet(severity) {
		return
	}
	s.out.send(&pgproto3.NoticeResponse{
		Severity: severity, SeverityUnlocalized: severity, Code: state, Message: message,
		Hint: hint,
	})
}

// cancel ends the statement that is executed, if there is one.
func (s *session) cancel(cause error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.running != nil {
		s.running(cause)
	}
}

// execute calls f as the running statement. Meanwhile a cancel request or statement_timeout ends
// the statement by calling the function cancel.
func (s *session) execute(cancel context.CancelCauseFunc, f func() error) error {
	s.mu.Lock()
	s.running = cancel
	s.mu.Unlock()
	s.tx.SetLockTimeout(s.settings.lockTimeout)
	stop := s.settings.timer(cancel)
	err := s.caller.BeginRequest()
	// The session may have been terminated between two statements of one message, when there was
	// nothing to cancel.
	if err == nil {
		err = f()
	}
	stop()
	s.mu.Lock()
	s.running = nil
	s.mu.Unlock()
	return err
}

// cancelable calls f as a statement that the client or a timeout can cancel.
func (s *session) cancelable(f func(context.Context) error) error {
	ctx, cancel := context.WithCancelCause(s.context())
	defer cancel(nil)
	return s.withCause(ctx, s.execute(cancel, func() error { return f(ctx) }))
}

// ledger returns the ledger as the session reads it.
func (s *session) ledger() Ledger {
	if cluster, several := s.server.ledger.(Cluster); several {
		return cluster.Reading(Reading(s.settings.get(settingRead)))
	}
	switch Reading(s.settings.get(settingRead)) {
	case ReadLocal:
		return s.server.ledger
	case ReadOrdered:
		return confirmed{s.server.ledger, s.server.options.QueryOrdered}
	}
	return confirmed{Ledger: s.server.ledger}
}

// at returns the log index at which statements read, or 0 for the newest entry.
func (s *session) at() juno.Index {
	if s.settings.asOf != 0 {
		return s.settings.asOf
	}
	at, _ := s.tx.Snapshot(s.context()) // without a quorum, 0 means what this server knows
	return at
}
