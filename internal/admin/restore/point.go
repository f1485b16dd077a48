package restore

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"juno"
)

// Point selects the last entry of a restore: by its Index, or if that is 0, as the last entry up to
// Time. The zero Point means the end of the source.
type Point struct {
	Index juno.Index
	Time  juno.Millis
}

// ParsePoint parses an index, or a time as Juno and PostgreSQL print it. A time without a zone
// is in UTC.
func ParsePoint(text string) (Point, error) {
	text = strings.TrimSpace(text)
	if index, err := strconv.ParseInt(text, 10, 64); err == nil && index > 0 {
		return Point{Index: juno.Index(index)}, nil
	}
	// The date has a fixed length, so the time of day needs no separator.
	stamp := strings.NewReplacer(" ", "", "UTC", "Z", "T", "").Replace(strings.ToUpper(text))
	for _, clock := range []string{"15:04:05", "15:04"} {
		for _, zone := range []string{"", "Z07:00", "Z0700", "Z07"} {
			t, err := time.Parse("2006-01-02"+clock+zone, stamp)
			if err == nil && t.UnixMilli() > 0 {
				return Point{Time: juno.Millis(t.UnixMilli())}, nil
			}
		}
	}
	return Point{}, fmt.Errorf("%.60q: want the index of an entry, or a date with a time of day, "+
		"such as 2027-03-31T14:05:00Z or '2027-03-31 16:05+02'", text)
}

// String names the point in a message.
func (p Point) String() string {
	if p.Index > 0 {
		return fmt.Sprint("entry ", p.Index)
	}
	return p.Time.String()
}

// includes reports whether an entry is at the point or before it.
func (p Point) includes(index juno.Index, t juno.Millis) bool {
	return p.Index > 0 && index <= p.Index || p.Index == 0 && t <= p.Time
}
