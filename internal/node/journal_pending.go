package node

import (
	"context"

	"juno"
	"juno/internal/write/typed"
)

// PostPending creates a pending entry, which reserves money and changes no balance. The entry needs
// a Reference, and must have no ID or Date.
//
// It has the same results and errors as Post. So do Capture, Adjust, Void, Refund, Tag and
// SetCurrencies.
func (c *Client) PostPending(
	ctx context.Context, entry juno.JournalEntry, hold juno.Hold,
) (juno.Outcome, error) {
	return c.sendTyped(ctx, typed.PostPending(entry, hold))
}

// Capture posts the whole pending entry with a reference. If the amendment a has an amount or
// postings, it posts only that part. Prefer CapturePart for a part: with Capture, a list of
// postings that is nil by mistake captures everything.
func (c *Client) Capture(
	ctx context.Context, reference string, a juno.Amendment,
) (juno.Outcome, error) {
	return c.sendTyped(ctx, typed.Capture(reference, a))
}

// Adjust changes the amount or the deadline of the pending entry with a reference.
func (c *Client) Adjust(
	ctx context.Context, reference string, a juno.Amendment,
) (juno.Outcome, error) {
	return c.sendTyped(ctx, typed.Adjust(reference, a))
}

// Void releases all that is left of the pending entry with a reference.
func (c *Client) Void(
	ctx context.Context, reference string, a juno.Amendment,
) (juno.Outcome, error) {
	return c.sendTyped(ctx, typed.Void(reference, a))
}

// Refund reverses a part of the journal entry with a reference. The payee can name the payer's
// entry with a.Of or a.ByID. a has either an amount, or postings whose sides are the refund's own.
// Refunds never exceed their entry.
func (c *Client) Refund(
	ctx context.Context, reference string, a juno.Amendment,
) (juno.Outcome, error) {
	return c.sendTyped(ctx, typed.Refund(reference, a))
}

// Tag sets a tag of the journal entry or pending entry with a reference. An empty value removes it.
func (c *Client) Tag(
	ctx context.Context, reference, key, value string, a juno.Amendment,
) (juno.Outcome, error) {
	return c.sendTyped(ctx, typed.Tag(reference, key, value, a))
}

// SetCurrencies limits an account to some currencies. The single word "any" lifts the limit.
func (c *Client) SetCurrencies(
	ctx context.Context, name string, currencies ...string,
) (juno.Outcome, error) {
	return c.sendTyped(ctx, typed.SetAccount(name, juno.AccountSettings{}, currencies...))
}

// LookupPending returns the pending entry that a client has created under a reference, even if it
// has ended. The result is empty if there never was one. An empty client stands for all clients.
func (c *Client) LookupPending(
	ctx context.Context, reference, client string,
) ([]juno.PendingEntry, error) {
	entries, _, err := typed.LookupPending(ctx, c.queryTyped, reference, client, 0)
	return entries, err
}

// Funds returns the balances of an account, each with its pending and available amounts.
func (c *Client) Funds(ctx context.Context, account string) ([]juno.Funds, error) {
	return typed.FundsOf(ctx, c.queryTyped, account)
}
