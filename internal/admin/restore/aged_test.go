package restore

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"sort"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/internal/archive"
	"juno/internal/archive/objects"
	"juno/internal/node"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

const agedBucket = "s3://books"

// serveAged serves an archive's folder as a bucket, with so many more names after its first file.
// It returns the count of listed pages.
func serveAged(t *testing.T, vault string, older int) *atomic.Int32 {
	pages := &atomic.Int32{}
	stored := func() []string { return must(fs.Glob(os.DirFS(vault), "*/*")) }
	first, filler := stored()[0], make([]string, older)
	for i := range filler {
		filler[i] = fmt.Sprintf("%s.%07d", first, i)
	}
	mux := http.NewServeMux()
	mux.Handle("/books/", http.StripPrefix("/books", http.FileServer(http.Dir(vault))))
	mux.HandleFunc("/books/{$}", func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Has("versioning") {
			fmt.Fprint(w, "<VersioningConfiguration/>")
			return
		}
		pages.Add(1)
		after := cmp.Or(r.FormValue("continuation-token"), r.FormValue("start-after"))
		rest := filler[sort.SearchStrings(filler, after+"\x00"):]
		names := slices.Insert(stored(), 1, rest[:min(len(rest), 1001)]...)
		names = slices.DeleteFunc(names, func(name string) bool { return name <= after })
		fmt.Fprint(w, "<ListBucketResult>")
		if len(names) > 1000 {
			names = names[:1000]
			fmt.Fprintf(w, "<IsTruncated>true</IsTruncated>"+
				"<NextContinuationToken>%s</NextContinuationToken>", names[999])
		}
		for _, name := range names {
			fmt.Fprintf(w, "<Contents><Key>%s</Key></Contents>", name)
		}
		fmt.Fprint(w, "</ListBucketResult>")
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	t.Setenv("AWS_ENDPOINT_URL", server.URL)
	for _, name := range []string{"AWS_REGION", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"} {
		t.Setenv(name, "test")
	}
	return pages
}

func TestAnOldArchiveCostsNoMorePages(t *testing.T) {
	testenv.Slow(t)
	const older = 50_000
	b, vault := newBooks(t), t.TempDir()
	for range 4 {
		b.pay(2)
		b.archive(vault)
	}
	must(0, b.Close())
	pages := serveAged(t, vault, older)
	must(0, os.WriteFile(b.path+"/juno.conf", []byte("archive = "+agedBucket+"\n"), 0o600))
	atMost := func(most int32, work string) {
		if got := pages.Swap(0); got == 0 || got > most {
			t.Errorf("%s has listed %d pages, want at most %d", work, got, most)
		}
	}
	backup := b.backup().Path
	for range 2 {
		b = openBooks(t, b.path)
		b.pay(1)
		b.archive(vault)
		must(0, b.Close())
		atMost(5, "a start with a payment")
	}
	o := from(agedBucket, 0)
	o.Import.Keys = b.path
	end := must(Run(t.Context(), t.TempDir(), o)).Tip
	atMost(older/1000+16, "a restore") // one listing, and single pages for markers and snapshots

	follower := must(node.OpenFor(takeover.Follow, backup, node.Options{}))
	must(0, errors.Join(must(follower.Internal().Standby()).CatchUp(t.Context()), follower.Close()))
	promoted := must(node.OpenFor(takeover.Promote, backup, node.Options{}))
	standby := &books{promoted, t, backup}
	defer standby.Close()
	if got, err := standby.Position(end.Index); got != end {
		t.Errorf("an older backup has not caught up with %s: %s, %v", end, got, err)
	}
	atMost(3*older/1000+25, "a promotion") // which lists the whole archive three times
	standby.pay(1)
	standby.archive(vault)
	if _, err := node.Open(b.path, node.Options{}); !errors.Is(err, juno.ErrReadOnly) {
		t.Errorf("the original is not fenced: %v", err)
	}
	atMost(5, "a fenced start")
}

func TestRoundsListOnlyTheEnd(t *testing.T) {
	testenv.Slow(t)
	const older = 30_000
	b, vault := newBooks(t), t.TempDir()
	for range 10 {
		b.pay(100)
		b.archive(vault)
	}
	// This ledger has dropped the earlier entries, so that they need not be read back.
	shortened, o := t.TempDir()+"/shortened", from(b.export(false), 0)
	must(Run(t.Context(), shortened, o))
	b.pay(1)
	b.archive(vault)
	must(update(t, vault, shortened))
	pages, end := serveAged(t, vault, older), b.Head().Pos
	l := must(node.OpenReader(shortened, node.Options{}))
	defer l.Close()
	for days := range 2 {
		pages.Store(0)
		round := &archive.Options{
			Ledger: l, ID: l.Directory().Genesis.ID(), To: must(objects.Open(agedBucket, vfs.OS{})),
		}
		round.Resume(end.Index, time.Now().UTC().AddDate(0, 0, -days))
		last := must(archive.Update(t.Context(), round))
		_, to, err := archive.Held(t.Context(), round)
		whole := pages.Load() > older/1000
		if err != nil || last != end.Index || to != end || whole != (days > 0) {
			t.Errorf("day %d: %d pages, up to %d and %s: %v", days, pages.Load(), last, to, err)
		}
	}
}
