package stream

import (
	"context"
	"sync"
	"sync/atomic"
)

// executor runs one function at a time: the functions that were posted, and the functions that the
// goroutines of connections pass to do. State that only these functions use needs no other lock.
type executor struct {
	ctx     context.Context // cancelled when the executor ends
	cancel  context.CancelFunc
	running sync.WaitGroup // waits for all goroutines of the transport

	mu    sync.Mutex // held while a function runs
	ended bool

	postMu  sync.Mutex // guards the fields below, and is never held while a function runs
	posted  []func()
	waiting atomic.Bool // posted is not empty
	closing bool
}

func newExecutor() *executor {
	e := &executor{}
	e.ctx, e.cancel = context.WithCancel(context.Background())
	return e
}

// Post implements wire.Transport. It does not wait for a running function, so a caller may hold
// locks that callbacks take.
func (e *executor) Post(f func()) bool {
	e.postMu.Lock()
	defer e.postMu.Unlock()
	if e.closing {
		return false
	}
	e.posted = append(e.posted, f)
	// The first function in the queue starts a goroutine to run it, because there may be no other
	// call of do soon.
	if !e.waiting.Swap(true) {
		e.running.Go(e.serve)
	}
	return true
}

// serve runs the posted functions.
func (e *executor) serve() { e.do(func() {}) }

// do runs all posted functions and then f, on the caller's goroutine. Once the executor has ended,
// it returns false and does not call f.
func (e *executor) do(f func()) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.waiting.Load() {
		e.postMu.Lock()
		all := e.posted
		e.posted = nil
		e.waiting.Store(false)
		e.postMu.Unlock()
		for _, earlier := range all {
			if !e.ended {
				earlier()
			}
		}
	}
	if e.ended {
		return false
	}
	f()
	return true
}

// end refuses further calls of Post, runs the posted functions and then last, and waits until all
// goroutines have ended.
func (e *executor) end(last func()) {
	e.postMu.Lock()
	e.closing = true
	e.postMu.Unlock()
	e.do(func() {
		last()
		e.ended = true
	})
	e.cancel()
	e.running.Wait()
}
