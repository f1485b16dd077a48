// Package garbage paces the garbage collector of a program that imports it, unless the environment
// sets GOGC.
//
// It does so in its initialization, and imports little so that this comes early. The other packages
// allocate over 4 MiB for their tables before main begins. With Go's default, that would start a
// collection, which takes a tenth of the time of a short run.
package garbage

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

func init() {
	if os.Getenv("GOGC") == "" {
		pace(struct{}{})
	}
}

// garbagePercent is the lowest GOGC that pace chooses. Most of a ledger's heap is caches, which are
// cheap to scan. Collecting twice as often as Go's default saves a quarter of the memory.
const garbagePercent = 50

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
