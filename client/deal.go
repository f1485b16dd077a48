package client

import (
	"context"
	"time"

	"juno"
	"juno/client/api"
)

// Propose returns the file of a deal: a command with a reference, which others cosign with their
// own keys before a deadline (docs/develop/DEALS.md). A cosigner is a client's name or a key id.
func (c *Client) Propose(
	ctx context.Context, command api.Command, until time.Time, cosigners ...string,
) ([]byte, error) {
	return c.service(ctx).Propose(ctx, command, until, cosigners)
}

// ReadDeal returns everything that Cosign would sign, and the deal's state. Check the sender, the
// deadline and the warnings.
func (c *Client) ReadDeal(ctx context.Context, file []byte) (api.Deal, error) {
	return c.service(ctx).ReadDeal(ctx, file)
}

// Cosign returns the file with the client's cosignature, if the deal has exactly the agreed text.
func (c *Client) Cosign(ctx context.Context, file []byte, agreed api.Command) ([]byte, error) {
	return c.service(ctx).Cosign(ctx, file, agreed)
}

// SubmitDeal sends the client's deal once all have cosigned, and returns what Post returns. It can
// be repeated after any error: a deal is executed at most once.
func (c *Client) SubmitDeal(ctx context.Context, file []byte) (juno.Outcome, error) {
	return c.service(ctx).SubmitDeal(ctx, file)
}

// WithdrawDeal makes a deal impossible to execute. For the deal's sender, it submits a command that
// takes the deal's reference, which the ledger accepts only once. For a cosigner, it does the same
// with the deal's payment id, as CancelDeal does.
//
// The error is nil only if this file was not executed, and never will be. If another proposal with
// the id has executed or still can, it warns through log/slog.
func (c *Client) WithdrawDeal(ctx context.Context, file []byte) (juno.Outcome, error) {
	return c.service(ctx).WithdrawDeal(ctx, file, false)
}

// CancelDeal submits a command that takes the payment id of a deal of which the client is a party.
// An id can be used only once, so that ends every proposal with it. The error is nil only if no
// proposal with that id was executed, and none will be.
func (c *Client) CancelDeal(ctx context.Context, file []byte) (juno.Outcome, error) {
	return c.service(ctx).WithdrawDeal(ctx, file, true)
}
