package objects

import (
	"bytes"
	"context"
	"crypto/md5"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// fault handles a request in front of the server, which is next.
type fault func(w http.ResponseWriter, r *http.Request, next http.Handler)

// behindProxy returns an empty bucket, opened both directly and through a proxy with a fault.
func behindProxy(t *testing.T, f fault) (direct, proxied *bucket) {
	next := useServer(t, "books")
	direct = mustOpen(t, "books")
	t.Setenv("AWS_ENDPOINT_URL", serve(t, http.HandlerFunc(
		func(w http.ResponseWriter, r *http.Request) { f(w, r, next) })))
	return direct, mustOpen(t, "books")
}

// partly sends the headers of the server's response and at most n bytes of its body. It reports
// whether something is missing.
func partly(w http.ResponseWriter, r *http.Request, next http.Handler, n int) bool {
	whole := httptest.NewRecorder()
	next.ServeHTTP(whole, r)
	maps.Copy(w.Header(), whole.Header())
	w.WriteHeader(whole.Code)
	_, _ = w.Write(whole.Body.Next(n))
	_ = http.NewResponseController(w).Flush()
	return whole.Body.Len() > 0
}

func cut(w http.ResponseWriter, r *http.Request, next http.Handler, n int) {
	if partly(w, r, next, n) {
		panic(http.ErrAbortHandler)
	}
}

func refuse(w http.ResponseWriter, r *http.Request, status int, code string) {
	_, _ = io.Copy(io.Discard, r.Body)
	w.WriteHeader(status)
	fmt.Fprintf(w, "<Error><Code>%s</Code><Message>%[1]s</Message></Error>", code)
}

func noise(seed byte, n int) []byte {
	b := make([]byte, n)
	_, _ = rand.NewChaCha8([32]byte{seed}).Read(b)
	return b
}

func createNew(ctx context.Context, s Store, name string, data []byte) error {
	w, err := s.CreateNew(ctx, name)
	if err != nil {
		return err
	}
	_, err = w.Write(data)
	return errors.Join(err, w.Commit())
}

// A download that is cut, however often, continues where it was.
func TestDownloadResumes(t *testing.T) {
	var requests atomic.Int32
	direct, b := behindProxy(t, func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		requests.Add(1)
		cut(w, r, next, 1000)
	})
	want := noise(1, 3*triesMax*1000)
	write(t, direct, "a", want)
	if got := read(t, b, "a"); !bytes.Equal(got, want) || requests.Load() != 3*triesMax {
		t.Errorf("%d bytes in %d requests, want %d in %d", len(got), requests.Load(), len(want),
			3*triesMax)
	}
	if _, err := b.Open(t.Context(), "a", int64(len(want)-1)); err == nil {
		t.Error("a file that is too long was opened")
	}
}

// A download starts over where it cannot continue, and never joins two versions.
func TestDownloadStartsOver(t *testing.T) {
	for _, test := range []struct {
		name, ignored string // the header that the server ignores
		after         []byte
	}{
		{"replaced", "", noise(2, 3000)},
		{"replaced by a shorter one", "", noise(2, 10)},
		{"replaced, no conditions", "If-Match", noise(2, 3000)},
		{"no ranges", "Range", noise(1, 3000)},
	} {
		t.Run(test.name, func(t *testing.T) {
			var direct *bucket
			var cutOnce atomic.Bool
			replace := func(w http.ResponseWriter, r *http.Request, n http.Handler) {
				if !cutOnce.Swap(true) {
					partly(w, r, n, 1000)
					if err := WriteFile(r.Context(), direct, "a", test.after); err != nil {
						t.Error(err)
					}
					panic(http.ErrAbortHandler)
				}
				if test.ignored == "" {
					n.ServeHTTP(w, r)
					return
				}
				r.Header.Del(test.ignored) // it is signed, so the proxy itself has to answer
				w.Header().Set("ETag", fmt.Sprintf(`"%x"`, md5.Sum(test.after)))
				http.ServeContent(w, r, "", time.Unix(1e9, 0), bytes.NewReader(test.after))
			}
			direct, b := behindProxy(t, replace)
			write(t, direct, "a", noise(1, 3000))
			if got := read(t, b, "a"); !bytes.Equal(got, test.after) {
				t.Errorf("got %d other bytes", len(got))
			}
		})
	}
}

// Downloads without progress, and conditional writes that conflict, get triesMax attempts.
func TestTriesMax(t *testing.T) {
	var left atomic.Int32
	_, b := behindProxy(t, func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		switch {
		case left.Add(-1) < 0:
			next.ServeHTTP(w, r)
		case r.Method == http.MethodPut:
			refuse(w, r, http.StatusConflict, "ConditionalRequestConflict")
		default:
			cut(w, r, next, 0)
		}
	})
	want := noise(1, 3000)
	for _, do := range []func() error{
		func() error { return createNew(t.Context(), b, "a", want) },
		func() error { _, err := ReadFile(t.Context(), b, "a", 1<<20); return err },
	} {
		for _, failures := range []int32{triesMax, triesMax - 1} {
			left.Store(failures)
			if err := do(); (err != nil) != (failures == triesMax) || errors.Is(err, fs.ErrExist) {
				t.Errorf("after %d failures: %v", failures, err)
			}
		}
	}
	if got := read(t, b, "a"); !bytes.Equal(got, want) {
		t.Errorf("got %d other bytes", len(got))
	}
}

