package transaction

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"juno/internal/write/typed"
)

// holdMax bounds how long an exclusive commit waits for the ordinary writes of its server, and how
// long it then holds them back. After that they run concurrently, which is safe, because the ledger
// checks the preconditions.
const holdMax = 2 * time.Second

// Coordinator is what the sessions of one server share. The zero value is ready to use.
type Coordinator struct {
	// Rules remembers the ledger's rules version.
	Rules typed.Rules

	locks    lockTable
	checkers atomic.Int32 // see checkersMax

	mu      sync.Mutex
	writing *writers      // the writes that began since the last exclusive commit
	turn    chan struct{} // closed when the newest exclusive commit is over; nil before the first
}

// Coordinated is implemented by a signer whose server also writes outside sessions.
type Coordinated interface {
	// Coordinator returns the Coordinator that all writes of that server share.
	Coordinator() *Coordinator
}

// writers are ordinary writes in flight.
type writers struct {
	count int
	done  chan struct{} // not nil if a commit waits for them
}

// Admit must be called before an ordinary write, and release after it. It waits for the exclusive
// commits that came earlier. Sessions call it themselves; so should whatever else writes through
// the same server.
func (c *Coordinator) Admit(ctx context.Context) (release func(), err error) {
	c.mu.Lock()
	if c.writing == nil {
		c.writing = &writers{}
	}
	w, turn := c.writing, c.turn
	w.count++
	c.mu.Unlock()
	release = func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		if w.count--; w.count == 0 && w.done != nil {
			close(w.done)
		}
	}
	if err := await(ctx, turn); err != nil {
		release()
		return nil, err
	}
	return release, nil
}

// exclusive waits for the writes and exclusive commits that came earlier, and holds back later ones
// until release is called. holdMax limits both the wait for ordinary writes and the hold.
func (c *Coordinator) exclusive(ctx context.Context) (release func(), err error) {
	mine := make(chan struct{})
	release = sync.OnceFunc(func() { close(mine) })
	c.mu.Lock()
	turn, done := c.turn, chan struct{}(nil)
	if w := c.writing; w != nil && w.count > 0 {
		done = make(chan struct{})
		w.done = done
	}
	c.turn, c.writing = mine, nil
	c.mu.Unlock()
	if err := await(ctx, turn); err != nil {
		release()
		return nil, err
	}
	within, cancel := context.WithTimeout(ctx, holdMax)
	defer cancel()
	// Go on when holdMax has passed, even if ordinary writes are still running.
	if _ = await(within, done); ctx.Err() != nil {
		release()
		return nil, context.Cause(ctx)
	}
	timer := time.AfterFunc(holdMax, release)
	end := release
	return func() {
		timer.Stop()
		end()
	}, nil
}

// await waits until a channel is closed. A nil channel counts as closed.
func await(ctx context.Context, closed chan struct{}) error {
	if closed == nil {
		return nil
	}
	select {
	case <-closed:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}
