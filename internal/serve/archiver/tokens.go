package archiver

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	"juno/datadir"
	"juno/internal/serve/backend"
	"juno/internal/serve/bookroot"
	"juno/internal/storage/archivefile"
)

// bookTokens is what an archiver knows of a book's token file. The rounds keep a list of its lines
// in the archive, so that a restore can tell which tokens of a backup were revoked since.
type bookTokens struct {
	polled   []byte   // the file's content at the last call of tokensChanged
	archived []string // the lines that the archive is known to list; nil before the first round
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
	if a.tokens == nil {
		return nil
	}
	path := a.to.dir.Path
	// A file that is missing or unreadable admits nobody, and so gets an empty list.
	content, _ := bookroot.ReadTokens(path)
	lines := bookroot.LineHashes(content)
	if a.tokens.archived != nil && slices.Equal(lines, a.tokens.archived) {
		return nil
	}
	// The tokens of a copy may be outdated. A directory that was lost, moved or replaced has not
	// revoked its tokens.
	dir, err := datadir.Open(path)
	if err != nil || dir.Genesis.ID() != a.o.ID || backend.IsCopy(path) {
		return nil
	}
	err = archivefile.PutTokenList(ctx, a.store, a.o.ID, archivefile.TokenList{Lines: lines})
	if err != nil {
		return fmt.Errorf("archive the list of tokens: %w", err)
	}
	a.tokens.archived = lines
	return nil
}
