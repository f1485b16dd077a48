package times

import "juno/internal/sql/types"

// conversions returns the casts as the functions that PostgreSQL names after their result.
func conversions() (implicit, explicit []*types.Signature) {
	same := func(_ *types.Env, at int64) (int64, error) { return at, nil }
	// local converts an instant to the session's local time, and zoned does the reverse. A cast to
	// date needs no more, because writing a date drops the time of day.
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

// conversionFunctions returns date(x) and the other casts in the form of a call.
func conversionFunctions() []*types.Signature {
	implicit, explicit := conversions()
	// precision returns a function such as time(x, 3), which rounds x to so many decimal places.
	precision := func(t types.Type, modify modifier) *types.Signature {
		return scalar(t.Name(), t, func(c *types.Call, args []types.Value) (types.Value, error) {
			if p := args[1].Int; p < 0 || p > 6 {
				return types.Value{}, types.Unsupported("the precision %d", p)
			}
			return modify(c.Env, args[0], types.Modifier{Args: []int{int(args[1].Int)}})
		}, t, types.Int4)
	}
	all := append(append(implicit, explicit...),
		binary("timestamp", date, clock, timestamp, dateAt),
		binary("timestamptz", date, clock, timestamptz,
			func(e *types.Env, day, micros int64) (int64, error) {
				local, err := dateAt(e, day, micros)
				return fromLocal(e.Zone, local), err
			}),
		precision(types.Time, modifyTime), precision(types.Timestamp, modifyTimestamp),
		precision(types.Timestamptz, modifyTimestamp),
		&types.Signature{
			Name: "interval", Args: []types.Type{types.Interval, types.Int4},
			Result: types.Interval, Refused: "write x::interval(3)",
		})
	// The first overload of each name carries its documentation.
	seen := map[string]bool{}
	for _, s := range all {
		if !seen[s.Name] {
			seen[s.Name] = true
			documented(s, s.Name+"(x)", "x converted to "+s.Result.String())
		}
	}
	return all
}

type modifier = func(*types.Env, types.Value, types.Modifier) (types.Value, error)
