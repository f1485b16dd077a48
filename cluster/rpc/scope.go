package rpc

import (
	"context"
	"fmt"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/sys/optional"
)

// asReader returns a context with the current scope of a session. If the Ledger cannot tell it, the
// database refuses the reads of a client that has one.
func (s *Server) asReader(ctx context.Context, c *session) (context.Context, error) {
	if l, ok := s.cfg.Ledger.(optional.ScopedLedger); ok {
		return l.AsReader(ctx, c.name.client)
	}
	return scope.Unresolved(ctx, c.key), nil
}

// limit puts the scope of the session into the context of a request.
func (h *requestHandler) limit(r Request) (err error) {
	switch r.(type) {
	case *Hello, *Position, *Admin, *Ask: // positions, members, and the client's own results
		return nil
	}
	h.unlimited = h.ctx
	h.ctx, err = h.server.asReader(h.ctx, h.session)
	return err
}

var errScopeChanged = fmt.Errorf("%w: the scope of the client has changed", juno.ErrBusy)

// send sends a response, unless the scope of the session has changed since the request began: the
// response may be of entries after that change.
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

// checkSigners refuses commands of other clients from a limited session, which would be sent their
// results.
func (s *Server) checkSigners(c *session, asks []juno.Ask) *Error {
	for i := range asks {
		if asks[i].Key == c.key || i > 0 && asks[i].Key == asks[i-1].Key {
			continue
		}
		now, cancel := context.WithCancel(s.stop)
		cancel() // frames do not wait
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
