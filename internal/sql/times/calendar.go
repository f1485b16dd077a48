package times

import (
	"time"

	"juno/internal/sql/types"
)

func calendarFunctions() []*types.Signature {
	isFinite := func(_ *types.Env, at int64) (bool, error) { return finite(at), nil }
	all := []*types.Signature{
		documented(unary("isfinite", date, boolean, isFinite),
			"isfinite(x)", "whether a date, timestamp or interval is finite"),
		documented(ternary("date_trunc", text, timestamptz, text, timestamptz, truncateInZone),
			"date_trunc(unit, x [, zone])", "the start of the hour, day, month … of x"),
		documented(binary("timezone", text, timestamptz, timestamp, byName(toLocal)),
			"x AT TIME ZONE zone", "the local time of an instant, or the instant of a local time"),
		binary("timezone", text, timestamp, timestamptz, byName(fromLocal)),
		binary("timezone", interval, timestamptz, timestamp, byOffset(1)),
		binary("timezone", interval, timestamp, timestamptz, byOffset(-1)),
	}
	for _, k := range []kind[int64]{timestamp, timestamptz} {
		between := binary("age", k, k, interval, func(e *types.Env, a, b int64) (Interval, error) {
			return age(zoneOf(e, k.t), a, b)
		})
		bin := ternary("date_bin", interval, k, k, k, dateBin)
		if k.t == types.Timestamp {
			documented(between, "age([later,] earlier)",
				"the years, months, days and time between two timestamps, or until today")
			documented(bin, "date_bin(stride, x, origin)", "the start of the period with x")
		}
		trunc := func(e *types.Env, name string, at int64) (int64, error) {
			return truncate(zoneOf(e, k.t), k.t, name, at)
		}
		all = append(all, between, bin, series(k), unary("isfinite", k, boolean, isFinite),
			binary("date_trunc", text, k, k, trunc),
			// age(x) counts from x to the midnight at which today began.
			unary("age", k, interval, func(e *types.Env, at int64) (Interval, error) {
				local, err := localNow(e)
				if err != nil {
					return Interval{}, err
				}
				z := zoneOf(e, k.t)
				return age(z, fromLocal(z, floorTo(local, microsPerDay)), at)
			}))
	}
	return all
}

// clockFunctions returns the functions that give the time of the transaction or of the statement.
func clockFunctions() (all []*types.Signature) {
	add := func(k kind[int64], read func(*types.Env) (int64, error), usage, doc string) {
		// The name is the usage without its parentheses.
		name := (&scanner{text: usage}).skip(isLetter, "_")
		all = append(all, documented(
			scalar(name, k.t, func(c *types.Call, _ []types.Value) (types.Value, error) {
				return k.result(read(c.Env))
			}), usage, doc))
	}
	for _, usage := range []string{"now()", "current_timestamp", "transaction_timestamp()"} {
		add(timestamptz, now, usage, "the time of the transaction")
	}
	for _, usage := range []string{"statement_timestamp()", "clock_timestamp()"} {
		add(timestamptz, statementTime, usage, "the time of the statement")
	}
	add(date, localNow, "current_date", "the date of the transaction")
	add(timestamp, localNow, "localtimestamp", "the local time of the transaction")
	add(clock, func(e *types.Env) (int64, error) {
		local, err := localNow(e)
		return floorMod(local, microsPerDay), err
	}, "localtime", "the local time of day of the transaction")
	return all
}

// byName returns the function of AT TIME ZONE for a zone that is given by its name.
func byName(
	convert func(*time.Location, int64) int64,
) func(*types.Env, string, int64) (int64, error) {
	return func(_ *types.Env, name string, at int64) (int64, error) {
		if !finite(at) {
			return at, nil
		}
		z, err := zoneArgument(name)
		return convert(z, at), err
	}
}

// byOffset returns the function of AT TIME ZONE for a zone that is given as an interval. sign is 1
// for the conversion to local time, and -1 for the conversion from it.
func byOffset(sign int64) func(*types.Env, Interval, int64) (int64, error) {
	return func(_ *types.Env, v Interval, at int64) (int64, error) {
		switch {
		case !finite(at):
			return at, nil
		case v.Months != 0 || v.Days != 0:
			return 0, types.Errorf(invalidParameter,
				"interval time zone %q must not include months or days", v)
		case !fits32(v.Micros / microsPerSecond):
			return 0, types.Unsupported("the time zone %q", v)
		}
		return at + sign*v.truncate(secondUnit).Micros, nil
	}
}

