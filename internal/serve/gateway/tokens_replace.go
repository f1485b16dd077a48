package gateway

import (
	"context"
	"net/http"

	"juno/internal/access/caller"
	"juno/internal/access/scope"
)

// running is a request that a token has admitted, and that has not ended. given is the credential
// that it came with, needs is the role that its route requires, and sees is the scope that the
// token had when the request began.
type running struct {
	given  credential
	needs  Role
	sees   scope.Scope
	caller *caller.Caller
	cancel context.CancelCauseFunc
}

// Replace makes t hold the tokens of next, in every gateway that uses t. It revokes the running
// requests whose token is gone, has expired, or has lost the necessary role or some accounts. That
// ends running reads, such as feed streams.
func (t *Tokens) Replace(next *Tokens) {
	all := next.current()
	t.mu.Lock()
	defer t.mu.Unlock()
	t.all = all
	t.endRevokedLocked()
	for r := range t.running {
		if now := r.given.lookup(all); now.role < r.needs || !caller.Within(r.sees, now.accounts) {
			r.revoke()
		}
	}
}

// Suspend refuses every token with status 503, until it is called with nil. It ends the running
// reads. Callers with a valid token are shown the cause, and so is a probe of readiness.
func (t *Tokens) Suspend(cause error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.suspended = cause
	if cause == nil {
		return
	}
	for r := range t.running {
		if writing := r.caller.Revoke(); !writing {
			r.cancel(suspension(cause))
		}
	}
}

// checkSuspended returns a problem while the tokens are suspended. t may be nil.
func (t *Tokens) checkSuspended() error {
	if t == nil {
		return nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	return suspension(t.suspended)
}

func suspension(cause error) error {
	if cause == nil {
		return nil
	}
	return &problem{Status: http.StatusServiceUnavailable, Title: cause.Error()}
}

// revoke ends a read. A write is refused if it has not begun, and is answered if it has.
func (r *running) revoke() {
	if writing := r.caller.Revoke(); !writing {
		r.cancel(caller.ErrRevoked)
	}
}

// identify puts the caller of an admitted request and its scope into the request's context. Until
// done is called, Replace can revoke the request.
func (g *Gateway) identify(r *http.Request, needs Role) (_ *http.Request, done func(), _ error) {
	given := g.credentialOf(r)
	who := given.caller(r, "")
	ctx, t := caller.With(r.Context(), who), g.options.Tokens
	if needs == RoleRead {
		ctx = caller.Reading(ctx)
	}
	if t == nil || needs == RoleNone {
		return r.WithContext(ctx), func() {}, nil
	}
	this := &running{given: given, needs: needs, caller: who}
	t.mu.Lock()
	defer t.mu.Unlock()
	found := given.lookup(t.all)
	// The token may have been replaced, or the session ended, since the request was admitted.
	if found.role < needs || given.session != nil && t.sessions[given.session.key] == nil {
		return r, func() {}, caller.ErrRevoked
	}
	if t.suspended != nil {
		return r, func() {}, suspension(t.suspended)
	}
	who.Token, this.sees = found.name, found.accounts
	who.Rights = caller.Rights{
		Scope: found.accounts, Submits: found.role >= RoleSubmit, Plain: found.role == RoleSubmit,
		Monitor: found.monitor,
	}
	// A write is signed with the rights that the token has now, so the token must keep them.
	if needs == RoleSubmit {
		this.needs = found.role
	}
	ctx, this.cancel = context.WithCancelCause(scope.With(ctx, found.accounts))
	if t.running == nil {
		t.running = make(map[*running]struct{})
	}
	t.running[this] = struct{}{}
	return r.WithContext(ctx), func() {
		this.cancel(nil)
		t.mu.Lock()
		defer t.mu.Unlock()
		delete(t.running, this)
	}, nil
}
