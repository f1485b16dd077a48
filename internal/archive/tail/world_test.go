package tail

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"maps"
	"slices"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/internal/archive/objects"
)

var (
	testKey    = keyOf(1)
	testLedger = juno.ClusterID{7}
	testVoter  = juno.Member{ID: 1, Public: testKey.Public()}
	errDown    = errors.New("the archive is down")
)

func keyOf(seed byte) juno.PrivateKey { return juno.NewPrivateKey([32]byte{seed}) }

// archive is a store in memory, with the entries that its parts have.
type archive struct {
	mu    sync.Mutex
	files map[string][]byte
	parts []juno.Entry
	// coldBefore is the name before which the objects cannot be read.
	coldBefore string
}

// coldError is the error of a read of such an object.
type coldError struct{ error }

func (coldError) Cold() {}

func (a *archive) edit(change func()) {
	a.mu.Lock()
	defer a.mu.Unlock()
	change()
}

// link is one machine's connection to the archive. It implements objects.Folder.
type link struct {
	*archive
	// latency delays every creation, and large is added for a megabyte or more.
	latency, large time.Duration
	// down fails every request, loses the responses to so many creations, and overwrites makes the
	// store ignore the condition of a creation. archive.mu guards them.
	down, overwrites bool
	loses            int
}

func (*link) Make() error    { return nil }
func (*link) String() string { return "vault/tail" }

func (l *link) CreateOnce(ctx context.Context, name string, data []byte) error {
	took := l.latency
	if len(data) >= 1<<20 {
		took += l.large
	}
	if took > 0 && !sleep(ctx, took) {
		return ctx.Err()
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.down {
		return errDown
	} else if l.files[name] != nil && !l.overwrites {
		return fs.ErrExist
	}
	l.files[name] = bytes.Clone(data)
	if l.loses > 0 {
		l.loses--
		return errDown
	}
	return nil
}

func (l *link) Read(_ context.Context, name string, _ int64) ([]byte, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.down {
		return nil, errDown
	} else if l.files[name] == nil {
		return nil, fs.ErrNotExist
	} else if name < l.coldBefore {
		return nil, coldError{errors.New("the object is cold")}
	}
	return l.files[name], nil
}

func (l *link) Names(_ context.Context, after string) ([]string, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.down {
		return nil, errDown
	}
	names := slices.Sorted(maps.Keys(l.files))
	return slices.DeleteFunc(names, func(name string) bool { return name <= after }), nil
}

func (l *link) Remove(_ context.Context, name string) error {
	l.edit(func() { delete(l.files, name) })
	return nil
}

var _ objects.Folder = (*link)(nil)

// directory has a log and a State in memory. It implements Log.
type directory struct {
	link    *link
	entries []juno.Entry
	hashes  []juno.Hash
	state   State
	demoted bool
}

func newDirectory(a *archive) *directory {
	return &directory{link: &link{archive: a}, hashes: []juno.Hash{testLedger}}
}

// clone returns a copy as cp makes it.
func (d *directory) clone() *directory {
	return &directory{
		link: &link{archive: d.link.archive}, entries: slices.Clone(d.entries),
		hashes: slices.Clone(d.hashes), state: d.state,
	}
}

// start returns the member of a new process.
func (d *directory) start() *Follower {
	return &Follower{Log: d, Member: &Member{
		Tail: Tail{d.link, testLedger}, Timing: Prompt, State: d.state,
		Save: func(s State) error { d.state = s; return nil },
		Key:  func(juno.PublicKey) (juno.PrivateKey, bool) { return testKey, true },
	}}
}

func (d *directory) Tip() juno.Pos {
	return juno.Pos{Index: juno.Index(len(d.entries)), Hash: d.hashes[len(d.entries)]}
}

func (d *directory) HashAt(index juno.Index) (juno.Hash, bool) { return d.hashes[index], true }
func (d *directory) Voter(juno.Index) (juno.Member, bool)      { return testVoter, true }
func (d *directory) Demote() error                             { d.demoted = true; return nil }

func (d *directory) Append(entries []juno.Entry, _ *juno.QuorumCertificate) error {
	for _, e := range entries {
		d.hashes, d.entries = append(d.hashes, e.ChainHash(d.Tip().Hash)), append(d.entries, e)
	}
	return nil
}

func (d *directory) ReadParts(context.Context) error {
	if len(d.link.parts) <= len(d.entries) {
		return nil
	}
	d.demoted = true
	return d.Append(d.link.parts[len(d.entries):], nil)
}

// next returns one entry that continues the log.
func (d *directory) next(text string) []juno.Entry {
	return []juno.Entry{{Index: d.Tip().Index + 1, Type: juno.EntryCommand, Payload: []byte(text)}}
}

// pay commits one entry.
func (d *directory) pay(ctx context.Context, w *Writer, text string) error {
	entries := d.next(text)
	return w.Commit(ctx, entries, func() error { return d.Append(entries, nil) })
}

func (d *directory) mustPay(t *testing.T, w *Writer, count int) {
	t.Helper()
	for range count {
		must(t, d.pay(t.Context(), w, "pay"))
	}
}

// begin returns the primary of a new archive.
func begin(t *testing.T) (*directory, *Writer) {
	t.Helper()
	d := newDirectory(&archive{files: map[string][]byte{}})
	m := d.start().Member
	last, err := m.Prepare(t.Context(), 0)
	must(t, err)
	w, err := m.Begin(t.Context(), last, d.Tip(), testVoter)
	must(t, err)
	return d, w
}

func always() error { return nil }

// promote returns a new directory that has claimed the tail.
func promote(t *testing.T, a *archive) (*directory, *Writer) {
	t.Helper()
	d := newDirectory(a)
	w, err := d.start().Claim(t.Context(), always)
	must(t, err)
	return d, w
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantError(t *testing.T, got, want error) {
	t.Helper()
	if !errors.Is(got, want) {
		t.Fatalf("got the error %v, want %v", got, want)
	}
}
