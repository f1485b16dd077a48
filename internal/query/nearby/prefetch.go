package nearby

import (
	"context"
	"reflect"
	"slices"
	"sync/atomic"

	"juno"
)

// prefetchesMax bounds the early queries of a process, because a node serves few requests of one
// client at a time. Further ones run when they are needed.
const prefetchesMax = 10

// prefetches counts the early queries that are running in this process.
var prefetches atomic.Int32

// Prefetcher lets sequential code share one round trip among several queries: a page that calls
// Start for three of them waits only in its first Get. It runs nothing early, and so nothing
// concurrently, until the ledger has reported Distant. One goroutine uses it at a time.
type Prefetcher[T any] struct {
	Hint
	ctx     context.Context
	run     func(context.Context, juno.Query) (T, error)
	started []*prefetch[T]
}

// prefetch is a query that Start has begun. result and err are valid once done is closed.
type prefetch[T any] struct {
	query  juno.Query
	done   chan struct{}
	result T
	err    error
}

// NewPrefetcher returns a Prefetcher that runs queries with the function run, while ctx lasts.
func NewPrefetcher[T any](
	ctx context.Context, run func(context.Context, juno.Query) (T, error),
) *Prefetcher[T] {
	p := &Prefetcher[T]{run: run}
	p.ctx = With(ctx, &p.Hint)
	return p
}

// Start may begin a query for a later Get. It ignores a query whose field At is 0, because such
// a query reads the newest entry, so its result depends on when it runs.
func (p *Prefetcher[T]) Start(q juno.Query) {
	if q.At == 0 || !p.Distant.Load() || p.find(q) >= 0 {
		return
	}
	if prefetches.Add(1) > prefetchesMax {
		prefetches.Add(-1)
		return
	}
	f := &prefetch[T]{query: q, done: make(chan struct{})}
	p.started = append(p.started, f)
	go func() {
		defer close(f.done)
		defer prefetches.Add(-1)
		f.result, f.err = p.run(p.ctx, q)
	}()
}

// Get returns the result of a query, and runs it now unless Start has. A prefetched query that
// failed runs again, because the load of the other prefetches may have been the cause.
func (p *Prefetcher[T]) Get(q juno.Query) (T, error) {
	if i := p.find(q); i >= 0 {
		f := p.started[i]
		p.started = slices.Delete(p.started, i, i+1)
		<-f.done
		if f.err == nil {
			return f.result, nil
		}
	}
	return p.run(p.ctx, q)
}

// Discard calls release with each successful result that no Get has taken, as it arrives. It
// does not wait, and release runs on other goroutines.
func (p *Prefetcher[T]) Discard(release func(T)) {
	for _, f := range p.started {
		go func() {
			<-f.done
			if f.err == nil {
				release(f.result)
			}
		}()
	}
	p.started = nil
}

func (p *Prefetcher[T]) find(q juno.Query) int {
	same := func(f *prefetch[T]) bool { return reflect.DeepEqual(f.query, q) }
	return slices.IndexFunc(p.started, same)
}
