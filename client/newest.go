package client

import (
	"context"

	"juno"
	"juno/cluster/rpc"
)

// Newest returns the newest entry that f+1 voters say they have executed, at or after every
// command that was acknowledged before the call. The log may be empty: then it is the zero Head.
func (c *Client) Newest(ctx context.Context) (juno.Head, error) {
	// The probe query is run only for the head that the voters sign with its result.
	early := c.readEarly(ctx, rpc.Query{Text: probeText, At: c.Head().Index})
	at, err := c.readIndex(ctx)
	if early.answers(at) && early.err == nil {
		return early.rows.Head(), nil
	}
	if err != nil || at == 0 {
		return juno.Head{}, err
	}
	rows, err := c.queryAgreed(ctx, rpc.Query{Text: probeText, At: at})
	if err != nil {
		return juno.Head{}, err
	}
	return rows.Head(), rows.Close()
}

// AwaitExecuted waits until one node says that it has executed an entry.
func (c *Client) AwaitExecuted(ctx context.Context, index juno.Index) error {
	rows, err := c.queryLocal(ctx, rpc.Query{Text: probeText, At: index})
	if err != nil {
		return err
	}
	return rows.Close()
}

// Epochs returns the proven epoch changes, beginning with the one that ended epoch from. The caller
// must not modify them.
func (c *Client) Epochs(from uint32) []juno.EpochChange {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.epochs[min(int(from), len(c.epochs)):]
}
