package serve

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"juno/internal/serve/backend"
	"juno/internal/serve/bookroot"
)

const (
	// booksMax bounds the open ledgers of a process: each takes memory and CPU time while idle.
	booksMax = 1000
	// filesPerBook is the part of the open-file limit that each book needs. Half of it is left to
	// the connections, and a small book has about 16 files open.
	filesPerBook = 64
	// startWithin is how long StartBooks waits for the ledgers. Each is served once it is open.
	startWithin = 10 * time.Second
)

// Opener opens the ledger of a book. The log names the book.
type Opener func(ctx context.Context, path string, o backend.Options, log *slog.Logger) (
	_ backend.Backend, close func() error, _ error)

// bookSet holds the books in a directory, such as tenants/north and tenants/south. Its methods
// freeze and close accept a nil receiver.
type bookSet struct {
	root    string
	options Options
	open    Opener
	names   *bookroot.Names

	capacity, opening chan struct{} // a slot for each ledger that is open, and that is being opened
	ctx               context.Context
	stop              context.CancelFunc
	running           sync.WaitGroup
	count             atomic.Int64 // of tenants

	// Only the goroutine that scans uses these.
	tenants  map[string]*tenant
	problems map[string]bool // that the last scan has logged

	served atomic.Pointer[map[string]*book] // never changed in place

	mu       sync.Mutex
	frozen   bool
	closeErr error // of the ledgers
}

// StartBooks is Start for each subdirectory of root that has a token file, now or later. A book is
// served below /NAME/, and as the database NAME. Options.Tokens may read the metrics of all.
func StartBooks(root string, open Opener, o Options) (*Server, error) {
	o.books = true
	s, err := newServer(nil, o)
	if err != nil {
		return nil, err
	}
	if err := bookroot.Check(root); err != nil {
		return nil, err
	}
	if s.access, err = newAccess(s.options); err != nil {
		return nil, err
	}
	s.books = newBookSet(root, open, s.options, filesMax())
	if err := s.openPorts(s.prepareRoutes()); err != nil {
		return nil, err
	}
	s.books.scan(false)
	first := slices.Collect(maps.Values(s.books.tenants))
	s.unwatch = poll(o.Reload, func(forced bool) {
		checkAll(s.access.files, s.options.Log, forced)
		s.books.scan(forced)
	})
	ctx, cancel := context.WithTimeout(context.Background(), startWithin)
	defer cancel()
	for _, t := range first {
		select {
		case <-t.tried.Done():
		case <-ctx.Done():
		}
	}
	return s, nil
}

// newBookSet returns the books of a process that may have the given number of files open. The ports
// may take half of those.
func newBookSet(root string, open Opener, o Options, files uint64) *bookSet {
	s := &bookSet{
		root: root, options: o, open: open, tenants: map[string]*tenant{},
		names:    bookroot.NewNames(root),
		capacity: make(chan struct{}, min(booksMax, files/filesPerBook)),
		// A replay takes much memory, and after a crash every ledger has one.
		opening: make(chan struct{}, max(4, runtime.GOMAXPROCS(0))),
	}
	s.ctx, s.stop = context.WithCancel(context.Background())
	s.served.Store(&map[string]*book{})
	return s
}

// scan starts a tenant for each new book. A tenant notices by itself that its book is gone. With
// forced, as after SIGHUP, every tenant also reloads its tokens.
func (s *bookSet) scan(forced bool) {
	problems := map[string]bool{}
	report := func(text string) {
		if !s.problems[text] {
			s.options.Log.Warn(text, "event", "warning")
		}
		problems[text] = true
	}
	maps.DeleteFunc(s.tenants, func(_ string, t *tenant) bool { return t.ended.Load() })
	entries, err := os.ReadDir(s.root)
	if err != nil {
		report("cannot look for new books: " + err.Error())
	}
	var added []*tenant
	for _, entry := range entries {
		name := entry.Name()
		switch path := filepath.Join(s.root, name); {
		case s.tenants[name] != nil || strings.HasPrefix(name, "."):
		case !isFile(filepath.Join(path, bookroot.TokensName)):
			if isFile(filepath.Join(path, bookroot.GenesisName)) {
				report(fmt.Sprintf("%s is not served while it has no file %s", path,
					bookroot.TokensName))
			}
		case !bookroot.IsName(name):
			report(fmt.Sprintf("%q is not served: %v", path, bookroot.ErrName))
		default:
			s.tenants[name] = newTenant(s, name)
			added = append(added, s.tenants[name])
		}
	}
	s.problems = problems
	s.count.Store(int64(len(s.tenants)))
	for _, t := range s.tenants {
		if forced {
			t.requestReload()
		}
	}
	for _, t := range added {
		s.running.Go(func() { t.run(s.ctx) })
	}
}

func isFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}

// publish routes new callers of a name to a book, or to none if b is nil. It reports false once the
// server is stopping.
func (s *bookSet) publish(name string, b *book) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.frozen {
		return false
	}
	next := maps.Clone(*s.served.Load())
	next[name] = b
	if b == nil {
		delete(next, name)
	}
	s.served.Store(&next)
	return true
}

// freeze returns the books that are served, and makes later calls of publish fail.
func (s *bookSet) freeze() []*book {
	if s == nil {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.frozen = true
	return slices.Collect(maps.Values(*s.served.Load()))
}

// noteClosing keeps the error of a ledger that a stop has closed, for the exit code.
func (s *bookSet) noteClosing(name string, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err != nil && s.frozen {
		s.closeErr = errors.Join(s.closeErr, fmt.Errorf("book %s: %w", name, err))
	}
}

// close closes all ledgers.
func (s *bookSet) close() error {
	if s == nil {
		return nil
	}
	s.stop()
	s.running.Wait()
	return s.closeErr
}
