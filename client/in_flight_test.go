package client

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"juno"
)

// submitting calls SubmitEachAt, or SubmitEach if first is 0, in the background. It returns once
// the call has come as far as it can without the next commit, with a function that waits for the
// outcomes.
func submitting(
	ctx context.Context, t *testing.T, c *Client, first juno.RequestID, texts ...string,
) func() []juno.Outcome {
	done := make(chan []juno.Outcome, 1)
	go func() {
		outcomes, err := c.submit(ctx, first, texts, juno.Batch, nil)
		if err != nil {
			t.Error(err)
		}
		done <- outcomes
	}()
	<-time.After(slowCommit / 10) // the clock is that of synctest
	return func() []juno.Outcome { return <-done }
}

const slowCommit = 200 * time.Millisecond

// Two calls that use one number at the same time each get the outcome of their own command.
func TestNumberInFlight(t *testing.T) {
	for name, c := range map[string]struct {
		first  juno.RequestID // of the earlier call, which adds 1 under the number 1
		lost   bool           // the leader turns away the earlier call's first copies
		later  []string
		reused bool
	}{
		"another command":             {1, false, []string{"add 20"}, true},
		"an automatic number":         {0, false, []string{"add 20"}, true},
		"a command that was not sent": {1, true, []string{"add 20"}, true},
		"the same command":            {1, false, []string{"add 1"}, false},
		"the same in a longer batch":  {1, false, []string{"add 1", "get"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t, 4)
				w.commit = slowCommit
				if c.lost {
					w.change(1, func(n *fakeNode) { n.busy = 1 })
				}
				client := w.open()
				earlier := submitting(t.Context(), t, client, c.first, "add 1")
				later := submitting(t.Context(), t, client, 1, c.later...)
				if o := earlier()[0]; o.Err != nil || o.Request != 1 || o.Result.Value != "1" {
					t.Errorf("the earlier call: %+v", o)
				}
				o := later()[0]
				if c.reused && !errors.Is(o.Err, juno.ErrReused) ||
					!c.reused && (o.Err != nil || o.Result.Value != "1") {
					t.Errorf("the later call: %+v", o)
				}
				sum, err := client.SubmitEach(t.Context(), []string{"get"}, juno.Single, nil)
				if err != nil || sum[0].Result.Value != "1" {
					t.Errorf("the sum: %+v, %v", sum, err)
				}
			})
		})
	}
}

// A retry gets its first outcome, although a mistaken call has just sent the same number.
func TestRetryBehindMistake(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		w.commit = slowCommit
		c := w.open()
		submitting(t.Context(), t, c, 1, "add 1")()
		mistake := submitting(t.Context(), t, c, 1, "add 20")
		retry := submitting(t.Context(), t, c, 1, "add 1")
		if o := mistake()[0]; !errors.Is(o.Err, juno.ErrReused) {
			t.Errorf("the mistake: %+v", o)
		}
		if o := retry()[0]; o.Err != nil || !o.Replayed || o.Result.Value != "1" {
			t.Errorf("the retry: %+v", o)
		}
	})
}

// A call that gives up while its number is in flight does not disturb the call that has sent it.
func TestGivingUpOnNumberInFlight(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		w.commit = slowCommit
		c := w.open()
		earlier := submitting(t.Context(), t, c, 1, "add 1", "add 1")
		ctx, cancel := context.WithCancel(t.Context())
		later := submitting(ctx, t, c, 2, "add 1")
		cancel()
		if o := later()[0]; !errors.Is(o.Err, juno.ErrUnknown) || o.Request != 2 {
			t.Errorf("the later call: %+v", o)
		}
		wantSums(t, earlier(), nil, 2)
	})
}
