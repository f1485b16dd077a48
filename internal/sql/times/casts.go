package times

import "juno/internal/sql/types"

// conversions returns the casts as the functions that PostgreSQL names after their result.
func conversions() (implicit, explicit []*types.Signature) {
	same := func(_ *types.Env, at int64) (int64, error) { return at, nil }
	local := func(e *types.Env, at int64) (int64, error) { return toLocal(e.Zone, at), nil }
	zoned := func(e *types.Env, at int64) (int64, error) { return fromLocal(e.Zone, at), nil }
	// The time of day of an infinite timestamp is NULL.
	timeOfDay := kind[int64]{t: types.Time, write: func(at int64) (types.Value, error) {
		if !finite(at) {
			return types.Value{}, nil
		}
		return types.Int(floorMod(at, microsPerDay)), nil
	}}
	implicit = []*types.Signature{
		unary("timestamp", date, timestamp, same),
		unary("timestamptz", date, timestamptz, zoned),
		unary("timestamptz", timestamp, timestamptz, zoned),
		unary("interval", clock, interval, func(_ *types.Env, micros int64) (Interval, error) {
			return Interval{Micros: micros}, nil
		}),
	}
	return implicit, []*types.Signature{
		unary("date", timestamp, date, same),
		unary("date", timestamptz, date, local),
		unary("timestamp", timestamptz, timestamp, local),
		unary("time", timestamp, timeOfDay, same),
		unary("time", timestamptz, timeOfDay, local),
		unary("time", interval, clock, func(_ *types.Env, v Interval) (int64, error) {
			return floorMod(v.Micros, microsPerDay), nil
		}),
	}
}

func casts() (all []*types.Cast) {
	add := func(context types.Context, functions []*types.Signature) {
		for _, s := range functions {
			all = append(all,
				&types.Cast{From: s.Args[0], To: s.Result, Context: context, Convert: s.Scalar})
		}
	}
	implicit, explicit := conversions()
	add(types.Implicit, implicit)
	add(types.Explicit, explicit)
	return all
}
