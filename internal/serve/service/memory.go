package service

import (
	"math"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"

	"github.com/KimMachineGun/automemlimit/memlimit"

	"juno/internal/sys/budget"
)

// garbagePercent is the least GOGC that is used. Most of a ledger's heap is caches, which are cheap
// to scan. Collecting twice as often as Go's default saves a quarter of the memory.
const garbagePercent = 50

// limitGarbage tunes the garbage collector, and sets a soft limit of the heap below the memory
// limit of the process, its cgroup or the machine. Go's own environment variables take precedence.
func limitGarbage() {
	if os.Getenv("GOGC") == "" {
		pace(struct{}{})
	}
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

// pace sets the percentage for the current heap, and runs again after each collection.
func pace(struct{}) {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	debug.SetGCPercent(percentFor(live[0].Value.Uint64()))
	// The cleanup of an unreachable object runs after the next collection.
	runtime.AddCleanup(new([32]byte), pace, struct{}{})
}

// percentFor allows a small heap more garbage, since a report would otherwise start a collection
// every few megabytes. The soft limit still holds.
func percentFor(liveBytes uint64) int {
	const garbageBytesMin, percentMax = 64 << 20, 800
	return int(max(garbagePercent, min(100*garbageBytesMin/max(liveBytes, 1), percentMax)))
}
