package activity

import (
	"strconv"
	"strings"
	"time"
)

// checkSlow runs when the session's timer fires. It logs a slow statement while it is still
// running, since it may never end. One timer serves all statements that begin before it fires, so
// that a short one costs no timer. If the current statement is not slow yet, the timer is set
// again; otherwise the next Begin starts a new one.
func (s *Session) checkSlow() {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch took := time.Since(s.status.Began); {
	case s.status.State != Active:
	case took < s.registry.Slow:
		s.slow.Reset(s.registry.Slow - took)
		return
	default:
		s.log("slow_statement", s.status.Text, took, "state", "running")
	}
	s.slow = nil
}

func (s *Session) stopSlowCheck() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.slow != nil {
		s.slow.Stop()
	}
}

// AwaitLock notes that the session waits for a lock until done. A nil session ignores it.
func (s *Session) AwaitLock() (done func()) {
	if s == nil {
		return func() {}
	}
	s.setWaiting(time.Now())
	var timer *time.Timer
	if s.registry.Slow > 0 {
		timer = time.AfterFunc(s.registry.Slow, s.logLockWait)
	}
	return func() {
		if timer != nil {
			timer.Stop()
		}
		s.setWaiting(time.Time{})
	}
}

func (s *Session) setWaiting(since time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.status.Waiting = since
}

// blockersLogged limits the blockers in one line of the log. The holders of a lock are listed
// before the sessions that wait for it.
const blockersLogged = 10

// logLockWait logs a wait for a lock that has lasted for Registry.Slow, with the sessions that
// block it. It logs nothing if they have gone meanwhile.
func (s *Session) logLockWait() {
	var processes, tokens []string
	blockers := s.Blockers()
	for _, b := range blockers[:min(len(blockers), blockersLogged)] {
		processes = append(processes, strconv.Itoa(int(b.Process)))
		tokens = append(tokens, b.Caller.Token)
	}
	if processes != nil {
		s.log("lock_wait", s.Status().Text, s.registry.Slow,
			"blocker_pid", strings.Join(processes, ","), "blocker_token", strings.Join(tokens, ","))
	}
}

// LogSignal logs that another session has asked to "cancel" or to "terminate" s.
func (s *Session) LogSignal(action string, by *Session) {
	if s.registry.Log == nil {
		return
	}
	status := s.Status()
	s.log("session_signaled", status.Text, time.Since(status.Changed), "action", action,
		"by_token", by.Caller.Token, "by_address", by.Caller.Address, "by_pid", by.Process)
}

// log writes an event. A statement may contain personal data, so its text is included only if the
// access log is enabled.
func (s *Session) log(event, text string, took time.Duration, more ...any) {
	c := s.Caller
	fields := append([]any{
		"event", event, "token", c.Token, "port", c.Port, "address", c.Address, "pid", s.Process,
		"seconds", float64(took.Milliseconds()) / 1000,
	}, more...)
	if c.Port == ClientPort {
		fields = append(fields, "client", s.User)
	}
	if c.Log != nil {
		fields = append(fields, "sql", c.Mask(text))
	}
	s.registry.Log.Warn(event, fields...)
}
