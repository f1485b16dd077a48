//go:build unix

package serve

import (
	"math"
	"syscall"
)

// filesMax returns how many files this process may have open.
func filesMax() uint64 {
	var limit syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit); err != nil {
		return math.MaxUint64 // there is none that can be read
	}
	return uint64(limit.Cur)
}
