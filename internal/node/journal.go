package node

import (
	"context"

	"juno"
	"juno/internal/write/typed"
)

// Post posts a journal entry and waits for its outcome.
//
// It returns an error unless the command was applied. The error is a *juno.RefusalError if the
// command is invalid or the ledger refused it. After an error that wraps juno.ErrUnknown, the
// command may have been applied. An entry with a Reference can always be posted again: it is
// applied once, and later outcomes are marked Replayed.
func (c *Client) Post(ctx context.Context, entry juno.JournalEntry) (juno.Outcome, error) {
	return c.sendTyped(ctx, typed.Post(entry))
}

// Reverse takes back the journal entry that this client has posted under reference, by posting it
// again with debit and credit swapped. reversal may have its own reference, date, memo and tags,
// and has no postings.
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

// SetAccount changes those properties of an account that are set in settings.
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

// Balances returns a page of balances.
func (c *Client) Balances(ctx context.Context, q juno.BalanceQuery) (juno.BalancePage, error) {
	return typed.Balances(ctx, c.queryTyped, q)
}

// Lookup returns the journal entry that a client has posted under a reference, or all entries of
// the group with that reference. The result is empty if the reference is unused. An empty client
// stands for all clients.
//
// If only a pending entry has the reference, the error wraps juno.ErrPending, until that entry is
// captured as scheduled. A limited client sees no other signer, so it finds incoming payments only
// with an empty client.
func (c *Client) Lookup(ctx context.Context, reference, client string) ([]juno.PostedEntry, error) {
	entries, _, err := typed.Lookup(ctx, c.queryTyped, reference, client, 0)
	return entries, err
}

func (c *Client) sendTyped(ctx context.Context, w typed.Write) (juno.Outcome, error) {
	return w.Send(ctx, c, c.queryTyped, &c.rules)
}

func (c *Client) queryTyped(ctx context.Context, q juno.Query) (juno.Rows, error) {
	return c.ledger.Query(ctx, q)
}
