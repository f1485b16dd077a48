package budget

import (
	"runtime/debug"
	"sync/atomic"
)

// resultShare is the part of Go's soft memory limit that buffered results may have.
const resultShare = 8

// ResultBytesMax returns how much memory the results of quorum reads may take together while they
// wait for their signatures or their reader.
func ResultBytesMax() int64 { return debug.SetMemoryLimit(-1) / resultShare }

var (
	// ResultBytes is the memory that those results have.
	ResultBytes atomic.Int64
	// Spills counts the temporary files that statements and results have created, and SpilledBytes
	// all that was written to them.
	Spills, SpilledBytes atomic.Int64
)
