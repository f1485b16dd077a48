package client

import (
	"context"
	"fmt"
	"time"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/access/scope"
	"juno/internal/write/typed"
)

// ask sends a request to one node and waits for its one answer.
func (c *Client) ask(ctx context.Context, l *link, r rpc.Request) (rpc.Response, error) {
	timeout := time.Duration(0)
	if d, ok := ctx.Deadline(); ok {
		timeout = max(time.Millisecond, time.Until(d))
	}
	k, number, ok := c.begin(l, r, timeout)
	if !ok {
		return nil, fmt.Errorf("%s: %w", l.node.ID, juno.ErrBusy)
	}
	defer c.end(number)
	select {
	case a := <-k.in:
		if e, failed := a.(*rpc.Error); failed {
			return nil, fmt.Errorf("%s: %w", l.node.ID, e)
		}
		return a, nil
	case <-ctx.Done():
		c.cancel(l, number)
		return nil, ctx.Err()
	case <-c.stop.Done():
		return nil, errClosed
	}
}

// cancel tells a node to stop working on the request with the given frame number.
func (c *Client) cancel(l *link, number uint64) {
	l.conn.Send(c.frame(&rpc.Cancel{Of: number}, 0))
}

// askAny asks one node after the other, the nearest first, until one sends a response of type T.
// Each has firstAnswerMax. The response is not verified. If all fail, askAny returns the last
// error.
func askAny[T rpc.Response](ctx context.Context, c *Client, r rpc.Request) (answer T, err error) {
	err = fmt.Errorf("%w: no node at all", ErrNoQuorum)
	for _, l := range c.byDistance() {
		once, cancel := context.WithTimeout(ctx, firstAnswerMax)
		var a rpc.Response
		a, err = c.ask(once, l, r)
		cancel()
		if err == nil {
			if t, ok := a.(T); ok {
				return t, nil
			}
			err = fmt.Errorf("%s: answers %T with %T", l.node.ID, r, a)
		}
		if ctx.Err() != nil {
			break
		}
	}
	return answer, err
}

// Accounts returns at most limit account names that begin with prefix, in byte order. It is meant
// for completion, so it relies on the unverified response of one node, unless ctx has a limited
// scope.
func (c *Client) Accounts(ctx context.Context, prefix string, limit int) ([]string, error) {
	if scope.From(ctx).Limited() {
		return typed.Accounts(ctx, c.queryTyped, prefix, min(max(0, limit), rpc.NamesMax))
	}
	r := &rpc.Complete{Prefix: prefix, Limit: min(max(0, limit), rpc.NamesMax)}
	names, err := askAny[*rpc.Names](ctx, c, r)
	if err != nil {
		return nil, err
	}
	return names.Names, nil
}

// reportOf fetches a node's status report, restricted to the scope of ctx.
func (c *Client) reportOf(ctx context.Context, l *link) (*juno.NodeReport, error) {
	a, err := c.ask(ctx, l, &rpc.Status{})
	if err != nil {
		return nil, err
	}
	f, ok := a.(*rpc.Facts)
	if !ok {
		return nil, fmt.Errorf("%s: answers with %T", l.node.ID, a)
	}
	return scope.From(ctx).Report(juno.ReadNodeReport(f.Facts)), nil
}

// Snapshots returns the snapshots that one node holds, oldest first.
func (c *Client) Snapshots(ctx context.Context) ([]juno.SnapshotInfo, error) {
	if err := scope.Refuse(ctx, "snapshots"); err != nil {
		return nil, err
	}
	l, err := askAny[*rpc.SnapshotList](ctx, c, &rpc.Snapshots{})
	if err != nil {
		return nil, err
	}
	return l.Snapshots, nil
}
