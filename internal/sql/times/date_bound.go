package times

import (
	"time"

	"juno/internal/sql/types"
)

// DateBound returns a text that is ordered among dates as a timestamptz is among their midnights in
// a zone: a date if it is such a midnight, and otherwise a text between two dates.
func DateBound(z *time.Location, v types.Value) (types.Value, error) {
	at, err := readInstant(v)
	if err != nil || !finite(at) {
		return v, err
	}
	day := floorTo(toLocal(z, at), microsPerDay) + microsPerDay
	for fromLocal(z, day) > at {
		day -= microsPerDay
	}
	switch text := civil(day).Format(time.DateOnly); {
	case len(text) > len(time.DateOnly) && day > 0:
		return types.Str("9999-12-31T"), nil
	case fromLocal(z, day) < at:
		return types.Str(text + "T"), nil
	case fromLocal(z, day-microsPerDay) == at: // two dates equal it
		return v, types.Unsupported("comparing a date with the end of a day that the zone skips")
	default:
		return types.Str(text), nil
	}
}
