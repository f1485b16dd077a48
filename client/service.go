package client

import (
	"context"
	"iter"

	"juno"
	"juno/client/api"
	"juno/internal/write/service"
)

// Apply sends a command, which the cosigners sign too, and returns what Post returns.
func (c *Client) Apply(
	ctx context.Context, command api.Command, cosigners ...juno.PrivateKey,
) (juno.Outcome, error) {
	return c.service(ctx).Apply(ctx, command, cosigners)
}

// ApplyAll is PostAll for commands of any kind.
func (c *Client) ApplyAll(ctx context.Context, commands []api.Command) ([]juno.Outcome, error) {
	return c.service(ctx).ApplyAll(ctx, commands)
}

// ApplyEach accepts as many commands as ApplyAll, but applies each on its own, and returns the
// outcome of each. A refusal does not stop the others, and is no error: check each Result. If the
// error wraps juno.ErrUnknown some commands may have been applied, and after any other error none
// was.
func (c *Client) ApplyEach(ctx context.Context, commands []api.Command) ([]juno.Outcome, error) {
	return c.service(ctx).ApplyEach(ctx, commands)
}

// DryRun returns what Apply would change now, or its *juno.RefusalError. It logs nothing.
func (c *Client) DryRun(
	ctx context.Context, command api.Command, cosigners ...juno.PrivateKey,
) (api.Trial, error) {
	return c.service(ctx).DryRun(ctx, command, cosigners)
}

// CapturePart posts the part of a pending entry that the amendment gives. Unlike Capture, it
// returns an error if the amendment has neither an amount nor postings, so that an accidentally
// empty list does not capture everything.
func (c *Client) CapturePart(
	ctx context.Context, reference string, a juno.Amendment,
) (juno.Outcome, error) {
	return c.Apply(ctx, api.CapturePart(reference, a))
}

// RefundAll is Refund for all that is left of the entry.
func (c *Client) RefundAll(
	ctx context.Context, entry string, a juno.Amendment,
) (juno.Outcome, error) {
	return c.Apply(ctx, api.RefundAll(entry, a))
}

// Balance returns the funds of an account in one currency, which are zero if it never held any. An
// account or a currency that does not exist is a *juno.RefusalError.
func (c *Client) Balance(ctx context.Context, account, currency string) (juno.Funds, error) {
	return c.service(ctx).Balance(ctx, account, currency)
}

// BalancesAfter returns the balances that an entry has left, given the Index of its outcome: one
// for each account and currency of its postings and pending entries. For an atomic batch, pass the
// first outcome's. The result never changes, so a replay has the same one as the first attempt.
func (c *Client) BalancesAfter(ctx context.Context, index juno.Index) ([]api.AccountFunds, error) {
	return c.service(ctx).BalancesAfter(ctx, index)
}

// Postings yields the postings of an account from a log index on, oldest first. It reads them in
// pages, all from the same state as the first page. An error, such as one that Balance would
// return, is the last item.
func (c *Client) Postings(
	ctx context.Context, account string, from juno.Index,
) iter.Seq2[api.AccountPosting, error] {
	return c.service(ctx).Postings(ctx, account, from)
}

// OpenHolds is Postings for the amounts that are pending on an account.
func (c *Client) OpenHolds(ctx context.Context, account string) iter.Seq2[api.OpenHold, error] {
	return c.service(ctx).OpenHolds(ctx, account)
}

// service returns the implementation of the methods in this file and of deals, which package
// embedded shares.
func (c *Client) service(ctx context.Context) service.Client {
	return service.Client{
		Sender: c, Query: c.queryTyped, Rules: &c.rules, Key: c.credential.Load().key,
		Cluster: c.cfg.Cluster, Genesis: c.cfg.Genesis,
		Skip: func(failed juno.RequestID) { c.skip(ctx, failed) },
	}
}
