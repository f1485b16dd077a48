package client

import (
	"context"
	"errors"
	"fmt"
	"time"

	"juno"
	"juno/cluster/rpc"
)

// download sends a request whose response is a stream of rpc.Chunk, and passes the data of each
// chunk to take. The node has requestTimeout for each chunk, and timeout for all of them.
func (c *Client) download(
	ctx context.Context, l *link, r rpc.Request, timeout time.Duration, take func([]byte) error,
) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	k, number, ok := c.begin(l, r, timeout)
	if !ok {
		return fmt.Errorf("%s: %w", l.node.ID, juno.ErrBusy)
	}
	defer c.end(number)
	for place := 0; ; place++ {
		chunk, err := c.awaitChunk(ctx, k, place)
		if err == nil {
			err = take(chunk.Data)
		}
		if err != nil {
			c.cancel(l, number)
			return fmt.Errorf("%s: %w", l.node.ID, err)
		}
		if chunk.Last {
			return nil
		}
		// Allow the node to send one more chunk.
		l.conn.Send(c.frame(&rpc.Credit{Of: number, Frames: 1}, 0))
	}
}

// awaitChunk waits for the chunk with the number place, counted from 0.
func (c *Client) awaitChunk(ctx context.Context, k *call, place int) (*rpc.Chunk, error) {
	var r rpc.Response
	select {
	case r = <-k.in:
	case <-k.lost:
		if len(k.in) == 0 {
			return nil, fmt.Errorf("the connection broke: %w", ErrNoQuorum)
		}
		r = <-k.in // what came before the break is taken first
	case <-time.After(requestTimeout):
		return nil, fmt.Errorf("no data for %s: %w", requestTimeout, context.DeadlineExceeded)
	case <-ctx.Done():
		return nil, ctx.Err()
	case <-c.stop.Done():
		return nil, errClosed
	}
	if e, failed := r.(*rpc.Error); failed && e.Code == rpc.CodeQuery {
		return nil, refusedDownload{e}
	} else if failed {
		return nil, e
	}
	if chunk, ok := r.(*rpc.Chunk); ok && chunk.Place == place {
		return chunk, nil
	}
	return nil, errors.New("a part of the answer is missing: ask again")
}

// refusedDownload wraps a node's error so that it is also a *juno.QueryError, which is what an
// embedded ledger returns.
type refusedDownload struct{ from *rpc.Error }

// Error implements error.
func (e refusedDownload) Error() string { return e.from.Error() }

// Unwrap serves errors.As.
func (e refusedDownload) Unwrap() []error { return []error{e.from, e.from.AsQuery()} }
