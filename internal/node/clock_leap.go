package node

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/internal/directory/clockfile"
)

// The times of entries never decrease, and a payment at a deadline cannot be undone. So one entry
// with a time in the future does lasting harm. The voters of a cluster check each other's clocks.
// The only voter instead compares the clock with the time that has elapsed while it runs, and at
// its start with the time of its newest entry.

// ErrClockLeap is the error of a single node whose clock has leapt forward. It has written no entry
// with the new time. Correct the clock, or confirm it with the setting clock_trusted_until.
var ErrClockLeap = errors.New("the clock has leapt forward")

const dayMillis juno.Millis = 24 * 3600_000

// leapLimits are the longest leaps that a node accepts. For example, a running node accepts a leap
// of an hour only if no pending entry would end because of it.
type leapLimits struct{ withDeadline, withoutDeadline juno.Millis }

var (
	// runningLeapLimits allow the corrections of NTP, and a virtual machine that was paused.
	runningLeapLimits = leapLimits{5 * 60_000, 30 * dayMillis}
	// startLeapLimits are wide, because a start cannot tell a leap from a ledger that was closed.
	// The first is below a year, so that a clock with the wrong year ends no pending entry.
	startLeapLimits = leapLimits{360 * dayMillis, 3650 * dayMillis}
)

// leapCheckEvery is how far the clock advances between two comparisons with the elapsed time, which
// cost a system call.
const leapCheckEvery juno.Millis = 1000

// leapGuard is the machine's clock, which stands still from a refused leap on.
type leapGuard struct {
	read    func() juno.Millis
	elapsed func() time.Duration
	// refuses reports whether a leap must not be taken, and then stops the node.
	refuses func(clockfile.Leap) bool
	// checked is the newest reading that was compared with the elapsed time.
	checked atomic.Int64

	mu sync.Mutex
	// origin is the time at which nothing had elapsed. It never decreases, so a clock that was set
	// back can be set right again.
	origin juno.Millis
	// stopped is the time before a refused leap, or 0.
	stopped juno.Millis
}

// now returns the clock's reading, unless that follows a refused leap.
func (g *leapGuard) now() juno.Millis {
	now := g.read()
	if now < juno.Millis(g.checked.Load())+leapCheckEvery {
		return now
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.stopped != 0 {
		return g.stopped
	}
	elapsed := juno.Millis(g.elapsed().Milliseconds())
	if expected := g.origin + elapsed; g.refuses(clockfile.Leap{From: expected, To: now}) {
		g.stopped = expected
		return expected
	}
	g.origin = max(g.origin, now-elapsed)
	g.checked.Store(int64(now))
	return now
}

// guardClock returns the clock of the node, or ErrClockLeap if the node must not start. reached is
// the newest time that the ledger has seen. A clock of Options.Clock is not checked.
func (l *Ledger) guardClock(o *Options, reached juno.Millis) (func() juno.Millis, error) {
	if o.elapsed == nil {
		return o.Clock, nil
	}
	now := o.Clock()
	if err := l.checkStoredLeap(now); err != nil {
		return nil, err
	}
	if leap := (clockfile.Leap{From: reached, To: now}); l.refusesLeap(leap, startLeapLimits) {
		return nil, l.leapError(leap)
	}
	g := &leapGuard{
		read: o.Clock, elapsed: o.elapsed, refuses: l.stopsAtLeap,
		origin: max(now, reached) - juno.Millis(o.elapsed().Milliseconds()),
	}
	return g.now, nil
}

// checkStoredLeap keeps a restart from taking the time at which the running node has stopped.
func (l *Ledger) checkStoredLeap(now juno.Millis) error {
	leap, err := clockfile.ReadLeap(l.fsys, l.dir.Path)
	switch {
	case err == nil && leap == (clockfile.Leap{}):
		return nil
	// The clock was confirmed, or it was set back to nearer the old time than the new one.
	case l.trustsClock(now) || err == nil && now-leap.From < leap.To-now:
		return clockfile.ForgetLeap(l.fsys, l.dir.Path)
	case err != nil:
		return fmt.Errorf("%w, and %w. %s", ErrClockLeap, err, l.leapRemedy(now))
	}
	leap.To = now
	return l.leapError(leap)
}

// stopsAtLeap is leapGuard.refuses.
func (l *Ledger) stopsAtLeap(leap clockfile.Leap) bool {
	if !l.refusesLeap(leap, runningLeapLimits) {
		return false
	}
	err := errors.Join(l.leapError(leap), clockfile.WriteLeap(l.fsys, l.dir.Path, leap))
	// The node reads the clock before the start has stored that node in the ledger.
	go func() {
		select {
		case <-l.started:
			l.fatal(err)
		case <-l.derived.ctx.Done():
		}
	}()
	return true
}

func (l *Ledger) refusesLeap(leap clockfile.Leap, limits leapLimits) bool {
	length := leap.To - leap.From
	if length <= limits.withDeadline || l.trustsClock(leap.To) || !l.isOnlyVoter() {
		return false
	}
	// A deferred deadline counts too, because the next start would act on it at the new time.
	due, pending := l.db().Due()
	return pending && due <= leap.To || length > limits.withoutDeadline
}

func (l *Ledger) trustsClock(now juno.Millis) bool {
	return now.Time().Before(l.settings.ClockTrustedUntil.AddDate(0, 0, 1))
}

func (l *Ledger) leapError(leap clockfile.Leap) error {
	return fmt.Errorf("%w, from %s to %s. The ledger does not take that time, because it could "+
		"never go back, and deadlines would pass. %s", ErrClockLeap, leap.From, leap.To,
		l.leapRemedy(leap.To))
}

func (l *Ledger) leapRemedy(now juno.Millis) string {
	return fmt.Sprintf("Correct the clock, and start again. If the clock is right, put this into "+
		"juno.conf of %s: clock_trusted_until = %s", l.dir.Path,
		now.Time().UTC().AddDate(0, 0, 1).Format(time.DateOnly))
}
