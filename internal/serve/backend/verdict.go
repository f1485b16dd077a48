package backend

import (
	"context"
	"errors"
	"fmt"
	"time"

	"juno"
	"juno/cluster/unfit"
	"juno/db"
	"juno/internal/archive/tail"
	"juno/internal/command/outcome"
	"juno/internal/node/health"
	"juno/wal"
)

// refusedKeyPoll is how often a waiting write checks whether the voters still admit its node.
const refusedKeyPoll = time.Second

// Verdict implements Backend.
func (l *Local) Verdict() health.Verdict { return l.Internal().Verdict() }

// Verdict implements Backend. Without Track nobody watches the cluster, and nothing is refused.
func (k *Remote) Verdict() health.Verdict {
	if k.tracker == nil {
		return health.Verdict{}
	}
	verdict := health.OfGateway(k.tracker.outage.Duration())
	if k.tracker.stalled.Load() {
		verdict.Stale = "finds no working quorum of voters"
	}
	return verdict
}

// Verdict implements Backend.
func (s *Standby) Verdict() health.Verdict {
	// A client that connects right after a promotion must not be told that this is a copy.
	if node, err := s.node(); err == nil {
		return node.Verdict()
	} else if errors.Is(err, unfit.ErrArchive) {
		return health.Verdict{Writes: err, Unfit: err}
	}
	return health.Verdict{Copy: true}
}

// Verdict implements Backend. The health of a node is not private.
func (g guard) Verdict() health.Verdict { return g.backend.Verdict() }

// PublicError returns the error that the caller of a port gets. A failure of the node's storage
// names the server's paths, and says nothing about the request. So it is replaced by an error that
// makes a client try again or elsewhere, or that says that the outcome is unknown. The server's log
// has the failure.
func PublicError(err error) error {
	failed := errors.Is(err, db.ErrFailed) || errors.Is(err, wal.ErrFailed) ||
		errors.Is(err, tail.ErrUnavailable)
	stopped := unfit.ErrStopped
	if errors.Is(err, tail.ErrTaken) {
		stopped = unfit.ErrReplaced
	}
	switch {
	case errors.Is(err, unfit.ErrRebuilding):
		return unfit.ErrRebuilding
	case !failed:
		return err
	case outcome.IsUnknown(err):
		return fmt.Errorf("%w: %s", juno.ErrUnknown, stopped)
	case errors.Is(err, db.ErrDamaged):
		return unfit.ErrRebuilding
	}
	return stopped
}

// WhileAdmitted returns a context for a write, which ends if the other voters turn out to
// refuse the node's key, as they do after its removal from the cluster. The consensus engine
// would wait for ever, because the removal never reaches its log. Most writes are over before
// the first check.
func WhileAdmitted(ctx context.Context, b Backend) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(ctx)
	timer := time.AfterFunc(refusedKeyPoll, func() {
		for !errors.Is(b.Verdict().Writes, unfit.ErrKeyRefused) {
			select {
			case <-time.After(refusedKeyPoll):
			case <-ctx.Done():
				return
			}
		}
		cancel(unfit.ErrKeyRefused)
	})
	return ctx, func() {
		timer.Stop()
		cancel(nil)
	}
}
