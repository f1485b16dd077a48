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

	"juno/internal/admin/bookroot"
	"juno/internal/serve/backend"
)

const (
	// booksMax bounds the open ledgers of a process: each takes memory and CPU time while idle.
	booksMax = 1000
	// filesPerBook is the part of the open-file limit that each book needs. A small book has about
	// 16 files open, and a large one 50. The connections get what the books leave.
	filesPerBook = 64
	// startWithin is how long StartBooks waits for the ledgers. Each is served once it is open.
	startWithin = 10 * time.Second
)

// Opener opens the ledger of a book, and returns it with the function that closes it. The events of
// log have the name of the book.
type Opener func(ctx context.Context, path string, o backend.Options, log *slog.Logger) (
	_ backend.Backend, close func() error, _ error)

// bookSet holds the books in a directory, such as tenants/north and tenants/south. Its methods
// freeze and close accept a nil receiver.
type bookSet struct {
	root    string
	options Options
	open    Opener
	names   *bookroot.Names

	// capacity and opening are semaphores. capacity has a slot taken for each ledger that is open
	// or being opened, and opening for each call of open that is running.
	capacity, opening chan struct{}
	ctx               context.Context // of the tenants; stop cancels it
	stop              context.CancelFunc
	running           sync.WaitGroup // the goroutines of the tenants
	count             atomic.Int64   // the length of tenants, for other goroutines

	// stopping is closed by freeze.
	stopping chan struct{}

	// creating is held while a managing call makes a book.
	creating sync.Mutex

	// scanning guards the next two. tenants has the tenants by name. problems has the warnings of
	// the last scan, which the next scan does not log again.
	scanning sync.Mutex
	tenants  map[string]*tenant
	problems map[string]bool

	// served has the books by name, for routing callers. publish replaces the map and never changes
	// it, so readers need no lock.
	served atomic.Pointer[map[string]*book]

	mu       sync.Mutex
	frozen   bool  // set by freeze, when the server stops
	closeErr error // the errors in closing ledgers since then
}

// StartBooks is Start for each subdirectory of root that has a token file, now or later. A book is
// served below /NAME/, and as the database NAME. The tokens of Options.Tokens give access to no
// book, but the unlimited ones may read the metrics of all books, and some may manage the books.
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
	s.serveSessions()
	first := s.books.scan(false)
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

// newBookSet returns an empty set for a process that may have the given number of files open.
func newBookSet(root string, open Opener, o Options, files uint64) *bookSet {
	s := &bookSet{
		root: root, options: o, open: open, tenants: map[string]*tenant{},
		names: bookroot.NewNames(root), stopping: make(chan struct{}),
		capacity: make(chan struct{}, min(booksMax, files/filesPerBook)),
		// Few ledgers are opened at a time, because replaying a log takes much memory, and after a
		// crash every ledger has to replay its log.
		opening: make(chan struct{}, max(4, runtime.GOMAXPROCS(0))),
	}
	s.ctx, s.stop = context.WithCancel(context.Background())
	s.served.Store(&map[string]*book{})
	return s
}

// scan starts a tenant for each new book. A tenant notices by itself that its book is gone. With
// forced, as after SIGHUP, every tenant also reloads its tokens. It returns the new tenants.
func (s *bookSet) scan(forced bool) (added []*tenant) {
	s.scanning.Lock()
	defer s.scanning.Unlock()
	if s.ctx.Err() != nil {
		return nil
	}
	problems := map[string]bool{}
	report := func(text string) {
		if !s.problems[text] {
			s.options.Log.Warn(text, "event", "warning")
		}
		problems[text] = true
	}
	maps.DeleteFunc(s.tenants, func(_ string, t *tenant) bool { return t.ended.Err() != nil })
	entries, err := os.ReadDir(s.root)
	if err != nil {
		report("cannot look for new books: " + err.Error())
	}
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
	return added
}

// tenantOf returns the tenant of a name, or nil. It does not wait for the next regular scan.
func (s *bookSet) tenantOf(name string) *tenant {
	s.scan(false)
	s.scanning.Lock()
	defer s.scanning.Unlock()
	return s.tenants[name]
}

func (s *bookSet) limitError() error {
	return fmt.Errorf("the gateway has its limit of %d books open: it is %d, or one for every %d "+
		"files of ulimit -n", cap(s.capacity), booksMax, filesPerBook)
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
	if !s.frozen {
		close(s.stopping)
	}
	s.frozen = true
	return slices.Collect(maps.Values(*s.served.Load()))
}

// noteClosing keeps the error in closing a ledger if the server is stopping. Server.Close returns
// that error, so that it reaches the exit code.
func (s *bookSet) noteClosing(name string, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err != nil && s.frozen {
		s.closeErr = errors.Join(s.closeErr, fmt.Errorf("book %s: %w", name, err))
	}
}

// close ends all tenants, and waits until they have closed their ledgers.
func (s *bookSet) close() error {
	if s == nil {
		return nil
	}
	// A managing call may still scan, and must start no tenant during the wait.
	s.scanning.Lock()
	s.stop()
	s.scanning.Unlock()
	s.running.Wait()
	return s.closeErr
}
