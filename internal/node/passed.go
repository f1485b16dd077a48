package node

import (
	"context"
	"fmt"
	"time"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/internal/directory/copymark"
	"juno/internal/recovery/takeover"
)

const (
	// settleWithin is how long a query AS OF a time waits for an entry with a later time. While
	// clients are writing, such an entry comes within milliseconds.
	settleWithin = 250 * time.Millisecond
	// writtenWithin is how long after an entry's time a reader assumes that the only voter has
	// written that entry to the log. It is longer than a usable disk hangs.
	writtenWithin = 30 * time.Second
)

// openTimeError is the error of a query AS OF a time that can still get entries. It wraps
// juno.ErrMissing: an entry after that time is missing, and the client can submit one.
type openTimeError struct {
	asked juno.Millis
	head  juno.Head
	// wait is the delay after which the same query succeeds without a new entry. It is 0 if only a
	// new entry helps.
	wait time.Duration
	// copied says that the directory is a copy, whose original may have had such entries.
	copied bool
}

// Error implements error.
func (e *openTimeError) Error() string {
	if e.copied {
		return fmt.Sprintf("this copy ends with entry %d of %s, and the ledger may have got more "+
			"entries by %s; AS OF %d and no AS OF at all read the copy's last state", e.head.Index,
			e.head.Time, e.asked, e.head.Index)
	}
	text := fmt.Sprintf("%s can still get entries: the newest time that can be asked is before "+
		"%s, the time of entry %d; AS OF %d and no AS OF at all read the newest state", e.asked,
		e.head.Time, e.head.Index, e.head.Index)
	if e.wait > 0 {
		text += fmt.Sprintf("; or repeat the query for that time in %s", e.wait)
	}
	return text
}

// Unwrap implements errors.Unwrap.
func (e *openTimeError) Unwrap() error { return juno.ErrMissing }

// awaitTimePassed waits until no further entry can have a time at or before t, and all such entries
// can be queried. Otherwise the result of a query AS OF t could change later. It returns an
// *openTimeError if it cannot be sure of that.
//
// Times never decrease along the log, so on any node an entry with a later time is proof enough. If
// the ledger has one voter, the clock is enough too, because it gives the next entries their times.
// That assumes that the clock is not set back, unless the voter runs in this process (see
// entryClock). The clock proves nothing in a copy, because the voter writes elsewhere.
func (l *Ledger) awaitTimePassed(ctx context.Context, t juno.Millis) error {
	if l.Head().Time > t {
		return nil
	}
	alone := false
	if m := l.Membership(); m != nil {
		alone = len(m.Voters) == 1
	}
	now := juno.Millis(time.Now().UnixMilli())
	switch {
	case l.node == nil && l.isLeftBehind():
		return &openTimeError{asked: t, head: l.Head(), copied: true}
	case l.node == nil && alone && t < now-juno.Millis(writtenWithin.Milliseconds()):
		// The only voter may run in another process, but it has had the time to write such entries.
		return nil
	case l.node == nil && alone:
		wait := writtenWithin + time.Duration(t-now)*time.Millisecond
		return &openTimeError{t, l.Head(), wait.Truncate(time.Second) + time.Second, false}
	case l.node != nil && alone && l.leads():
		return l.awaitClockPassed(ctx, t)
	case l.node != nil:
		within, cancel := context.WithTimeout(ctx, settleWithin)
		defer cancel()
		err := l.node.Watch(within, func(*cluster.Status) bool { return l.Head().Time > t })
		if err == nil || ctx.Err() != nil {
			return err
		}
	}
	return &openTimeError{asked: t, head: l.Head()}
}

// isLeftBehind reports whether the ledger goes on without this directory: it is a copy, such as a
// backup or an unpacked export, or another copy has taken over. A running standby is exempt,
// because it gets the new entries, and says so when it cannot.
func (l *Ledger) isLeftBehind() bool {
	return !l.guard.Intent.Has(takeover.Follow) &&
		(copymark.IsSet(l.fsys, l.dir.Path) || l.guard.CheckFence() != nil)
}

// leads reports whether this node is the leader, whose clock gives the next entries their times.
func (l *Ledger) leads() bool { return l.node.Status().Role == consensus.Leader }

// awaitClockPassed waits until the clock is past t, and then until all entries in the log are
// executed.
func (l *Ledger) awaitClockPassed(ctx context.Context, t juno.Millis) error {
	for {
		left := time.Until(time.UnixMilli(int64(t) + 1))
		if left <= 0 {
			break
		}
		select {
		case <-time.After(left):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	if err := l.clock.pass(t); err != nil {
		return err
	}
	last, err := l.node.Stamp()
	if err != nil {
		return err
	}
	return l.AwaitExecuted(ctx, last)
}
