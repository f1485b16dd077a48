package objects

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"juno/internal/sys/vfs"
)

// stores returns a directory and a bucket.
func stores(t *testing.T) map[string]Store {
	t.Helper()
	useServer(t, "books", "more")
	all := map[string]Store{}
	for _, address := range []string{"books", "s3://books", "s3://more/2026/q1/"} {
		s, err := Open(address, vfs.NewMem())
		if err != nil {
			t.Fatal(err)
		}
		all[address] = s
	}
	return all
}

func write(t *testing.T, s Store, name string, pieces ...[]byte) {
	t.Helper()
	w, err := s.Create(t.Context(), name)
	if err != nil {
		t.Fatal(err)
	}
	defer w.Abort()
	for _, piece := range pieces {
		if _, err := w.Write(piece); err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Commit(); err != nil {
		t.Fatal(err)
	}
}

func read(t *testing.T, s Store, name string) []byte {
	t.Helper()
	all, err := ReadFile(t.Context(), s, name, 1<<30)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// A file is there as a whole when it is committed, and in place of the one before.
func TestStores(t *testing.T) {
	large := bytes.Repeat([]byte("0123456789abcdef"), partBytes/16+1) // two parts
	for address, s := range stores(t) {
		t.Run(address, func(t *testing.T) {
			const name = "transfers/1.parquet"
			if _, err := s.Open(t.Context(), name, 1<<30); !errors.Is(err, fs.ErrNotExist) {
				t.Errorf("a file that is not there: %v", err)
			}
			write(t, s, name, []byte("before"))
			w, err := s.Create(t.Context(), name)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := w.Write([]byte("half")); err != nil {
				t.Fatal(err)
			}
			w.Abort()
			w.Abort()
			if got := read(t, s, name); string(got) != "before" {
				t.Errorf("after an abort: %.20q", got)
			}
			write(t, s, name, large[:7], large[7:])
			if got := read(t, s, name); !bytes.Equal(got, large) {
				t.Errorf("%d bytes, want %d", len(got), len(large))
			}
			write(t, s, "manifest.json", nil)
			if _, err := s.Open(t.Context(), name, int64(len(large)-1)); err == nil {
				t.Error("a file that is too long was opened")
			}
			w, err = s.CreateNew(t.Context(), name)
			if err != nil {
				t.Fatal(err)
			}
			if err := w.Commit(); !errors.Is(err, fs.ErrExist) {
				t.Errorf("a file that is there was replaced: %v", err)
			}
			names, err := s.List(t.Context())
			if err != nil || !slices.Equal(names, []string{"manifest.json", name}) {
				t.Errorf("list: %q, %v", names, err)
			}
			for range 2 {
				if err := s.Remove(t.Context(), name); err != nil {
					t.Error(err)
				}
			}
			if _, err := s.Open(t.Context(), name, 1<<30); !errors.Is(err, fs.ErrNotExist) {
				t.Errorf("a file that was removed: %v", err)
			}
			for _, bad := range []string{"", ".", "..", "../x", "/x", "a//b", `a\..\b`} {
				if _, err := s.Create(t.Context(), bad); !errors.Is(err, fs.ErrInvalid) {
					t.Errorf("name %q: %v", bad, err)
				}
			}
		})
	}
}

// Of two processes that write to a directory at once, one is refused, and the other's file is
// whole.
func TestTwoWriters(t *testing.T) {
	disk := vfs.NewMem()
	one, err := Open("books", disk)
	if err != nil {
		t.Fatal(err)
	}
	two, err := Open("books", disk)
	if err != nil {
		t.Fatal(err)
	}
	first, err := one.CreateNew(t.Context(), "x/1")
	if err != nil {
		t.Fatal(err)
	}
	second, err := one.Create(t.Context(), "x/2") // of the same process
	if err != nil {
		t.Fatal(err)
	}
	second.Abort()
	var locked *vfs.LockedError
	if _, err := two.Create(t.Context(), "x/1"); !errors.As(err, &locked) {
		t.Errorf("a second process: %v", err)
	}
	if _, err := first.Write([]byte("whole")); err != nil {
		t.Fatal(err)
	}
	if err := first.Commit(); err != nil {
		t.Fatal(err)
	}
	write(t, two, "x/3", nil)
	if got := read(t, one, "x/1"); string(got) != "whole" {
		t.Errorf("%q", got)
	}
}

// trouble is a server that fails in turn: it is busy, cuts the connection before or after it has
// taken the request in, or mistakes what came.
type trouble struct {
	behind http.Handler
	count  atomic.Int64
}

// ServeHTTP implements http.Handler.
func (s *trouble) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch s.count.Add(1) % 7 {
	case 1:
		w.WriteHeader(http.StatusServiceUnavailable)
		_, _ = io.WriteString(w, "<Error><Code>SlowDown</Code></Error>")
	case 3:
		panic(http.ErrAbortHandler)
	case 5:
		_, _ = io.CopyN(io.Discard, r.Body, 1000)
		panic(http.ErrAbortHandler)
	case 6:
		w.WriteHeader(http.StatusInternalServerError)
		_, _ = io.WriteString(w, "<Error><Code>InternalError</Code></Error>")
	default:
		s.behind.ServeHTTP(w, r)
	}
}

// What fails for a moment is tried again, and what arrives is what was sent.
func TestTrouble(t *testing.T) {
	t.Setenv("AWS_ENDPOINT_URL", serve(t, &trouble{behind: useServer(t, "books")}))
	s, err := Open("s3://books", vfs.NewMem())
	if err != nil {
		t.Fatal(err)
	}
	for i := range 4 {
		name, text := fmt.Sprint(i), bytes.Repeat([]byte{byte(i)}, 1<<20+i)
		create := s.Create
		if i%2 == 1 {
			create = s.CreateNew
		}
		w, err := create(t.Context(), name)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := w.Write(text); err != nil {
			t.Fatal(err)
		}
		if err := w.Commit(); err != nil {
			t.Fatal(err)
		}
		if got := read(t, s, name); !bytes.Equal(got, text) {
			t.Errorf("%d bytes came back, want %d", len(got), len(text))
		}
	}
}

// What is sent to a bucket keeps to its pace, and ends with the context.
func TestLimit(t *testing.T) {
	for address, s := range stores(t) {
		Limit(s, 1) // the first 64 KiB are free
		write(t, s, "small", []byte("small"))
		// Only the write that must fail has a deadline, so a busy machine changes neither result.
		ctx, cancel := t.Context(), func() {}
		_, limited := s.(*bucket)
		if limited {
			ctx, cancel = context.WithTimeout(ctx, 100*time.Millisecond)
		}
		w, err := s.Create(ctx, "large")
		if err != nil {
			t.Fatal(err)
		}
		_, err = w.Write(make([]byte, 2*paceBytes))
		err = errors.Join(err, w.Commit())
		if limited != (err != nil) {
			t.Errorf("%s: %v", address, err)
		}
		cancel()
	}
}

// A bucket that is not there is named, whatever is done.
func TestNoBucket(t *testing.T) {
	stores(t)
	s, err := Open("s3://nowhere/x", vfs.NewMem())
	if err != nil {
		t.Fatal(err)
	}
	_, err = s.Open(t.Context(), "a", 1<<30)
	if err == nil || errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a bucket that is not there passes for an empty one: %v", err)
	}
	w, err := s.Create(t.Context(), "a")
	if err != nil {
		t.Fatal(err)
	}
	if err := w.Commit(); err == nil {
		t.Error("a file was written to a bucket that is not there")
	}
}

func TestAddresses(t *testing.T) {
	for _, address := range []string{
		"s3://", "s3:///x", "s3://b/../c", "https://host/x", "gs://b",
	} {
		if s, err := Open(address, vfs.NewMem()); err == nil {
			t.Errorf("%s: opened %s", address, s)
		}
	}
	t.Setenv("AWS_ENDPOINT_URL", "localhost:9000")
	if _, err := Open("s3://books", vfs.NewMem()); err == nil {
		t.Error("an endpoint without a scheme was taken")
	}
}
