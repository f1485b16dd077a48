package budget

import "context"

const (
	// workShare sets the limit of working memory to a third of the limit of the Buffers.
	workShare = 3
	// workBytesFree is the most memory that a step may take without being counted.
	workBytesFree = 1 << 20
)

// Work waits until the server has n bytes of working memory, and takes them until done is called.
// The error is the cause of ctx.
//
// Working memory is for a step that ends without its caller's help, such as signing and executing a
// large transaction. So a step can wait for it, and a transaction that was buffered is not refused
// at COMMIT for lack of working memory. A step must not call Work or Holding.Grow before it is
// done.
func (b *Book) Work(ctx context.Context, n int) (done func(), _ error) {
	if b == nil || n <= workBytesFree {
		return func() {}, nil
	}
	p := b.buffers
	limit := p.bytesMax() / workShare
	// No step counts as more than three quarters of the limit. So even a step that exceeds the
	// limit can run, but only one at a time, and a quarter is left for smaller steps.
	bytes := min(int64(n), limit/4*3)
	done = func() { p.addWork(-bytes, limit) }
	// A small step skips the queue if its memory is free.
	if bytes <= limit/16 && p.addWork(bytes, limit) {
		return done, nil
	}
	// A caller first waits for its turn within its book, and then among the books. So each book has
	// at most one caller in the server's queue, and a book with many cannot starve the others.
	for _, turn := range []chan struct{}{b.turn, p.turn} {
		select {
		case turn <- struct{}{}:
			defer func() { <-turn }()
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
	for !p.addWork(bytes, limit) {
		if err := pause(ctx); err != nil {
			return nil, err
		}
	}
	return done, nil
}

// addWork adds n bytes to the working memory, unless that would raise it above a limit.
func (p *Buffers) addWork(n, limit int64) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if n > 0 && p.working+n > limit {
		return false
	}
	p.working += n
	return true
}
