package client

import (
	"context"
	"io"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/access/scope"
)

// ExportAfter writes an export that one node sends to w. It has the entries that follow the index
// after, at least up to the index upto, with their certificates. Nothing in it is verified; see
// node.ImportOptions.Update. A node ends the stream after rpc.TimeoutMax.
func (c *Client) ExportAfter(
	ctx context.Context, w io.Writer, node juno.NodeID, after, upto juno.Index,
) error {
	if err := scope.Refuse(ctx, "an export"); err != nil {
		return err
	}
	c.mu.Lock()
	l := c.links[node]
	c.mu.Unlock()
	if l == nil || !c.connected(l) {
		return unreachableError(node)
	}
	return c.download(ctx, l, &rpc.Export{After: after, Upto: upto}, rpc.TimeoutMax,
		func(data []byte) error {
			_, err := w.Write(data)
			return err
		})
}

// unreachableError is ErrNoQuorum to errors.Is, on which callers rely. Its text names only the
// node, because the others may still be a quorum.
type unreachableError juno.NodeID

func (e unreachableError) Error() string { return juno.NodeID(e).String() + ": no connection" }
func (e unreachableError) Unwrap() error { return ErrNoQuorum }
