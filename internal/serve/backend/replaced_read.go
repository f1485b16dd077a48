package backend

import (
	"context"
	"errors"
	"fmt"
	"time"

	"juno/cluster/unfit"
	"juno/internal/archive/tail"
)

// checkPrimary refuses the read of a directory that a standby has replaced, or may have. A running
// primary checks that by itself, but the session reads the files, and the primary may be stopped.
func (d *directory) checkPrimary(ctx context.Context) error {
	began := time.Now()
	if began.Before(d.primaryUntil) {
		return nil
	}
	err := d.ledger.Internal().Guard().CheckTail(ctx)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case err == nil:
		d.primaryUntil = began.Add(tail.LeaseFor)
		return nil
	case errors.Is(err, tail.ErrTaken):
		err = unfit.ErrReplaced
	default:
		err = unfit.New(d.path + " " + unfit.MayBeReplaced)
	}
	return fmt.Errorf("%w; --read local accepts a result that may be stale", err)
}
