package nodeport

import (
	"context"
	"sync"

	"juno"
	"juno/internal/access/activity"
	"juno/internal/access/caller"
	"juno/internal/query"
)

// readerKey is the context key under which AsReader stores the juno.KeyID of the session's key.
type readerKey struct{}

// listedQuery runs a query, and lists it as a session in the node's activity registry (the source
// of pg_stat_activity) until its rows are closed. The session has the client's name but no token,
// so a token of the same name is not enough to see it. The registry is nil if nothing shows it.
func (p *Port) listedQuery(ctx context.Context, q juno.Query) (juno.Rows, error) {
	registry := p.ledger.Internal().Registry().Load()
	if registry == nil {
		return p.ledger.Query(ctx, q)
	}
	key, _ := ctx.Value(readerKey{}).(juno.KeyID)
	name, _ := p.ledger.ClientOf(key)
	ctx, cancel := context.WithCancelCause(ctx)
	// end serves pg_cancel_backend and pg_terminate_backend. The cause must be a QueryError,
	// because after another kind of error the client would send the query to the next node.
	end := func() {
		cancel(&juno.QueryError{
			Message: "canceling statement due to administrator command", Code: "57014", Offset: -1,
		})
	}
	s := registry.Open(activity.Client{
		Caller: &caller.Caller{Port: activity.ClientPort}, User: name, Cancel: end, Terminate: end,
	})
	s.SetApplication("client protocol")
	// The registry shows the statement without its SET STATEMENT prefix. An error in that prefix is
	// reported by the query below.
	_, start, _ := query.Cut(q.Text)
	s.Begin(q.Text[start:])
	done := func() {
		s.Close()
		cancel(nil)
	}
	rows, err := p.ledger.Query(ctx, q)
	if err != nil {
		done()
		return nil, err
	}
	return &listedRows{query.Wrap(rows), sync.OnceFunc(done)}, nil
}

// listedRows is a result whose session leaves the registry when the result is closed.
type listedRows struct {
	query.Rows
	done func()
}

// Close implements juno.Rows.
func (r *listedRows) Close() error {
	defer r.done()
	return r.Rows.Close()
}
