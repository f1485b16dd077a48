package times

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"

	"juno/internal/sql/types"
)

// Interval is a value of type interval. Each field has its own sign.
type Interval struct {
	Months, Days int32
	Micros       int64
}

// daysPerMonth is the length of a month wherever no date says which month it is.
const daysPerMonth = 30

// Value returns the interval as a SQL value: a text of the three fields, separated by spaces.
func (v Interval) Value() types.Value {
	b := make([]byte, 0, 48)
	b = append(strconv.AppendInt(b, int64(v.Months), 10), ' ')
	b = append(strconv.AppendInt(b, int64(v.Days), 10), ' ')
	return types.Str(string(strconv.AppendInt(b, v.Micros, 10)))
}

// IntervalOf reads what Interval.Value returns.
func IntervalOf(v types.Value) (Interval, error) {
	a, rest, _ := strings.Cut(v.Text, " ")
	b, c, _ := strings.Cut(rest, " ")
	months, errA := strconv.ParseInt(a, 10, 32)
	days, errB := strconv.ParseInt(b, 10, 32)
	micros, errC := strconv.ParseInt(c, 10, 64)
	if first(errA, errB, errC) != nil {
		return Interval{}, types.Errorf(invalidFormat, "malformed interval %.40q", v.Text)
	}
	return Interval{int32(months), int32(days), micros}, nil
}

func writeInterval(v Interval) (types.Value, error) { return v.Value(), nil }

func fits32(n int64) bool { return n == int64(int32(n)) }

func newInterval(months, days, micros int64) (Interval, error) {
	if !fits32(months) || !fits32(days) {
		return Interval{}, outOfRange("interval")
	}
	return Interval{int32(months), int32(days), micros}, nil
}

// addProduct returns sum + n × scale for a positive scale, and whether that fits.
func addProduct(sum, n, scale int64) (int64, bool) {
	product := n * scale
	total := sum + product
	return total, product/scale == n && (total > sum) == (product > 0)
}

// length returns whole days and the rest, with months of 30 days and days of 24 hours.
func (v Interval) length() (days, micros int64) {
	days = int64(v.Months)*daysPerMonth + int64(v.Days) + v.Micros/microsPerDay
	if micros = v.Micros % microsPerDay; micros < 0 {
		return days - 1, micros + microsPerDay
	}
	return days, micros
}

func (v Interval) compare(w Interval) int {
	daysV, microsV := v.length()
	daysW, microsW := w.length()
	return cmp.Or(cmp.Compare(daysV, daysW), cmp.Compare(microsV, microsW))
}

// compareIntervals orders malformed texts as the zero interval.
func compareIntervals(_ *types.Env, a, b string) int {
	v, _ := IntervalOf(types.Str(a))
	w, _ := IntervalOf(types.Str(b))
	return v.compare(w)
}

// String returns the text form in IntervalStyle postgres.
func (v Interval) String() string {
	var parts []string
	plus := "" // a positive field has a sign after a negative one
	for i, n := range []int32{v.Months / 12, v.Months % 12, v.Days} {
		if n == 0 {
			continue
		}
		part := strconv.Itoa(int(n)) + [...]string{" year", " mon", " day"}[i]
		if n != 1 {
			part += "s"
		}
		if n < 0 {
			parts, plus = append(parts, part), "+"
		} else {
			parts, plus = append(parts, plus+part), ""
		}
	}
	if v.Micros < 0 {
		parts = append(parts, "-"+clockText(-uint64(v.Micros)))
	} else if v.Micros > 0 || parts == nil {
		parts = append(parts, plus+clockText(uint64(v.Micros)))
	}
	return strings.Join(parts, " ")
}

// ISO8601 returns the text form in IntervalStyle iso_8601.
func (v Interval) ISO8601() string {
	field := func(n int64, unit string) string {
		if n == 0 {
			return ""
		}
		return strconv.FormatInt(n, 10) + unit
	}
	text := "P" + field(int64(v.Months/12), "Y") + field(int64(v.Months%12), "M") +
		field(int64(v.Days), "D")
	if v.Micros == 0 && text != "P" {
		return text
	}
	text += "T" + field(v.Micros/microsPerHour, "H") + field(v.Micros/microsPerMinute%60, "M")
	if rest := v.Micros % microsPerMinute; rest != 0 || v.Micros == 0 {
		// The seconds have at most 8 digits, so the float is precise enough.
		text += strconv.FormatFloat(float64(rest)/microsPerSecond, 'f', -1, 64) + "S"
	}
	return text
}

// clockText prints hours, minutes and seconds, without trailing zeros in the fraction.
func clockText(micros uint64) string {
	s := fmt.Sprintf("%02d:%02d:%02d.%06d", micros/microsPerHour, micros/microsPerMinute%60,
		micros/microsPerSecond%60, micros%microsPerSecond)
	return strings.TrimSuffix(strings.TrimRight(s, "0"), ".")
}

// truncate drops the parts of the interval that are smaller than u, which must not be weekUnit.
func (v Interval) truncate(u unit) Interval {
	switch {
	case u < dayUnit:
		v.Micros -= v.Micros % unitMicros[u]
	case u == dayUnit:
		v.Micros = 0
	default:
		v = Interval{Months: v.Months - v.Months%int32(unitMonths[u])}
	}
	return v
}

// lastField returns the smallest unit of a qualifier such as "day to minute", or secondUnit if the
// qualifier is empty.
func lastField(fields string) unit {
	return cmp.Or(unitOf(fields[strings.LastIndexByte(fields, ' ')+1:]), secondUnit)
}

// modifyInterval applies the modifier of a cast. It drops the fields after the last one of the
// qualifier, as in interval day, and rounds to the precision, as in interval(3).
func modifyInterval(_ *types.Env, value types.Value, m types.Modifier) (types.Value, error) {
	v, err := IntervalOf(value)
	if err != nil {
		return types.Value{}, err
	}
	if u := lastField(m.Fields); u > secondUnit && u <= yearUnit && u != weekUnit {
		v = v.truncate(u)
	}
	// Rounding must not overflow.
	if len(m.Args) > 0 && (v.Micros > math.MaxInt64-microsPerSecond ||
		v.Micros < math.MinInt64+microsPerSecond) {
		return types.Value{}, outOfRange("interval")
	}
	v.Micros, err = roundMicros(v.Micros, m)
	return interval.result(v, err)
}
