package client

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/query/reading"
)

// A scope restricts what a reader may see (package scope). The scope of a context is sent as a
// setting of each statement. So the nodes sign it, and nodes that do not know the setting refuse
// the statement. If the ledger limits this client itself, the nodes apply that scope unasked.

// errWithheld means that a result lacks the chain hash that a receipt needs. The nodes withhold
// that hash from a limited client, unless the statement names the client's scope and is read at an
// entry that the client may see whole, such as one of its own commands.
var errWithheld = scope.Forbid("a query receipt at an entry of another client (use AS OF)")

// limitedReceipt calls queryReceipt within the scope of ctx. If the nodes withhold the chain hash,
// this client is limited. limitedReceipt then tries again within the client's own scope too, and
// with consistency Ordered. The receipt includes the header of the entry at which it was read, so
// that entry must not be another client's.
func (c *Client) limitedReceipt(ctx context.Context, q juno.Query) (*juno.QueryReceipt, error) {
	if q.At != 0 {
		if err := c.checkEntry(ctx, q.At); err != nil {
			return nil, err
		}
	}
	limit, ctx := scope.From(ctx), scope.Lift(ctx)
	r, err := c.queryReceipt(ctx, q, limit, Quorum)
	if !errors.Is(err, errWithheld) {
		return r, err
	}
	own, err := reading.ScopeOf(ctx, c.queryTyped, c.Name())
	if err != nil {
		return nil, fmt.Errorf("read the scope of this client: %w", err)
	}
	return c.queryReceipt(ctx, q, limit.Intersect(own), Ordered)
}

// checkEntry refuses an entry that the reader of ctx may not see whole.
func (c *Client) checkEntry(ctx context.Context, index juno.Index) error {
	return reading.CheckEntry(ctx, c.queryTyped, index)
}
