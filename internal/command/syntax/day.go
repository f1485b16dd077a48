package syntax

import (
	"errors"
	"fmt"
	"strings"
	"time"
)

const goLayout = "2006-01-02 15:04:05 -0700"

// Day returns a date as YYYY-MM-DD. Drivers send dates as times at midnight, or with the offset of
// their zone. Any other time is refused: its day depends on a zone.
func Day(text string) (string, error) {
	// pgx sends a time.Time as its String, whose last word names the zone in any way.
	written := text
	if words := strings.Fields(text); len(words) == 4 {
		written = strings.Join(words[:3], " ")
	}
	for _, layout := range []string{
		time.DateOnly, time.RFC3339, time.DateTime, "2006-01-02 Z07", "2006-01-02 Z07:00",
		"2006-01-02 15:04:05Z07:00", goLayout,
	} {
		t, err := time.Parse(layout, written)
		if err == nil && layout == goLayout && t.IsZero() {
			return "", errors.New("the date is Go's zero time: set it, or send NULL for today")
		}
		if err == nil && t.Year() > 0 && t.Hour()+t.Minute()+t.Second()+t.Nanosecond() == 0 {
			return t.Format(time.DateOnly), nil
		}
	}
	return "", fmt.Errorf("%.40q is not a date: want YYYY-MM-DD, as in 2026-01-31", text)
}
