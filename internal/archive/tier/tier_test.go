package tier

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/query"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
	"juno/snapshot"
)

// past is a log that has dropped its entries, and an archive of them.
type past struct {
	t       *testing.T
	o       Options
	store   *flaky
	entries []juno.Entry // entries[i] has index i
	pos     []juno.Pos

	mu       sync.Mutex
	warnings []string
}

// flaky is a store that counts the files that it opens, and can fail or hang.
type flaky struct {
	objects.Store
	opened atomic.Int64
	down   atomic.Bool
	hang   chan struct{}
	cold   []string

	listed    atomic.Int64
	listDelay time.Duration
}

func (s *flaky) List(ctx context.Context) ([]string, error) {
	s.listed.Add(1)
	select {
	case <-time.After(s.listDelay):
		return s.Store.List(ctx)
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (s *flaky) Open(ctx context.Context, name string, most int64) (objects.Reader, error) {
	s.opened.Add(1)
	down := s.down.Load()
	if s.hang != nil {
		<-s.hang
	}
	if down {
		return nil, errors.New("connection refused")
	}
	if slices.Contains(s.cold, name) {
		return nil, fmt.Errorf("%s: %w", name, errCold)
	}
	return s.Store.Open(ctx, name, most)
}

// forged marks a certificate whose signatures are wrong.
const forged = juno.Term(666)

func newPast(t *testing.T, entries int) *past {
	dir := t.TempDir()
	d, err := datadir.Create(filepath.Join(dir, "books"), datadir.Options{})
	if err != nil {
		t.Fatal(err)
	}
	store, err := objects.Open(filepath.Join(dir, "vault"), vfs.OS{})
	if err != nil {
		t.Fatal(err)
	}
	p := &past{t: t, store: &flaky{Store: store}, entries: make([]juno.Entry, 1)}
	p.o = Options{
		Address: store.String(), Genesis: d.Genesis, FS: vfs.OS{}, CacheBytes: 1 << 20,
		CacheDir: filepath.Join(dir, "cache"), AnchorsPath: filepath.Join(dir, "anchors"),
		store: p.store, spanEntries: 100,
		Verify: func(c *juno.QuorumCertificate) error {
			if c.Term == forged {
				return juno.ErrBadSignature
			}
			return nil
		},
		Warn: func(text string) {
			p.mu.Lock()
			defer p.mu.Unlock()
			p.warnings = append(p.warnings, text)
		},
	}
	random := rand.New(rand.NewPCG(38, 1))
	for i := range entries {
		p.entries = append(p.entries, juno.Entry{
			Index: juno.Index(i + 1), Term: 1, Time: juno.Millis(i), Type: juno.EntryCommand,
			Payload: bytes.Repeat([]byte{byte(i)}, 1+random.IntN(1<<random.IntN(13))),
		})
	}
	p.pos = chainOf(d.Genesis, p.entries)
	return p
}

func chainOf(g *juno.Genesis, entries []juno.Entry) []juno.Pos {
	all := []juno.Pos{{Hash: g.Origin()}}
	for _, e := range entries[1:] {
		all = append(all, juno.Pos{Index: e.Index, Hash: e.ChainHash(all[e.Index-1].Hash)})
	}
	return all
}

// write archives the entries from one to another, with a certificate of every tenth and the last.
func (p *past) write(from, last juno.Index) string {
	return p.writeOther(from, last, p.entries, p.pos, 0)
}

func (p *past) writeOther(
	from, last juno.Index, entries []juno.Entry, pos []juno.Pos, forge juno.Index,
) string {
	var b bytes.Buffer
	err := snapshot.Export(p.t.Context(), &b, snapshot.Cargo{
		Genesis: p.o.Genesis, After: from - 1,
		Entries: func(yield func(juno.Entry, error) bool) {
			for i := from; i <= last && yield(entries[i], nil); i++ {
				continue
			}
		},
		Records: func(yield func(juno.Record, error) bool) {
			for i := from; i <= last; i++ {
				c := &juno.QuorumCertificate{
					Term: 1, Pos: pos[i], Kind: juno.Commit, Detached: true,
					PrevHash: pos[i-1].Hash, Head: entries[i].Header(),
				}
				if i == forge {
					c.Term = forged
				}
				if (i%10 == 0 || i == last) && !yield(c.Record(), nil) {
					return
				}
			}
		},
	})
	name := archivefile.New(p.o.Genesis.ID(), from, last+1, false).Name
	err = errors.Join(err, objects.WriteFile(p.t.Context(), p.store, name, b.Bytes()))
	if err != nil {
		p.t.Fatal(err)
	}
	return name
}

// open returns the reader of all entries, with the anchors of a node that has dropped them or not.
func (p *past) open(anchored bool) Reader {
	start := p.pos[len(p.pos)-1]
	tier := New(p.o, start)
	p.t.Cleanup(tier.Close)
	if anchored {
		at := func(i juno.Index) (juno.Pos, error) { return p.pos[i], nil }
		if err := tier.Anchor(p.pos[0], start.Index, at); err != nil {
			p.t.Fatal(err)
		}
	}
	return tier.Below(context.Background(), start, 0)
}

// read reads [from, to), and fails the test if anything that it gets is wrong or left out.
func (p *past) read(r Reader, from, to juno.Index) error {
	next := from
	err := r.Scan(from, to, true, func(c *juno.Chained) bool {
		if c.Index != next || c.Hash != p.pos[next].Hash || c.Header() != p.entries[next].Header() {
			p.t.Errorf("entry %d with hash %s, want %s", c.Index, c.Hash, p.pos[next])
		}
		next++
		return true
	})
	if err == nil && next != to {
		p.t.Errorf("[%d, %d) ends before %d", from, to, next)
	}
	return err
}

func (p *past) mustRead(r Reader, from, to juno.Index) {
	p.t.Helper()
	if err := p.read(r, from, to); err != nil {
		p.t.Error(err)
	}
}

// fails requires an error that may be retried, with some words, and the first of them in a warning.
func (p *past) fails(err error, warned bool, words ...string) {
	p.t.Helper()
	for _, word := range words {
		if !query.Unavailable(err) || !strings.Contains(err.Error(), word) {
			p.t.Fatalf("error %v, want one with %q", err, word)
		}
	}
	if warned {
		p.warned(words[0])
	}
}

func (p *past) warned(word string) {
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	if !strings.Contains(strings.Join(p.warnings, "\n"), word) {
		p.t.Errorf("no warning with %q: %q", word, p.warnings)
	}
}

func (p *past) cacheBytes() (sum int64) {
	names, _ := os.ReadDir(p.o.CacheDir)
	for _, name := range names {
		if info, err := name.Info(); err == nil {
			sum += info.Size()
		}
	}
	return sum
}

func bothWays(t *testing.T, test func(t *testing.T, anchored bool)) {
	for _, anchored := range []bool{true, false} {
		t.Run(fmt.Sprint("anchored=", anchored), func(t *testing.T) { test(t, anchored) })
	}
}

// Readers of any ranges get the log's entries, positions and certificates from overlapping files,
// through a cache that holds a tenth of them.
func TestReadsAreThoseOfTheLog(t *testing.T) {
	testenv.Slow(t)
	bothWays(t, func(t *testing.T, anchored bool) {
		const last = 2000
		p := newPast(t, last)
		p.o.CacheBytes = 64 << 10
		for _, part := range [][2]juno.Index{{1, 10}, {11, 950}, {700, 1010}, {1011, last}} {
			p.write(part[0], part[1])
		}
		r := p.open(anchored)
		var readers sync.WaitGroup
		for seed := range uint64(3) {
			readers.Go(func() {
				random := rand.New(rand.NewPCG(seed, 2))
				for range 15 {
					from := 1 + juno.Index(random.IntN(last))
					to := min(last+1, from+juno.Index(random.IntN(300)))
					p.mustRead(r, from, to)
					if got, err := r.Pos(from - 1); got != p.pos[from-1] {
						t.Errorf("position %s, %v, want %s", got, err, p.pos[from-1])
					}
					want := (from + 9) / 10 * 10
					for record, err := range r.Proofs(from, to) {
						if err != nil || record.Index != want {
							t.Errorf("certificate of %d, %v, want %d", record.Index, err, want)
						}
						want += 10
					}
					if want < to {
						t.Errorf("no certificate of %d in [%d, %d)", want, from, to)
					}
				}
			})
		}
		readers.Wait()
		if got := p.cacheBytes(); got > p.o.CacheBytes || got == 0 || len(p.warnings) > 0 {
			t.Errorf("%d bytes are cached, at most %d; %q", got, p.o.CacheBytes, p.warnings)
		}
	})
}

func TestScansOpenEachFileOnce(t *testing.T) {
	for _, backward := range []bool{false, true} {
		p := newPast(t, 1000)
		p.o.CacheBytes = 1 << 30
		p.write(1, 500)
		p.write(501, 1000)
		r := p.open(true)
		for i := juno.Index(1); i <= 1000; i++ {
			if backward {
				p.mustRead(r, 1001-i, 1002-i)
			} else {
				p.mustRead(r, i, i+1)
			}
		}
		if got := p.store.opened.Load(); got != 2 {
			t.Errorf("backward %t: %d files were opened, want 2", backward, got)
		}
	}
}

// A wrong file is named, whether it is damaged, altered with valid checksums, or has a whole other
// history with valid certificates. An intact one is used when it appears.
func TestWrongFile(t *testing.T) {
	altered := func(p *past) []juno.Entry {
		entries := slices.Clone(p.entries)
		entries[205].Payload = []byte("another payment")
		return entries
	}
	damage := func(change func([]byte) []byte) func(*past) string {
		return func(p *past) string {
			name := p.write(201, 250)
			b, _ := objects.ReadFile(t.Context(), p.store, name, 1<<30)
			if err := objects.WriteFile(t.Context(), p.store, name, change(b)); err != nil {
				t.Fatal(err)
			}
			return name
		}
	}
	for kind, spoil := range map[string]func(*past) string{
		"flipped": damage(func(b []byte) []byte { b[len(b)/2] ^= 1; return b }),
		"cut":     damage(func(b []byte) []byte { return b[:len(b)/2] }),
		"altered": func(p *past) string { return p.writeOther(201, 250, altered(p), p.pos, 0) },
		"forged": func(p *past) string {
			return p.writeOther(201, 250, altered(p), chainOf(p.o.Genesis, altered(p)), 250)
		},
		"diverged": func(p *past) string {
			if err := p.store.Remove(t.Context(), p.write(251, 400)); err != nil {
				t.Fatal(err)
			}
			return p.writeOther(201, 400, altered(p), chainOf(p.o.Genesis, altered(p)), 0)
		},
	} {
		t.Run(kind, func(t *testing.T) {
			bothWays(t, func(t *testing.T, anchored bool) {
				p := newPast(t, 400)
				p.write(1, 200)
				p.write(251, 400)
				name := spoil(p)
				r := p.open(anchored)
				p.fails(p.read(r, 205, 206), true, name)
				if anchored {
					p.mustRead(r, 1, 201)
				}
				p.write(190, 400)
				p.mustRead(r, 1, 401)
			})
		})
	}
}

func TestForgedCertificate(t *testing.T) {
	p := newPast(t, 100)
	name := p.writeOther(1, 100, p.entries, p.pos, 50)
	r := p.open(true)
	p.mustRead(r, 1, 101)
	first := func() (juno.Record, error) {
		for record, err := range r.Proofs(50, 51) {
			return record, err
		}
		return juno.Record{}, nil
	}
	_, err := first()
	p.fails(err, true, name, "certificate of entry 50")
	p.write(1, 60)
	record, err := first()
	if c, _ := juno.ParseProof(record.Bytes); err != nil || c.Term == forged {
		t.Errorf("with an intact file: %+v, %v", c, err)
	}
}

// A recovered ledger reads its predecessor's files, but not the entries that the recovery has lost.
func TestFilesOfAPredecessor(t *testing.T) {
	p := newPast(t, 300)
	lost := slices.Clone(p.entries)
	lost[151].Payload = []byte("a lost payment")
	p.writeOther(1, 200, lost, chainOf(p.o.Genesis, lost), 0)
	successor := *p.o.Genesis
	successor.Recoveries = []juno.Recovery{{
		Change: juno.ConfigChange{Predecessor: successor.ID(), Head: p.pos[150]},
	}}
	b, err := objects.ReadFile(t.Context(), p.store, p.write(151, 300), 1<<30)
	if err == nil {
		name := archivefile.New(successor.ID(), 151, 301, false).Name
		err = objects.WriteFile(t.Context(), p.store, name, b)
	}
	if err != nil {
		t.Fatal(err)
	}
	p.o.Genesis = &successor
	p.mustRead(p.open(false), 1, 301)
	if len(p.warnings) > 0 {
		t.Errorf("warnings: %q", p.warnings)
	}
}

func TestGapCloses(t *testing.T) {
	bothWays(t, func(t *testing.T, anchored bool) {
		p := newPast(t, 300)
		r := p.open(anchored)
		p.fails(p.read(r, 1, 2), false, "no file of this ledger")
		p.write(1, 250)
		p.fails(p.read(r, 260, 261), false, "lacks entries 251 to 300", "juno archive")
		if got := p.store.opened.Load(); got > 0 {
			t.Errorf("%d files were read in vain", got)
		}
		p.write(251, 300)
		p.mustRead(r, 1, 301)
	})
}

func TestUnreachableArchive(t *testing.T) {
	p := newPast(t, 200)
	p.write(1, 100)
	p.write(101, 200)
	r := p.open(true)
	p.mustRead(r, 1, 101)
	p.store.down.Store(true)
	p.fails(p.read(r, 150, 151), true, "unreachable: connection refused")
	p.mustRead(r, 1, 101)
	p.store.down.Store(false)
	p.mustRead(r, 1, 201)
}

// Queries do not wait for an archive that hangs, and the fetch goes on without them.
func TestHangingArchive(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPast(t, 100)
		p.write(1, 100)
		p.store.hang = make(chan struct{})
		r := p.open(true)
		r.timeout = time.Minute
		began := time.Now()
		for range 3 {
			p.fails(p.read(r, 1, 2), false, "has been running for 1m0s")
		}
		if waited := time.Since(began); waited != time.Minute {
			t.Errorf("three reads have waited for %s", waited)
		}
		close(p.store.hang)
		synctest.Wait()
		p.mustRead(r, 1, 101)
	})
}

