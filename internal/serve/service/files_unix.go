//go:build unix

package service

import (
	"math"
	"syscall"
)

// dataBytesMax returns how many bytes this process may allocate (ulimit -d). A limit that cannot be
// read is treated as no limit.
func dataBytesMax() uint64 {
	var limit syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_DATA, &limit); err != nil {
		return math.MaxUint64
	}
	return uint64(limit.Cur)
}
