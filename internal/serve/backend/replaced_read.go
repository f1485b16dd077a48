package backend

import (
	"context"
	"errors"
	"fmt"
	"time"

	"juno/cluster/unfit"
	"juno/internal/archive/tail"
)

// checkCurrent refuses the read of a single node's directory that may lack an acknowledged write.
// A primary may have been replaced, and a standby is waited for until it has the end of the tail.
// Gateways check that by themselves, but the session reads the files, and no gateway need run.
func (d *directory) checkCurrent(ctx context.Context) error {
	began, isCopy := time.Now(), IsCopy(d.path)
	if began.Before(d.primaryUntil) {
		return nil
	}
	end, err := d.ledger.Internal().Guard().TailEnd(ctx)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case err == nil && !isCopy:
		d.primaryUntil = began.Add(tail.LeaseFor)
		return nil
	case err == nil && end == 0 && !HasStandby(d.path):
		err = unfit.New("this copy follows no archive, so it cannot learn what it lacks")
	case err == nil:
		if d.ledger.Head().Index >= end ||
			HasStandby(d.path) && awaitEntry(d.ledger, end, catchUpWithin) == nil {
			return nil
		}
		err = unfit.New(fmt.Sprintf("%s is a copy that lacks entry %d of its archive", d.path, end))
	case isCopy:
		err = unfit.New(d.path + " is a copy, and cannot learn from its archive what it lacks")
	case errors.Is(err, tail.ErrTaken):
		err = unfit.ErrReplaced
	default:
		err = unfit.New(d.path + " " + unfit.MayBeReplaced)
	}
	return fmt.Errorf("%w; --read local accepts a result that may be stale", err)
}
