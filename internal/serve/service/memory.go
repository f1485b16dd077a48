package service

import (
	"math"

	"github.com/KimMachineGun/automemlimit/memlimit"

	"juno/internal/access/budget"
	_ "juno/internal/sys/garbage" // paces the collector
)

// limitGarbage sets a soft limit of the heap below the memory limit of the process, its cgroup or
// the machine. Go's own environment variables take precedence.
func limitGarbage() {
	limit := dataBytesMax()
	available := memlimit.ApplyFallback(memlimit.FromCgroup, memlimit.FromSystem)
	if group, err := available(); err == nil {
		limit = min(limit, group)
	}
	// So large a number means that there is no limit.
	if limit >= 1<<60 {
		limit = math.MaxInt64
	}
	budget.OwnProcess(int64(limit))
}
