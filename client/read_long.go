package client

import (
	"context"
	"errors"
	"sync"
	"time"

	"juno/internal/access/budget"
	"juno/internal/access/caller"
)

// A node serves 32 requests of a session at once. A gateway, the server for HTTP and PostgreSQL
// clients, uses one session for all its callers, each of which has a token unless authentication is
// off. So only some of their reads may run for long. Otherwise no capacity would be left for the
// lookups that payments need. Short reads are not counted: with distant nodes, hundreds of them are
// in transit.

const (
	// longAfter is the time, beyond the round trip, after which a read counts as long. It is well
	// below the time for which whileBusy repeats a refused read.
	longAfter = 500 * time.Millisecond
	// longReadsMax bounds the long reads of a client, which leaves capacity for probes and short
	// reads.
	longReadsMax = 20
	// tokenLongReadsMax bounds the long reads of one gateway token, which leaves slots for other
	// tokens.
	tokenLongReadsMax = 8
)

// errQueued is the cause with which run cancels a long read that has found no free slot.
var errQueued = errors.New("too many long reads")

// longReads has the slots of a gateway's long reads. The zero value is ready to use.
type longReads struct {
	mu      sync.Mutex
	all     *budget.Slots
	byToken map[string]*budget.Slots
}

// slotsOf returns the slots of the caller's gateway token, and the slots that all tokens share.
func (l *longReads) slotsOf(ctx context.Context) (own, all *budget.Slots) {
	token := caller.From(ctx).Token
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.all == nil {
		l.all, l.byToken = budget.NewSlots(longReadsMax), map[string]*budget.Slots{}
	}
	if l.byToken[token] == nil {
		l.byToken[token] = budget.NewSlots(tokenLongReadsMax)
	}
	return l.byToken[token], l.all
}

// run calls read. If that takes long and finds no free slot, it is canceled, and called again once
// there is one. distance is the round trip to the nodes.
func (l *longReads) run(
	ctx context.Context, distance time.Duration, read func(context.Context) (*Rows, error),
) (*Rows, error) {
	// Only the reads that a server has marked with caller.Reading are limited.
	if !caller.IsReading(ctx) {
		return read(ctx)
	}
	attempt, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	timer := time.AfterFunc(longAfter+distance, func() {
		// If slots are free, this blocks until the read has ended, and the cancellation has no
		// effect.
		l.holdIfFree(attempt)
		cancel(errQueued)
	})
	rows, err := read(attempt)
	timer.Stop()
	if err == nil || context.Cause(attempt) != errQueued {
		return rows, err
	}
	own, all := l.slotsOf(ctx)
	for _, slots := range []*budget.Slots{own, all} {
		if slots.Acquire(ctx, time.Now()) != nil {
			return nil, ctx.Err()
		}
		defer slots.Release()
	}
	return read(ctx)
}

// holdIfFree takes a slot of the token and a shared one, and holds them until attempt ends. If
// either is not free, it returns at once.
func (l *longReads) holdIfFree(attempt context.Context) {
	own, all := l.slotsOf(attempt)
	for _, slots := range []*budget.Slots{own, all} {
		if !slots.TryAcquire() {
			return
		}
		defer slots.Release()
	}
	<-attempt.Done()
}

// stillComputing reports whether none of the asked voters takes too long; see takesLong. They are
// at least f+1, so one of them is correct, and another voter would only repeat a long statement.
func (c *Client) stillComputing(asked []*link, since time.Time) bool {
	for _, l := range asked {
		if c.takesLong(l, since) {
			return false
		}
	}
	return true
}
