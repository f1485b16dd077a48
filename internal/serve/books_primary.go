package serve

import (
	"context"
	"errors"
	"maps"
	"slices"

	"juno/internal/admin/bookroot"
	"juno/internal/archive/tail"
	"juno/internal/command/manage"
	"juno/internal/serve/backend"
	"juno/internal/serve/bookarchive"
)

// This file decides whether a gateway is the primary of its books. Only that gateway may create a
// book, because a standby would serve the new book apart from all others.

// checkPrimary fails unless the gateway is the primary of a book, or is the first to get one.
func (s *bookSet) checkPrimary(ctx context.Context) error {
	// A gateway that has just started learns that it was replaced when it opens its books.
	for _, t := range s.allTenants() {
		if len(s.openBooks()) > 0 {
			break
		}
		select {
		case <-t.tried.Done():
		case <-ctx.Done():
			return manage.Errorf(manage.Unavailable, "the gateway is still opening its books")
		}
	}
	var err error
	for _, b := range s.openBooks() {
		if err = b.checkPrimary(ctx); err == nil {
			return nil
		}
	}
	if err != nil {
		return manage.Errorf(manage.Unavailable, "this gateway cannot write to any book: %v", err)
	}
	return s.checkNoOtherPrimary(ctx)
}

func (s *bookSet) allTenants() []*tenant {
	s.scanning.Lock()
	defer s.scanning.Unlock()
	return slices.Collect(maps.Values(s.tenants))
}

func (s *bookSet) openBooks() []*book {
	return slices.DeleteFunc(slices.Collect(maps.Values(*s.served.Load())),
		func(b *book) bool { return b.backend == nil })
}

// hasPrimary reports whether the gateway has an open book that is no copy.
func (s *bookSet) hasPrimary() bool {
	return slices.ContainsFunc(s.openBooks(), func(b *book) bool {
		return !backend.IsCopy(b.size.disk.Directory().Path)
	})
}

// CheckRoot implements manage.Books.
func (s *bookSet) CheckRoot(ctx context.Context) error {
	waits := func(t *tenant) bool { return t.tried.Err() == nil || t.awaitsArchive.Load() }
	if s.options.Archive.Enabled() && slices.ContainsFunc(s.allTenants(), waits) {
		return manage.Errorf(manage.Unavailable, "the books wait for the archive")
	}
	return s.checkNoOtherPrimary(ctx)
}

// checkNoOtherPrimary fails if the books have their primary elsewhere, or may have.
func (s *bookSet) checkNoOtherPrimary(ctx context.Context) error {
	// The archive is read first, because a new book is finished only after the root has it.
	var archived bool
	var errArchive error
	if store := s.options.Archive.Store(); store != nil && !s.hasPrimary() {
		archived, errArchive = bookarchive.HasBooks(ctx, store)
	}
	books, _ := bookroot.List(s.root, func(string) {}) // scan logs what cannot be read
	books = slices.DeleteFunc(books, func(b bookroot.Book) bool { return b.Genesis == nil })
	var why string
	switch {
	case slices.ContainsFunc(books, func(b bookroot.Book) bool { return !backend.IsCopy(b.Path) }):
		return nil
	case len(books) > 0:
		why = "every book here is a copy: call the primary, or run juno promote --books"
	case errArchive != nil:
		why = "this gateway has no books, and cannot read its archive"
	case !archived:
		return nil
	case s.options.Archive.Follows() != "":
		why = "this gateway is a standby, and has not fetched the archive's books yet"
	default:
		why = "the archive has books, and this gateway has none: run juno restore --books. If " +
			"you have deleted them, delete their names in the archive's folder books too"
	}
	return manage.Errorf(manage.Unavailable, "%s", why)
}

var errStandby = errors.New("it has only a standby or a copy, so call the primary")

// checkPrimary asks the archive whether the open book is still the primary. It does not rely on the
// lease of reads, because a new primary takes the tokens from the archive without a pause.
func (b *book) checkPrimary(ctx context.Context) error {
	return checkPrimary(ctx, b.backend, b.size.disk.Directory().Path)
}

// checkPrimary is book.checkPrimary for the open ledger in a directory.
func checkPrimary(ctx context.Context, ledger backend.Backend, path string) error {
	if backend.IsCopy(path) {
		return errStandby
	}
	// A backend of another type waits for its archive, or has taken over without one.
	node, runs := ledger.(*backend.Local)
	if !runs {
		return ledger.Verdict().Writes
	}
	err := node.Internal().Guard().CheckTail(ctx)
	if errors.Is(err, tail.ErrTaken) {
		return errStandby
	}
	return err
}
