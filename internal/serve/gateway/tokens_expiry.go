package gateway

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"juno/internal/access/caller"
	"juno/internal/command/journal"
)

// cutExpiry removes until=TIME from the words before a line's role. It returns that time, or the
// zero time if there is no such word, and the other words.
func cutExpiry(words []string) (until time.Time, rest []string, _ error) {
	at := slices.IndexFunc(words, func(w string) bool {
		return strings.HasPrefix(w, caller.UntilMark)
	})
	if at < 0 {
		return until, words, nil
	}
	millis, err := journal.ParseTime(words[at][len(caller.UntilMark):])
	if err != nil {
		return until, nil, fmt.Errorf("%s%w", caller.UntilMark, err)
	}
	return millis.Time(), slices.Concat(words[:at], words[at+1:]), nil
}

// expired reports whether the token's time has passed. It compares with the wall clock, since until
// has no monotonic reading.
func (t token) expired() bool { return !t.until.IsZero() && !time.Now().Before(t.until) }

// ValidLogins returns all tokens that have not expired, and the earliest time at which one of
// them will, or the zero time if none will.
func (t *Tokens) ValidLogins() (valid []Login, earliest time.Time) {
	for _, one := range t.current() {
		if one.expired() {
			continue
		}
		valid = append(valid, one.login())
		if !one.until.IsZero() && (earliest.IsZero() || one.until.Before(earliest)) {
			earliest = one.until
		}
	}
	return valid, earliest
}
