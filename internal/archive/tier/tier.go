// Package tier reads the entries that a log has dropped from an archive that is not trusted.
// docs/internals/DECISIONS.md#archives gives the reasons for its design.
//
// Read tier.go first. reader.go serves reads from the cache, and fetch.go fills the cache.
//
// # Concepts
//
// An archive is a copy of the log in a directory or a bucket. Each of its files has a range of
// entries, which the file's name states, and their commit certificates. A commit certificate, also
// called a proof, holds the signatures with which a quorum committed an entry. The first file may
// begin with a snapshot of the state in place of the earliest entries.
//
// A position is the index of an entry with its chain hash, which covers all entries up to there. An
// anchor is a position that the node knows to be in its own chain: the genesis, the start of its
// log, and some of the entries that it dropped or has proven since, such as the last entries of
// files. A span is the entries between two neighbouring anchors. They are proven when the chain
// hash over them leads from one anchor to the other.
//
// A chunk is a range of proven entries with their certificates, in a file of the cache. One
// goroutine fetches chunks, and any number read the cached ones. A file of the archive is cold if
// it must be restored from its storage class before it can be read.
//
// A ledger that juno recover has created continues the chain of an older ledger, its predecessor,
// whose files are in another folder. A timeline is a branch of one ledger's history. It begins when
// a standby is promoted, and has a folder of its own too.
//
// # Guarantees
//
// No entry is returned before it is proven, and no certificate before its signatures and its
// position are verified. A file that is damaged, cold or of another history is named in a warning,
// and another file with the same entries is used in its place, if there is one. A read that fails
// returns a *juno.QueryError with the code query.StateUnavailable, unless its context has ended or
// the tier is closed. A later read tries again, except shortly after a slow fetch has found the
// archive unreachable (see retryAfter).
//
// # What it does not do
//
// The chain does not cover certificates, so an archive can leave some out. The cache does not
// outlive the process.
package tier

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/query"
	"juno/internal/sys/vfs"
)

const (
	// spanEntries is the distance between the regular anchors, which are at its multiples. Where
	// these anchors are known, the span that must be hashed to prove one entry has at most that
	// many entries.
	spanEntries = 16 << 10
	// retryAfter is how long reads return the error of a slow fetch that could not reach the
	// archive, without fetching again. Queries would otherwise queue up behind an archive that is
	// down.
	retryAfter = 2 * time.Second
	// idleAfter is how long files stay open for a scan that may continue.
	idleAfter = time.Minute
)

// Options say where the archive is, and of which ledger.
type Options struct {
	// Address is a directory or s3://BUCKET/PREFIX. New does not open it.
	Address string
	Genesis *juno.Genesis
	// Verify checks the signatures of a commit certificate. Any goroutine may call it.
	Verify func(*juno.QuorumCertificate) error
	// Warn is called with a message about a damaged file, an unreachable archive, or a failure of
	// the cache or the file of anchors.
	Warn func(text string)

	// FS has the cache and the anchors. CacheDir is emptied by New and by Close.
	FS         vfs.FS
	CacheDir   string
	CacheBytes int64
	// AnchorsPath keeps the anchors between runs, unless it is empty. With ReadOnly it is not
	// written.
	AnchorsPath string
	ReadOnly    bool
	// KeepsAll says that the log drops nothing, so that no files are listed ahead of time.
	KeepsAll bool
	// Branched says that the archive is known to have timelines, so that a file's name cannot be
	// guessed from its entries.
	Branched bool

	// Tests set these fields to get short spans, or a store that fails.
	spanEntries juno.Index
	store       objects.Store
}

// Tier is the archived past of one log. All methods are safe for concurrent use.
type Tier struct {
	o       Options
	anchors *anchors
	cache   *cache
	fetcher fetcher // owned by the goroutine of run
	ends    fileEnds
	lister  sync.WaitGroup // the goroutine of followEnds

	ctx    context.Context
	cancel context.CancelFunc
	jobs   chan *job
	done   chan struct{}

	mu      sync.Mutex
	running *job
	// failed is the last job if that has failed, and otherwise nil.
	failed *job
	wrong  map[string]bool   // files that were found to be wrong; others are preferred
	warned map[string]string // the last warning about each subject
}

// job is one fetch, of the chunk that contains the entry index. err is valid once done is closed.
type job struct {
	index        juno.Index
	began, ended time.Time
	done         chan struct{}
	err          error
}

// New returns the tier below a log that begins after start. It must be closed.
func New(o Options, start juno.Pos) *Tier {
	o.spanEntries = cmp.Or(o.spanEntries, spanEntries)
	t := &Tier{
		o: o, cache: newCache(o.FS, o.CacheDir, o.CacheBytes), jobs: make(chan *job, 1),
		done: make(chan struct{}), wrong: map[string]bool{}, warned: map[string]string{},
	}
	t.anchors = loadAnchors(&t.o, start)
	t.fetcher = fetcher{Tier: t}
	t.ends.requests = make(chan chan struct{}, 1)
	t.ctx, t.cancel = context.WithCancel(context.Background())
	go t.run()
	if !o.ReadOnly {
		t.lister.Go(func() { t.followEnds(start.Index) })
	}
	return t
}

// Close ends the fetch that runs, and empties the cache.
func (t *Tier) Close() {
	t.cancel()
	<-t.done
	t.lister.Wait()
	t.cache.clear()
}

