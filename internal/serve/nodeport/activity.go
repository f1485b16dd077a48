package nodeport

import (
	"context"
	"sync"

	"juno"
	"juno/internal/access/activity"
	"juno/internal/access/caller"
	"juno/internal/query"
	"juno/internal/sys/inside"
)

// readerKey is the context key of the session's juno.KeyID.
type readerKey struct{}

// listedQuery runs a query as a session of the node's registry. The session has no token, so a
// token that is named like the client does not see it.
func (p *Port) listedQuery(ctx context.Context, q juno.Query) (juno.Rows, error) {
	registry := p.ledger.Internal(inside.Key{}).Registry().Load()
	if registry == nil {
		return p.ledger.Query(ctx, q)
	}
	key, _ := ctx.Value(readerKey{}).(juno.KeyID)
	name, _ := p.ledger.ClientOf(key)
	ctx, cancel := context.WithCancelCause(ctx)
	end := func() { // after another kind of error, the client would go to the next node
		cancel(&juno.QueryError{
			Message: "canceling statement due to administrator command", Code: "57014", Offset: -1,
		})
	}
	s := registry.Open(activity.Client{
		Caller: &caller.Caller{Port: activity.ClientPort}, User: name, Cancel: end, Terminate: end,
	})
	s.SetApplication("client protocol")
	_, start, _ := query.Cut(q.Text) // the engine reports wrong settings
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

// listedRows leave the registry when they are closed.
type listedRows struct {
	query.Rows
	done func()
}

// Close implements juno.Rows.
func (r *listedRows) Close() error {
	defer r.done()
	return r.Rows.Close()
}