// truncationUnit returns the unit of date_trunc that a name means. The fields that only extract has
// are unknown here, and the fields of a zone are known but not supported.
func truncationUnit(name string, t types.Type) (unit, error) {
	switch u := unitOf(name); {
	case u == 0 || u >= epochUnit:
		return 0, unknownUnit(name, t)
	case u > millenniumUnit:
		return 0, unsupportedUnit(name, t)
	default:
		return u, nil
	}
}

func truncateInZone(name string, at int64, zone string) (int64, error) {
	if !finite(at) {
		return at, nil
	}
	z, err := zoneArgument(zone)
	if err != nil {
		return 0, err
	}
	return truncate(z, types.Timestamptz, name, at)
}

// truncate implements date_trunc for a timestamp, on the calendar of the zone z.
func truncate(z *time.Location, t types.Type, name string, at int64) (int64, error) {
	if !finite(at) {
		return at, nil
	}
	u, err := truncationUnit(name, t)
	if err != nil {
		return 0, err
	}
	local := toLocal(z, at)
	if u < dayUnit { // the offset stays, also in an hour that occurs twice
		return at - floorMod(local, unitMicros[u]), nil
	}
	start := floorTo(local, microsPerDay)
	if u == weekUnit {
		start -= int64(isoWeekday(civil(local))-1) * microsPerDay
	} else if u > weekUnit {
		year, month, _ := civil(local).Date()
		// The period is counted in months since the year 0, from the month origin on.
		var origin int64
		if u >= centuryUnit { // these begin with a year that ends in 1
			origin = 12
		}
		months := origin + floorTo(int64(year)*12+int64(month)-1-origin, unitMonths[u])
		start = midnight(0, int(months)+1, 1)
	}
	return fromLocal(z, start), nil
}

// isoWeekday counts from Monday, 1, to Sunday, 7.
func isoWeekday(t time.Time) int { return (int(t.Weekday())+6)%7 + 1 }

// dateBin returns the start of the period with at, among the periods of length stride from origin.
func dateBin(stride Interval, at, origin int64) (int64, error) {
	micros, fits := addProduct(stride.Micros, int64(stride.Days), microsPerDay)
	switch {
	case !finite(at):
		return at, nil
	case !finite(origin):
		return 0, outOfRange("origin")
	case stride.Months != 0:
		return 0, types.Unsupported("a stride with months or years")
	case !fits:
		return 0, outOfRange("interval")
	case micros <= 0:
		return 0, types.Errorf(fieldOverflow, "stride must be greater than zero")
	}
	back := floorMod(at-origin, micros)
	if back > at-year0 {
		return 0, errYear()
	}
	return at - back, nil
}

// age subtracts two timestamps field by field, as PostgreSQL does. When it borrows a month, it uses
// the length of the month of the earlier time.
func age(z *time.Location, later, earlier int64) (Interval, error) {
	if !finite(later) || !finite(earlier) {
		return Interval{}, types.Unsupported("the age of an infinite timestamp")
	}
	if later < earlier {
		v, err := age(z, earlier, later)
		return Interval{-v.Months, -v.Days, -v.Micros}, err
	}
	later, earlier = toLocal(z, later), toLocal(z, earlier)
	toYear, toMonth, toDay := civil(later).Date()
	year, month, day := civil(earlier).Date()
	months, days := (toYear-year)*12+int(toMonth-month), toDay-day
	micros := floorMod(later, microsPerDay) - floorMod(earlier, microsPerDay)
	if micros < 0 {
		days, micros = days-1, micros+microsPerDay
	}
	if days < 0 {
		months, days = months-1, days+daysIn(year, int(month))
	}
	return newInterval(int64(months), int64(days), micros)
}

// series returns generate_series for a kind of timestamp.
func series(k kind[int64]) *types.Signature {
	rows := func(c *types.Call, args []types.Value) (types.Iterator, error) {
		at, errStart := readInstant(args[0])
		stop, errStop := readInstant(args[1])
		step, errStep := IntervalOf(args[2])
		if err := first(errStart, errStop, errStep); err != nil {
			return nil, err
		}
		direction := step.compare(Interval{})
		if direction == 0 {
			return nil, types.Errorf(invalidParameter, "step size cannot equal zero")
		}
		var row [1]types.Value
		return func() (_ []types.Value, err error) {
			// row is NULL only before the first row, which is the start itself.
			if !row[0].IsNull() {
				at, err = shift(zoneOf(c.Env, k.t), at, step)
			}
			if err != nil || direction > 0 && at > stop || direction < 0 && at < stop {
				return nil, err
			}
			if row[0], err = k.result(at, c.Work(1)); err != nil {
				return nil, err
			}
			return row[:], nil
		}, nil
	}
	return &types.Signature{
		Name: "generate_series", Args: []types.Type{k.t, k.t, types.Interval}, Result: k.t,
		Rows: rows,
	}
}
