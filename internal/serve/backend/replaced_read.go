package backend

import (
	"context"
	"errors"
	"fmt"
	"time"

	"juno/cluster/unfit"
	"juno/internal/archive/tail"
	"juno/internal/node/nodeport"
)

// archiveAgain is how long a reader goes on without asking an archive that has not answered.
const archiveAgain = 30 * time.Second

// primaryCheck is what a reader of a single node's directory has last learned from its archive.
type primaryCheck struct {
	// until is when the archive must be asked again.
	until time.Time
	// warning says that the archive has not answered, or is "".
	warning string
}

// checkPrimary refuses the read of a directory that a standby has replaced. A running primary
// checks that by itself, but the session reads the files, and the primary may be stopped. If the
// archive does not answer, the read goes on with a warning.
func (d *directory) checkPrimary(ctx context.Context) (warning string, _ error) {
	began := time.Now()
	if began.Before(d.primary.until) {
		return d.primary.warning, nil
	}
	switch err := d.ledger.Internal().Guard().CheckTail(ctx); {
	case ctx.Err() != nil:
		return "", context.Cause(ctx)
	case errors.Is(err, tail.ErrTaken):
		return "", fmt.Errorf("%w; --read local accepts a result that may be stale",
			unfit.ErrReplaced)
	case err != nil:
		warning = nodeport.StaleBecause(d.ledger.NodeID(), unfit.MayBeReplaced)
		d.primary = primaryCheck{time.Now().Add(archiveAgain), warning}
	default:
		d.primary = primaryCheck{until: began.Add(tail.LeaseFor)}
	}
	return warning, nil
}
