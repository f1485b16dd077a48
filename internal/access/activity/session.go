package activity

import (
	"context"
	"sync"
	"time"

	"juno/internal/access/caller"
)

// State is the column state of pg_stat_activity.
type State string

// The states.
const (
	Active            State = "active"
	Idle              State = "idle"
	IdleInTransaction State = "idle in transaction"
	Aborted           State = "idle in transaction (aborted)"
)

// ClientPort is the Caller.Port of a query of the client protocol, whose User is a client's name.
const ClientPort = "client"

// Client describes a new session. The port that accepted it fills in the fields.
type Client struct {
	Caller *caller.Caller
	User   string
	// Cancel ends the running statement, and Terminate the session. Neither waits, and both let a
	// write that has already been sent receive its outcome.
	Cancel, Terminate func()
	// Locks returns the session's locks, and Blockers the sessions that it waits for. Both are nil
	// if it can have no lock.
	Locks    func() []Lock
	Blockers func() []*Session
}

// Lock is a lock that is held or awaited, for example an ExclusiveLock on the key cash of accounts.
type Lock struct {
	Table, Key, Mode string
	Granted          bool
}

// Session is an entry of a registry. Process is its id, which pg_stat_activity shows as pid.
type Session struct {
	Client
	Process int32
	Started time.Time

	registry *Registry
	closed   chan struct{}

	mu     sync.Mutex
	status Status
	slow   *time.Timer
}

// Status describes what a session is doing. A time is zero if it does not apply.
type Status struct {
	State       State
	Application string
	// Text and Began describe the running statement, or else the previous one.
	Text  string
	Began time.Time
	// These are the times at which the transaction, the current state and the wait for a lock
	// began.
	Transaction, Changed, Waiting time.Time
}

type key struct{}

// With returns a context that carries s.
func With(ctx context.Context, s *Session) context.Context {
	return context.WithValue(ctx, key{}, s)
}

// From returns the session of a context, or nil.
func From(ctx context.Context) *Session {
	s, _ := ctx.Value(key{}).(*Session)
	return s
}

// Status returns the present status.
func (s *Session) Status() Status {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.status
}

// SetApplication sets the name that the client gives itself.
func (s *Session) SetApplication(name string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.status.Application = caller.Clip(name)
}

// SetText replaces the text of the running statement. A nil session ignores it.
func (s *Session) SetText(text string) {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.status.Text = caller.Clip(text)
}

// Begin begins a statement, and ends the one before it.
func (s *Session) Begin(text string) {
	now := time.Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.change(Active, now)
	s.status.Text, s.status.Began = caller.Clip(text), now
	if s.status.Transaction.IsZero() {
		s.status.Transaction = now
	}
	// The timer of an earlier statement, if it has not fired yet, serves this one too; see
	// checkSlow.
	if s.slow == nil && s.registry.Slow > 0 {
		s.slow = time.AfterFunc(s.registry.Slow, s.checkSlow)
	}
}

// End ends the statement, if one runs, and puts the session into the state next. Idle also ends its
// transaction.
func (s *Session) End(next State) {
	now := time.Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.change(next, now)
	if next == Idle {
		s.status.Transaction = time.Time{}
	}
}

// change sets the state. If a statement was running, it counts that statement, and logs it if it
// was slow. The caller holds mu.
func (s *Session) change(next State, now time.Time) {
	if s.status.State == Active {
		took := now.Sub(s.status.Began)
		s.registry.count(took)
		if slow := s.registry.Slow; slow > 0 && took >= slow {
			s.log("slow_statement", s.status.Text, took, "state", "ended")
		}
	}
	s.status.State, s.status.Changed = next, now
}
