package client

import (
	"context"
	"time"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/command/submit"
	"juno/internal/sys/transit"
)

// A node answers whoever carries a batch only when it comes a second time, and has no room for two
// copies of a large one. So the leader gets it first, and all voters once it seems to be executed.

// executedPoll is how often a node is asked for its head while it executes a batch.
const executedPoll = 50 * time.Millisecond

// carryBatch is Carry for a signed batch.
func (c *Client) carryBatch(ctx context.Context, payload []byte) (juno.Outcome, error) {
	u, err := submit.ParseSignedBatch(payload)
	if err != nil {
		return juno.Outcome{}, err
	}
	ask, _ := juno.AskOf(&juno.Entry{Type: juno.EntryCommand, Payload: u.Commands[0]}) // checked
	item := rpc.Submission{Type: u.Type, Payload: u.Payload, Commands: u.Commands}
	b := carriedBatch{client: c, request: &rpc.Submit{Items: []rpc.Submission{item}}}
	c.mu.Lock()
	leader := c.leaderLink()
	b.patience = c.batchPatience(len(payload), u.Count)
	c.mu.Unlock()
	inTransit := transit.Time(len(payload), 0)
	if _, ok := ctx.Deadline(); !ok {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, c.cfg.Timeout+largeCopies*(b.patience+inTransit))
		defer cancel()
	}
	if leader != nil {
		within, cancel := context.WithTimeout(ctx, 2*b.patience+inTransit)
		b.send(within, leader, c.headOf(leader)+juno.Index(u.Count))
		cancel()
	}
	return (&carried{client: c, ask: ask, fan: b.fan}).await(ctx)
}

// carriedBatch is the batch of another client on its way.
type carriedBatch struct {
	client   *Client
	request  *rpc.Submit
	patience time.Duration // how long a node that has it may take to answer
}

// fan sends the batch to voters, and gives their first answers to take until that has enough.
func (b *carriedBatch) fan(ctx context.Context, to []*link, take func(*link, rpc.Response) bool) {
	type answer struct {
		l *link
		r rpc.Response
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	answers := make(chan answer, len(to))
	for _, l := range to {
		b.client.spawn(func() { answers <- answer{l, b.send(ctx, l, 0)} })
	}
	var late <-chan time.Time // a faulty minority must not hold up the next round
	for heard := range to {
		if late == nil && 3*heard > 2*len(to) {
			late = time.After(b.patience)
		}
		select {
		case a := <-answers:
			if take(a.l, a.r) {
				return
			}
		case <-late:
			return
		case <-ctx.Done():
			return
		case <-b.client.stop.Done():
			return
		}
	}
}

// send gives the batch to a node, and returns its first answer. It returns nil if there is none in
// time. Unless enough is 0, it waits instead until the node has executed more entries than that, or
// does not lead.
func (b *carriedBatch) send(ctx context.Context, l *link, enough juno.Index) rpc.Response {
	c := b.client
	k, h := c.newCall(l, 0)
	defer c.end(h.Number)
	wanted := func(int) bool { return ctx.Err() == nil }
	if c.sendParts(l, rpc.AppendRequest(nil, h, b.request), wanted) != nil {
		return nil
	}
	var poll, late <-chan time.Time
	if enough != 0 {
		poll = time.Tick(executedPoll)
	} else {
		late = time.After(b.patience)
	}
	for {
		select {
		case r := <-k.in:
			return r
		case <-poll:
			if c.headOf(l) <= enough && c.leads(l) {
				c.hello(l)
				continue
			}
		case <-late:
		case <-k.lost:
		case <-ctx.Done():
		case <-c.stop.Done():
		}
		return nil
	}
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

func (c *Client) leads(l *link) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.leaderLink() == l
}
