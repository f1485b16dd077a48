package vector

import (
	"juno"
	"juno/internal/query/eager"
)

// Limits say when a statement leaves the plain reading of rows. They change no result.
type Limits struct {
	// EntriesMin is the shortest stretch of the log for which fragments are computed.
	EntriesMin juno.Index
	// Look-ups may read RowsMin rows, or one for every EntriesPerRow entries if that is more. That
	// takes about as long as a scan of columns.
	RowsMin, EntriesPerRow int
	// EntriesPerLookup is how many entries a scan of rows reads in the time of one look-up.
	EntriesPerLookup int
	// HashCostMin scales what the lookups in a table cost before it is hashed; 0: never.
	HashCostMin int
	// AmongMin is how many references or accounts a prefix may always stand for; 0: none ever.
	AmongMin int
	// BytesMax, unless it is 0, stands for the statement's memory in the shares of those paths.
	BytesMax int64
}

// Eager takes every fast path at the first chance.
var Eager = Limits{
	RowsMin: 1, EntriesPerRow: 1 << 30, EntriesPerLookup: 1, HashCostMin: 1, AmongMin: 16,
}

// LimitsOf returns the limits of an engine over a source. A source may have its own, as those of
// tests do. They are not among the options of an engine, which applications see.
func LimitsOf(source any) Limits {
	if own, ok := source.(interface{ Limits() Limits }); ok {
		return own.Limits()
	}
	if eager.On.Load() {
		return Eager
	}
	return Limits{
		EntriesMin: 4096, RowsMin: 512, EntriesPerRow: 1024, EntriesPerLookup: 16,
		HashCostMin: 1024, AmongMin: 16,
	}
}
