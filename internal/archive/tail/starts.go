package tail

import "time"

// Starts tells a primary that works from one that fails right after each claim, and is started
// again and again. For example, if sessions begin at 0, 3 and 6 seconds and each ends at once, only
// the first one shows life. The zero value is ready for use.
type Starts struct {
	// session is the newest one, and seen is when the standby first saw it.
	session Session
	seen    time.Time
	// lasted says that the session has created an object well after that.
	lasted bool
	// repeats says that the session before it did not last.
	repeats bool
}

// ShowsLife reports whether the news that a follower has just found is a sign of life.
func (s *Starts) ShowsLife(f *Follower, now time.Time) bool {
	if f.last == nil {
		return true
	}
	if f.last.Session != s.session {
		// One claim always counts, because an ordinary restart must not look like a failure.
		*s = Starts{session: f.last.Session, seen: now, repeats: !s.seen.IsZero() && !s.lasted}
	}
	// Half a beat lets the first beat of an idle session count, whenever the polls come.
	s.lasted = s.lasted || now.Sub(s.seen) >= f.Timing.Beat/2
	return s.lasted || !s.repeats
}
