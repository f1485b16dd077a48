package syntax

import (
	"fmt"
	"time"
)

// Day returns a date as YYYY-MM-DD. Drivers send dates as times at midnight, or with the offset of
// their zone. Any other time is refused: its day depends on a zone.
func Day(text string) (string, error) {
	for _, layout := range []string{
		time.DateOnly, time.RFC3339, time.DateTime, "2006-01-02 Z07", "2006-01-02 Z07:00",
		"2006-01-02 15:04:05Z07:00",
	} {
		t, err := time.Parse(layout, text)
		if err == nil && t.Year() > 0 && t.Hour()+t.Minute()+t.Second()+t.Nanosecond() == 0 {
			return t.Format(time.DateOnly), nil
		}
	}
	return "", fmt.Errorf("%.40q is not a date: want YYYY-MM-DD, as in 2026-01-31", text)
}
