package backend

import (
	"context"
	"fmt"
	"time"

	"juno/internal/admin/diagnosis"
	"juno/internal/write/transaction"
)

// WithWriteTimeout returns a context that ends after limit, with a cause that wraps
// transaction.ErrNoWriteQuorum.
func WithWriteTimeout(
	ctx context.Context, limit time.Duration,
) (context.Context, context.CancelFunc) {
	return context.WithTimeoutCause(ctx, limit,
		fmt.Errorf("%w within %s", transaction.ErrNoWriteQuorum, limit))
}

// AwaitWritable waits while a backend is known to have no quorum. A command that was sent
// meanwhile would have an unknown outcome, and could be executed after its caller has gone.
func AwaitWritable(ctx context.Context, b Backend) error {
	switch b := b.(type) {
	case *Local:
		if b.Stale(ctx) != "" {
			return b.awaitQuorum(ctx)
		}
	case *Remote:
		for !diagnosis.Health(b.Members(), b.recentNodes(ctx)).Quorum {
			// Waiting does not help if the nodes refuse the gateway's key.
			if _, err := b.SigningKey(); err != nil {
				return err
			}
			select {
			case <-time.After(holderPause):
			case <-ctx.Done():
				return context.Cause(ctx)
			}
		}
	}
	return nil
}
