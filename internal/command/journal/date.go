package journal

import (
	"fmt"
	"time"

	"juno"
)

// Date is a calendar day without a time zone, as the number YYYYMMDD. Dates compare as numbers. The
// zero Date is none.
type Date uint32

// DateOf returns the day of a commit time in UTC.
func DateOf(t juno.Millis) Date { return DateOfTime(t.Time()) }

// DateOfTime returns the day of t in its own location.
func DateOfTime(t time.Time) Date {
	year, month, day := t.Date()
	return Date(year*10000 + int(month)*100 + day)
}

// ParseDate reads YYYY-MM-DD, in the years 0001 to 9999.
func ParseDate(s string) (Date, error) {
	d, ok := Date(0), len(s) == len(time.DateOnly) && s[4] == '-' && s[7] == '-'
	for i := 0; ok && i < len(s); i++ {
		if i != 4 && i != 7 {
			d, ok = d*10+Date(s[i]-'0'), s[i] >= '0' && s[i] <= '9'
		}
	}
	if !ok || !d.Valid() {
		return 0, fmt.Errorf("%.40q is not a date: want YYYY-MM-DD, as in 2026-01-31", s)
	}
	return d, nil
}

// Valid reports whether the calendar has the day, in the years 0001 to 9999.
func (d Date) Valid() bool {
	return d >= 1_01_01 && d <= 9999_12_31 && DateOfTime(d.Time()) == d
}

// Time returns the start of the day in UTC.
func (d Date) Time() time.Time {
	return time.Date(int(d/10000), time.Month(d/100%100), int(d%100), 0, 0, 0, 0, time.UTC)
}

// String returns YYYY-MM-DD.
func (d Date) String() string { return string(d.appendText(nil)) }

func (d Date) appendText(b []byte) []byte {
	digit := func(place Date) byte { return '0' + byte(d/place%10) }
	return append(b, digit(1e7), digit(1e6), digit(1e5), digit(1e4), '-', digit(1000), digit(100),
		'-', digit(10), digit(1))
}
