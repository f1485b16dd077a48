//go:build unix

package budget

import (
	"syscall"
	"time"
)

// CPUTime returns how long the process has computed; 0 if that is not known.
func CPUTime() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
