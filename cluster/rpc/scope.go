package rpc

import (
	"context"
	"fmt"

	"juno"
	"juno/internal/access/scope"
)

// asReader returns a context that carries the current scope of a session. A scope is the set of
// accounts that a limited client may read.
func (s *Server) asReader(ctx context.Context, c *session) (context.Context, error) {
	return s.cfg.Ledger.AsReader(ctx, c.name.client)
}

// limit puts the scope of the session into the context of a request. It keeps the context without
// the scope in h.unlimited, with which send looks the scope up again.
func (h *requestHandler) limit(r Request) (err error) {
	switch r.(type) {
	// These requests reveal only positions, the genesis, the membership and the client's own
	// results.
	case *Hello, *Position, *Admin, *Ask:
		return nil
	}
	h.unlimited = h.ctx
	h.ctx, err = h.server.asReader(h.ctx, h.session)
	return err
}

// errScopeChanged wraps juno.ErrBusy, so that the client repeats a query under its new scope.
var errScopeChanged = fmt.Errorf("%w: the scope of the client has changed", juno.ErrBusy)

// send sends a response, unless the scope of the session has changed since the request began. The
// response could then contain data from after that change, filtered by the old scope.
func (h *requestHandler) send(r Response) error {
	if h.unlimited != nil {
		now, err := h.server.asReader(h.unlimited, h.session)
		if err != nil {
			return err
		}
		if scope.From(now) != scope.From(h.ctx) {
			return errScopeChanged
		}
	}
	h.session.send(h.number, r)
	return nil
}

// checkSigners returns an error if a session with a limited scope submits a command of another
// client. The session would otherwise be sent that command's result as a replay.
func (s *Server) checkSigners(c *session, asks []juno.Ask) *Error {
	// A command of the session's own key needs no check. Another key may still be the same
	// client's.
	for i := range asks {
		checkedBefore := i > 0 && asks[i].Key == asks[i-1].Key
		if asks[i].Key == c.key || checkedBefore {
			continue
		}
		// Pass a context that is already cancelled, so that asReader fails instead of waiting. The
		// handling of frames must not block, and the client retries after CodeBusy.
		now, cancel := context.WithCancel(s.stop)
		cancel()
		ctx, err := s.asReader(now, c)
		if err != nil {
			return newError(CodeBusy)
		}
		if limit := scope.From(ctx); limit.Limited() {
			if signer, _ := s.cfg.Ledger.Client(asks[i].Key); !limit.Owns(signer) {
				return &Error{
					Code: CodeRefused, Text: scope.Forbid("the command of another client").Error(),
				}
			}
		}
	}
	return nil
}
