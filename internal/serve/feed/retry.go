package feed

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"github.com/cenkalti/backoff/v5"
)

const (
	pauseMinDefault = 100 * time.Millisecond
	pauseMaxDefault = time.Minute
	// retryAfterMax keeps one wrong Retry-After header from stopping a feed for days.
	retryAfterMax = time.Hour
)

// try repeats an operation with exponential backoff until it succeeds, it fails permanently, or ctx
// ends. what names the operation in warnings.
func (f *feed) try(ctx context.Context, what string, do func() error) error {
	// askedMax limits a pause that a server asks for with Retry-After.
	least, most, askedMax := pauseMinDefault, pauseMaxDefault, retryAfterMax
	if f.PauseMin > 0 {
		least = f.PauseMin
	}
	if f.PauseMax > 0 {
		most, askedMax = f.PauseMax, f.PauseMax
	}
	// A pause is to be between half and all of its nominal length. The library randomizes in both
	// directions, so it gets three quarters of the length, plus or minus a third of that.
	schedule := &backoff.ExponentialBackOff{
		InitialInterval: min(least, most) / 4 * 3, MaxInterval: most / 4 * 3,
		Multiplier: 2, RandomizationFactor: 1.0 / 3,
	}
	failed := 0
	_, err := backoff.Retry(ctx, func() (none struct{}, err error) {
		err = do()
		if err == nil || isFinal(err) || ctx.Err() != nil {
			return none, backoff.Permanent(err)
		}
		if failed++; failed&(failed-1) == 0 { // the 1st, 2nd, 4th, 8th, …
			f.Warn(fmt.Sprintf("%s from entry %d, try %d: %v", what, f.at.Next, failed, err))
		}
		if late := (*retryAfterError)(nil); errors.As(err, &late) && late.after > 0 {
			return none, &backoff.RetryAfterError{Duration: min(late.after, askedMax)}
		}
		return none, err
	}, backoff.WithBackOff(schedule), backoff.WithMaxElapsedTime(0))
	if err == nil && failed > 0 {
		f.Warn(fmt.Sprintf("%s from entry %d: it works again", what, f.at.Next))
	}
	return err
}

// isFinal reports whether an error ends the feed, so that no further attempt is made.
func isFinal(err error) bool {
	return errors.Is(err, errDelivered) || errors.As(err, new(permanentError))
}

// retryAfterError is the error of a server that may have said when to try again.
type retryAfterError struct {
	error
	after time.Duration
}

// retryAfter returns the delay in a response's Retry-After header (RFC 9110 §10.2.3), or 0. A date
// counts from the response's own Date, so that the two clocks need not agree.
func retryAfter(h http.Header) time.Duration {
	value := h.Get("Retry-After")
	if seconds, err := strconv.ParseUint(value, 10, 32); !errors.Is(err, strconv.ErrSyntax) {
		return time.Duration(seconds) * time.Second // out of range, it is the largest
	}
	then, err := http.ParseTime(value)
	if err != nil {
		return 0
	}
	now, err := http.ParseTime(h.Get("Date"))
	if err != nil {
		now = time.Now()
	}
	return max(then.Sub(now), 0)
}
