package backend

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// Reads that arrive during a confirmation do not get its result, and share the next one.
func TestReadsShareTheNextConfirmation(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c confirmations
		var asked atomic.Int64
		var reads sync.WaitGroup
		results, errSecond := make(chan error), errors.New("the second result")
		read := func(ctx context.Context, want error) {
			reads.Go(func() {
				got := c.await(ctx, func() error { asked.Add(1); return <-results })
				if !errors.Is(got, want) {
					t.Errorf("a read gets %v, want %v", got, want)
				}
			})
			synctest.Wait()
		}
		read(t.Context(), nil)
		// The read that has created the second confirmation leaves, and must not end it.
		leaves, cancel := context.WithCancel(t.Context())
		read(leaves, context.Canceled)
		for range 30 {
			read(t.Context(), errSecond)
		}
		cancel()
		synctest.Wait()
		results <- nil
		results <- errSecond
		reads.Wait()
		if got := asked.Load(); got != 2 {
			t.Errorf("the voters were asked %d times, want 2", got)
		}
	})
}

func TestDistantVotersCostOneRoundTrip(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const roundTrip = 100 * time.Millisecond
		var c confirmations
		var reads sync.WaitGroup
		for range 20 {
			reads.Go(func() {
				began := time.Now()
				err := c.await(t.Context(), func() error { <-time.After(roundTrip); return nil })
				if took := time.Since(began); err != nil || took < roundTrip ||
					took > roundTrip+shareWait {
					t.Errorf("a read takes %s, and gets %v", took, err)
				}
			})
			<-time.After(7 * time.Millisecond)
		}
		reads.Wait()
	})
}
