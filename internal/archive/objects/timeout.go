package objects

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"
)

const (
	// stallsMax is how many requests of one call may stall before the call fails.
	stallsMax = 4
	// uploadBytesPerSecond is the slowest upload that does not count as stalled.
	uploadBytesPerSecond = 50_000
)

// WithTimeout returns a folder in which a request is repeated once the bucket has been silent for
// the given time. Each repetition waits twice as long as the request before, so a slow store works
// too. A folder in a file system is returned unchanged, because its calls cannot be cancelled.
func WithTimeout(folder Folder, first time.Duration) Folder {
	if f, ok := folder.(prefixFolder); ok {
		f.timeout = first
		return f
	}
	return folder
}

// UploadTime returns how long the body of an upload may take to reach the store. The sender cannot
// see that progress, because sockets and proxies take megabytes at once.
func UploadTime(size int) time.Duration {
	return time.Duration(size/uploadBytesPerSecond) * time.Second
}

// callTimeout is the value of a context that tells stallDetector how long the requests of one call
// may be silent. For example, with a first wait of 2 seconds, they get 2, 4, 8 and 16 seconds.
type callTimeout struct {
	// first is the wait of the first request, and transfer is added to every wait.
	first, transfer time.Duration
	stalls          atomic.Int32
	giveUp          context.CancelCauseFunc
}

type timeoutKey struct{}

// withTimeout runs one call of a folder, which uploads size bytes.
func (f prefixFolder) withTimeout(
	ctx context.Context, size int, call func(context.Context) error,
) error {
	if f.timeout == 0 {
		return call(ctx)
	}
	p := &callTimeout{first: f.timeout, transfer: UploadTime(size)}
	limited, giveUp := context.WithCancelCause(context.WithValue(ctx, timeoutKey{}, p))
	defer giveUp(nil)
	p.giveUp = giveUp
	err := call(limited)
	if err != nil && limited.Err() != nil && ctx.Err() == nil {
		return fmt.Errorf("%s: %w", f, context.Cause(limited))
	}
	return err
}

func (p *callTimeout) wait() time.Duration {
	return p.first<<min(p.stalls.Load(), stallsMax-1) + p.transfer
}

func (p *callTimeout) noteStall(cause error) {
	if p.stalls.Add(1) >= stallsMax {
		p.giveUp(cause)
	}
}
