package times

import (
	"time"

	"juno/internal/sql/types"
)

// DateBound converts the timestamptz v to a bound that stored dates can be compared with as texts.
// A date compares with the bound as its midnight in zone z compares with v. The bound is a date if
// v is such a midnight, and otherwise a text that sorts between two dates.
func DateBound(z *time.Location, v types.Value) (types.Value, error) {
	at, err := readInstant(v)
	if err != nil || !finite(at) {
		return v, err
	}
	// Find the last day whose midnight is not after v.
	day := floorTo(toLocal(z, at), microsPerDay) + microsPerDay
	for fromLocal(z, day) > at {
		day -= microsPerDay
	}
	switch text := civil(day).Format(time.DateOnly); {
	case len(text) > len(time.DateOnly) && day > 0:
		// The day is after the year 9999, so the bound follows all finite dates.
		return types.Str("9999-12-31T"), nil
	case fromLocal(z, day) < at:
		// v lies within the day. With a further character, the bound sorts between it and the next.
		return types.Str(text + "T"), nil
	case fromLocal(z, day-microsPerDay) == at: // two dates equal it
		return v, types.Unsupported("comparing a date with the end of a day that the zone skips")
	default:
		return types.Str(text), nil
	}
}
