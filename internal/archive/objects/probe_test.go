package objects

import (
	"errors"
	"io"
	"net/http"
	"net/url"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"juno/internal/test/awstest"
)

// namesStore is a store that keeps only names. Its methods are the ways in which stores handle a
// conditional upload.
type namesStore struct {
	names, locks sync.Map
}

func (s *namesStore) create(w http.ResponseWriter, r *http.Request, taken bool) {
	if taken {
		refuse(w, r, http.StatusPreconditionFailed, "PreconditionFailed")
		return
	}
	_, _ = io.Copy(io.Discard, r.Body)
	s.names.Store(r.URL.Path, true)
	w.Header().Set("ETag", `"1"`)
}

func (s *namesStore) checksAtTheEnd(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	_, taken := s.names.LoadOrStore(r.URL.Path, true)
	s.create(w, r, taken)
}

func (s *namesStore) locksAtTheBeginning(w http.ResponseWriter, r *http.Request) {
	lock, _ := s.locks.LoadOrStore(r.URL.Path, &sync.Mutex{})
	lock.(*sync.Mutex).Lock()
	defer lock.(*sync.Mutex).Unlock()
	s.checksAtTheBeginning(w, r)
}

func (s *namesStore) throttlesRivals(w http.ResponseWriter, r *http.Request) {
	if _, busy := s.locks.LoadOrStore(r.URL.Path, true); busy {
		refuse(w, r, http.StatusTooManyRequests, "TooManyRequests")
		return
	}
	s.checksAtTheEnd(w, r)
}

func (s *namesStore) checksAtTheBeginning(w http.ResponseWriter, r *http.Request) {
	_, taken := s.names.Load(r.URL.Path)
	s.create(w, r, taken)
}

func (s *namesStore) storesAfterADelay(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	_, taken := s.names.Load(r.URL.Path)
	<-time.After(10 * time.Millisecond)
	s.create(w, r, taken)
}

func TestProbeOverlaps(t *testing.T) {
	for name, c := range map[string]struct {
		upload func(*namesStore, http.ResponseWriter, *http.Request)
		want   error
	}{
		"end":       {(*namesStore).checksAtTheEnd, nil},
		"lock":      {(*namesStore).locksAtTheBeginning, nil},
		"beginning": {(*namesStore).checksAtTheBeginning, ErrUnconditional},
		"delay":     {(*namesStore).storesAfterADelay, ErrUnconditional},
		"throttle":  {(*namesStore).throttlesRivals, nil},
	} {
		var store namesStore
		var requests atomic.Int32
		t.Setenv("AWS_ENDPOINT_URL", serve(t, http.HandlerFunc(
			func(w http.ResponseWriter, r *http.Request) {
				if requests.Add(1); r.Method == http.MethodPut {
					c.upload(&store, w, r)
				} else {
					refuse(w, r, http.StatusForbidden, "AccessDenied")
				}
			})))
		first, second := FolderOf(mustOpen(t, name), "a"), FolderOf(mustOpen(t, name), "b")
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if err := ProbeOverlaps(t.Context(), first); !errors.Is(err, c.want) {
				t.Fatalf("got %v, want %v", err, c.want)
			}
			// Another book in the same bucket gets the verdict without a request.
			before := requests.Load()
			err := ProbeOverlaps(t.Context(), second)
			if sent := requests.Load() - before; !errors.Is(err, c.want) || sent > 0 {
				t.Errorf("the second probe: %v after %d requests", err, sent)
			}
		})
	}
}

// An outage is no verdict, and a probe deletes its files.
func TestProbeAfterAnOutage(t *testing.T) {
	var down atomic.Bool
	direct, b := behindProxy(t, func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if down.Load() {
			http.NotFound(w, r)
		} else {
			next.ServeHTTP(w, r)
		}
	})
	down.Store(true)
	err := ProbeOverlaps(t.Context(), FolderOf(b, "tail"))
	if err == nil || errors.Is(err, ErrUnconditional) {
		t.Errorf("got %v, want an outage", err)
	}
	down.Store(false)
	if err := ProbeOverlaps(t.Context(), FolderOf(b, "tail")); err != nil {
		t.Fatal(err)
	}
	// An upload that the probe has given up may arrive after the deletion of its name.
	names, err := direct.List(t.Context())
	if err != nil || len(names) >= raceRounds*raceLanes/2 {
		t.Errorf("the bucket has %q, %v", names, err)
	}
}

func TestProbeOnRealStores(t *testing.T) {
	if !*services {
		t.Skip("only with -services: make test-services")
	}
	seaweed := func(version string) func(...string) (*url.URL, func(), error) {
		return func(buckets ...string) (*url.URL, func(), error) {
			return awstest.StartSeaweedFS(version, buckets[0])
		}
	}
	for name, c := range map[string]struct {
		start func(buckets ...string) (*url.URL, func(), error)
		want  error
	}{
		"MinIO":                {awstest.StartMinIO, nil},
		"MinIO with two pools": {awstest.StartMinIOPools, ErrUnconditional},
		"SeaweedFS 4.09":       {seaweed("4.09"), ErrUnconditional},
		"SeaweedFS 4.18":       {seaweed("4.18"), nil},
	} {
		t.Run(name, func(t *testing.T) {
			address, stop, err := c.start("books")
			if err != nil {
				t.Fatal(err)
			}
			defer stop()
			t.Setenv("AWS_ENDPOINT_URL", address.String())
			// The verdict must not depend on chance.
			for range 3 {
				b := mustOpen(t, "books")
				err := runRaces(t.Context(), prefixFolder{store: b, name: "tail"}, b)
				if !errors.Is(err, c.want) {
					t.Errorf("got %v, want %v", err, c.want)
				}
			}
		})
	}
}
