package client

import (
	"context"
	"time"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/query"
	"juno/internal/query/nearby"
)

// followHint runs the trial of a transaction's writes on the nearest node alone, if the caller
// allows that and the node is much nearer than a quorum. The caller allows it by setting OneNode in
// the nearby.Hint of ctx. followHint returns the unverified result, or nil if the voters have to be
// asked.
func (c *Client) followHint(ctx context.Context, r *query.Request, q rpc.Query) *Rows {
	hint, far := c.reportDistance(ctx)
	// far is the round trip to a quorum, and is 0 without a hint. Only a trial, or a request for
	// states, has a Report.
	if far == 0 || !hint.OneNode || r.Report == nil || !repeatable(r, &q) {
		return nil
	}
	l := c.nearerThan(far / 2)
	if l == nil {
		return nil
	}
	known := c.Head().Index
	within, cancel := context.WithTimeout(ctx, far)
	defer cancel()
	a := c.gather(within, l, q)
	// The node took longer than a quorum would have.
	if within.Err() != nil && ctx.Err() == nil {
		c.demote(l)
	}
	// Do not use the result of a node that is behind an entry which this client knows of.
	if a.err != nil || q.At == 0 && a.proof.Head.Index < known {
		return nil
	}
	hint.Unverified.Store(true)
	// The proof has no head, so that no caller relies on an index that only this node has claimed.
	proof := Proof{Nodes: []juno.NodeID{l.node.ID}}
	return &Rows{client: c, columns: a.columns, frames: a.frames, rest: a.rest, proof: proof}
}

// reportDistance returns the nearby.Hint of ctx and the round trip to a quorum, and records in the
// hint whether that quorum is distant. Without a hint it returns nil and 0.
func (c *Client) reportDistance(ctx context.Context) (*nearby.Hint, time.Duration) {
	hint := nearby.From(ctx)
	if hint == nil {
		return nil, 0
	}
	far := c.quorumDistance()
	hint.Distant.Store(far > 0)
	return hint, far
}

// nearerThan returns the node that reads ask first if it is within a distance, or nil.
func (c *Client) nearerThan(distance time.Duration) *link {
	nodes := c.all()
	c.sortForReads(nodes)
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(nodes) == 0 || nodes[0].distance(time.Now()) >= distance {
		return nil
	}
	return nodes[0]
}
