package gateway

import (
	"container/list"
	"context"
	"net/http"
	"sync"
	"time"
)

// This file limits concurrent writes. A write that has been sent to the ledger cannot be withdrawn,
// and loads the cluster even after its caller has given up. So excess writes wait here, where they
// can still be refused.
//
// As many writes may run at once as the ledger has answered in the last serviceTime, counted by
// their weight. By Little's law each then takes about serviceTime. For example, a ledger that
// answers 2,000 small writes a second gets 1,000 at once.

const (
	// serviceTime is the latency at which the number of running writes stops growing.
	serviceTime = 500 * time.Millisecond
	// admitWithin is how long a write waits for admission before it is refused.
	admitWithin = 500 * time.Millisecond
	// patientWrites is how many concurrent writes of a token are exempt from admitWithin, whatever
	// their size. So an import with a few workers, which only waits for itself, is not refused.
	patientWrites = 16

	// The weight of a write is the size of its body, within these bounds, or 0 if the body reaches
	// bodyBytesMax (see serveWrite). The upper bound lets other writes run beside a large batch.
	weightMin, weightMax = 512, 32 << 10
	// smallWritesMin is how many writes of the least weight run at once however slow the ledger
	// is: an election or a slow disk is not overload.
	smallWritesMin = 256
	// runningMin is the total weight that may always run.
	runningMin = smallWritesMin * weightMin
)

var errOverloaded = &problem{
	Status: http.StatusTooManyRequests, Title: "Overloaded: too many writes are waiting",
	Hint: "This request was not accepted. Send it again after Retry-After.", after: time.Second,
}

// admission limits the running writes of one token. It is safe for concurrent use.
type admission struct {
	mu sync.Mutex
	// writes counts the writes that are running or queued.
	writes int
	// running is the total weight of the running writes.
	running int
	queue   list.List // of *queuedWrite, oldest first

	// answers lists the writes that the ledger answered within serviceTime, oldest first.
	answers []answeredWrite
	// answered is the total weight of answers.
	answered int
}

type queuedWrite struct {
	weight   int
	admitted chan struct{}
}

type answeredWrite struct {
	weight int
	at     time.Time
}

// enter waits until a write may run. Unless it fails, leave must follow.
func (a *admission) enter(ctx context.Context, weight int) error {
	a.mu.Lock()
	a.writes++
	if a.queue.Len() == 0 && a.start(weight) {
		a.mu.Unlock()
		return nil
	}
	w := &queuedWrite{weight, make(chan struct{})}
	element, exempt := a.queue.PushBack(w), a.writes <= patientWrites
	a.mu.Unlock()

	if !exempt {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeoutCause(ctx, admitWithin, errOverloaded)
		defer cancel()
	}
	select {
	case <-w.admitted:
	case <-ctx.Done():
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	// The write may have been admitted between the timeout and taking the lock.
	select {
	case <-w.admitted:
		return nil
	default:
	}
	a.writes--
	a.queue.Remove(element)
	// The writes behind this one may be small enough to fit.
	a.startQueued()
	return context.Cause(ctx)
}

// leave ends a write. answered says that the ledger has answered it. Only such a write shows the
// ledger's speed; an invalid or abandoned request does not.
func (a *admission) leave(weight int, answered bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.writes--
	a.running -= weight
	if answered {
		a.answers = append(a.answers, answeredWrite{weight, time.Now()})
		a.answered += weight
	}
	a.startQueued()
}

// startQueued admits the oldest writes that fit. The caller holds mu.
func (a *admission) startQueued() {
	for first := a.queue.Front(); first != nil; first = a.queue.Front() {
		w := first.Value.(*queuedWrite)
		if !a.start(w.weight) {
			return
		}
		a.queue.Remove(first)
		close(w.admitted)
	}
}

// start counts a write as running, if it fits. The caller holds mu.
func (a *admission) start(weight int) bool {
	since := time.Now().Add(-serviceTime)
	for ; len(a.answers) > 0 && a.answers[0].at.Before(since); a.answers = a.answers[1:] {
		a.answered -= a.answers[0].weight
	}
	if a.running+weight > max(runningMin, a.answered) {
		return false
	}
	a.running += weight
	return true
}
