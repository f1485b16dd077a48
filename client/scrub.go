package client

import (
	"context"
	"fmt"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/access/scope"
)

// StartScrub asks one node to reread its files now. The pass is complete when the node's report
// has the returned number in Storage.Scrubs; see Status.
func (c *Client) StartScrub(ctx context.Context, node juno.NodeID) (uint64, error) {
	if err := scope.Refuse(ctx, "a scrub"); err != nil {
		return 0, err
	}
	c.mu.Lock()
	l := c.links[node]
	c.mu.Unlock()
	if l == nil {
		return 0, fmt.Errorf("%s is no member", node)
	}
	a, err := c.ask(ctx, l, &rpc.Scrub{})
	if err != nil {
		return 0, err
	}
	f, ok := a.(*rpc.Facts)
	if !ok {
		return 0, fmt.Errorf("%s: answers with %T", node, a)
	}
	return juno.ReadNodeReport(f.Facts).Storage.Scrubs, nil
}
