//go:build unix

package serve

import (
	"fmt"
	"log/slog"
	"os"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

// TestChangesAreNoticed: a change takes effect at the second read that sees it, however it is made.
func TestChangesAreNoticed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{T: t, dir: t.TempDir(), events: make(events, 100)}
		var applied atomic.Value
		file := &watched{paths: []string{w.path("file")}, apply: func(contents [][]byte) error {
			applied.Store(string(contents[0]))
			return nil
		}}
		w.write("file", "first")
		w.must(file.load())
		defer watch([]*watched{file}, nil, slog.New(slog.NewJSONHandler(w.events, nil)))()
		after := func(d time.Duration, want string, events int) {
			t.Helper()
			<-time.After(d)
			synctest.Wait()
			if got := applied.Load(); got != want || len(w.events) != events {
				t.Fatalf("%q with %d events, want %q with %d", got, len(w.events), want, events)
			}
		}
		link := func(target, name string) {
			w.must(os.Symlink(target, w.path("new")))
			w.must(os.Rename(w.path("new"), w.path(name)))
		}
		after(time.Minute, "first", 0)

		w.write("file", "") // a rewrite in place, seen half-way
		after(pollEvery, "first", 0)
		w.write("file", "again")
		after(time.Second-1, "first", 0)
		after(1, "again", 1)

		w.write("new", "moved")
		w.must(os.Rename(w.path("new"), w.path("file")))
		after(time.Second, "moved", 2)

		for i, version := range []string{"v1", "v2"} { // as Kubernetes updates a volume
			w.must(os.Mkdir(w.path(version), 0o700))
			w.write(version+"/file", version)
			if link(version, "..data"); i == 0 {
				link("..data/file", "file")
			}
			after(time.Second, version, 3+i)
		}

		w.must(os.Remove(w.path("file")))
		after(time.Minute, "v2", 5) // one error, not one for each read
		w.must(syscall.Mkfifo(w.path("file"), 0o600))
		after(time.Second, "v2", 6)

		// A file that changes before every read must not delay a revocation for ever.
		w.must(os.Remove(w.path("file")))
		for i := range 3 {
			w.write("file", fmt.Sprint("busy", i))
			after(pollEvery, "v2", 6)
		}
		w.write("file", "still busy")
		after(pollEvery, "still busy", 7)
	})
}

// TestPipeIsReadOnce: a second read would find it empty, and revoke every token.
func TestPipeIsReadOnce(t *testing.T) {
	r, pipe, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	fmt.Fprint(pipe, tokenLines(t, "shop read"))
	pipe.Close()
	a, err := newAccess(Options{Flags: Flags{Tokens: fmt.Sprintf("/dev/fd/%d", r.Fd())}})
	if err != nil {
		t.Fatal(err)
	}
	a.files[0].check(slog.New(slog.DiscardHandler), true)
	if got := a.tokens.tokens.Logins(); len(got) != 1 {
		t.Errorf("the tokens are %v", got)
	}
}
