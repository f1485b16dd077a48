package archiver

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"

	"juno/datadir"
	"juno/internal/serve/backend"
	"juno/internal/serve/bookarchive"
	"juno/internal/serve/bookroot"
	"juno/internal/storage/tail"
)

// bookTokens is what an archiver knows of a book's token file. The rounds keep a list of its lines
// in the archive, so that a restore or a standby can tell which tokens are valid.
type bookTokens struct {
	polled   []byte            // the file's content at the last call of tokensChanged
	archived [sha256.Size]byte // the book's fingerprint before the last successful upload
}

// newBookTokens returns nil for a directory that is no book. A directory with a token file counts
// as a book, because a book may have an archiver of its own.
func newBookTokens(path string, isBook bool) *bookTokens {
	content, err := bookroot.ReadTokens(path)
	if err != nil && !isBook {
		return nil
	}
	return &bookTokens{polled: content}
}

// tokensChanged reports whether the token file has changed since the previous call.
func (a *Archiver) tokensChanged() bool {
	if a.tokens == nil {
		return false
	}
	before := a.tokens.polled
	a.tokens.polled, _ = bookroot.ReadTokens(a.to.dir.Path)
	return !bytes.Equal(before, a.tokens.polled)
}

// archiveTokens adds a list of the token file's lines to the archive, if they have changed.
func (a *Archiver) archiveTokens(ctx context.Context) error {
	// Without its tail, a book could not yet take over from the archive. The next round comes as
	// soon as the tail has begun.
	if a.tokens == nil || a.ledger.Internal().LacksTail() {
		return nil
	}
	// The tokens of a copy may be outdated. A directory that was lost, moved or replaced has not
	// revoked its tokens.
	book := bookarchive.Open(a.to.dir)
	fingerprint, path := book.Fingerprint(), a.to.dir.Path
	if fingerprint == a.tokens.archived {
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
	a.tokens.archived = fingerprint
	return nil
}

// pullTokens applies the changes of tokens that an earlier primary has acknowledged. It must follow
// the claim of the tail, after which that primary acknowledges none.
func (a *Archiver) pullTokens(ctx context.Context) error {
	if a.tokens == nil || !a.ledger.Internal().CommitsInArchive() {
		return nil
	}
	if _, err := bookarchive.Open(a.to.dir).Pull(ctx, a.store); err != nil {
		return fmt.Errorf("cannot look for tokens that were revoked: %w", err)
	}
	return nil
}
