package times

import (
	"math"
	"slices"
	"strings"

	"juno/internal/sql/types"
)

func constructors() []*types.Signature {
	const i = types.Int4
	// fields are the types of year, month, day, hour, minute and second.
	fields := []types.Type{i, i, i, i, i, types.Float8}
	build := func(
		name string, k kind[int64], f func(*types.Env, []types.Value) (int64, error),
		args ...types.Type,
	) *types.Signature {
		return scalar(name, k.t, func(c *types.Call, args []types.Value) (types.Value, error) {
			return k.result(f(c.Env, args))
		}, args...)
	}
	all := []*types.Signature{
		documented(build("make_date", date, makeDate, i, i, i),
			"make_date(year, month, day)", "the date with these fields"),
		documented(build("make_time", clock, makeTime, fields[3:]...),
			"make_time(hour, min, sec)", "the time of day with these fields"),
		documented(build("make_timestamp", timestamp, makeTimestamp, fields...),
			"make_timestamp(year, month, day, hour, min, sec)", "the timestamp with these fields"),
		documented(build("make_timestamptz", timestamptz, makeTimestamptz, fields...),
			"make_timestamptz(year, month, day, hour, min, sec [, zone])",
			"the instant with these fields in a time zone"),
		build("make_timestamptz", timestamptz, makeTimestamptz, append(fields, types.Text)...),
		unary("to_timestamp", float, timestamptz, fromEpoch),
	}
	// make_interval has one overload for each number of arguments, from none to seven.
	lengths := slices.Concat([]types.Type{i}, fields)
	for n := range len(lengths) + 1 {
		all = append(all, scalar("make_interval", types.Interval, makeInterval, lengths[:n:n]...))
	}
	documented(all[len(all)-1], "make_interval(years, months, weeks, days, hours, mins, secs)",
		"the interval with these fields, of which each may be omitted")
	return all
}

func makeDate(_ *types.Env, args []types.Value) (int64, error) {
	year, month, day := args[0].Int, args[1].Int, args[2].Int
	switch {
	case year < 0 || year > 9999:
		return 0, errYear()
	case year == 0 || !validDay(int(year), int(month), int(day)):
		return 0, types.Errorf(fieldOverflow, "date field value out of range: %d-%02d-%02d",
			year, month, day)
	}
	return midnight(int(year), int(month), int(day)), nil
}

func makeTime(_ *types.Env, args []types.Value) (int64, error) {
	hour, minute, second := args[0].Int, args[1].Int, args[2].Float
	micros := math.RoundToEven(second * microsPerSecond)
	if 0 <= hour && hour <= 24 && 0 <= minute && minute < 60 &&
		0 <= micros && micros <= microsPerMinute {
		if at := (hour*60+minute)*microsPerMinute + int64(micros); at <= microsPerDay {
			return at, nil
		}
	}
	return 0, types.Errorf(fieldOverflow, "time field value out of range: %d:%02d:%02g",
		hour, minute, second)
}

func makeTimestamp(e *types.Env, args []types.Value) (int64, error) {
	day, errDate := makeDate(e, args)
	micros, errTime := makeTime(e, args[3:])
	return day + micros, first(errDate, errTime)
}

func makeTimestamptz(e *types.Env, args []types.Value) (int64, error) {
	local, err := makeTimestamp(e, args)
	// Without a seventh argument, which names a zone, the session's zone applies.
	if err != nil || len(args) == 6 {
		return fromLocal(e.Zone, local), err
	}
	name := args[6].Text
	if name != "" && isDigit(name[0]) {
		return 0, types.Errorf(invalidParameter, "a numeric time zone must begin with + or -")
	}
	if strings.HasPrefix(name, "+") || strings.HasPrefix(name, "-") {
		var l literal
		switch l.signed(name) {
		case none:
			return local - l.offset, nil
		case offsetOverflow:
			return 0, types.Errorf(invalidParameter, "numeric time zone %.64q out of range", name)
		}
		return 0, types.Unsupported("the time zone %.64q", name)
	}
	z, err := zoneArgument(name)
	return fromLocal(z, local), err
}

func makeInterval(_ *types.Call, args []types.Value) (types.Value, error) {
	var sum intervalSum
	units := [...]unit{yearUnit, monthUnit, weekUnit, dayUnit, hourUnit, minuteUnit}
	for i, v := range args {
		if i < len(units) {
			sum.add(units[i], v.Int, 0)
		} else if micros := math.RoundToEven(v.Float * microsPerSecond); math.Abs(micros) < 1<<63 {
			sum.add(microsecondUnit, int64(micros), 0)
		} else {
			sum.overflowed = true
		}
	}
	v, err := newInterval(sum.years*12+sum.months, sum.days, sum.micros)
	if sum.overflowed || err != nil { // PostgreSQL 15 wraps around
		return types.Value{}, types.Unsupported("an interval of this length")
	}
	return v.Value(), nil
}

// fromEpoch implements to_timestamp(seconds), which counts from 1970.
func fromEpoch(_ *types.Env, seconds float64) (int64, error) {
	switch {
	case math.IsInf(seconds, 1):
		return infinity, nil
	case math.IsInf(seconds, -1):
		return negativeInfinity, nil
	case math.Abs(seconds) > daysMax*86400:
		return 0, errYear()
	}
	// PostgreSQL rounds the distance from the year 2000.
	micros := math.RoundToEven((seconds - year2000/microsPerSecond) * microsPerSecond)
	return year2000 + int64(micros), nil
}
