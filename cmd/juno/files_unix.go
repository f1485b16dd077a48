//go:build unix

package main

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

// dataBytesMax returns how much memory this process may allocate.
func dataBytesMax() uint64 {
	var limit syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_DATA, &limit); err != nil {
		return math.MaxUint64
	}
	return uint64(limit.Cur)
}
