package feed

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

// pauses returns how long a feed waits after each of so many failures, on a simulated clock.
func pauses(t *testing.T, failures int, failure error) (all []time.Duration) {
	synctest.Test(t, func(t *testing.T) {
		f := feed{at: &cursor{}, Options: Options{
			PauseMin: pauseMinDefault, PauseMax: pauseMaxDefault, Warn: func(string) {},
		}}
		var last time.Time
		err := f.try(t.Context(), "send", func() error {
			if !last.IsZero() {
				all = append(all, time.Since(last))
			}
			if last = time.Now(); len(all) == failures {
				return nil
			}
			return failure
		})
		if err != nil {
			t.Fatal(err)
		}
	})
	return all
}

// TestBackoffIsBounded: however long a receiver is down, it is asked about once per PauseMax.
func TestBackoffIsBounded(t *testing.T) {
	want, distinct := pauseMinDefault, map[time.Duration]bool{}
	for i, pause := range pauses(t, 200, errors.New("down")) {
		if pause < want/2 || pause > want {
			t.Fatalf("pause %d is %s, want %s to %s", i+1, pause, want/2, want)
		}
		want, distinct[pause] = min(2*want, pauseMaxDefault), true
	}
	if len(distinct) < 100 {
		t.Errorf("%d distinct pauses of 200: no jitter", len(distinct))
	}
}

// TestBackoffKeepsRetryAfter: jitter never shortens the pause that the receiver asked for.
func TestBackoffKeepsRetryAfter(t *testing.T) {
	const after = 50 * time.Second
	for i, pause := range pauses(t, 200, &laterError{errors.New("busy"), after}) {
		if pause < after || pause > pauseMaxDefault {
			t.Fatalf("pause %d is %s, want %s to %s", i+1, pause, after, pauseMaxDefault)
		}
	}
}
