package node

import (
	"context"

	"juno"
	"juno/internal/write/typed"
)

// PostAll posts up to juno.AtomicCommandsMax journal entries in order, atomically. Once they are
// sent, it returns an outcome for each, also together with an error. Its errors are like Post's. A
// *juno.RefusalError names the entry that caused it, and the outcomes of the others have
// juno.CodeAtomic.
//
// If every entry has a Reference, the call can always be repeated. A batch is refused if only some
// of its entries are already in the ledger.
func (c *Client) PostAll(ctx context.Context, entries []juno.JournalEntry) ([]juno.Outcome, error) {
	return typed.PostAll(ctx, entries, c, c.queryTyped, &c.rules)
}
