package times

import (
	"math"
	"time"

	"juno/internal/sql/types"
)

// A date or timestamp is computed as microseconds since 1970; a date is its midnight. A local time
// is computed as the instant at which a clock in UTC shows the same fields.
const (
	microsPerMilli  = 1000
	microsPerSecond = 1000 * microsPerMilli
	microsPerMinute = 60 * microsPerSecond
	microsPerHour   = 60 * microsPerMinute
	microsPerDay    = 24 * microsPerHour

	infinity         = math.MaxInt64
	negativeInfinity = math.MinInt64

	year0     = -719528 * microsPerDay // 1 BC
	year1     = -719162 * microsPerDay
	year2000  = 10957 * microsPerDay
	year10000 = 2932897 * microsPerDay

	julianDay1970 = 2440588
)

func finite(at int64) bool { return at != infinity && at != negativeInfinity }

func errYear() error { return types.Unsupported("a date outside the years 1 to 9999") }

func checkYear(at int64) error {
	if at < year1 || at >= year10000 {
		return errYear()
	}
	return nil
}

// floorMod returns the remainder that is not negative.
func floorMod(n, unit int64) int64 {
	if n %= unit; n < 0 {
		return n + unit
	}
	return n
}

func floorTo(n, unit int64) int64 { return n - floorMod(n, unit) }

// civil returns a time.Time in UTC whose fields show the local time at, which must be finite.
func civil(at int64) time.Time { return time.UnixMicro(at).UTC() }

// midnight returns the start of a day. Months and days beyond their range carry over.
func midnight(year, month, day int) int64 {
	return time.Date(year, time.Month(month), day, 0, 0, 0, 0, time.UTC).UnixMicro()
}

func daysIn(year, month int) int {
	return time.Date(year, time.Month(month)+1, 0, 0, 0, 0, 0, time.UTC).Day()
}

func validDay(year, month, day int) bool {
	return 1 <= month && month <= 12 && 1 <= day && (day <= 28 || day <= daysIn(year, month))
}

// digits returns the value of at most 9 decimal digits, and -1 for any other text.
func digits(s string) int {
	if s == "" || len(s) > 9 {
		return -1
	}
	n := 0
	for i := range len(s) {
		if !isDigit(s[i]) {
			return -1
		}
		n = n*10 + int(s[i]-'0')
	}
	return n
}

const (
	dateLayout      = "2006-01-02"
	timestampLayout = "2006-01-02T15:04:05.000Z"
)

// readInstant converts the stored text of a date or a timestamp to microseconds since 1970. The
// text has dateLayout, or timestampLayout followed by three digits of microseconds if they are not
// 0.
func readInstant(v types.Value) (int64, error) {
	s := v.Text
	var hour, minute, second, milli, micro int
	switch len(s) {
	case len(timestampLayout) + 3:
		micro = digits(s[24:])
		fallthrough
	case len(timestampLayout):
		hour, minute, second = digits(s[11:13]), digits(s[14:16]), digits(s[17:19])
		milli = digits(s[20:23])
		fallthrough
	case len(dateLayout):
		year, month, day := digits(s[:4]), digits(s[5:7]), digits(s[8:10])
		// digits returns -1 for an invalid number, which makes the union of the bits negative.
		if year|month|day|hour|minute|second|milli|micro >= 0 {
			seconds := int64((hour*60+minute)*60 + second)
			micros := seconds*microsPerSecond + int64(milli*1000+micro)
			return midnight(year, month, day) + micros, nil
		}
	}
	switch s {
	case "infinity":
		return infinity, nil
	case "-infinity":
		return negativeInfinity, nil
	}
	return 0, types.Errorf(invalidFormat, "malformed date or timestamp %.40q", s)
}

// put writes n with leading zeros over b.
func put(b []byte, n int) {
	for i := len(b) - 1; i >= 0; i-- {
		b[i], n = byte('0'+n%10), n/10
	}
}

// encode returns the stored text of a timestamp, or of its date. It also accepts the year 1 BC,
// because drivers send 0001-01-01 as their smallest time, and east of Greenwich that day begins in
// 1 BC by UTC.
func encode(at int64, dateOnly bool) (types.Value, error) {
	switch at {
	case infinity:
		return types.Str("infinity"), nil
	case negativeInfinity:
		return types.Str("-infinity"), nil
	}
	if at < year0 || at >= year10000 {
		return types.Value{}, errYear()
	}
	b := []byte(timestampLayout + "000")
	year, month, day := civil(at).Date()
	put(b[:4], year)
	put(b[5:7], int(month))
	put(b[8:10], day)
	if dateOnly {
		return types.Str(string(b[:len(dateLayout)])), nil
	}
	of := floorMod(at, microsPerDay)
	put(b[11:13], int(of/microsPerHour))
	put(b[14:16], int(of/microsPerMinute%60))
	put(b[17:19], int(of/microsPerSecond%60))
	put(b[20:23], int(of/microsPerMilli%1000))
	if of%microsPerMilli == 0 {
		return types.Str(string(b[:len(timestampLayout)])), nil
	}
	put(b[24:], int(of%microsPerMilli))
	return types.Str(string(b)), nil
}

func writeDate(at int64) (types.Value, error)      { return encode(at, true) }
func writeTimestamp(at int64) (types.Value, error) { return encode(at, false) }

// FromTime returns the timestamptz of an instant, rounded down to microseconds. For a timestamp,
// pass its fields in UTC.
func FromTime(t time.Time) (types.Value, error) {
	if year := t.UTC().Year(); year < 0 || year > 9999 {
		return types.Value{}, errYear()
	}
	return writeTimestamp(t.UnixMicro())
}

// ToTime returns a date, timestamp or timestamptz in UTC. For "infinity" and "-infinity", infinite
// is 1 and -1, and the time is zero.
func ToTime(v types.Value) (_ time.Time, infinite int, err error) {
	switch at, err := readInstant(v); {
	case err != nil:
		return time.Time{}, 0, err
	case at == infinity:
		return time.Time{}, 1, nil
	case at == negativeInfinity:
		return time.Time{}, -1, nil
	default:
		return civil(at), 0, nil
	}
}

// now returns the time of the transaction.
func now(e *types.Env) (int64, error) {
	if e.Now == nil {
		return 0, types.ErrNeedsClock
	}
	return e.Now().UnixMicro(), nil
}

// statementTime returns the time of the statement, or else of the transaction.
func statementTime(e *types.Env) (int64, error) {
	if e.StatementTime == nil {
		return now(e)
	}
	return e.StatementTime().UnixMicro(), nil
}

// localNow returns the time of the transaction as a local time in the session's zone.
func localNow(e *types.Env) (int64, error) {
	at, err := now(e)
	return toLocal(e.Zone, at), err
}
