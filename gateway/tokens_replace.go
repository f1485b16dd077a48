package gateway

import (
	"context"
	"crypto/sha256"
	"errors"
	"net/http"

	"juno/internal/caller"
)

// running is a request that a token has admitted, and that has not ended.
type running struct {
	hash   [sha256.Size]byte
	needs  Role
	caller *caller.Caller
	cancel context.CancelCauseFunc
}

// Replace makes t hold the tokens of next, in every gateway that uses t. Running reads whose token
// is gone, such as feed streams, are ended.
func (t *Tokens) Replace(next *Tokens) {
	all := next.current()
	t.mu.Lock()
	defer t.mu.Unlock()
	t.all = all
	for r := range t.running {
		if find(all, r.hash).role < r.needs {
			r.revoke()
		}
	}
}

// revoke ends a read. A write is refused if it has not begun, and is answered if it has.
func (r *running) revoke() {
	r.caller.Revoke()
	if r.needs < RoleSubmit {
		r.cancel(caller.ErrRevoked)
	}
}

// identify puts the caller of an admitted request into its context, and has Replace check the
// request until done is called.
func (g *Gateway) identify(r *http.Request, needs Role) (_ *http.Request, done func()) {
	who := &caller.Caller{Port: "http", Address: r.RemoteAddr}
	ctx, t := caller.With(r.Context(), who), g.options.Tokens
	if t == nil || needs == RoleNone {
		return r.WithContext(ctx), func() {}
	}
	given, _ := g.presented(r)
	this := &running{hash: sha256.Sum256([]byte(given)), needs: needs, caller: who}
	ctx, this.cancel = context.WithCancelCause(ctx)
	t.mu.Lock()
	defer t.mu.Unlock()
	found := find(t.all, this.hash)
	if who.Token = found.name; found.role < needs { // replaced since it was admitted
		this.revoke()
	}
	if t.running == nil {
		t.running = make(map[*running]struct{})
	}
	t.running[this] = struct{}{}
	return r.WithContext(ctx), func() {
		this.cancel(nil)
		t.mu.Lock()
		defer t.mu.Unlock()
		delete(t.running, this)
	}
}

// revoked reports whether Replace has ended the request of a context, which may be nil.
func revoked(ctx context.Context) bool {
	return ctx != nil && ctx.Err() != nil && errors.Is(context.Cause(ctx), caller.ErrRevoked)
}
