package client

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"juno/internal/access/caller"
)

func TestLongReadBoundaries(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var long longReads
		var running, answered atomic.Int32
		finish := make(chan struct{})
		read := func(ctx context.Context) (*Rows, error) {
			running.Add(1)
			defer running.Add(-1)
			select {
			case <-finish:
				return &Rows{}, nil
			case <-ctx.Done():
				return nil, ctx.Err()
			}
		}
		startNine := func(ctx context.Context, token string, want int32) {
			ctx = caller.With(ctx, &caller.Caller{Token: token})
			for range 9 {
				go func() {
					if _, err := long.run(ctx, 0, read); err == nil {
						answered.Add(1)
					}
				}()
			}
			<-time.After(2 * longAfter)
			if got := running.Load(); got != want {
				t.Errorf("with those of %s, %d reads run, want %d", token, got, want)
			}
		}
		reading := caller.Reading(t.Context())
		startNine(reading, "a", 8)
		startNine(reading, "b", 16)
		startNine(reading, "c", 20)
		startNine(t.Context(), "a payer", 29)
		close(finish)
		synctest.Wait()
		if answered.Load() != 36 || long.all.Used() != 0 {
			t.Errorf("%d of 36 reads are answered; %d slots kept", answered.Load(), long.all.Used())
		}
	})
}
