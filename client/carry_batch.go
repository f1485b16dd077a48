package client

import (
	"context"
	"time"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/sys/transit"
	"juno/internal/write/submit"
)

// A node answers a client that relays somebody else's batch only when the batch arrives a second
// time, and the node has no buffer space for two copies of a large batch. So carryBatch first sends
// it to the leader alone, and sends it to all voters once it seems to have been executed.

// executedPoll is how often a node is asked for its head while it executes a batch.
const executedPoll = 50 * time.Millisecond

// carryBatch is Carry for a signed batch.
func (c *Client) carryBatch(ctx context.Context, payload []byte) (juno.Outcome, error) {
	u, err := submit.ParseSignedBatch(payload)
	if err != nil {
		return juno.Outcome{}, err
	}
	// AskOf cannot fail, because ParseSignedBatch has checked the commands.
	ask, _ := juno.AskOf(&juno.Entry{Type: juno.EntryCommand, Payload: u.Commands[0]})
	item := rpc.Submission{Type: u.Type, Payload: u.Payload, Commands: u.Commands}
	b := carried{
		client: c, ask: ask, request: &rpc.Submit{Items: []rpc.Submission{item}}, inParts: true,
	}
	c.mu.Lock()
	m, leaders := c.members, reachable(time.Now(), c.leaderLink())
	b.timeout = c.batchTimeout(len(payload), u.Count)
	c.mu.Unlock()
	inTransit := transit.Time(len(payload), 0)
	// Without a deadline, allow the usual timeout, and in addition the time for the leader to pass
	// the batch on.
	if _, ok := ctx.Deadline(); !ok {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, c.cfg.Timeout+largeCopies*(b.timeout+inTransit))
		defer cancel()
	}
	// leaders has the leader's link, or nothing if the leader is unreachable. The batch is a head
	// and u.Count commands, so it seems to be executed once the leader has advanced by more than
	// u.Count.
	for _, leader := range leaders {
		within, cancel := context.WithTimeout(ctx, 2*b.timeout+inTransit)
		b.copies.sentTo(leader)
		b.hear(m, leader, b.send(within, leader, c.headOf(leader)+juno.Index(u.Count)))
		cancel()
	}
	return b.await(ctx)
}

// headOf returns the newest entry that a node says it has executed.
func (c *Client) headOf(l *link) juno.Index {
	c.mu.Lock()
	defer c.mu.Unlock()
	if l.info == nil {
		return 0
	}
	return l.info.Head.Index
}

// leads reports whether the client regards the node as the leader.
func (c *Client) leads(l *link) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.leaderLink() == l
}
