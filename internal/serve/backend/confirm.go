package backend

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/cluster/unfit"
)

const (
	// ConfirmWithin is how long a confirmation may take while the node hears a quorum of voters.
	// It is longer than an election.
	ConfirmWithin = 10 * time.Second
	// silentWithin is how long a confirmation may take while the node hears no quorum. It lets a
	// node that has just started, or was paused, connect to the others.
	silentWithin = 2 * time.Second
	// silentAgainWithin replaces silentWithin after a confirmation has failed, so that the reads of
	// an outage do not pile up.
	silentAgainWithin = 250 * time.Millisecond
	// shareWait limits how long reads wait for the previous confirmation before theirs begins. If
	// the voters are distant, waiting for its end would cost a second round trip.
	shareWait = 2 * time.Millisecond
)

// confirmations lets concurrent reads share the work of asking a quorum. A read never joins a
// confirmation that has begun, because that could miss a write which was acknowledged just before
// the read. It joins the next one. The zero value is ready for use.
type confirmations struct {
	failing atomic.Bool // the confirmation that has ended last has failed

	mu sync.Mutex
	// next has not begun yet. It is nil while no read waits for that.
	next *confirmation
	// newest is the channel done of the confirmation that has begun last, or nil.
	newest <-chan struct{}
}

// confirmation is one request to the voters. For example, 30 reads that arrive while the previous
// one is in flight share it.
type confirmation struct {
	done chan struct{} // closed when err is set
	err  error
}

// await returns the result of a call of ask that begins after the call of await. That call does
// not end with ctx, because other reads may share it.
func (c *confirmations) await(ctx context.Context, ask func() error) error {
	c.mu.Lock()
	if c.next == nil {
		c.next = &confirmation{done: make(chan struct{})}
		go c.run(c.next, c.newest, ask)
	}
	shared := c.next
	c.mu.Unlock()
	select {
	case <-shared.done:
		return shared.err
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// run collects reads while the previous confirmation is in flight, and then calls ask for them.
func (c *confirmations) run(next *confirmation, previous <-chan struct{}, ask func() error) {
	if previous != nil {
		select {
		case <-previous:
		case <-time.After(shareWait):
		}
	}
	c.mu.Lock()
	c.next, c.newest = nil, next.done
	c.mu.Unlock()
	next.err = ask()
	c.failing.Store(next.err != nil)
	close(next.done)
}

// askQuorum waits until the node has executed every write that any node had acknowledged before the
// call.
func (l *Local) askQuorum() error {
	node := l.Internal().Node()
	if node == nil {
		return fmt.Errorf("%w: this process runs no node of the cluster", juno.ErrNoQuorum)
	}
	if err := l.quorumRefusal(); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), ConfirmWithin)
	defer cancel()
	within := silentWithin
	if l.confirmations.failing.Load() {
		within = silentAgainWithin
	}
	// Most confirmations are over long before the timer begins to watch the node.
	defer time.AfterFunc(within, func() {
		inVain := func(s *cluster.Status) bool { return !s.Reachable || l.quorumRefusal() != nil }
		if l.Watch(ctx, inVain) == nil {
			cancel()
		}
	}).Stop()
	index, err := node.ReadIndex(ctx)
	if err == nil && l.AwaitExecuted(ctx, index) != nil {
		err = fmt.Errorf("%w: %s has not executed entry %d yet", juno.ErrBusy, l.NodeID(), index)
	}
	if err != nil {
		return cmp.Or(l.quorumRefusal(), err)
	}
	return nil
}

// quorumRefusal returns the error of a confirmation that cannot succeed however long it waits: the
// node has no usable state, or has left the consensus, or another ledger continues this one.
func (l *Local) quorumRefusal() error {
	v := l.Verdict()
	for _, left := range []error{unfit.ErrRemoved, unfit.ErrQuarantined, unfit.ErrStopped} {
		if errors.Is(v.Writes, left) {
			return v.Writes
		}
	}
	if v.Reads == nil && l.Ledger.Status().Superseded {
		return consensus.ErrSuperseded
	}
	return v.Reads
}
