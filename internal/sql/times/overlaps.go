package times

import "juno/internal/sql/types"

// endpoint is a start or an end of a period, which may be NULL.
type endpoint struct {
	at    int64
	known bool
}

func overlapFunctions() (all []*types.Signature) {
	for _, k := range []kind[int64]{timestamptz, timestamp, clock} {
		for _, a := range []types.Type{k.t, types.Interval} {
			for _, b := range []types.Type{k.t, types.Interval} {
				s := scalar("overlaps", types.Bool,
					func(c *types.Call, args []types.Value) (types.Value, error) {
						p, errP := period(c.Env, k, a, args[:2])
						q, errQ := period(c.Env, k, b, args[2:])
						return overlaps(p, q), first(errP, errQ)
					}, k.t, a, k.t, b)
				s.Flags = types.TakesNull
				all = append(all, s)
			}
		}
	}
	documented(all[0], "(start, end) OVERLAPS (start, end)",
		"whether two periods overlap; an end may be given as an interval")
	return all
}

// period returns the two endpoints of a period in order, with NULL last. second is the type of
// args[1], which is either the end or, if it is an interval, the length.
func period(
	e *types.Env, k kind[int64], second types.Type, args []types.Value,
) (p [2]endpoint, err error) {
	for i, v := range args {
		switch {
		case v.IsNull() || err != nil:
		case i == 0 || second == k.t:
			p[i].known = true
			p[i].at, err = k.read(v)
		case p[0].known:
			p[i].known = true
			p[i].at, err = periodEnd(e, k.t, p[0].at, v)
		}
	}
	if !p[0].known || p[1].known && p[1].at < p[0].at {
		p[0], p[1] = p[1], p[0]
	}
	return p, err
}

func periodEnd(e *types.Env, t types.Type, start int64, length types.Value) (int64, error) {
	v, err := IntervalOf(length)
	if err != nil {
		return 0, err
	}
	if t == types.Time {
		return addToClock(e, start, v)
	}
	return shift(zoneOf(e, t), start, v)
}

// overlaps implements OVERLAPS for two results of period. A period includes its start and excludes
// its end, but two periods with the same start overlap even if they are empty. An unknown endpoint
// makes the result NULL, unless one period is known to begin strictly inside the other.
func overlaps(p, q [2]endpoint) types.Value {
	if q[0].at < p[0].at {
		p, q = q, p
	}
	switch {
	case !p[0].known || !q[0].known || !p[1].known:
		return types.Value{}
	case p[0].at < q[0].at && q[0].at < p[1].at:
		return types.Boolean(true)
	case !q[1].known:
		return types.Value{}
	}
	return types.Boolean(p[0].at == q[0].at)
}
