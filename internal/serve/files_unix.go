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
		// A limit that cannot be read is treated as no limit.
		return math.MaxUint64
	}
	return uint64(limit.Cur)
}
