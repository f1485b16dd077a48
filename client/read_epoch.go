package client

import (
	"context"
	"errors"
	"fmt"
	"time"

	"juno/cluster/rpc"
)

// A membership may change at any moment of a read. The client then fetches the proof from the node
// that is ahead. One node's result counts in any proven epoch. The signatures of several voters
// count together only in the newest epoch, so a read that needs them starts again.

var errEpochChanged = fmt.Errorf("%w: the membership changed during the query", ErrNoQuorum)

// proven returns the newest membership that is proven.
func (c *Client) proven() *members {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.members
}

// askProof asks a node that speaks in an epoch for the proof of it, unless that is known or was
// asked for just now. It does not wait.
func (c *Client) askProof(l *link, epoch uint32) {
	c.mu.Lock()
	ask := c.members != nil && epoch > c.epoch() && time.Since(l.asked) >= noLeaderPause
	if ask {
		l.asked = time.Now()
	}
	c.mu.Unlock()
	if ask {
		c.hello(l)
	}
}

// awaitProof waits until the epoch that a node speaks in is proven. It gives up after hedgeMax: a
// Byzantine node can name any epoch.
func (c *Client) awaitProof(ctx context.Context, l *link, epoch uint32) {
	if epoch <= c.proven().config.Epoch {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, hedgeMax)
	defer cancel()
	for ctx.Err() == nil {
		c.askProof(l, epoch)
		step, done := context.WithTimeout(ctx, noLeaderPause)
		err := c.await(step, func() bool { return c.epoch() >= epoch })
		done()
		if !errors.Is(err, context.DeadlineExceeded) {
			return
		}
	}
}

// queryAgreed returns rows that f+1 voters of one membership have signed.
func (c *Client) queryAgreed(ctx context.Context, q rpc.Query) (*Rows, error) {
	for {
		c.mu.Lock()
		m, voters := c.members, c.voters()
		c.mu.Unlock()
		rows, err := c.long.run(ctx, c.quorumDistance(), func(ctx context.Context) (*Rows, error) {
			return c.queryVoters(ctx, m, voters, q)
		})
		if err == nil || ctx.Err() != nil || c.proven() == m {
			return rows, err
		}
	}
}

// gatherIn is like gather, but accepts only a result that is signed in the epoch of m. A node that
// signs in another epoch, or has no leader, may be about to enter that epoch. So it is asked again
// a few times, as long as m is the newest proven membership.
func (c *Client) gatherIn(ctx context.Context, m *members, l *link, q rpc.Query) said {
	for try := 0; ; try++ {
		a := c.gather(ctx, l, q)
		if a.err == nil && a.signed.Term.Epoch() != m.config.Epoch {
			a = said{link: l, err: errEpochChanged}
		}
		between := errors.Is(a.err, errEpochChanged) || errors.Is(a.err, rpc.ErrNoLeader)
		if !between || try == receiptRetries || c.proven() != m {
			return a
		}
		select {
		case <-time.After(receiptRetryPause << try):
		case <-ctx.Done():
			return a
		}
	}
}
