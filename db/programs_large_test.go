package db

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"juno"
	"juno/db/hopper"
	"juno/internal/worstcase"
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
	w := newWriter()
	o := w.options(t.TempDir())
	o.memTableBytes, o.CacheBytes = smallMemTableBytes, 1<<20
	l := mustOpen(t, o)
	w.admin("EnableContracts")
	texts := []string{worstcase.Setup()[0]}
	for i := range 300 {
		texts = append(texts, fmt.Sprintf(`(z.big! "k%[1]d-" "%[1]d")`, i))
	}
	for _, text := range texts {
		w.hopper(text)
	}
	live := func() int64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return int64(m.HeapAlloc)
	}
	before, most, calls := live(), int64(0), 0
	err := l.Replay(t.Context(), w.log.LastIndex(), func(_, _ juno.Index) {
		most, calls = max(most, live()-before), calls+1
	})
	if err != nil {
		t.Fatal(err)
	}
	if r, err := l.Result(l.Applied()); err != nil || len(r.Program) < 300<<10 {
		t.Fatalf("the last command: %s %s, %d bytes, %v", r.Code, r.Message, len(r.Program), err)
	}
	// Up to 250 MiB of this are badger's, for the tables that it builds.
	if most > 330<<20 || calls < 6 {
		t.Errorf("%d MiB more are in use, in %d steps; want at most 330", most>>20, calls)
	}
	t.Log(most>>20, "MiB")
}
