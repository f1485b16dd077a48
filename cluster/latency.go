package cluster

import (
	"slices"
	"sync/atomic"
	"time"
)

// latencies is a ring buffer with the durations of the newest proposals, from Submit to their
// outcome. Retries and proposals that end with an error are left out. It is safe for concurrent
// use.
type latencies struct {
	count  atomic.Uint64
	newest [32]atomic.Int64
}

func (l *latencies) add(d time.Duration) {
	l.newest[(l.count.Add(1)-1)%uint64(len(l.newest))].Store(int64(d))
}

// median returns the median of the recorded durations, or 0 if there is none.
func (l *latencies) median() time.Duration {
	var all [len(l.newest)]int64
	known := all[:min(l.count.Load(), uint64(len(all)))]
	for i := range known {
		known[i] = l.newest[i].Load()
	}
	slices.Sort(known)
	return time.Duration(all[len(known)/2])
}
