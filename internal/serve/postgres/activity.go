package postgres

import (
	"context"
	"errors"

	"juno"
	"juno/internal/access/activity"
	"juno/internal/access/caller"
	"juno/internal/command/outcome"
	"juno/internal/write/transaction"
)

var errTerminated = fail("57P01", "terminating connection due to administrator command")

// UseRegistry makes the server share the registry of running sessions with another port. It
// must be called before Serve.
func (s *Server) UseRegistry(r *activity.Registry) { s.registry = r }

// register enters the session into the registry, which gives it its process id.
func (s *session) register() {
	s.caller.Rights = caller.Rights{
		Scope: s.scope, Submits: s.submits, Plain: s.login.Plain, Monitor: s.monitors(),
	}
	s.activity = s.server.registry.Open(activity.Client{
		Caller: s.caller, User: s.parameters["user"],
		Locks: s.tx.Locks, Blockers: s.tx.Blockers,
		Terminate: func() { s.terminate(errTerminated) },
		Cancel:    s.cancelStatement,
	})
	s.tx.Register(s.activity)
	s.process = uint32(s.activity.Process)
}

// beginStatement records in the registry that a statement begins, and forgets an earlier
// cancellation.
func (s *session) beginStatement(text string) {
	s.canceled.Store(false)
	s.activity.Begin(text)
}

// cancelStatement cancels the running statement on behalf of another session. It also sets
// s.canceled, so that a query that is still being parsed fails when it starts. A statement that has
// begun a write is left alone, so that its client learns the outcome.
func (s *session) cancelStatement() {
	if !s.caller.Writing() {
		s.canceled.Store(true)
		s.cancel(errCanceled)
	}
}

// monitors reports whether the session's login gives it the right to see and end the sessions of
// all users. A login that is limited to some accounts may not, since the statements of others name
// accounts.
func (s *session) monitors() bool { return s.login.Monitor && !s.scope.Limited() }

var idleStates = [...]activity.State{
	transaction.Idle: activity.Idle, transaction.Open: activity.IdleInTransaction,
	transaction.Failed: activity.Aborted,
}

// reportIdle records in the registry that the session waits for its client.
func (s *session) reportIdle() {
	s.activity.SetApplication(s.settings.get("application_name"))
	s.activity.End(idleStates[s.tx.State()])
}

// withCause replaces the error of an interrupted call by the reason for the interruption, such as a
// statement timeout. That is needed because the client of a cluster reports only context.Canceled
// or juno.ErrNoQuorum then. The error of a write that was sent is kept, because it tells the
// outcome of that write.
func (s *session) withCause(ctx context.Context, err error) error {
	cause, interrupted := errors.AsType[*failure](context.Cause(ctx))
	_, committed := errors.AsType[*transaction.CommittedError](err)
	switch {
	case err == nil || !interrupted || committed || outcome.IsUnknown(err) || s.caller.Writing():
		return err
	// After a timeout, the lack of a quorum is kept, because it says why the time ran out.
	case errors.Is(err, juno.ErrNoQuorum) && cause == errTimeout:
		return err
	case errors.Is(err, juno.ErrNoQuorum), errors.Is(err, context.Canceled):
		return cause
	}
	return err
}
