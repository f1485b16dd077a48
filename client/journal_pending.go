package client

import (
	"context"

	"juno"
	"juno/internal/write/typed"
)

// PostPending reserves the money of an entry, which needs a Reference and has no ID or Date. It
// changes no balance.
//
// The results and errors of PostPending, Capture, Adjust, Void, Refund, Tag and SetCurrencies are
// as for Post.
func (c *Client) PostPending(
	ctx context.Context, entry juno.JournalEntry, hold juno.Hold,
) (juno.Outcome, error) {
	return c.sendTyped(ctx, typed.PostPending(entry, hold))
}

// Capture posts the pending entry with a reference. It posts all of it, unless the amendment has an
// amount or postings. For a part, prefer CapturePart, which does not take an accidentally nil list
// of postings to mean everything.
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

// Refund reverses a part of the entry with a reference. The payee of the entry can identify it with
// a.Of or a.ByID. The amendment has either an amount, or postings with the refund's own debits and
// credits. The refunds of an entry never add up to more than the entry.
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

// LookupPending returns the pending entry that a client placed under a reference, in any state;
// none if there never was one. The empty client stands for all clients.
func (c *Client) LookupPending(
	ctx context.Context, reference, client string,
) ([]juno.PendingEntry, error) {
	entries, _, err := typed.LookupPending(ctx, c.queryTyped, reference, client, 0)
	return entries, err
}

// Funds returns the balances of an account with what is pending and what is available.
func (c *Client) Funds(ctx context.Context, account string) ([]juno.Funds, error) {
	return typed.FundsOf(ctx, c.queryTyped, account)
}
