package tail

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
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
	// failure is why the lease could not be renewed, or nil. The next renewal or upload clears it.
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
// if one has claimed the tail. Any other error means that the archive has not answered, which
// Problem then reports too. Concurrent calls share one request.
func (w *Writer) CheckLease(ctx context.Context) error {
	for called := time.Now(); elapsed(*w.lease.since.Load(), called) >= LeaseFor; {
		within := slowAfter
		if w.lease.failure.Load() != nil {
			// The reads of an outage must not pile up.
			within = LeaseFor
		}
		shared := w.renewLease()
		select {
		case <-shared.done:
			if shared.err != nil {
				return shared.err
			}
		// A read of a folder that hangs does not end with its context.
		case <-time.After(within):
			err := fmt.Errorf("a read has been pending for %s", within)
			w.lease.failure.CompareAndSwap(nil, &err)
			return err
		case <-ctx.Done():
			return context.Cause(ctx)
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
		w.lease.failure.Store(nil)
	} else if !errors.Is(r.err, ErrTaken) {
		w.lease.failure.Store(&r.err)
	}
	w.lease.mu.Lock()
	defer w.lease.mu.Unlock()
	w.lease.renewal = nil
	close(r.done)
}

// CatchUp is Follow for a read of a standby, which has no lease. After a nil error, the log has
// every entry that was committed before the call.
func (f *Follower) CatchUp(ctx context.Context) (news bool, err error) {
	if news, err = f.Follow(ctx); err != nil {
		return news, err
	}
	// Follow has found the next name free, but the primary may have deleted that object. It does so
	// only after it has created the next of the objects that are never deleted.
	_, err = f.read(ctx, (f.Number()/keptEvery+1)*keptEvery)
	if errors.Is(err, fs.ErrNotExist) {
		return news, nil
	} else if err != nil {
		return news, err
	}
	f.heard = time.Time{} // Follow then lists the tail.
	_, err = f.Follow(ctx)
	return true, err
}
