package tail

import "time"

// Silence measures for how long a standby has seen that the primary writes nothing. For example,
// sixteen polls that find the next name free, one second apart, make a silence of 15 seconds.
type Silence struct {
	// Poll is the usual time between two polls.
	Poll time.Duration

	// last is when the newest poll ended, or zero unless it has found the next name free.
	last  time.Time
	total time.Duration
}

// Observe adds a poll that has ended now, and returns the silence so far. free says that it has
// found the next name free. After a failed poll the count begins again, because the primary may not
// have reached the archive either.
func (s *Silence) Observe(now time.Time, free bool) time.Duration {
	if !free {
		s.last, s.total = time.Time{}, 0
		return 0
	}
	// A poll can hang for a whole outage of the archive, and then succeed. That time does not
	// count.
	if !s.last.IsZero() {
		s.total += min(now.Sub(s.last), 2*s.Poll)
	}
	s.last = now
	return s.total
}
