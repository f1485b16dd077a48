package parse

import "juno/internal/sql/types"

// Parse reads one query with its settings prefix, which chooses the profile. The meter may be nil.
// The error is a *juno.QueryError or that of the meter.
func Parse(text string, meter Meter) (*Statement, error) {
	return nil, types.Unsupported("parsing")
}
