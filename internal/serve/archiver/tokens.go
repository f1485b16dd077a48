package archiver

import (
	"context"
	"errors"
	"fmt"

	"juno/datadir"
	"juno/internal/admin/bookroot"
	"juno/internal/admin/revocations"
	"juno/internal/archive/tail"
	"juno/internal/serve/backend"
	"juno/internal/serve/bookarchive"
)

// isBook reports whether the rounds keep a list of a book's tokens in the archive. A directory with
// a token file counts as a book, because a book may have an archiver of its own. A gateway of one
// ledger stores the lists of its file itself.
func isBook(path string, o Options) bool {
	_, err := bookroot.ReadTokens(path)
	return o.Book || err == nil && !o.inService && !revocations.HasOtherFile(path)
}

// archiveTokens adds a list of the token file's lines to the archive, if they have changed.
func (a *Archiver) archiveTokens(ctx context.Context) error {
	// Without its tail, a book could not yet take over from the archive. The next round comes as
	// soon as the tail has begun.
	if !a.isBook || a.ledger.Internal().LacksTail() {
		return nil
	}
	// The tokens of a copy may be outdated. A directory that was lost, moved or replaced has not
	// revoked its tokens.
	book := bookarchive.Open(a.to.dir)
	fingerprint, path := book.Fingerprint(), a.to.dir.Path
	if fingerprint == a.archivedTokens {
		return nil
	}
	dir, err := datadir.Open(path)
	if err != nil || dir.Genesis.ID() != a.o.ID || backend.IsCopy(path) {
		return nil
	}
	// An idle book may not know yet that it was replaced. If it is closed, its empty list would
	// revoke the tokens of the new primary.
	if err := a.guard.CheckTail(ctx); errors.Is(err, tail.ErrTaken) {
		return nil
	}
	if err := book.Push(ctx, a.store); err != nil {
		return fmt.Errorf("archive the list of tokens: %w", err)
	}
	a.archivedTokens = fingerprint
	return nil
}
