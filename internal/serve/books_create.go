package serve

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/admin/bookroot"
	"juno/internal/archive/coverage"
	"juno/internal/archive/objects"
	"juno/internal/command/manage"
	"juno/internal/serve/backend"
	"juno/internal/serve/bookarchive"
	"juno/internal/sys/vfs"
)

// This file creates books. creation.go in package bookarchive explains the order of the steps.

const (
	// creatingName is the folder of a root in which a new book is made. The gateway ignores it.
	creatingName = ".creating"
	// creationPoll is how often a managing call looks whether a new book has taken its next step.
	creationPoll = 20 * time.Millisecond
)

// Create implements manage.Books.
func (s *bookSet) Create(ctx context.Context, name string) (none juno.ClusterID, _ error) {
	ctx, cancel := context.WithTimeout(ctx, manageWithin)
	defer cancel()
	path := filepath.Join(s.root, name)
	if !bookroot.IsName(name) {
		return s.confirm(ctx, name)
	}
	if exists(path) {
		if s.isLeftUnfinished(ctx, name, path) && s.mayFinish(ctx) {
			s.takeOver(ctx, name, path)
		}
		return s.confirm(ctx, name)
	}
	if err := s.create(ctx, name, path); err != nil {
		return none, err
	}
	if s.isLeftUnfinished(ctx, name, path) {
		s.takeOver(ctx, name, path)
	}
	ledger, err := s.confirm(ctx, name)
	if failure, ok := errors.AsType[*manage.Error](err); ok && failure.Kind == manage.Unavailable {
		return none, manage.Errorf(manage.Unknown, "the book exists, but: %v", err)
	}
	return ledger, err
}

// confirm returns the hash of a book's ledger, once the book is open and in its archive. An earlier
// call may have ended before that.
func (s *bookSet) confirm(ctx context.Context, name string) (none juno.ClusterID, _ error) {
	b, err := s.hold(ctx, name)
	if err != nil {
		return none, err
	}
	defer b.release()
	if err := b.awaitFirstRound(ctx); err != nil {
		return none, manage.Errorf(manage.Unknown, "%v", err)
	}
	if err := b.archive(ctx); err != nil {
		return none, err
	}
	if b.store != nil {
		bookarchive.NoteFinished(ctx, b.store, b.dir.Genesis.ID())
	}
	return b.dir.Genesis.ID(), nil
}

// create makes the directory of a book, unless a concurrent call has done so.
func (s *bookSet) create(ctx context.Context, name, path string) error {
	key, err := s.checkCreation(ctx, name)
	if err != nil {
		return err
	}
	s.creating.Lock()
	defer s.creating.Unlock()
	if exists(path) {
		return nil
	}
	s.scan(false)
	if s.count.Load() >= int64(cap(s.capacity)) {
		return manage.Errorf(manage.Conflict, "%v", s.limitError())
	}
	// A crash must not leave a book without its tokens, so it gets its path when it is complete.
	partial := filepath.Join(s.root, creatingName)
	if err := s.fill(ctx, key, name, partial); err != nil {
		return creationError(errors.Join(err, os.RemoveAll(partial)))
	}
	if err := os.Rename(partial, path); err != nil {
		return creationError(errors.Join(err, os.RemoveAll(partial)))
	}
	if err := (vfs.OS{}).SyncDir(s.root); err != nil {
		return manage.Errorf(manage.Unknown, "cannot create the book: %v", err)
	}
	return nil
}

// fill replaces a folder by the directory of a new book.
func (s *bookSet) fill(ctx context.Context, key bookarchive.MasterKey, name, folder string) error {
	var dir *datadir.Directory
	err := os.RemoveAll(folder)
	if store := s.options.Archive.Store(); err == nil && store != nil {
		dir, err = key.CreateClaimed(ctx, store, name, folder, s.options.SignAs)
	} else if err == nil {
		dir, err = key.Create(folder, s.options.SignAs)
	}
	if err != nil {
		return err
	}
	return vfs.WriteFile(vfs.OS{}, filepath.Join(folder, bookroot.TokensName),
		bookroot.Bind(nil, dir.Genesis.ID()))
}

