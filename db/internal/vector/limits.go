package vector

import (
	"juno"
	"juno/internal/query/eager"
)

// Limits holds the thresholds at which a statement takes a fast path instead of plainly reading
// rows. They change no result.
type Limits struct {
	// EntriesMin is the shortest range of the log for which fragments are computed.
	EntriesMin juno.Index
	// Lookups may read RowsMin rows, or one row for every EntriesPerRow entries if that is more.
	// That takes about as long as a scan of columns.
	RowsMin, EntriesPerRow int
	// EntriesPerLookup is how many entries a scan of rows reads in the time of one lookup.
	EntriesPerLookup int
	// HashCostMin scales how much the lookups in a table must cost before the table is hashed
	// instead. With 0, no table is hashed.
	HashCostMin int
	// ListMin is how many references or accounts a prefix may always be expanded to. With 0, no
	// prefix is expanded.
	ListMin int
	// BytesMax, unless it is 0, replaces the statement's memory limit when the shares of those
	// paths are computed.
	BytesMax int64
}

// Eager takes every fast path at the first chance.
var Eager = Limits{
	RowsMin: 1, EntriesPerRow: 1 << 30, EntriesPerLookup: 1, HashCostMin: 1, ListMin: 16,
}

// LimitsOf returns the limits of an engine over a source. A source may supply its own limits, as
// the sources in tests do. They are not part of the engine's options, because applications see
// those.
func LimitsOf(source any) Limits {
	if own, ok := source.(interface{ Limits() Limits }); ok {
		return own.Limits()
	}
	if eager.On.Load() {
		return Eager
	}
	return Limits{
		EntriesMin: 4096, RowsMin: 512, EntriesPerRow: 1024, EntriesPerLookup: 16,
		HashCostMin: 1024, ListMin: 16,
	}
}
