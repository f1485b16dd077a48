package times

import "juno/internal/sql/types"

func intervalFunctions() []*types.Signature {
	aggregate := func(name string, average bool) *types.Signature {
		return &types.Signature{
			Name: name, Args: []types.Type{types.Interval}, Result: types.Interval,
			Aggregate: func() types.Aggregator { return &intervalTotal{average: average} },
		}
	}
	return []*types.Signature{
		aggregate("sum", false), aggregate("avg", true),
		documented(unary("justify_hours", interval, interval, justifyHours),
			"justify_hours(interval)", "the interval with each 24 hours as a day"),
		documented(unary("justify_days", interval, interval, justifyDays),
			"justify_days(interval)", "the interval with each 30 days as a month"),
		documented(unary("justify_interval", interval, interval, justifyInterval),
			"justify_interval(interval)", "the interval in months, days and hours of one sign"),
		unary("isfinite", interval, boolean, func(*types.Env, Interval) (bool, error) {
			return true, nil
		}),
		binary("date_trunc", text, interval, interval, truncateInterval),
	}
}

// carry moves whole units from a lesser field to a greater one, and gives both the same sign.
func carry(greater, lesser, unit int64) (int64, int64) {
	greater, lesser = greater+lesser/unit, lesser%unit
	switch {
	case greater > 0 && lesser < 0:
		return greater - 1, lesser + unit
	case greater < 0 && lesser > 0:
		return greater + 1, lesser - unit
	}
	return greater, lesser
}

func justifyHours(_ *types.Env, v Interval) (Interval, error) {
	days, micros := carry(int64(v.Days), v.Micros, microsPerDay)
	return newInterval(int64(v.Months), days, micros)
}

func justifyDays(_ *types.Env, v Interval) (Interval, error) {
	months, days := carry(int64(v.Months), int64(v.Days), daysPerMonth)
	return newInterval(months, days, v.Micros)
}

func justifyInterval(_ *types.Env, v Interval) (Interval, error) {
	days, micros := carry(int64(v.Months)*daysPerMonth+int64(v.Days), v.Micros, microsPerDay)
	return newInterval(days/daysPerMonth, days%daysPerMonth, micros)
}

func truncateInterval(_ *types.Env, name string, v Interval) (Interval, error) {
	u, err := truncationUnit(name, types.Interval)
	if err != nil {
		return v, err
	}
	if u == weekUnit {
		return v, unsupportedUnit(name, types.Interval)
	}
	return v.truncate(u), nil
}

// intervalTotal is the state of sum and avg.
type intervalTotal struct {
	average bool
	sum     Interval
	count   int64
}

func (t *intervalTotal) Step(c *types.Call, args []types.Value) error {
	v, err := IntervalOf(args[0])
	if err == nil {
		t.sum, err = addIntervals(c.Env, t.sum, v)
		t.count++
	}
	return err
}

func (t *intervalTotal) Inverse(c *types.Call, args []types.Value) error {
	v, err := IntervalOf(args[0])
	if err == nil {
		t.sum, err = subtractIntervals(c.Env, t.sum, v)
		t.count--
	}
	return err
}

func (t *intervalTotal) Result(c *types.Call) (types.Value, error) {
	switch {
	case t.count == 0:
		return types.Value{}, nil
	case t.average:
		return interval.result(divide(c.Env, t.sum, float64(t.count)))
	}
	return t.sum.Value(), nil
}
