package sql

import (
	"strconv"
	"strings"
	"time"

	"juno"
	"juno/internal/sql/types"
)

// The times of entries are shown as juno.Millis prints them, 2026-03-31T23:59:59.000Z. All have the
// same length, so that their byte order is their order in time. A value that is compared with a
// time is brought into the same form first.

// instantLayouts are the spellings that are understood. Go reads a fraction of a second after the
// seconds by itself.
var instantLayouts = []string{
	"2006-01-02", "2006-01-02T15:04", "2006-01-02T15:04:05",
}

// zoneLayouts lists the zones that may follow a time of day. Without a zone the time is in UTC.
var zoneLayouts = []string{"", "Z07:00", "Z0700", "Z07", " UTC"}

// instantHint is the hint for a text that is not a time.
const instantHint = "write '2026-03-31' or '2026-03-31 23:59:59'"

// millisMax is the last moment of the year 9999.
const millisMax = 253402300799999

// yearMax is the last year that has four digits.
const yearMax = 9999

// instant is a time as a user wrote it. The times of entries are whole milliseconds; finer is set
// if this time lies between two milliseconds.
type instant struct {
	at    juno.Millis // rounded down
	finer bool
}

// millisBytes is the length of a time without microseconds.
const millisBytes = len("2026-03-31T23:59:59.000Z")

// isStored reports whether text is the canonical form of t as a value of type timestamptz. That
// form has three decimal places, and more only for a time between two milliseconds.
func (t instant) isStored(text string) bool {
	return text[:min(len(text), millisBytes)] == t.at.String() &&
		t.finer == (len(text) > millisBytes)
}

// upward returns the first millisecond that is not before the time.
func (t instant) upward() juno.Millis {
	if t.finer {
		return t.at + 1
	}
	return t.at
}

// parseInstant reads a time as people, SQLite's date functions and other databases write it.
func parseInstant(s string) (instant, bool) {
	s = strings.ToUpper(strings.TrimSpace(types.RFC3339(s)))
	// Turn "2026-03-31 23:59:59 +01" into "2026-03-31T23:59:59+01".
	if len(s) > len("2006-01-02") && s[len("2006-01-02")] == ' ' {
		s = s[:len("2006-01-02")] + "T" + strings.Replace(s[len("2006-01-02 "):], " +", "+", 1)
	}
	for i, layout := range instantLayouts {
		for _, zone := range zoneLayouts {
			// A date without a time of day takes no zone.
			if i == 0 && zone != "" {
				break
			}
			t, err := time.Parse(layout+zone, s)
			if err == nil && t.UTC().Year() >= 0 && t.UTC().Year() <= yearMax {
				return instant{juno.Millis(t.UnixMilli()), t.Nanosecond()%1e6 != 0}, true
			}
		}
	}
	return instant{}, false
}

const millisPerDay = 24 * 60 * 60 * 1000

// clockText writes times; it remembers the last day, because most rows share it.
type clockText struct {
	day  int64
	date [10]byte
}

// append appends what t.String() returns.
func (c *clockText) append(b []byte, t juno.Millis) []byte {
	day, rest := int64(t)/millisPerDay, int64(t)%millisPerDay
	if t < 0 || day > 2932896 { // beyond 9999-12-31
		return append(b, t.String()...)
	}
	if day != c.day || c.date[0] == 0 {
		c.day = day
		juno.Millis(day*millisPerDay).Time().AppendFormat(c.date[:0], "2006-01-02")
	}
	b = append(b, c.date[:]...)
	b = append(b, 'T')
	b = appendPadded(b, rest/3600000, 2)
	b = append(b, ':')
	b = appendPadded(b, rest/60000%60, 2)
	b = append(b, ':')
	b = appendPadded(b, rest/1000%60, 2)
	b = append(b, '.')
	b = appendPadded(b, rest%1000, 3)
	return append(b, 'Z')
}

// appendPadded appends n with leading zeros.
func appendPadded(b []byte, n int64, width int) []byte {
	for unit := powersOfTen[width-1]; unit > 1 && n < unit; unit /= 10 {
		b = append(b, '0')
	}
	return strconv.AppendInt(b, n, 10)
}

func itoa(n int) string { return strconv.Itoa(n) }
