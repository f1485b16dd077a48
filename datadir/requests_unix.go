//go:build unix

package datadir

import (
	"sync"
	"syscall"
)

// watchesMax limits the files of request numbers that are kept open between reads; see watch. It
// leaves nearly all descriptors of the process to connections and the store.
var watchesMax = sync.OnceValue(func() int64 {
	const share, ceiling = 16, 1 << 14
	var limit syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit); err != nil {
		return 0
	}
	return int64(min(limit.Cur/share, ceiling))
})