// The failure of a fetch says nothing about a read that began after it.
func TestReadBesideAnEarlierFetch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPast(t, 100)
		p.write(1, 100)
		p.store.hang = make(chan struct{})
		p.store.down.Store(true)
		r, earlier, later := p.open(true), make(chan error), make(chan error)
		go func() { earlier <- p.read(r, 1, 2) }()
		synctest.Wait()
		p.store.down.Store(false)
		go func() { later <- p.read(r, 1, 2) }()
		synctest.Wait()
		close(p.store.hang)
		p.fails(<-earlier, false, "connection refused")
		if err := <-later; err != nil {
			t.Errorf("the read that began after the archive was back: %v", err)
		}
	})
}

func TestDamagedCache(t *testing.T) {
	p := newPast(t, 100)
	p.write(1, 100)
	r := p.open(true)
	p.mustRead(r, 1, 101)
	names, _ := filepath.Glob(filepath.Join(p.o.CacheDir, "*"))
	b, err := os.ReadFile(names[0])
	if err != nil {
		t.Fatal(err)
	}
	b[len(b)/2] ^= 1
	if err := os.WriteFile(names[0], b, 0o600); err != nil {
		t.Fatal(err)
	}
	p.mustRead(r, 1, 101)
	p.warned(names[0] + " is damaged")
}

// The anchors that one pass has proven spare the next process that pass. Damaged ones are not used.
func TestAnchorsLast(t *testing.T) {
	p := newPast(t, 500)
	for from := juno.Index(1); from < 500; from += 100 {
		p.write(from, from+99)
	}
	opens := func(want int64) {
		t.Helper()
		p.store.opened.Store(0)
		r := p.open(false)
		p.mustRead(r, 250, 251)
		r.tier.Close()
		if got := p.store.opened.Load(); got != want || p.cacheBytes() > 0 {
			t.Errorf("%d files were opened, want %d; %d bytes are left", got, want, p.cacheBytes())
		}
	}
	opens(5)
	opens(1)
	b, err := os.ReadFile(p.o.AnchorsPath)
	if err != nil {
		t.Fatal(err)
	}
	b[len(b)/2] ^= 1
	if err := os.WriteFile(p.o.AnchorsPath, b, 0o600); err != nil {
		t.Fatal(err)
	}
	opens(5)
	p.warned("anchors: damaged")
}
