// Package trips counts the round trips that a reader of a real ledger would need if the ledger were
// a distant cluster.
//
// The reader runs in virtual time, in which each call takes one round trip and concurrent calls
// overlap. The ledger takes no such time, so the count does not depend on the machine.
package trips

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"juno/internal/query/nearby"
)

// roundTrip is virtual time, and well below the timeouts of readers.
const roundTrip = 100 * time.Millisecond

// Link leads from a reader in virtual time to a ledger that runs outside it.
type Link struct {
	calls chan func()
	done  chan struct{}
}

// Count returns how many round trips a function takes.
func Count(t *testing.T, read func(*testing.T, *Link)) (trips int) {
	l := &Link{calls: make(chan func()), done: make(chan struct{})}
	defer close(l.calls)
	go func() {
		for call := range l.calls {
			call()
			l.done <- struct{}{}
		}
	}()
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		read(t, l)
		trips = int(time.Since(began) / roundTrip)
		<-time.After(2 * roundTrip) // so that unused queries end
	})
	return trips
}

// Call runs a function at the ledger, which takes a round trip.
func (l *Link) Call(ctx context.Context, call func(context.Context)) {
	if hint := nearby.From(ctx); hint != nil {
		hint.Distant.Store(true)
	}
	<-time.After(roundTrip)
	l.calls <- func() { call(context.Background()) }
	<-l.done
}