// Anchor stores anchors among the entries (after, to], before a log drops them: at the multiples of
// spanEntries, and at the known ends of the archive's files. at returns the position of an entry in
// that log. Without these anchors, the first read would have to hash the archive from the anchor
// before the entries to the anchor after them.
func (t *Tier) Anchor(after juno.Pos, to juno.Index, at func(juno.Index) (juno.Pos, error)) error {
	all, step := []juno.Pos{after}, t.o.spanEntries
	for index := after.Index - after.Index%step + step; index <= to; index += step {
		pos, err := at(index)
		if err != nil {
			return err
		}
		all = append(all, pos)
	}
	// The newest files come first, because they are the likeliest to be read.
	ends, began := t.ends.take(after.Index, to), time.Now()
	for i := len(ends) - 1; i >= 0 && time.Since(began) < anchorWithin; i-- {
		if pos, err := at(ends[i]); err == nil { // a damaged entry must not cost the other anchors
			all = append(all, pos)
		}
	}
	t.anchors.add(all...)
	return t.anchors.save()
}

// run is the goroutine that fetches chunks, one job at a time.
func (t *Tier) run() {
	defer close(t.done)
	defer t.fetcher.closeCursors()
	for {
		select {
		case <-t.ctx.Done():
			return
		case <-time.After(idleAfter):
			t.fetcher.closeCursors()
		case j := <-t.jobs:
			j.err = t.fetcher.fetch(j.index)
			t.mu.Lock()
			j.ended, t.running, t.failed = time.Now(), nil, nil
			if j.err != nil {
				t.failed = j
			}
			t.mu.Unlock()
			close(j.done)
		}
	}
}

var errClosed = errors.New("the ledger is closed")

// chunk returns the chunk that has an entry, and fetches it if the cache lacks it. If timeout is
// above zero, it does not wait for a fetch that has been running for longer than that. The caller
// must release the chunk.
func (t *Tier) chunk(
	ctx context.Context, index juno.Index, timeout time.Duration,
) (*chunk, error) {
	for first := true; ; first = false {
		if c := t.cache.acquire(index); c != nil {
			return c, nil
		}
		j, joined := t.jobFor(index)
		// late stays nil for the stand-in of a failed job, which has no start time and is done
		// already.
		var late <-chan time.Time
		if timeout > 0 && !j.began.IsZero() {
			late = time.After(time.Until(j.began.Add(timeout)))
		}
		select {
		case <-j.done:
		case <-late:
			return nil, t.unavailable(index, fmt.Errorf("a fetch has been running for %s",
				time.Since(j.began).Round(time.Second)))
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-t.done:
			return nil, errClosed
		}
		// A fetch that was running before this read began may have failed during an outage that is
		// over now. So the read does not accept its error, and tries again.
		stale := first && joined
		if j.err != nil && !stale && t.failsToo(j, index) {
			return nil, t.unavailable(index, j.err)
		}
	}
}

// jobFor returns the job to wait for: one that has just failed (see retryAfter), the one that is
// running, or a new one. It also reports whether the job was already running.
func (t *Tier) jobFor(index juno.Index) (*job, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if j := t.failed; j != nil && time.Since(j.ended) < retryAfter &&
		errors.As(j.err, new(unreachableError)) && j.ended.Sub(j.began) > retryAfter {
		return &job{done: j.done, err: j.err}, false
	}
	if t.running != nil {
		return t.running, true
	}
	t.running = &job{index: index, began: time.Now(), done: make(chan struct{})}
	t.jobs <- t.running
	return t.running, false
}

// failsToo reports whether the failure of a job applies to a read of the given entry too: the job
// was for that entry, or the archive was unreachable.
func (t *Tier) failsToo(j *job, index juno.Index) bool {
	return j.index == index || errors.As(j.err, new(unreachableError))
}

// unreachableError is a failure of the storage, which says nothing about any file.
type unreachableError struct{ error }

// Error implements error.
func (e unreachableError) Error() string { return "it is unreachable: " + e.error.Error() }

// unavailable returns the error that a caller gets for an entry that cannot be read.
func (t *Tier) unavailable(index juno.Index, cause error) error {
	return &juno.QueryError{
		Message: fmt.Sprintf("entry %d cannot be read from the archive %s: %v", index, t.o.Address,
			cause),
		Hint: "every read tries the archive again", Offset: -1, Code: query.StateUnavailable,
	}
}

// warn reports a text about a subject, unless that was the last text about it. An empty text is not
// reported, and only lets the same warning be given again.
func (t *Tier) warn(subject, text string) {
	t.mu.Lock()
	known := t.warned[subject] == text
	t.warned[subject] = text
	t.mu.Unlock()
	if !known && text != "" {
		t.o.Warn(fmt.Sprintf("archive %s: %s", t.o.Address, text))
	}
}

// fileError is a file that is damaged, cold, or not of the node's history.
type fileError struct {
	name string
	err  error
}

// Error implements error.
func (e *fileError) Error() string {
	if archivefile.IsCold(e.err) {
		return "file " + e.err.Error() // it has the whole address
	}
	return fmt.Sprintf("file %s: %v", e.name, e.err)
}

// blame reports a wrong file, and makes later fetches prefer others.
func (t *Tier) blame(e *fileError) {
	t.warn(e.name, e.Error())
	t.mu.Lock()
	defer t.mu.Unlock()
	t.wrong[e.name] = true
}

func (t *Tier) isWrong(name string) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.wrong[name]
}
