package archive

import (
	"errors"
	"flag"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"juno"
	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/archive/tier"
	"juno/internal/sys/vfs"
	"juno/internal/test/awstest"
	"juno/snapshot"
)

var services = flag.Bool("services", false, "use the MinIO server in PATH (make test-services)")

var _ directoryLedger = RealLedger(nil)

// glacier is a bucket behind a proxy that refuses to read cold files, as S3 does. The server is
// MinIO with -services, which has no such class itself.
type glacier struct {
	objects.Store
	t        *testing.T
	cold     sync.Map
	requests atomic.Int64
}

func newGlacier(t *testing.T) *glacier {
	awstest.Isolate()
	memory := s3mem.New()
	if err := memory.CreateBucket("vault"); err != nil {
		t.Fatal(err)
	}
	server := gofakes3.New(memory).Server()
	if *services {
		address, stop, err := awstest.StartMinIO("vault")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(stop)
		server = httputil.NewSingleHostReverseProxy(address)
	}
	g := &glacier{t: t}
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		g.requests.Add(1)
		_, cold := g.cold.Load(strings.TrimPrefix(r.URL.Path, "/vault/"))
		if cold && r.Method == http.MethodGet {
			http.Error(w, "<Error><Code>InvalidObjectState</Code></Error>", http.StatusForbidden)
			return
		}
		server.ServeHTTP(w, r)
	}))
	t.Cleanup(proxy.Close)
	t.Setenv("AWS_ENDPOINT_URL", proxy.URL)
	var err error
	if g.Store, err = objects.Open("s3://vault", vfs.OS{}); err != nil {
		t.Fatal(err)
	}
	return g
}

// freeze makes all files cold, and returns their names.
func (g *glacier) freeze() []string {
	names, err := g.List(g.t.Context())
	if err != nil {
		g.t.Fatal(err)
	}
	for _, name := range names {
		g.cold.Store(name, true)
	}
	return names
}

func (g *glacier) wantRestore(err error, name string) {
	g.t.Helper()
	text := fmt.Sprint(err)
	if !strings.Contains(text, name) || !strings.Contains(text, "restore") ||
		errors.Is(err, snapshot.ErrCorrupt) {
		g.t.Errorf("got %v, want to be told to restore %s", err, name)
	}
}

// confirmedRound is a run of juno archive with log_kept = archived, after one more payment.
func (b *books) confirmedRound(to objects.Store) juno.Index {
	b.t.Helper()
	b.pay(1)
	o := b.options(to)
	last, err := Update(b.t.Context(), o)
	if err != nil {
		b.t.Fatal(err)
	}
	after, held, err := Held(b.t.Context(), o)
	if err != nil || held.Index != last {
		b.t.Fatalf("held up to %d, want %d: %v", held.Index, last, err)
	}
	if err := b.Directory().SetArchived(datadir.Archived{After: after, To: held}); err != nil {
		b.t.Fatal(err)
	}
	return last
}

func TestRoundsAfterColdFiles(t *testing.T) {
	b, g := openBooks(t), newGlacier(t)
	last := b.confirmedRound(g.Store)
	for range 3 {
		before := len(g.freeze())
		last = b.confirmedRound(g.Store)
		if added := len(g.freeze()) - before; added != 1 {
			t.Errorf("a round added %d files, want 1", added)
		}
	}
	_, err := judge(t, g.Store, b.id)
	g.wantRestore(err, b.id.String())
	g.cold.Clear()
	if v, err := judge(t, g.Store, b.id); err != nil || !v.Verified() || v.Head().Index != last {
		t.Errorf("%+v, %v; want entries up to %d", v, err, last)
	}
}

// A file that became cold before it was read back may hold anything.
func TestColdFilesThatWereNeverReadBack(t *testing.T) {
	b, g := openBooks(t), newGlacier(t)
	for range 4 {
		b.pay(1)
		b.update(g.Store)
	}
	cold := g.freeze()
	archiver := b.options(g.Store)
	if _, err := Update(t.Context(), archiver); err != nil {
		t.Fatal(err)
	}
	_, _, err := Held(t.Context(), archiver) // nothing shows that a new file could be read
	g.wantRestore(err, cold[0])
	b.pay(1)
	b.update(g.Store)
	_, _, err = Held(t.Context(), b.options(g.Store)) // a caller that only reads
	g.wantRestore(err, cold[0])
	last := b.confirmedRound(g.Store)
	for _, name := range cold {
		if err := g.Remove(t.Context(), name); err != nil {
			t.Fatal(err)
		}
	}
	if v, err := judge(t, g.Store, b.id); err != nil || !v.Verified() || v.Head().Index != last {
		t.Errorf("without the cold files: %+v, %v; want entries up to %d", v, err, last)
	}
}

func TestReadBetweenColdFiles(t *testing.T) {
	b, g := openBooks(t), newGlacier(t)
	last := juno.Index(0)
	for range 10 {
		last = b.confirmedRound(g.Store)
	}
	start, err := b.Position(last)
	if err != nil {
		t.Fatal(err)
	}
	o := tier.Options{
		Address: g.String(), Genesis: b.Directory().Genesis, FS: vfs.OS{}, CacheBytes: 1 << 20,
		CacheDir: t.TempDir(), AnchorsPath: filepath.Join(t.TempDir(), "anchors"),
		Verify: func(*juno.QuorumCertificate) error { return nil }, Warn: func(string) {},
	}
	read := func(name string) error {
		_, p, _ := archivefile.Parse(name)
		archive := tier.New(o, start)
		defer archive.Close()
		reader := archive.Below(t.Context(), start, 0)
		return reader.Scan(p.From, p.To, true, func(c *juno.Chained) bool {
			if want, err := b.Position(c.Index); c.Hash != want.Hash {
				t.Errorf("entry %d has the hash %s, want %s, %v", c.Index, c.Hash, want, err)
			}
			return true
		})
	}
	names := g.freeze()
	for _, name := range names[3:] {
		g.cold.Delete(name)
	}
	if err := read(names[4]); err != nil {
		t.Fatalf("without anchors: %v", err)
	}
	g.freeze()
	g.wantRestore(read(names[6]), names[6])
	g.cold.Delete(names[6])
	g.requests.Store(0)
	if err := read(names[6]); err != nil || g.requests.Load() != 1 {
		t.Errorf("%d requests, want 1: %v", g.requests.Load(), err)
	}
}
