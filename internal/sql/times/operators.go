package times

import (
	"math"
	"time"

	"juno/internal/sql/types"
)

// daysMax is more days than lie between any two dates, but few enough not to overflow an int64 when
// converted to microseconds.
const daysMax = 10001 * 366

func operators() []*types.Signature {
	all := []*types.Signature{
		binary("+", date, integer, date, addDays),
		binary("+", integer, date, date, swapped(addDays)),
		binary("-", date, integer, date, func(e *types.Env, day, n int64) (int64, error) {
			return addDays(e, day, -n)
		}),
		binary("-", date, date, integer, func(_ *types.Env, a, b int64) (int64, error) {
			if !finite(a) || !finite(b) {
				return 0, types.Errorf(fieldOverflow, "cannot subtract infinite dates")
			}
			return (a - b) / microsPerDay, nil
		}),
		binary("+", date, clock, timestamp, dateAt),
		binary("+", clock, date, timestamp, swapped(dateAt)),
		binary("-", timestamp, timestamp, interval, difference),
		binary("-", timestamptz, timestamptz, interval, difference),

		binary("+", clock, interval, clock, addToClock),
		binary("+", interval, clock, clock, swapped(addToClock)),
		binary("-", clock, interval, clock, func(e *types.Env, t int64, v Interval) (int64, error) {
			return addToClock(e, t, Interval{Micros: -(v.Micros % microsPerDay)})
		}),
		binary("-", clock, clock, interval, func(_ *types.Env, a, b int64) (Interval, error) {
			return Interval{Micros: a - b}, nil
		}),

		binary("+", interval, interval, interval, addIntervals),
		binary("-", interval, interval, interval, subtractIntervals),
		unary("-", interval, interval, func(e *types.Env, v Interval) (Interval, error) {
			return subtractIntervals(e, Interval{}, v)
		}),
		binary("*", interval, float, interval, multiply),
		binary("*", float, interval, interval, swapped(multiply)),
		binary("/", interval, float, interval, divide),
	}
	for _, k := range [][2]kind[int64]{
		{date, timestamp}, {timestamp, timestamp}, {timestamptz, timestamptz},
	} {
		from, to := k[0], k[1]
		plus := func(e *types.Env, at int64, v Interval) (int64, error) {
			return shift(zoneOf(e, to.t), at, v)
		}
		minus := func(e *types.Env, at int64, v Interval) (int64, error) {
			return plus(e, at, Interval{-v.Months, -v.Days, -v.Micros}) // shift refuses extremes
		}
		all = append(all, binary("+", from, interval, to, plus),
			binary("+", interval, from, to, swapped(plus)), binary("-", from, interval, to, minus))
	}
	return all
}

func swapped[A, B, R any](f func(*types.Env, A, B) (R, error)) func(*types.Env, B, A) (R, error) {
	return func(e *types.Env, b B, a A) (R, error) { return f(e, a, b) }
}

func addDays(_ *types.Env, day, n int64) (int64, error) {
	if !finite(day) {
		return day, nil
	}
	if abs(n) > daysMax {
		return 0, errYear()
	}
	return day + n*microsPerDay, nil
}

// dateAt adds a time of day to a date.
func dateAt(_ *types.Env, day, micros int64) (int64, error) {
	if !finite(day) {
		return day, nil
	}
	return day + micros, nil
}

func addToClock(_ *types.Env, at int64, v Interval) (int64, error) {
	return floorMod(at+v.Micros%microsPerDay, microsPerDay), nil
}

func difference(_ *types.Env, a, b int64) (Interval, error) {
	if !finite(a) || !finite(b) {
		return Interval{}, types.Errorf(fieldOverflow, "cannot subtract infinite timestamps")
	}
	return newInterval(0, (a-b)/microsPerDay, (a-b)%microsPerDay)
}

// shift adds months, then days, each on the calendar of a zone, and then elapsed time.
func shift(z *time.Location, at int64, v Interval) (int64, error) {
	if !finite(at) {
		return at, nil
	}
	if abs(int64(v.Months)) > daysMax/daysPerMonth || abs(int64(v.Days)) > daysMax ||
		abs(v.Micros/microsPerDay) > daysMax {
		return 0, errYear()
	}
	if v.Months != 0 {
		local := toLocal(z, at)
		year, month, day := civil(local).Date()
		// A day that the target month lacks becomes its last day.
		target := int(month) + int(v.Months)
		start := midnight(year, target, min(day, daysIn(year, target)))
		at = fromLocal(z, start+floorMod(local, microsPerDay))
	}
	if v.Days != 0 && at >= year0 {
		at = fromLocal(z, toLocal(z, at)+int64(v.Days)*microsPerDay)
	}
	if at < year0 {
		return 0, errYear()
	}
	return at + v.Micros, nil
}

func addIntervals(_ *types.Env, v, w Interval) (Interval, error) {
	micros, ok := addProduct(v.Micros, w.Micros, 1)
	if !ok {
		return Interval{}, outOfRange("interval")
	}
	return newInterval(int64(v.Months)+int64(w.Months), int64(v.Days)+int64(w.Days), micros)
}

func subtractIntervals(_ *types.Env, v, w Interval) (Interval, error) {
	micros := v.Micros - w.Micros
	if (micros < v.Micros) != (w.Micros > 0) {
		return Interval{}, outOfRange("interval")
	}
	return newInterval(int64(v.Months)-int64(w.Months), int64(v.Days)-int64(w.Days), micros)
}

func multiply(_ *types.Env, v Interval, factor float64) (Interval, error) {
	return scaled(float64(float64(v.Months)*factor), float64(float64(v.Days)*factor),
		float64(float64(v.Micros)*factor))
}

func divide(_ *types.Env, v Interval, divisor float64) (Interval, error) {
	if divisor == 0 {
		return Interval{}, types.Errorf(divisionByZero, "division by zero")
	}
	return scaled(float64(v.Months)/divisor, float64(v.Days)/divisor, float64(v.Micros)/divisor)
}

// scaled returns an interval in which the fractions of months and days have moved to the lesser
// fields, with PostgreSQL's steps of rounding. Here and in multiply, a product is explicitly
// converted to float64. That keeps the compiler from fusing it with an addition, which would round
// differently on some CPUs.
func scaled(months, days, micros float64) (Interval, error) {
	inRange := func(x float64) bool { return x >= math.MinInt32 && x <= math.MaxInt32 }
	if !inRange(months) || !inRange(days) {
		return Interval{}, outOfRange("interval")
	}
	sixPlaces := func(x float64) float64 { return math.RoundToEven(x*1e6) / 1e6 }
	months, ofMonth := math.Modf(months)
	days, ofDay := math.Modf(days)
	moreDays := sixPlaces(ofMonth * daysPerMonth)
	seconds := sixPlaces((ofDay + moreDays - math.Trunc(moreDays)) * 86400)
	carry := math.Trunc(seconds / 86400)
	micros = math.RoundToEven(micros + float64((seconds-float64(carry*86400))*microsPerSecond))
	if !(micros >= math.MinInt64 && micros < math.MaxInt64) {
		return Interval{}, outOfRange("interval")
	}
	return newInterval(int64(months), int64(days)+int64(moreDays)+int64(carry), int64(micros))
}
