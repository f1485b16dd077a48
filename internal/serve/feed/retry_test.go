package feed

import (
	"errors"
	"net/http"
	"testing"
	"testing/synctest"
	"time"
)

// pauses returns how long a feed waits after each of so many failures, on a simulated clock.
func pauses(t *testing.T, failures int, failure error) (all []time.Duration) {
	synctest.Test(t, func(t *testing.T) {
		f := feed{at: &cursor{}, Options: Options{Warn: func(string) {}}}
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

// refusing is an HTTP transport whose server always answers 503 with these headers.
type refusing http.Header

func (h refusing) RoundTrip(*http.Request) (*http.Response, error) {
	return &http.Response{StatusCode: 503, Header: http.Header(h), Body: http.NoBody}, nil
}

// TestRetryAfter: the pause is the one that the receiver asks for, up to the limit.
func TestRetryAfter(t *testing.T) {
	for value, want := range map[string]time.Duration{
		"1": time.Second, "300": 5 * time.Minute, "3599": retryAfterMax - time.Second,
		"3601": retryAfterMax, "99999999999999999999999": retryAfterMax,
		"Sun, 06 Nov 1994 08:02:00 GMT":  2 * time.Minute,
		"Sunday, 06-Nov-94 08:03:00 GMT": 3 * time.Minute,
		"Fri, 31 Dec 9999 00:00:00 GMT":  retryAfterMax,
		// These leave the backoff as it is.
		"0": 0, "-5": 0, "soon": 0, "Sun, 06 Nov 1994 07:00:00 GMT": 0,
	} {
		to := &Webhook{URL: "http://127.0.0.1", Client: &http.Client{Transport: refusing{
			"Retry-After": {value}, "Date": {"Sun, 06 Nov 1994 08:00:00 GMT"},
		}}}
		got := pauses(t, 20, to.Send(t.Context(), &Message{}))[19]
		if want > 0 && got != want ||
			want == 0 && (got < pauseMaxDefault/2 || got > pauseMaxDefault) {
			t.Errorf("Retry-After: %s: a pause of %s, want %s", value, got, want)
		}
	}
}
