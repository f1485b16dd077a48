package budget

import (
	"runtime/debug"
	"sync/atomic"
)

// resultShare limits buffered results to 1/resultShare of Go's soft memory limit.
const resultShare = 8

// ResultBytesMax returns how much memory the results of quorum reads may take together before they
// spill to temporary files. A quorum read is a query whose result several nodes sign, so the result
// is buffered until the signatures have arrived and the client has read it.
func ResultBytesMax() int64 { return debug.SetMemoryLimit(-1) / resultShare }

var (
	// ResultBytes is the memory that those results have.
	ResultBytes atomic.Int64
	// Spills counts the temporary files that statements and results have created, and SpilledBytes
	// all that was written to them.
	Spills, SpilledBytes atomic.Int64
)
