//go:build linux

package chaos

import (
	"context"
	"time"

	"juno/internal/sys/launch"
)

// Real processes have no virtual time: how long a node stays frozen, and when it is back, only a
// clock can tell.

// busy bounds every wait for an event.
const busy = launch.Patience

// pause waits for a while, or until ctx ends.
func pause(ctx context.Context, d time.Duration) {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-ctx.Done():
	}
}
