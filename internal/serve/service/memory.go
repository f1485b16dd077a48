package service

import (
	"math"
	"os"
	"runtime/debug"

	"github.com/KimMachineGun/automemlimit/memlimit"

	"juno/internal/sys/budget"
)

// garbagePercent is how much garbage may lie beside what is in use before it is collected. Most
// of what a ledger uses is caches, in which there is nothing to look for: collecting twice as
// often as Go does by itself costs less than 1 % of the time, and saves a quarter of the memory.
const garbagePercent = 50

// limitGarbage sets it, and a soft limit of the heap below the memory limit of the process, its
// cgroup or the machine, unless the environment sets them in Go's own way.
func limitGarbage() {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(garbagePercent)
	}
	limit := dataBytesMax()
	available := memlimit.ApplyFallback(memlimit.FromCgroup, memlimit.FromSystem)
	if group, err := available(); err == nil {
		limit = min(limit, group)
	}
	if limit >= 1<<60 {
		limit = math.MaxInt64
	}
	budget.OwnProcess(int64(limit))
}
