package node

import (
	"context"
	"time"

	"juno"
	"juno/client/api"
)

// Propose returns the file of a deal: a command with a reference, which other clients cosign with
// their own keys before a deadline (docs/develop/DEALS.md). Each cosigner is given by a client's
// name or a key id.
func (c *Client) Propose(
	ctx context.Context, command api.Command, until time.Time, cosigners ...string,
) ([]byte, error) {
	return c.service().Propose(ctx, command, until, cosigners)
}

// ReadDeal returns everything that Cosign would sign, and the deal's state. Check the sender, the
// deadline and the warnings.
func (c *Client) ReadDeal(ctx context.Context, file []byte) (api.Deal, error) {
	return c.service().ReadDeal(ctx, file)
}

// Cosign returns the file with the client's cosignature, if the deal has exactly the agreed text.
func (c *Client) Cosign(ctx context.Context, file []byte, agreed api.Command) ([]byte, error) {
	return c.service().Cosign(ctx, file, agreed)
}

// SubmitDeal sends the client's deal once all have cosigned. Its results and errors are like
// Post's. It can be repeated after any error, because a deal is executed at most once.
func (c *Client) SubmitDeal(ctx context.Context, file []byte) (juno.Outcome, error) {
	return c.service().SubmitDeal(ctx, file)
}

// WithdrawDeal keeps a deal from being executed. For the deal's sender it uses up the deal's
// reference. For a cosigner it uses up the deal's payment id, which the deal must therefore have.
//
// The error is nil only if this file was not executed, and never will be. If another proposal with
// the same payment id has executed or still can, it warns the deal's sender through log/slog.
func (c *Client) WithdrawDeal(ctx context.Context, file []byte) (juno.Outcome, error) {
	return c.service().WithdrawDeal(ctx, file, false)
}

// CancelDeal uses up the payment id of a deal that the client has proposed or cosigns, which ends
// all proposals with that id. The error is nil only if no proposal with that id was executed, and
// none will be.
func (c *Client) CancelDeal(ctx context.Context, file []byte) (juno.Outcome, error) {
	return c.service().WithdrawDeal(ctx, file, true)
}
