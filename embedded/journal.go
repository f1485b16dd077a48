package embedded

import (
	"context"

	"juno"
	"juno/internal/command/typed"
)

// Post posts a journal entry and waits for its outcome.
//
// Like Reverse, OpenAccount and SetAccount, and unlike Submit, it returns an error unless the
// command was applied: a *juno.RefusalError if it is invalid or the ledger refused it. After an
// error that wraps juno.ErrUnknown it may have been applied. An entry with a Reference can always
// be posted again: it is applied once, and later outcomes are Replayed.
func (c *Client) Post(ctx context.Context, entry juno.JournalEntry) (juno.Outcome, error) {
	return c.sendTyped(ctx, typed.Post(entry))
}

// Reverse posts this client's entry with a reference again, with debit and credit swapped. The
// reversal has its own reference, date, memo and tags, all optional, and no postings.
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

// Balances returns a page of balances.
func (c *Client) Balances(ctx context.Context, q juno.BalanceQuery) (juno.BalancePage, error) {
	return typed.Balances(ctx, c.queryTyped, q)
}

// Lookup returns the entry that a client posted under a reference, or all entries of its group with
// that reference; none if it is unused. The empty client stands for all clients. If only a pending
// entry has the reference the error wraps juno.ErrPending, until it is captured as scheduled.
// A limited client sees no other signer, so it finds incoming payments only without a client.
func (c *Client) Lookup(ctx context.Context, reference, client string) ([]juno.PostedEntry, error) {
	entries, _, err := typed.Lookup(ctx, c.queryTyped, reference, client, 0, nil)
	return entries, err
}

func (c *Client) sendTyped(ctx context.Context, w typed.Write) (juno.Outcome, error) {
	return w.Send(ctx, c, c.queryTyped, &c.rules)
}

func (c *Client) queryTyped(ctx context.Context, q juno.Query) (juno.Rows, error) {
	return c.ledger.Query(ctx, q)
}
