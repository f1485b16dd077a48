package gateway

import (
	"context"
	"net/http"
	"time"

	"juno/internal/access/activity"
	"juno/internal/access/budget"
	"juno/internal/access/caller"
)

var (
	// errReadCanceled has a status that no client library retries.
	errReadCanceled = &problem{
		Status: http.StatusBadRequest, SQLState: "57014",
		Title: "canceling statement due to administrator command",
	}
	// errWriteCanceled does not report a refusal, since an earlier attempt may have been applied.
	errWriteCanceled = &problem{
		Status: http.StatusServiceUnavailable, Title: "An administrator has ended the request",
		Hint: "Send it again with the same reference or idempotency key.", after: time.Second,
	}
)

// UseRegistry makes the gateway share the registry of running sessions with another port.
// It must be called before the first request.
func (g *Gateway) UseRegistry(r *activity.Registry) { g.registry = r }

// register lists a request in the registry of sessions, where an administrator can see and cancel
// it, until done is called. Routes that need no token, and scrapes of the metrics, are not listed.
func (g *Gateway) register(request *http.Request, r *route) (_ *http.Request, done func()) {
	if r.role == RoleNone || r.pattern == "GET /metrics" {
		return request, func() {}
	}
	ctx, cancel := context.WithCancelCause(request.Context())
	who, cause := caller.From(ctx), errReadCanceled
	if r.role == RoleSubmit {
		cause = errWriteCanceled
	}
	// A request that has begun its write is not canceled, so that its caller learns the outcome.
	end := func() {
		if writing := who.End(cause); !writing {
			cancel(cause)
		}
	}
	s := g.registry.Open(activity.Client{Caller: who, User: who.Token, Cancel: end, Terminate: end})
	s.SetApplication(r.pattern)
	if r.pattern != "GET /v1/entries" { // a feed lasts as long as its caller likes
		s.Begin(request.URL.Path)
	}
	return request.WithContext(activity.With(ctx, s)), func() {
		s.Close()
		cancel(nil)
	}
}

// endedBy returns the cause if a request was ended from outside, and otherwise nil. That happens
// when Tokens.Replace revokes its token, when the budget evicts it, or when an administrator
// cancels it. The context may be nil.
func endedBy(ctx context.Context) error {
	if ctx == nil || ctx.Err() == nil {
		return nil
	}
	cause := context.Cause(ctx)
	_, evicted := cause.(*budget.Refusal)
	_, suspended := cause.(*problem)
	if evicted || suspended || cause == caller.ErrRevoked || cause == errReadCanceled ||
		cause == errWriteCanceled {
		return cause
	}
	return nil
}
