package postgres

import "time"

var (
	errIdleInTransaction = fail("25P03",
		"terminating connection due to idle-in-transaction timeout")
	errIdleSession = fail("57P05", "terminating connection due to idle-session timeout")
)

// idleLimit is how long a client may be silent after ReadyForQuery. The zero value is no limit.
type idleLimit struct {
	within time.Duration
	err    error // ends the connection
}

// idleLimit returns the limit that the settings give for the session's state.
func (s *session) idleLimit() idleLimit {
	if s.inBlock() {
		return idleLimit{s.settings.idleInTransaction, errIdleInTransaction}
	}
	return idleLimit{s.settings.idleSession, errIdleSession}
}

// checkTimeout validates a timeout as readTimeout does, but keeps its text, so that SHOW returns it
// as it was written.
func checkTimeout(value string) (string, error) {
	_, err := parseTimeout(value)
	return value, err
}
