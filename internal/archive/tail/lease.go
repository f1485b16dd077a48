package tail

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

// A primary that a standby has replaced must not answer a query with a balance that the new primary
// has changed. Asking the archive for every query would be slow and costly. So a primary trusts for
// a short time, its lease, that it has not been replaced, and every new session lets that time pass
// before it commits an entry. This needs clocks that run at about the same rate, but not clocks
// that agree. No write depends on it.

const (
	// LeaseFor is how long a primary trusts a request that has shown it to be the primary.
	LeaseFor = 200 * time.Millisecond
	// leaseOver is how long a session waits after its claim. The margin is for the rates of clocks.
	leaseOver = LeaseFor * 5 / 4
)

// lease is what a Writer knows about whether it is still the primary.
type lease struct {
	// since is a time at which no other directory had claimed the tail.
	since atomic.Pointer[time.Time]
	// failure is why the lease could not be renewed, or nil. The next upload clears it.
	failure atomic.Pointer[error]

	mu sync.Mutex
	// renewal is the request that is under way, or nil.
	renewal *renewal
}

// renewal is one request that several callers share. err is set before done is closed.
type renewal struct {
	done chan struct{}
	err  error
}

// elapsed returns the time from one reading of the clock to another. The monotonic clock stands
// still while a machine is suspended, and the other one can be set, so the longer time counts.
func elapsed(from, to time.Time) time.Duration {
	return max(to.Sub(from), to.Round(0).Sub(from.Round(0)))
}

// CheckLease returns nil if no other directory had committed an entry before the call, and ErrTaken
// if one has claimed the tail. Concurrent calls share one request. If the archive does not answer,
// CheckLease returns nil too, because reads go on then, and Problem reports the outage.
func (w *Writer) CheckLease(ctx context.Context) error {
	for called := time.Now(); elapsed(*w.lease.since.Load(), called) >= LeaseFor; {
		if w.Problem() != nil {
			return nil
		}
		var err error
		shared := w.renewLease()
		select {
		case <-shared.done:
			err = shared.err
		// A read of a folder that hangs does not end with its context.
		case <-time.After(slowAfter):
			err = fmt.Errorf("a read has been pending for %d s", int(slowAfter.Seconds()))
		case <-ctx.Done():
			return context.Cause(ctx)
		}
		if errors.Is(err, ErrTaken) {
			return err
		} else if err != nil {
			w.lease.failure.Store(&err)
			return nil
		}
	}
	return nil
}

// renewLease returns the renewal that is under way, or else begins one.
func (w *Writer) renewLease() *renewal {
	w.lease.mu.Lock()
	defer w.lease.mu.Unlock()
	if w.lease.renewal == nil {
		w.lease.renewal = &renewal{done: make(chan struct{})}
		go w.renew(w.lease.renewal)
	}
	return w.lease.renewal
}

// renew has no caller's context, because several callers wait for it.
func (w *Writer) renew(r *renewal) {
	began := time.Now()
	ctx, cancel := context.WithTimeout(context.Background(), slowAfter)
	defer cancel()
	if r.err = w.Confirm(ctx); r.err == nil {
		w.lease.since.Store(&began)
	}
	w.lease.mu.Lock()
	defer w.lease.mu.Unlock()
	w.lease.renewal = nil
	close(r.done)
}
