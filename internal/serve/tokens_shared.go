package serve

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/admin/revocations"
	"juno/internal/archive/objects"
	"juno/internal/archive/tail"
	"juno/internal/recovery/takeover"
	"juno/internal/serve/backend"
	"juno/internal/serve/bookarchive"
	"juno/internal/sys/vfs"
)

const (
	// A gateway looks for a new list of tokens with one read. It may have thousands of books, and a
	// primary expects a list only from a directory that it has replaced, or that has replaced it.
	lookEvery, lookSlowlyEvery = time.Second, 5 * time.Second
	// listEvery is how often a look is a listing, which also notices lists that were lost.
	listEvery = time.Minute
	// exchangeWithin is how long a start or a stop waits for the archive.
	exchangeWithin = 10 * time.Second
)

// sharedTokens is the goroutine that exchanges the lists of a token file with the archive. It is
// apart from the one that watches the file, which an archive that hangs must not delay.
type sharedTokens struct {
	*revocations.Directory
	ledger backend.Backend
	dir    *datadir.Directory
	store  objects.Store
	isBook bool
	warn   func(string)

	// content is the token file, as it was last put into effect.
	content atomic.Pointer[[]byte]
	// checked is when the last exchange began that has read the newest list, or the zero time.
	checked atomic.Pointer[time.Time]
	// wake asks for an exchange. If its value is not nil, that receives the result.
	wake chan chan error

	// wasPrimary stays true after a standby has taken over, so that a last revocation still counts.
	wasPrimary bool
	// listed is when the last successful listing began.
	listed time.Time
}

// share makes the file's revocations count in the other directories of a single-node ledger, and
// theirs in this one. It must run before the ledger is served, and stop after the last check.
func (f *tokenFile) share(b backend.Backend) (stop func(), _ error) {
	local, ok := b.(interface{ Directory() *datadir.Directory })
	// A generated token has no file, and ends with its process.
	if f == nil || !ok || f.options.Tokens == "" {
		return func() {}, nil
	}
	dir := local.Directory()
	f.revocations = cmp.Or(f.revocations, revocations.OfLedger(dir.Path))
	settings, err := dir.Settings(os.LookupEnv)
	if err != nil {
		return nil, err
	}
	archive := cmp.Or(f.options.Source, settings.Archive)
	if archive == "" {
		_ = f.revocations.ApplyInherited(f.applied) // they count even if they cannot be stored
		f.applyAgain()
		return func() {}, nil
	}
	s := &sharedTokens{
		Directory: f.revocations, ledger: b, dir: dir, isBook: f.isBook, warn: f.warn,
		store: f.options.Archive.Store(), wake: make(chan chan error, 1),
	}
	if s.store == nil {
		if s.store, err = objects.Open(archive, vfs.OS{}); err != nil {
			return nil, err
		}
	}
	s.content.Store(new(f.applied))
	s.checked.Store(new(time.Time))
	cancel := s.start()
	// A gateway starts while its archive is down, and checkAge then refuses its callers.
	_ = s.await() // run logs a failure
	_, passive := b.(*backend.Standby)
	// The exchange may have changed the file of a book, or the revocations.
	f.shared = s
	f.checkNow(f.options.Log)
	f.applyShared()
	return sync.OnceFunc(func() {
		defer cancel()
		// A switch-over may follow a revocation sooner than the next check of the file. The last
		// list of a book is left to its archiver, because the book may have been closed.
		if !passive && !f.isBook {
			f.checkNow(f.options.Log)
			_ = s.await() // run has logged a failure
		}
		f.shared = nil
		f.age.checked.Store(nil)
	}), nil
}

// withoutRevoked returns the content of the file without its revoked lines.
func (f *tokenFile) withoutRevoked(content []byte) []byte {
	if f.revocations == nil {
		return content
	}
	valid, names := f.revocations.Filter(content)
	if listed := strings.Join(slices.Compact(names), ", "); listed != f.refused {
		f.refused = listed
		if names != nil {
			f.warn(fmt.Sprintf("these tokens were revoked, and are refused: %s. Delete their "+
				"lines from %s", listed, f.paths[0]))
		}
	}
	if names != nil && f.isBook {
		_ = f.revocations.Correct() // after a failure, each reload leaves the lines out again
	}
	return valid
}

// noteContent asks for an exchange, because the token file has changed.
func (s *sharedTokens) noteContent(content []byte) {
	s.content.Store(&content)
	select {
	case s.wake <- nil:
	default:
	}
}

func (f *tokenFile) warn(text string) { f.options.Log.Warn(juno.Clean(text), "event", "warning") }

// start runs the exchanges until stop is called, after which they do not change the directory.
func (s *sharedTokens) start() (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		s.run(ctx)
	}()
	return func() {
		cancel()
		select {
		case <-ended:
		case <-time.After(time.Second): // a read of a folder hangs, and its result will be dropped
		}
	}
}

