package views

import (
	"testing"

	"juno/internal/command/journal"
)

func TestPendingIndexBoundary(t *testing.T) {
	var s pendingIndexes
	x, _, fill := s.choose(1, true)
	x.add(make([]byte, 32<<20), &journal.Pending{})
	if !fill || x.overflowed {
		t.Fatalf("at the limit: fill %t, overflowed %t", fill, x.overflowed)
	}
	x.filled = true
	x.add([]byte{1}, &journal.Pending{})
	if !x.overflowed || x.keys != nil {
		t.Fatal("an index beyond the limit is kept")
	}
	if x, _, fill = s.choose(2, true); !fill {
		t.Fatal("an index that has grown too large is not tried again")
	}
	x.add(make([]byte, 32<<20+1), &journal.Pending{})
	if _, _, fill = s.choose(3, true); fill {
		t.Fatal("an index that could not be filled is tried again")
	}
}
