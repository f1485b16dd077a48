package times

import (
	"math"
	"math/big"
	"strconv"
	"strings"
	"time"

	"juno/internal/sql/types"
)

// quantity is the exact value of a field that extract returns: whole + part/per. For example, 12.5
// seconds are 12 + 500000/1000000. per is a power of ten, except for a Julian day with its time of
// day, where it is microsPerDay.
type quantity struct {
	whole, part int64
	per         int64 // 0 for an integer
	infinite    int   // 1 or -1 for an infinity, and otherwise 0
	null        bool
}

func extractFunctions() (all []*types.Signature) {
	for _, t := range []types.Type{
		types.Timestamptz, types.Timestamp, types.Date, types.Time, types.Interval,
	} {
		exact := func(c *types.Call, args []types.Value) (types.Value, error) {
			q, err := extract(c.Env, t, args[0].Text, args[1])
			if err != nil || q.null {
				return types.Value{}, err
			}
			return q.numeric(c.Profile)
		}
		as := t
		if t == types.Date { // date_part gives a date the fields of its midnight
			as = types.Timestamp
		}
		approximate := func(c *types.Call, args []types.Value) (types.Value, error) {
			q, err := extract(c.Env, as, args[0].Text, args[1])
			if err != nil || q.null {
				return types.Value{}, err
			}
			if t == types.Interval && unitOf(args[0].Text) == epochUnit {
				v, err := IntervalOf(args[1])
				return types.Real(v.approximateSeconds()), err
			}
			return types.Real(q.float()), nil
		}
		all = append(all, scalar("extract", types.Numeric, exact, types.Text, t),
			scalar("date_part", types.Float8, approximate, types.Text, t))
	}
	documented(all[0], "extract(field FROM x)", "the year, dow, epoch … of a time or interval")
	documented(all[1], "date_part(field, x)", "a field of a time or interval, as a float")
	return all
}

// float returns the quantity as date_part does.
func (q quantity) float() float64 {
	switch {
	case q.infinite != 0:
		return math.Inf(q.infinite)
	case q.per == 0:
		return float64(q.whole)
	case q.per == microsPerDay:
		// A Julian day. The fraction is computed from seconds, so that it is rounded as in
		// PostgreSQL.
		seconds := float64(q.part/microsPerSecond) + float64(q.part%microsPerSecond)/microsPerSecond
		return float64(q.whole) + seconds/86400
	}
	return float64(q.whole) + float64(q.part)/float64(q.per)
}

// numeric returns the quantity as extract does. The dialect juno omits trailing zeros.
func (q quantity) numeric(p *types.Profile) (types.Value, error) {
	if q.infinite != 0 {
		return types.Value{}, types.Unsupported("an infinite numeric")
	}
	if q.per == 0 {
		return types.Str(strconv.FormatInt(q.whole, 10)), nil
	}
	var s string
	if n, fits := addProduct(q.part, q.whole, q.per); fits && n >= 0 && q.per != microsPerDay {
		// per is a power of ten. Adding it and cutting off its 1 pads the fraction with zeros.
		s = strconv.FormatInt(n/q.per, 10) + "." + strconv.FormatInt(q.per+n%q.per, 10)[1:]
	} else {
		sum := big.NewRat(q.part, q.per)
		s = sum.Add(sum, big.NewRat(q.whole, 1)).FloatString(q.scale())
	}
	if p.ExactNumbers {
		s = strings.TrimSuffix(strings.TrimRight(s, "0"), ".")
	}
	return types.Str(s), nil
}

// scale returns the number of decimal places to print. A Julian day gets as many as PostgreSQL
// gives a numeric quotient: at least 16 significant digits, counted in groups of four.
func (q quantity) scale() int {
	if q.per != microsPerDay {
		return len(strconv.FormatInt(q.per, 10)) - 1
	}
	// PostgreSQL stores a numeric in digits of base 10000. part / microsPerDay gets 24 places if
	// part has one such digit, and four fewer for each further one. It gets four more if the
	// leading digit of part is not greater than 864, the leading digit of microsPerDay.
	scale, leading := 24, q.part
	for ; leading >= 10000; leading /= 10000 {
		scale -= 4
	}
	if leading <= microsPerDay/1e8 {
		scale += 4
	}
	return scale
}

// extract returns the field of a value of type t that a name means.
func extract(e *types.Env, t types.Type, name string, v types.Value) (quantity, error) {
	u := unitOf(name)
	// For a date or a timestamp, PostgreSQL has a separate error for a word that it knows from
	// dates, such as "today".
	if u == 0 && isKeyword(strings.ToLower(name)) {
		return quantity{}, unsupportedUnit(name, t)
	} else if u == 0 {
		return quantity{}, unknownUnit(name, t)
	}
	var q quantity
	var ok bool
	var err error
	switch t {
	case types.Time:
		if q, ok = clockField(u, v.Int); u == epochUnit {
			q, ok = quantity{part: v.Int, per: microsPerSecond}, true
		}
	case types.Interval:
		var i Interval
		i, err = IntervalOf(v)
		q, ok = intervalField(u, i)
	default:
		q, ok, err = instantField(zoneOf(e, t), t, u, v)
	}
	if err == nil && !ok {
		err = unsupportedUnit(name, t)
	}
	return q, err
}

