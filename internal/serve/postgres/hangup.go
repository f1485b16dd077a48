package postgres

import (
	"errors"
	"os"
	"time"
)

// watchAfter is how long a query runs before its connection is watched, which takes a goroutine.
const watchAfter = 250 * time.Millisecond

var errHangup = fail("08006", "connection to client lost")

// hangupWatch ends a session whose client disconnects during a query.
type hangupWatch struct {
	timer *time.Timer
	done  chan struct{} // receives once for each time that timer has fired
}

// watchClient begins the watch. Until unwatchClient, the session must not read its connection.
func (s *session) watchClient() {
	_ = s.in.hurry(false) // the watch finds a broken connection
	if s.hangup.timer != nil {
		s.hangup.timer.Reset(watchAfter)
		return
	}
	s.hangup.done = make(chan struct{}, 1)
	s.hangup.timer = time.AfterFunc(watchAfter, s.awaitHangup)
}

// awaitHangup waits for the end of the connection. It peeks at a whole buffer and not at one byte,
// since messages such as Sync and Terminate may precede the end. unwatchClient ends the wait.
func (s *session) awaitHangup() {
	_, err := s.in.in.Peek(s.in.in.Size())
	if err != nil && !errors.Is(err, os.ErrDeadlineExceeded) {
		s.terminate(errHangup)
	}
	s.hangup.done <- struct{}{}
}

// unwatchClient ends the watch, and returns when the session may read its connection again.
func (s *session) unwatchClient() {
	if s.hangup.timer.Stop() {
		return
	}
	// A deadline in the past wakes awaitHangup. Errors of these calls can be ignored, because the
	// next read reports a broken connection. Clearing the deadline loses no interrupt, because
	// reader.await checks a flag for that.
	_ = s.in.conn.SetReadDeadline(time.Unix(1, 0))
	<-s.hangup.done
	_ = s.in.conn.SetReadDeadline(time.Time{})
}
