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
	"juno/internal/command/transaction"
	"juno/internal/health"
	"juno/internal/sys/optional"
)

// secretBytes is how long the secret is that a client cancels its statements with.
const secretBytes = 4

// session is a connection whose client has said who it is. One goroutine reads its messages and
// answers them in their order; only cancel is called by others.
type session struct {
	server  *Server
	raw     net.Conn // as the listener returned it
	slot    caller.Slot
	in      *reader
	out     *writer
	process uint32
	secret  [secretBytes]byte

	parameters map[string]string // that the client began with
	settings   settings
	initial    settings    // as the client began, for RESET
	login      Login       // as it was at authentication
	scope      scope.Scope // of the login
	texts      *texts
	catalogs   *catalogs
	caller     *caller.Caller
	activity   *activity.Session
	submits    bool // the client may add entries to the log
	writes     bool // and somebody signs them
	tx         *transaction.Session
	block      block
	implicit   implicit
	numbering  numbering
	deferred   []deferredWrite
	held       []heldRows
	statements map[string]*prepared // by their names; "" is the one without
	portals    map[string]*portal
	bytes      int // of the texts in statements
	memory     memory
	skip       bool // what comes before the next Sync: something before it went wrong

	life context.Context // of every call to the ledger, also outside a statement
	stop context.CancelCauseFunc

	hangup   hangupWatch
	canceled atomic.Bool // by another session, since the statement began

	// reportedUnfit is true while the client takes the server for read-only; see reportSettings.
	reportedUnfit bool

	busy atomic.Bool // a message has come since the last ReadyForQuery

	mu      sync.Mutex
	running context.CancelCauseFunc // of the statement that is executed; nil: none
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

// begin tells the client who serves it, and reports whether it may stay.
func (s *session) begin() bool {
	s.in.strict = true
	err := s.authenticate()
	s.in.strict = false
	if err == nil && s.server.ledger == nil {
		err = errUnavailable
	}
	verdict := health.Of(s.server.ledger)
	if err == nil {
		err = verdict.Reads // The session could do nothing here, so libpq should try its next host.
	}
	if err == nil {
		err = s.limit()
	}
	s.logLogin(err)
	if err == nil && s.server.budget != nil {
		err = s.slot.Claim(s.server.budget, s.caller.Token, s.evict)
	}
	if err == nil {
		s.out.send(&pgproto3.AuthenticationOk{}) // before any notice, which drivers expect nowhere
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
	if len(s.deferred) > 0 { // they are rolled back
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
		_ = s.rollback("connection ended in a transaction") // nobody is left to tell
		s.server.leave(s)
	}
}

// ready says that the next statement can come.
func (s *session) ready() {
	s.endImplicit()
	s.endNumber()
	s.reportIdle()
	s.reportRecovery()
	s.protect()
	s.in.idle = s.idleLimit()
	s.busy.Store(false)
	s.settleMemory() // before the client can begin anything in another session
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
		// Without the answer to its Sync, a driver would report an applied write as failed.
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

// protect tells the listener whether the session has a transaction to lose.
func (s *session) protect() { s.slot.Protect(s.tx.State() == transaction.Open) }

// errTerminate is how a client ends a connection.
var errTerminate = errors.New("the client ends the connection")

// leave tells a client why its connection ends, if it can still be told.
func (s *session) leave(err error) {
	var f *failure
	switch {
	case errors.As(err, &f):
		s.refuse(err)
	case s.server.isClosing():
		s.refuse(errClosing)
	}
}

// answer answers one message. An error ends the connection; what is wrong with a statement is told
// the client.
func (s *session) answer(kind byte, body []byte) error {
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
	case 'd', 'c', 'f': // of a COPY that was refused
		return nil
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

// fail tells the client what went wrong, which ends its transaction.
func (s *session) fail(err error) {
	err = s.withCause(s.life, err)
	s.server.options.Traffic.errors.Add(1)
	if s.numbering.writing {
		s.noteWrite(true)
	}
	s.takeBack(err)
	s.out.send(responseTo(s.abort(err)))
}

// notice tells the client something beside the answer.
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

// execute calls f while the statement can be canceled by cancel.
func (s *session) execute(cancel context.CancelCauseFunc, f func() error) error {
	s.mu.Lock()
	s.running = cancel
	s.mu.Unlock()
	s.tx.SetLockTimeout(s.settings.lockTimeout)
	stop := s.settings.timer(cancel)
	err := s.caller.BeginRequest()
	if err == nil { // between two statements of one message there was nothing to cancel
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
	replica, ok := s.server.ledger.(optional.Replica)
	if ok && Reading(s.settings.get(settingRead)) == ReadQuorum {
		return confirmed{s.server.ledger, replica}
	}
	return s.server.ledger
}

// at returns the entry that statements take for the newest; 0: it is the newest.
func (s *session) at() juno.Index {
	if s.settings.asOf != 0 {
		return s.settings.asOf
	}
	at, _ := s.tx.Snapshot(s.context()) // without a quorum, 0 means what this server knows
	return at
}
