package vector

import (
	"juno"
	"juno/internal/sql/eager"
)

// Limits holds the thresholds at which a statement takes a fast path instead of plainly reading
// rows. They change no result. The executor and package db/sql use them too.
type Limits struct {
	// EntriesMin is the shortest log for which a fragment is run. Several other fast paths also
	// need a log, or a range of it, of about that length.
	EntriesMin juno.Index
	// Before it turns to a fragment, a statement may read RowsMin rows, or one row for every
	// EntriesPerRow entries of the log if that is more. That takes about as long as a scan of
	// columns.
	RowsMin, EntriesPerRow int
	// EntriesPerLookup is how many entries a scan of rows reads in the time of one lookup. A lookup
	// reads one entry of the log by its index.
	EntriesPerLookup int
	// A join looks its rows up in a table until that has cost a multiple of HashCostMin, and then
	// builds a hash table instead. With 0, no table is hashed.
	HashCostMin int
	// A range of references or of account names, as from LIKE 'a%', can be replaced by the list of
	// its members if that is short. ListMin is the base of the limit on its length, which grows
	// with the number of entries to scan. With 0, no list is made.
	ListMin int
	// A fast path may use a share of the statement's memory limit. BytesMax, unless it is 0, takes
	// the place of that limit.
	BytesMax int64
}

// Eager has limits that take the fast paths early, so that tests reach them with small ledgers.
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