// run exchanges lists until ctx ends. It warns of the first failure in a row.
func (s *sharedTokens) run(ctx context.Context) {
	for failing := false; ; {
		pause := lookSlowlyEvery
		if !s.isBook && (failing || backend.IsCopy(s.dir.Path)) {
			pause = lookEvery
		}
		var result chan error
		changed := true
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
			changed = failing
		case result = <-s.wake:
		}
		limited, cancel := context.WithTimeout(ctx, exchangeWithin)
		began := time.Now()
		err := s.exchangeIfMounted(limited, changed)
		cancel()
		if !errors.Is(err, revocations.ErrUnread) {
			s.checked.Store(&began)
		}
		if err != nil && !failing && ctx.Err() == nil {
			s.warn(err.Error())
		}
		failing = err != nil
		if result != nil {
			result <- err
		}
	}
}

// exchangeIfMounted is exchange with an archive that is mounted before and after it. The ledger's
// own folder does not show that, because a round that is under way when the volume goes creates
// that folder in the empty mount point. Only a first claim creates the folder of the tail.
func (s *sharedTokens) exchangeIfMounted(ctx context.Context, changed bool) error {
	if state := tail.ReadState(vfs.OS{}, s.dir.Path); !state.Binds() || state.Beginning {
		return s.exchange(ctx, changed)
	}
	folder := tail.In(s.store, s.dir.Genesis.ID()).Folder
	errMount := objects.CheckMounted(folder)
	if errMount == nil {
		err := s.exchange(ctx, changed)
		if errMount = objects.CheckMounted(folder); errMount == nil {
			return err
		}
	}
	err := fmt.Errorf("%w: %w", revocations.ErrUnread, errMount)
	if s.wasPrimary && changed {
		err = unarchived(err)
	}
	if s.isBook {
		return err
	}
	return errors.Join(err, s.Note(*s.content.Load()))
}

// exchange merges the newest list. The primary also stores a new one if its file has changed.
// Unless the error is an ErrUnread, the directory has every revocation from before the call.
func (s *sharedTokens) exchange(ctx context.Context, changed bool) error {
	isCopy, content := backend.IsCopy(s.dir.Path), *s.content.Load()
	// An archive that is only a backup gets no lists from a gateway.
	if !isCopy && !takeover.IsBound(vfs.OS{}, s.dir.Path) {
		return nil
	}
	lists := revocations.Archive{Store: s.store, Ledger: s.dir.Genesis.ID()}
	// A listing costs too much for each of the books that a gateway has as their primary.
	listingDue := time.Since(s.listed) >= listEvery && (isCopy || !s.isBook)
	if !changed && !listingDue && s.IsCurrent(ctx, lists) {
		return nil
	}
	opens := s.listed.IsZero()
	s.listed, s.wasPrimary = time.Now(), s.wasPrimary || !isCopy
	if s.isBook {
		return s.exchangeOfBook(ctx, changed && !isCopy && !opens)
	}
	errNote := s.Note(content)
	// The primary pulls too, because a failed Push does not show whether it has read the archive.
	_, err := s.Pull(ctx, lists)
	if s.wasPrimary && !errors.Is(err, revocations.ErrUnread) {
		err = s.Push(ctx, lists,
			func() (revocations.File, error) { return revocations.File{Tokens: content}, nil })
	}
	if s.wasPrimary && changed {
		err = unarchived(err)
	}
	return errors.Join(err, errNote)
}

// exchangeOfBook is exchange for a book. The archiver stores the first list of a primary.
func (s *sharedTokens) exchangeOfBook(ctx context.Context, pushes bool) error {
	book := bookarchive.Open(s.dir)
	revoked, err := book.Pull(ctx, s.store)
	if revoked != nil {
		s.warn("the archive no longer lists these tokens: " + strings.Join(revoked, ", "))
	}
	if !pushes {
		return err
	} else if errors.Is(err, revocations.ErrUnread) {
		return unarchived(err)
	}
	// An idle book may not know yet that it was replaced. Its list would revoke the new tokens.
	if err := checkPrimary(ctx, s.ledger, s.dir.Path); err != nil {
		return unarchived(err)
	}
	return unarchived(book.Push(ctx, s.store))
}

func unarchived(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("the archive may lack the last change of the token file, so a standby may "+
		"admit a revoked token: %w", err)
}

// await returns the result of a new exchange. A read of a folder that hangs ignores its context, so
// await has a time limit of its own.
func (s *sharedTokens) await() error {
	result, late := make(chan error, 1), time.After(exchangeWithin)
	for wake := s.wake; ; {
		select {
		case wake <- result:
			wake = nil
		case err := <-result:
			return err
		case <-late:
			return fmt.Errorf("%w: the archive does not answer", revocations.ErrUnread)
		}
	}
}
