//go:build linux

package chaos

import (
	"context"
	"time"
)

// Real processes have no virtual time: how long a node stays frozen, and when it is back, only a
// clock can tell.

// pause waits for a while, or until ctx ends.
func pause(ctx context.Context, d time.Duration) {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-ctx.Done():
	}
}
