//go:build linux || darwin

package uptime

import (
	"time"

	"golang.org/x/sys/unix"
)

// sinceBoot returns the time since the machine was started, or 0 if the system does not tell it.
func sinceBoot() time.Duration {
	var t unix.Timespec
	_ = unix.ClockGettime(bootClock, &t) // after a failure, Go's monotonic clock decides
	return time.Duration(t.Nano())
}
