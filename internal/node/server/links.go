package server

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"juno"
	"juno/cluster/wire"
)

// links logs the changes of the connections to the other members.
type links struct {
	journal

	mu  sync.Mutex
	all map[juno.NodeID]*linkState
	// starting is true until startSkew after the ledger has opened. Members that were started
	// together with this node may not listen yet, so a failure to reach them is not logged before
	// endStart.
	starting bool
}

// startSkew is how much later than this node another may start without a warning.
const startSkew = 3 * time.Second

// linkState is the last known state of the connection to one member.
type linkState struct {
	// up is true while the member is connected. The field ever is true once it has been connected
	// in this run.
	up, ever bool
	// since is when up last changed.
	since   time.Time
	problem string
	// held is a failure to connect that endStart has yet to report.
	held *wire.PeerStatus
	// twice is the time of the last logged sign that two processes use the member's key.
	twice time.Time

	// lines is how many lines were logged in the current window of one minute, and minute is when
	// that window began.
	minute time.Time
	lines  int
	// omitted counts the changes that were not logged since the last line.
	omitted int
}

// linkLinesMax limits the lines a minute about the connection to one member. A connection that
// keeps breaking, as when two processes use one key, must not fill the disk.
const linkLinesMax = 10

// allowLine reports whether the rate limit allows another line. It adds the number of omitted
// changes, if any, to the line's fields.
func (s *linkState) allowLine(fields []any) ([]any, bool) {
	if time.Since(s.minute) > time.Minute {
		s.minute, s.lines = time.Now(), 0
	}
	if s.lines == linkLinesMax {
		s.omitted++
		return nil, false
	}
	s.lines++
	if s.omitted > 0 {
		fields = append(fields, "omitted", s.omitted)
		s.omitted = 0
	}
	return fields, true
}

// twiceEvery is the least interval between two lines about a member that runs twice.
const twiceEvery = time.Minute

// runsTwice returns the warning that two processes use the key of a member, with the remedy.
func runsTwice(id juno.NodeID) string {
	return fmt.Sprintf("%s runs twice: two processes use its key, and take each other's "+
		"connections: stop the one with the copied directory, and give the other one a new key: "+
		"juno node recover", id)
}

// changed is called with the state of the connections to a member, from any goroutine.
func (l *links) changed(p wire.PeerStatus) {
	if errors.Is(p.Problem, wire.ErrClosed) {
		// This node has closed the connection, because the member was removed, its address or key
		// has changed, or the endpoint is closing.
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.all == nil {
		l.all = make(map[juno.NodeID]*linkState)
	}
	s := l.all[p.ID]
	if s == nil {
		s = &linkState{since: time.Now()}
		l.all[p.ID] = s
	}
	if l.starting && !s.ever && errors.Is(p.Problem, wire.ErrUnreachable) {
		s.held = &p
		return
	}
	l.note(s, p)
}

// awaitPeers calls endStart after startSkew, unless ctx ends first.
func (l *links) awaitPeers(ctx context.Context) {
	select {
	case <-time.After(startSkew):
		l.endStart()
	case <-ctx.Done():
	}
}

// endStart reports the members that are still unreachable.
func (l *links) endStart() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.starting = false
	for _, s := range l.all {
		if s.held != nil {
			l.note(s, *s.held)
		}
	}
}

// note records and reports the state of the connections to a member. The caller holds l.mu.
func (l *links) note(s *linkState, p wire.PeerStatus) {
	s.held = nil
	fields := []any{"peer", p.ID.String(), "address", p.Address}
	if p.Twice.Sub(s.twice) > twiceEvery {
		s.twice = p.Twice
		l.error(EventTwice, runsTwice(p.ID), fields...)
	}
	problem := ""
	if p.Problem != nil {
		problem = p.Problem.Error()
	}
	l.logChange(s, &p, problem, fields)
	if p.Connected != s.up {
		s.since = time.Now()
	}
	s.up, s.ever, s.problem = p.Connected, s.ever || p.Connected, problem
}

// logChange writes a line about a member if its connection has changed, and the rate limit allows
// it.
func (l *links) logChange(s *linkState, p *wire.PeerStatus, problem string, fields []any) {
	connecting := errors.Is(p.Problem, wire.ErrConnecting)
	// Log nothing if the connection is still up, or is still down without a new reason.
	if p.Connected == s.up && (s.up || connecting || problem == s.problem) {
		return
	}
	fields, ok := s.allowLine(fields)
	switch {
	case !ok:
	case p.Connected && s.ever:
		l.info(EventReconnected, "connected again", append(fields, "after_seconds",
			int(time.Since(s.since).Seconds()))...)
	case p.Connected:
		l.info(EventConnected, "connected", append(fields, "version", p.Software)...)
	case s.up:
		l.warn(EventDisconnected, "the connection broke", append(fields, "why", problem)...)
	default:
		l.warn(EventUnreachable, "not reached", append(fields, "why", problem)...)
	}
}