// clockField returns a field of a time of day, or of the time of an interval, and whether u is such
// a field.
func clockField(u unit, micros int64) (quantity, bool) {
	seconds, fraction := micros/microsPerSecond%60, micros%microsPerSecond
	switch u {
	case microsecondUnit:
		return quantity{whole: micros % microsPerMinute}, true
	case millisecondUnit:
		return quantity{whole: seconds * 1000, part: fraction, per: microsPerMilli}, true
	case secondUnit:
		return quantity{whole: seconds, part: fraction, per: microsPerSecond}, true
	case minuteUnit:
		return quantity{whole: micros / microsPerMinute % 60}, true
	}
	return quantity{whole: micros / microsPerHour}, u == hourUnit
}

func intervalField(u unit, v Interval) (quantity, bool) {
	months := int64(v.Months)
	switch u {
	case dayUnit:
		return quantity{whole: int64(v.Days)}, true
	case monthUnit:
		return quantity{whole: months % 12}, true
	case quarterUnit:
		return quantity{whole: months%12/3 + 1}, true
	case yearUnit, decadeUnit, centuryUnit, millenniumUnit:
		return quantity{whole: months / unitMonths[u]}, true
	case epochUnit:
		s := v.calendarSeconds()
		return quantity{whole: s[0] + s[1] + s[2], part: v.Micros, per: microsPerSecond}, true
	}
	return clockField(u, v.Micros)
}

// calendarSeconds returns the lengths of the years, months and days. A year has 365.25 days.
func (v Interval) calendarSeconds() [3]int64 {
	months := int64(v.Months)
	return [3]int64{
		months / 12 * (365.25 * 86400), months % 12 * daysPerMonth * 86400, int64(v.Days) * 86400,
	}
}

// approximateSeconds returns the length of an interval as date_part('epoch', …) does. The sum is a
// float that is rounded after each field, as in PostgreSQL.
func (v Interval) approximateSeconds() float64 {
	sum := float64(v.Micros) / microsPerSecond
	for _, seconds := range v.calendarSeconds() {
		sum += float64(seconds)
	}
	return sum
}

// instantField returns a field of a date or a timestamp, and whether the type has that field.
func instantField(
	z *time.Location, t types.Type, u unit, v types.Value,
) (_ quantity, supported bool, _ error) {
	at, err := readInstant(v)
	ofZone := zoneUnit <= u && u <= zoneMinuteUnit
	if err != nil || t == types.Date && (u < dayUnit || ofZone) {
		return quantity{}, false, err
	}
	if !finite(at) { // only the fields that grow with time have a value
		grows := yearUnit <= u && u <= millenniumUnit || u == epochUnit || u >= isoyearUnit
		// The shift and the bit give the sign of at: -1 or 1.
		return quantity{infinite: int(at>>63) | 1, null: !grows}, true, nil
	}
	offset := offsetAt(z, at)
	local := at + offset
	switch {
	case u == epochUnit && t == types.Date:
		return quantity{whole: at / microsPerSecond}, true, nil
	case u == epochUnit:
		return quantity{part: at, per: microsPerSecond}, true, nil
	case u == julianUnit && t == types.Date:
		return quantity{whole: julianDay(local)}, true, nil
	case u == julianUnit:
		part := floorMod(local, microsPerDay)
		return quantity{whole: julianDay(local), part: part, per: microsPerDay}, true, nil
	case ofZone:
		fields := [...]int64{
			offset / microsPerSecond, offset / microsPerHour, offset / microsPerMinute % 60,
		}
		return quantity{whole: fields[u-zoneUnit]}, t == types.Timestamptz, nil
	case u < dayUnit:
		q, _ := clockField(u, floorMod(local, microsPerDay))
		return q, true, nil
	}
	return quantity{whole: int64(dateField(u, civil(local)))}, true, checkYear(local)
}

func julianDay(local int64) int64 {
	return floorTo(local, microsPerDay)/microsPerDay + julianDay1970
}

func dateField(u unit, t time.Time) int {
	switch u {
	case dayUnit:
		return t.Day()
	case weekUnit:
		_, week := t.ISOWeek()
		return week
	case monthUnit:
		return int(t.Month())
	case quarterUnit:
		return (int(t.Month()) + 2) / 3
	case decadeUnit:
		return t.Year() / 10
	case centuryUnit:
		return (t.Year() + 99) / 100
	case millenniumUnit:
		return (t.Year() + 999) / 1000
	case dowUnit:
		return int(t.Weekday())
	case isodowUnit:
		return isoWeekday(t)
	case doyUnit:
		return t.YearDay()
	case isoyearUnit:
		year, _ := t.ISOWeek()
		return year
	}
	return t.Year()
}
