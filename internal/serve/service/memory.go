package service

import (
	"math"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"

	"github.com/KimMachineGun/automemlimit/memlimit"

	"juno/internal/access/budget"
)

// garbagePercent is the lowest GOGC that pace chooses. Most of a ledger's heap is caches, which are
// cheap to scan. Collecting twice as often as Go's default saves a quarter of the memory.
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

// pace sets GOGC for the current size of the heap, and runs again after each collection. It has a
// parameter only because runtime.AddCleanup needs one.
func pace(struct{}) {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	debug.SetGCPercent(percentFor(live[0].Value.Uint64()))
	// The cleanup of an unreachable object runs after the next collection.
	runtime.AddCleanup(new([32]byte), pace, struct{}{})
}

// percentFor returns the GOGC for a heap with liveBytes of live objects. A small heap gets a higher
// one, up to 800, that allows 64 MiB of garbage. A query for a report would otherwise start a
// collection every few megabytes. The soft memory limit still holds.
func percentFor(liveBytes uint64) int {
	const garbageBytesMin, percentMax = 64 << 20, 800
	return int(max(garbagePercent, min(100*garbageBytesMin/max(liveBytes, 1), percentMax)))
}
