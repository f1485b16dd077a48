package budget

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"juno"
)

const testLimit = 100 << 20

func newTestBuffers() (p *Buffers, north, south *Book) {
	p = NewBuffers(func() int64 { return testLimit })
	p.evictAfter = 0
	log := slog.New(slog.DiscardHandler)
	return p, p.Book("north", log), p.Book("south", log)
}

// hold returns a holding of n bytes whose holder closes when it is evicted.
func hold(t *testing.T, b *Book, token string, n int) (*Holding, error) {
	h := new(Holding)
	h.Holder = b.Open(token, "", func(*Refusal) { go h.Holder.Close() })
	return h, h.Grow(t.Context(), n)
}

func mustHold(t *testing.T, b *Book, token string, n int) *Holding {
	t.Helper()
	h, err := hold(t, b, token, n)
	if err != nil {
		t.Fatalf("%s of %s, %d bytes: %v", token, b.Name, n, err)
	}
	return h
}

func TestBufferBoundary(t *testing.T) {
	_, north, _ := newTestBuffers()
	_, err := hold(t, north, "web", testLimit+1)
	if err == nil || !strings.Contains(err.Error(), "needs more than the server's 100 MiB") {
		t.Errorf("a byte more than the limit: %v", err)
	}
	mustHold(t, north, "web", testLimit) // no share applies while the memory is free
	_, err = hold(t, north, "web", smallBytes+1)
	want := `token "web" of book "north" has used up its share of the 100 MiB`
	if !errors.Is(err, juno.ErrBusy) || !strings.HasPrefix(err.Error(), want) {
		t.Errorf("got %v, want %s", err, want)
	}
	if got := north.BufferBytes.Load(); got != testLimit {
		t.Errorf("%d bytes after two refusals, want %d", got, testLimit)
	}
}

func TestLoneHolderExceedsTheLimit(t *testing.T) {
	_, north, south := newTestBuffers()
	other, alone := mustHold(t, south, "web", testLimit/16+1), mustHold(t, north, "web", 0)
	alone.MayExceed = true
	if alone.Grow(t.Context(), testLimit) == nil {
		t.Error("the limit is exceeded beside a large holder")
	}
	other.Set(testLimit / 16)
	if alone.Grow(t.Context(), testLimit/2*3+1) == nil {
		t.Error("the limit is exceeded by more than half")
	}
	if err := alone.Grow(t.Context(), testLimit/2*3); err != nil {
		t.Fatal(err)
	}
	mustHold(t, north, "web", smallBytes)
	mustHold(t, south, "web", smallBytes)
	if n := north.Evictions[Memory].Load(); n != 0 {
		t.Errorf("%d evictions for small payments", n)
	}
	mustHold(t, south, "web", smallBytes+1)
	if n := north.Evictions[Memory].Load(); n != 1 {
		t.Errorf("%d evictions for a large write, want 1", n)
	}
}

func TestReserveBoundary(t *testing.T) {
	_, north, south := newTestBuffers()
	mustHold(t, north, "web", testLimit)
	for range reserveBytes / 2 / smallBytes {
		mustHold(t, north, "web", smallBytes)
	}
	if _, err := hold(t, north, "web", 1); err == nil {
		t.Error("a large holder has more than half of the reserve")
	}
	for range reserveBytes / 2 / smallBytes {
		mustHold(t, south, "web", smallBytes)
	}
	if n := north.Evictions[Memory].Load(); n != 0 {
		t.Errorf("%d evictions within the reserve", n)
	}
	mustHold(t, south, "web", 1)
	if n := north.Evictions[Memory].Load(); n != 1 {
		t.Errorf("%d evictions beyond the reserve, want 1", n)
	}
}

func TestLargestHolderGivesWay(t *testing.T) {
	_, north, south := newTestBuffers()
	mustHold(t, north, "loader", 40<<20)
	mustHold(t, north, "loader", 25<<20)
	mustHold(t, north, "web", 30<<20)
	check := func(wantNorth, wantSouth int64) {
		t.Helper()
		n, s := north.BufferBytes.Load()>>20, south.BufferBytes.Load()>>20
		if n != wantNorth || s != wantSouth {
			t.Errorf("north has %d MiB and south %d, want %d and %d", n, s, wantNorth, wantSouth)
		}
	}
	mustHold(t, south, "web", 35<<20)
	check(55, 35)
	if _, err := hold(t, south, "web", 21<<20); err == nil {
		t.Error("south has displaced north to become larger than north")
	}
	mustHold(t, north, "till", 11<<20) // north is the largest book, so its own token gives way
	check(36, 35)
}

// TestBuffersStayWithinTheLimit counts by itself what concurrent holders were granted.
func TestBuffersStayWithinTheLimit(t *testing.T) {
	p, north, south := newTestBuffers()
	var granted, working atomic.Int64
	var all sync.WaitGroup
	for seed := range uint64(16) {
		all.Go(func() {
			random, b := rand.New(rand.NewPCG(seed, 1)), []*Book{north, south}[seed%2]
			for range 20 {
				ctx, cancel := context.WithCancel(t.Context())
				h := Holding{Holder: b.Open(fmt.Sprint(seed%3), "", func(*Refusal) { cancel() })}
				n := 1 + random.IntN(testLimit/2)
				if h.Grow(ctx, n) == nil {
					if sum := granted.Add(int64(n)); sum > testLimit+reserveBytes {
						t.Errorf("%d bytes are granted", sum)
					}
					if done, err := b.Work(ctx, 8<<20); err == nil {
						if sum := working.Add(8 << 20); sum > testLimit/workShare {
							t.Errorf("%d bytes of working memory are granted", sum)
						}
						working.Add(-8 << 20)
						done()
					}
					granted.Add(-int64(n))
				}
				h.Holder.Close()
				cancel()
			}
		})
	}
	all.Wait()
	if p.shares.Used() != 0 || p.promised != 0 || p.leaving != 0 || p.working != 0 ||
		len(p.shares.children) != 0 {
		t.Errorf("something is left: %+v", p)
	}
}

func TestWorkBoundary(t *testing.T) {
	_, north, south := newTestBuffers()
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	done, err := north.Work(t.Context(), 10*testLimit)
	if err != nil {
		t.Fatal(err)
	}
	const left = testLimit/workShare - testLimit/workShare/4*3
	if _, err := south.Work(ended, left+1); err == nil {
		t.Error("a step does not wait although the working memory is used up")
	}
	if _, err := south.Work(t.Context(), left); err != nil {
		t.Error(err)
	}
	if _, err := south.Work(ended, workBytesFree); err != nil {
		t.Errorf("a small step waits: %v", err)
	}
	done()
	if _, err := south.Work(t.Context(), 10*testLimit); err != nil {
		t.Error(err)
	}
}
