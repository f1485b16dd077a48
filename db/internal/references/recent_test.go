package references

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"testing"

	"juno"
)

// Nothing is dropped too early or returned stale, and memory follows what is not forgotten.
func TestRecent(t *testing.T) {
	const lagMax, valueBytes = 500, 1000
	r, rng := NewRecent(), rand.New(rand.NewPCG(1, 64))
	newest, forgotten, dropped := map[string]Record{}, juno.Index(0), 0
	for index := juno.Index(1); index < 10_000; index++ {
		key := fmt.Append(nil, "n", rng.IntN(2000))
		got, want := r.Get(key), newest[string(key)]
		if got == nil && want.Value != nil && want.Index <= forgotten && !r.Covers(want.Index-1) {
			dropped++
		} else if !bytes.Equal(got, want.Value) {
			t.Fatalf("entry %d: %q is %.10q, want %.10q", index, key, got, want.Value)
		}
		value := append(fmt.Append(nil, index), make([]byte, rng.IntN(valueBytes))...)
		r.Put(key, value, index)
		newest[string(key)] = Record{key, value, index}
		forgotten = max(forgotten, index-min(index, juno.Index(rng.IntN(50*lagMax))),
			index-min(index, lagMax))
		r.Forget(forgotten)
		if !r.Covers(forgotten) {
			t.Fatalf("entry %d: the changes after %d are not covered", index, forgotten)
		}
		if held := len(r.older.records) + len(r.newer.records); held > 2*lagMax*valueBytes {
			t.Fatalf("entry %d: %d bytes are held", index, held)
		}
	}
	if dropped == 0 {
		t.Error("nothing was dropped")
	}
}
