package db

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/hopper"
	"juno/db/internal/store"
	"juno/internal/test/testenv"
	"juno/internal/test/worstcase"
)

// TestLargeEffects: what a command does is kept, so a command that does too much is refused. It
// once was more than a store takes, and ended every node.
func TestLargeEffects(t *testing.T) {
	w := newWriter()
	o := w.options(t.TempDir())
	o.memTableBytes = 0
	l := mustOpen(t, o)
	w.admin("EnableContracts")
	for _, events := range []int{200, 12} {
		w.request++
		c := juno.Command{
			Key: w.client.Public().ID(), Request: w.request, Language: juno.LanguageHopper,
			Gas: hopper.GasMax,
			Text: fmt.Sprintf(`(let ((s %q))
				(fold (lambda ((n Int) i) (do (emit! "e" s) n)) 0 (range 0 %d)))`,
				strings.Repeat("x", 60_000), events),
		}
		if w.sign {
			c.Sign(w.client, w.genesis.ID())
		}
		w.log.append(w.entry(juno.EntryCommand, c.Payload()))
	}
	results, err := l.Apply(w.log.entries)
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []juno.Code{"", hopper.CodeWrites, ""} {
		if results[i].Code != want {
			t.Errorf("entry %d: %q, want %q: %s", i+1, results[i].Code, want, results[i].Message)
		}
	}
	if err := l.Flush(t.Context()); err != nil {
		t.Error(err)
	}
}

// TestLargeWritesTakeBoundedMemory replays a short log, without a batch budget, whose commands
// write 200 MB.
func TestLargeWritesTakeBoundedMemory(t *testing.T) {
	testenv.Long(t)
	// When they are full, the projector's queue holds 30 MiB, the cache 20 and the changes of the
	// set hash 16. The rest is for garbage that is made during a collection. Without its limit,
	// each of the three would hold 100 MB or more.
	const heapBytesMax = 96 << 20
	// At the default rate, the estimate of the heap is off by up to 15 MiB.
	defer func(rate int) { runtime.MemProfileRate = rate }(runtime.MemProfileRate)
	runtime.MemProfileRate = 4 << 10
	w := newWriter()
	o := w.options(t.TempDir())
	o.memTableBytes, o.CacheBytes = store.SmallMemTableBytes, 1<<20
	l := mustOpen(t, o)
	w.admin("EnableContracts")
	texts := []string{worstcase.Setup()[0]}
	for i := range 300 {
		texts = append(texts, fmt.Sprintf(`(z.big! "k%[1]d-" "%[1]d")`, i))
	}
	for _, text := range texts {
		w.hopper(text)
	}
	before, most, calls := ownHeapBytes(), int64(0), 0
	err := l.Replay(t.Context(), w.log.LastIndex(), func(_, _ juno.Index) {
		most, calls = max(most, ownHeapBytes()-before), calls+1
	})
	if err != nil {
		t.Fatal(err)
	}
	if r, err := l.Result(l.Applied()); err != nil || len(r.Program) < 300<<10 {
		t.Fatalf("the last command: %s %s, %d bytes, %v", r.Code, r.Message, len(r.Program), err)
	}
	if most > heapBytesMax || calls < 12 {
		t.Errorf("%d MiB more are in use, in %d steps; want at most %d", most>>20, calls,
			heapBytesMax>>20)
	}
}

// ownHeapBytes estimates the live heap without badger's, whose buffers depend on the scheduling of
// its compactions.
func ownHeapBytes() (total int64) {
	runtime.GC()
	n, _ := runtime.MemProfile(nil, false)
	records := make([]runtime.MemProfileRecord, n+100)
	n, _ = runtime.MemProfile(records, false)
	for _, r := range records[:n] {
		badgers := slices.ContainsFunc(r.Stack(), func(pc uintptr) bool {
			return strings.Contains(runtime.FuncForPC(pc).Name(), "dgraph-io")
		})
		if !badgers && r.InUseObjects() > 0 { // each sample stands for MemProfileRate at least
			total += max(r.InUseBytes(), r.InUseObjects()*int64(runtime.MemProfileRate))
		}
	}
	return total
}
