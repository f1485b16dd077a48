package embedded

import (
	"context"
	"fmt"
	"time"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
)

const (
	// settleWithin is how long a question about a moment waits for the entry that ends the moment.
	// With writers beside it that comes within milliseconds.
	settleWithin = 250 * time.Millisecond
	// writtenWithin is how long after its time an entry of an only voter is in the log for certain,
	// for a reader of the files: longer than a disk hangs that is still used.
	writtenWithin = 30 * time.Second
)

// openTimeError is the error of a question about a moment that can still get entries. To a client it
// is juno.ErrMissing: an entry after the moment is what is missing, and the client can submit one.
type openTimeError struct {
	asked juno.Millis
	head  juno.Head
	wait  time.Duration // after which the clock settles it; 0 if only an entry does
}

// Error implements error.
func (e *openTimeError) Error() string {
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

// awaitTimePassed waits until no entry with a time at or before t can come any more, and all that
// came can be queried. Otherwise an answer AS OF that time would not stay true.
//
// Times never decrease along the log, so an entry with a later time settles it for all nodes. Where
// one voter writes alone, its clock does, too: it stamps what comes next. Only a clock that is set
// back while nobody has the ledger open can then let a moment grow.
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
	case l.node == nil && alone && t < now-juno.Millis(writtenWithin.Milliseconds()):
		return nil
	case l.node == nil && alone:
		wait := writtenWithin + time.Duration(t-now)*time.Millisecond
		return &openTimeError{t, l.Head(), wait.Truncate(time.Second) + time.Second}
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
	return &openTimeError{t, l.Head(), 0}
}

// leads reports whether this node's clock stamps what comes next.
func (l *Ledger) leads() bool { return l.node.Status().Role == consensus.Leader }

// awaitClockPassed waits until the clock has left the moment, and what was stamped before is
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
	last, err := l.node.Stamp()
	if err != nil {
		return err
	}
	return l.AwaitExecuted(ctx, last)
}
