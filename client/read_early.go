package client

import (
	"context"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/query"
)

// A quorum read takes one round trip to learn its index, and one for its rows. If the voters are
// distant, the client saves time by guessing: it starts the read at the known head while it asks
// for the index. Those rows are used only if the index turns out to be that head, so they are the
// ones that it would have read afterwards.

// earlyRead is a read that has begun before its index is known. A nil one has no result.
type earlyRead struct {
	at   juno.Index
	done chan struct{}
	stop context.CancelFunc
	rows *Rows
	err  error
}

// readEarly starts a read at q.At, or returns nil if that would save no time.
func (c *Client) readEarly(ctx context.Context, q rpc.Query) *earlyRead {
	if q.At == 0 || c.quorumDistance() == 0 {
		return nil
	}
	e := &earlyRead{at: q.At, done: make(chan struct{})}
	ctx, e.stop = context.WithCancel(ctx)
	c.spawn(func() {
		defer close(e.done)
		e.rows, e.err = c.queryAgreed(ctx, q)
	})
	return e
}

// answers reports whether the early read has the rows, or the query's refusal, at index at. It
// waits for the read if that is at the same index, and otherwise cancels it.
func (e *earlyRead) answers(at juno.Index) bool {
	if e == nil {
		return false
	}
	defer e.stop()
	if e.at != at {
		return false
	}
	<-e.done
	return e.err == nil || isQueryError(e.err)
}

// queryNewest is like queryAgreed, but first sets q.At to the index of a quorum read if it is 0.
func (c *Client) queryNewest(ctx context.Context, q *rpc.Query) (*Rows, error) {
	if q.At != 0 {
		return c.queryAgreed(ctx, *q)
	}
	guess := *q
	guess.At = c.Head().Index
	var early *earlyRead
	if !c.overtaken.Load() { // on a busy ledger, nodes would run most statements twice
		early = c.readEarly(ctx, guess)
	}
	err := c.chooseIndex(ctx, q, Quorum)
	c.overtaken.Store(guess.At != 0 && guess.At != q.At)
	if early.answers(q.At) {
		return early.rows, early.err
	}
	if err != nil {
		return nil, err
	}
	return c.queryAgreed(ctx, *q)
}

// repeatable reports whether a request may be sent speculatively, and then sent again. That is not
// so for a trial that makes the node keep its writes or consumes kept ones, nor for long arguments,
// which take more time to send than a round trip.
func repeatable(r *query.Request, q *rpc.Query) bool {
	if r.Report != nil && (r.Report.Keep || r.Report.After != juno.Hash{}) {
		return false
	}
	bytes := 0
	for i := range q.Args {
		bytes += len(q.Args[i].Value.Text) + len(q.Args[i].Value.Blob)
	}
	return bytes <= rpc.QueryBytesMax
}
