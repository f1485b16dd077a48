package client

import (
	"context"

	"juno"
	"juno/internal/write/typed"
)

// Post posts a journal entry and waits for its outcome.
//
// It returns an error unless the command was applied: a *juno.RefusalError if it is invalid or the
// ledger refused it. After an error that wraps juno.ErrUnknown it may have been applied. An entry
// with a Reference can always be posted again: it is applied once, and later outcomes are Replayed.
func (c *Client) Post(ctx context.Context, entry juno.JournalEntry) (juno.Outcome, error) {
	return c.sendTyped(ctx, typed.Post(entry))
}

// Reverse takes back the entry that this client posted under reference, by posting it again with
// debit and credit swapped. reversal gives the new entry's own reference, date, memo and tags, all
// optional, and has no postings.
func (c *Client) Reverse(
	ctx context.Context, reference string, reversal juno.JournalEntry,
) (juno.Outcome, error) {
	return c.sendTyped(ctx, typed.Reverse(reference, reversal))
}

// OpenAccount creates an account.
func (c *Client) OpenAccount(
	ctx context.Context, name string, settings juno.AccountSettings,
) (juno.Outcome, error) {
	return c.sendTyped(ctx, typed.OpenAccount(name, settings))
}

// SetAccount changes the properties of an account that the settings name.
func (c *Client) SetAccount(
	ctx context.Context, name string, settings juno.AccountSettings,
) (juno.Outcome, error) {
	return c.sendTyped(ctx, typed.SetAccount(name, settings))
}

// Call sends a command with parameters, written as after CALL in SQL, and returns what Post
// returns. An argument is never read as syntax.
//
//	c.Call(ctx, "Post ref ? run hold.expire!(?)", juno.TextValue(ref), juno.TextValue(key))
//	c.Call(ctx, "Group { Reverse ?; SetAccount ? status frozen }", sale, account)
func (c *Client) Call(ctx context.Context, text string, args ...juno.Value) (juno.Outcome, error) {
	return c.sendTyped(ctx, typed.Call(text, args))
}

// Balances returns a page of balances, read by Quorum.
func (c *Client) Balances(ctx context.Context, q juno.BalanceQuery) (juno.BalancePage, error) {
	return typed.Balances(ctx, c.queryTyped, q)
}

// Lookup returns the entry that a client posted under a reference, or none if the reference is
// unused. If the reference belongs to a group, it returns all entries of the group. The empty
// client stands for all clients.
//
// If only a pending entry has the reference, the error wraps juno.ErrPending, unless that is a
// scheduled payment which the ledger has captured at its deadline. A limited client cannot see who
// else has signed an entry, so it must leave client empty to find incoming payments; naming the
// payer is an error.
func (c *Client) Lookup(ctx context.Context, reference, client string) ([]juno.PostedEntry, error) {
	entries, _, err := typed.Lookup(ctx, c.queryTyped, reference, client, 0)
	return entries, err
}

// sendTyped submits a command that package typed has built, and returns a refusal as an error.
func (c *Client) sendTyped(ctx context.Context, w typed.Write) (juno.Outcome, error) {
	return w.Send(ctx, c, c.queryTyped, &c.rules)
}

// queryTyped runs the queries that helper packages such as typed make, with consistency Quorum.
func (c *Client) queryTyped(ctx context.Context, q juno.Query) (juno.Rows, error) {
	return c.Query(ctx, q, Quorum)
}