func creationError(err error) error {
	kind := manage.Unavailable
	switch {
	case errors.Is(err, bookarchive.ErrOtherKey), errors.Is(err, bookarchive.ErrNameTaken),
		errors.Is(err, objects.ErrUnconditional):
		kind = manage.Conflict
	case errors.Is(err, bookarchive.ErrClaimUnknown):
		kind = manage.Unknown
	}
	return manage.Errorf(kind, "cannot create the book: %v", err)
}

// checkCreation returns the master key for a new book, or why the gateway must not create it.
func (s *bookSet) checkCreation(ctx context.Context, name string) (bookarchive.MasterKey, error) {
	if s.options.SignAs == "" {
		return nil, manage.Errorf(manage.Conflict, "nobody could write to a new book: start the "+
			"gateway with --sign-as CLIENT")
	}
	if err := s.checkNotServed(name); err != nil {
		return nil, err
	}
	store := s.options.Archive.Store()
	key, err := s.masterKey(ctx, store)
	if err == nil {
		err = s.checkPrimary(ctx)
	}
	if err != nil || store == nil || s.options.Archive.Follows() == "" || len(s.openBooks()) > 0 {
		return key, err
	}
	// Two gateways without books cannot tell from those which of them is the primary. Either may
	// finish a first book that the other has begun.
	unfinished, err := bookarchive.IsUnfinished(ctx, store, name)
	if err == nil && !unfinished {
		err = bookarchive.ClaimFirst(ctx, store, s.root)
	}
	if errors.Is(err, bookarchive.ErrNotFirst) {
		return nil, manage.Errorf(manage.Unavailable, "%v", err)
	}
	return key, archiveError(err, manage.Unavailable)
}

// isLeftUnfinished reports whether a book is a standby here, because another gateway has begun its
// tail, and has not finished its creation.
func (s *bookSet) isLeftUnfinished(ctx context.Context, name, path string) bool {
	store := s.options.Archive.Store()
	if store == nil {
		return false
	}
	// A new directory learns its role when it is opened. If that fails, confirm says so.
	if t := s.tenantOf(name); t != nil {
		select {
		case <-t.tried.Done():
		case <-ctx.Done():
		}
	}
	if !backend.IsCopy(path) {
		return false
	}
	unfinished, _ := bookarchive.IsUnfinished(ctx, store, name)
	return unfinished
}

// mayFinish reports whether the gateway may take over an unfinished book. Before the archive has a
// finished one, no gateway is the primary, so either may.
func (s *bookSet) mayFinish(ctx context.Context) bool {
	if s.checkPrimary(ctx) == nil {
		return true
	}
	hasBooks, err := bookarchive.HasBooks(ctx, s.options.Archive.Store())
	return err == nil && !hasBooks && len(s.openBooks()) <= 1
}

// takeOver promotes the standby of a book, and waits until it is served as the primary. It ignores
// a failure, which confirm then reports.
func (s *bookSet) takeOver(ctx context.Context, name, path string) {
	if backend.PromoteRunning(ctx, path, false) != nil && backend.IsCopy(path) {
		return
	}
	_ = await(ctx, func() bool {
		b := (*s.served.Load())[name]
		return b != nil && b.backend != nil && b.backend.Verdict().Writes == nil
	})
}

// awaitFirstRound waits until the archive has entries of a book. Before that, no restore would find
// the book, so it must admit nobody.
func (h *heldBook) awaitFirstRound(ctx context.Context) error {
	tracker := coverage.Tracker{FS: vfs.OS{}, Dir: h.dir}
	hasRun := func() bool { return tracker.Last().Reached > 0 }
	if h.store == nil || hasRun() {
		return nil
	}
	g, err := bookarchive.Unfinished(ctx, h.store, h.dir.Genesis.ID())
	if g != nil {
		err = await(ctx, hasRun)
	}
	if err != nil {
		return fmt.Errorf("the archive does not have the new book yet: %w", err)
	}
	return nil
}

// await polls a condition until it holds, or ctx ends.
func await(ctx context.Context, holds func() bool) error {
	for tick := time.Tick(creationPoll); !holds(); {
		select {
		case <-tick:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}
