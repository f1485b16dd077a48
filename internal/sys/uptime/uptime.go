// Package uptime measures elapsed time, including the time for which the machine was suspended.
// Setting the machine's clock does not affect it. Go's monotonic clock alone would not do, because
// it stops during a suspension on Linux and macOS.
//
// A virtual machine that its host pauses may not count that time at all. Read uptime.go first.
package uptime

import "time"

// Start returns a function that gives the time since this call.
func Start() (elapsed func() time.Duration) {
	began, booted := time.Now(), sinceBoot()
	return func() time.Duration { return max(time.Since(began), sinceBoot()-booted) }
}
