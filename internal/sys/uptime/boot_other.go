//go:build !linux && !darwin

package uptime

import "time"

// sinceBoot returns 0, so that Go's monotonic clock decides. On Windows that includes suspensions.
func sinceBoot() time.Duration { return 0 }
