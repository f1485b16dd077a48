package backend

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/query"
	"juno/internal/query/reading"
)

// QueryReceipt implements Backend. A node asks the cluster if its own signature is not enough, or
// if it has no key to sign with. For that it needs a client's key in its directory.
func (l *Local) QueryReceipt(ctx context.Context, q juno.Query) (*juno.QueryReceipt, error) {
	r, err := l.Ledger.QueryReceipt(ctx, q)
	if l.peers == nil || !errors.Is(err, reading.ErrOneNode) && !errors.Is(err, reading.ErrNoKey) {
		return r, err
	}
	within, cancel := context.WithTimeout(ctx, peerReceiptWithin)
	defer cancel()
	peers := l.peers.connect(within)
	if peers == nil {
		return nil, err
	}
	if err := peers.Await(within); err != nil {
		return nil, fmt.Errorf("%w: %w", juno.ErrNoQuorum, err)
	}
	if limit, err := reading.ScopeOf(scope.Lift(ctx), l.Query, peers.Name()); err != nil {
		return nil, err
	} else if limit.Limited() { // the nodes would sign only the rows of that client
		return nil, fmt.Errorf("%w: this node has only the key of %s to ask the others, and that "+
			"client is limited to some accounts", juno.ErrLocal, peers.Name())
	}
	if head := l.Head().Index; q.At > head {
		return nil, query.NotThereYet(q.At, head)
	}
	return peers.QueryReceipt(ctx, q)
}

// QueryReceipt implements Backend. It refuses a query at an entry that does not exist yet,
// because the nodes would wait for that entry.
func (k *Remote) QueryReceipt(ctx context.Context, q juno.Query) (*juno.QueryReceipt, error) {
	if q.At > k.Client.Head().Index {
		head, err := k.Newest(ctx)
		if err != nil {
			return nil, err
		}
		if q.At > head.Index {
			return nil, query.NotThereYet(q.At, head.Index)
		}
	}
	return k.Client.QueryReceipt(ctx, q)
}

// QueryReceipt returns the proof of a statement's result.
func (s *Session) QueryReceipt(ctx context.Context, q juno.Query) (*juno.QueryReceipt, error) {
	b, err := s.readingHistory(ctx)
	if err != nil {
		return nil, err
	}
	return b.QueryReceipt(ctx, q)
}
