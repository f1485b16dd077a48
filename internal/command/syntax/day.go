package syntax

import (
	"errors"
	"fmt"
	"strings"
	"time"
)

// goLayout is the form of time.Time.String, without the name of the zone.
const goLayout = "2006-01-02 15:04:05 -0700"

// Day returns a date as YYYY-MM-DD. Drivers send a date as a time at midnight, or followed by the
// offset of their zone, and Day accepts those forms. Any other time is refused: its day depends on
// a zone.
func Day(text string) (string, error) {
	// For a parameter of type text, pgx sends a time.Time as its String, whose last word names the
	// zone in any way.
	written := text
	if words := strings.Fields(text); len(words) == 4 {
		written = strings.Join(words[:3], " ")
	}
	for _, layout := range []string{
		time.DateOnly, time.RFC3339, time.DateTime, "2006-01-02 Z07", "2006-01-02 Z07:00",
		"2006-01-02 15:04:05Z07:00", "2006-01-02 15:04:05Z0700", "2006-01-02 15:04:05Z07", goLayout,
	} {
		switch t, err := time.Parse(layout, written); {
		// Try the next layout. The year 0 is no date of the ledger.
		case err != nil || t.Year() == 0:
		case layout == goLayout && t.IsZero():
			return "", errors.New("the date is Go's zero time: set it, or send NULL for today")
		case t.Hour()+t.Minute()+t.Second()+t.Nanosecond() > 0:
			return "", fmt.Errorf("%.40q is not a date but a time, whose day depends on a zone: "+
				"send the day that you mean as the text YYYY-MM-DD", text)
		default:
			return t.Format(time.DateOnly), nil
		}
	}
	return "", fmt.Errorf("%.40q is not a date: want YYYY-MM-DD, as in 2026-01-31", text)
}
