package client

import (
	"context"

	"juno"
	"juno/internal/write/typed"
)

// PostAll posts up to juno.AtomicCommandsMax journal entries in order, all or none. Once they are
// sent it returns an outcome for each, even together with an error.
//
// It returns the same errors as Post. If the ledger refuses the batch, the *juno.RefusalError names
// the entry that caused it; the outcomes of the others have juno.CodeAtomic. If every entry has a
// Reference the call can always be repeated. A batch of which only some entries are already in the
// ledger is refused.
func (c *Client) PostAll(ctx context.Context, entries []juno.JournalEntry) ([]juno.Outcome, error) {
	return typed.PostAll(ctx, entries, c, c.queryTyped, &c.rules)
}