// A download or a listing that stalls is requested again.
func TestStalledResponse(t *testing.T) {
	var stall atomic.Bool
	direct, b := behindProxy(t, func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if !stall.Swap(false) {
			next.ServeHTTP(w, r)
		} else if partly(w, r, next, 100) {
			<-r.Context().Done()
		}
	})
	b.stalls.idle = 200 * time.Millisecond
	want := noise(1, 3000)
	write(t, direct, "a", want)
	stall.Store(true)
	if got := read(t, b, "a"); !bytes.Equal(got, want) {
		t.Errorf("got %d other bytes", len(got))
	}
	stall.Store(true)
	if names, err := b.List(t.Context()); err != nil || !slices.Equal(names, []string{"a"}) {
		t.Errorf("list: %q, %v", names, err)
	}
}

// slowServer takes each byte of a request, and gives each of its response, after a pause.
type slowServer struct{ taking, giving time.Duration }

func (s slowServer) RoundTrip(r *http.Request) (*http.Response, error) {
	wait := func(d time.Duration) error {
		select {
		case <-time.After(d):
		case <-r.Context().Done():
		}
		return r.Context().Err()
	}
	for n := 1; n > 0; n, _ = r.Body.Read(make([]byte, 1)) {
		if err := wait(s.taking); err != nil {
			return nil, err
		}
	}
	rest := strings.NewReader("abc")
	return &http.Response{Body: io.NopCloser(body{read: func(to []byte) (int, error) {
		if err := wait(s.giving); err != nil {
			return 0, err
		}
		return rest.Read(to[:1])
	}})}, nil
}

// The idle timeout bounds each pause in either direction, and not the whole request.
func TestIdleMax(t *testing.T) {
	const below, above = idleMax - time.Second, idleMax + time.Second
	for s, want := range map[slowServer]error{
		{below, below}: nil, {above, 0}: errStalled, {0, above}: errStalled,
	} {
		synctest.Test(t, func(t *testing.T) {
			r := httptest.NewRequest(http.MethodPut, "/", strings.NewReader("abc"))
			answer, err := (&stallDetector{s, idleMax}).RoundTrip(r)
			if err == nil {
				defer answer.Body.Close()
				_, err = io.ReadAll(answer.Body)
			}
			if !errors.Is(err, want) {
				t.Errorf("%v: got %v, want %v", s, err, want)
			}
		})
	}
}

// A server without conditional writes gets new objects, and keeps those that it has.
func TestWithoutConditionalWrites(t *testing.T) {
	var refusals atomic.Int32
	var blind atomic.Bool
	_, b := behindProxy(t, func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		switch {
		case r.Header.Get("If-None-Match") != "":
			refusals.Add(1)
			refuse(w, r, http.StatusNotImplemented, "NotImplemented")
		case r.URL.Query().Has("list-type") && blind.Load():
			w.WriteHeader(http.StatusForbidden)
		default:
			next.ServeHTTP(w, r)
		}
	})
	if err := createNew(t.Context(), b, "a", []byte("first")); err != nil {
		t.Fatal(err)
	}
	if err := createNew(t.Context(), b, "a", []byte("second")); !errors.Is(err, fs.ErrExist) {
		t.Errorf("a name that is taken: %v", err)
	}
	blind.Store(true)
	if err := createNew(t.Context(), b, "a", []byte("third")); err == nil {
		t.Error("a name that could not be checked was written")
	}
	if got := read(t, b, "a"); string(got) != "first" || refusals.Load() != 1 {
		t.Errorf("got %q after %d refusals, want the first after 1", got, refusals.Load())
	}
}

// Buckets with Object Lock refuse an upload without a checksum.
func TestUploadsHaveChecksums(t *testing.T) {
	var mu sync.Mutex
	var sums []string
	_, b := behindProxy(t, func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if r.Method == http.MethodPut {
			mu.Lock()
			sums = append(sums, r.Header.Get("Content-MD5"))
			mu.Unlock()
		}
		next.ServeHTTP(w, r)
	})
	write(t, b, "empty")
	write(t, b, "two parts", make([]byte, partBytes+1))
	if err := createNew(t.Context(), b, "new", []byte("x")); err != nil {
		t.Fatal(err)
	}
	if len(sums) != 4 || slices.Contains(sums, "") {
		t.Errorf("Content-MD5 of the uploads: %q, want 4", sums)
	}
}
