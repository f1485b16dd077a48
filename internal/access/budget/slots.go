package budget

import (
	"context"
	"slices"
	"sort"
	"sync"
	"sync/atomic"
	"time"
)

// Horizon limits the protection against starvation: it covers the waiters whose due time is at most
// this far in the future. See Slots.
const Horizon = 30 * time.Second

// Slots is a semaphore that serves its waiters in the order of their due times. For example, a new
// statement is due now, and one that has already computed for a long time is due in half a minute.
// So that the second does not starve, every third slot goes to the waiter that has waited longest
// among those due within Horizon. It is safe for concurrent use.
type Slots struct {
	size int

	mu               sync.Mutex
	used             int
	grants, requests uint64
	queue            []*Ticket
}

// Ticket is a request for a slot.
type Ticket struct {
	// Granted is closed once the slot is taken.
	Granted chan struct{}

	of     *Slots
	due    time.Time
	number uint64 // in order of arrival
}

// NewSlots returns n free slots.
func NewSlots(n int) *Slots { return &Slots{size: n} }

// Size returns how many slots there are.
func (s *Slots) Size() int { return s.size }

// Used returns how many slots are taken.
func (s *Slots) Used() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.used
}

// TryAcquire takes a slot if one is free.
func (s *Slots) TryAcquire() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.used == s.size {
		return false
	}
	s.used++
	return true
}

// Acquire waits for a slot.
func (s *Slots) Acquire(ctx context.Context, due time.Time) error {
	if s.TryAcquire() {
		return nil
	}
	Waiting.Add(1)
	defer Waiting.Add(-1)
	t := s.Request(due)
	select {
	case <-t.Granted:
		return nil
	case <-ctx.Done():
		t.Withdraw()
		return context.Cause(ctx)
	}
}

// Waiting counts the statements of the process that wait for a slot. Acquire counts its caller.
var Waiting atomic.Int64

// Request joins the queue.
func (s *Slots) Request(due time.Time) *Ticket {
	t := &Ticket{Granted: make(chan struct{}), of: s, due: due}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.requests++
	t.number = s.requests
	at := sort.Search(len(s.queue), func(i int) bool { return s.queue[i].due.After(due) })
	s.queue = slices.Insert(s.queue, at, t)
	s.grant()
	return t
}

// Withdraw leaves the queue, or releases the slot if it was granted.
func (t *Ticket) Withdraw() {
	s := t.of
	s.mu.Lock()
	defer s.mu.Unlock()
	if i := slices.Index(s.queue, t); i >= 0 {
		s.queue = slices.Delete(s.queue, i, i+1)
		return
	}
	s.used--
	s.grant()
}

// Release frees a slot.
func (s *Slots) Release() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.used--
	s.grant()
}

// grant gives a free slot, if there is one, to the next waiter. The caller holds s.mu.
func (s *Slots) grant() {
	if s.used == s.size || len(s.queue) == 0 {
		return
	}
	s.used++
	s.grants++
	next := 0
	if s.grants%3 == 0 {
		horizon := time.Now().Add(Horizon)
		for i, t := range s.queue {
			if t.number < s.queue[next].number && !t.due.After(horizon) {
				next = i
			}
		}
	}
	close(s.queue[next].Granted)
	s.queue = slices.Delete(s.queue, next, next+1)
}

// Awaited reports whether a waiter is due before a time.
func (s *Slots) Awaited(before time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.queue) > 0 && s.queue[0].due.Before(before)
}
