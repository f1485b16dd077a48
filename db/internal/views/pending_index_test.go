package views

import (
	"fmt"
	"slices"
	"testing"

	"juno"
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

// Every thousandth entry stays open, and each other one ends ten entries later.
func TestOpenIndexForgetsEndedEntries(t *testing.T) {
	const last = 40_000
	var s pendingIndexes
	x, _, _ := s.choose(0, true)
	x.filled = true
	key := func(i juno.Index) string { return fmt.Sprintf("%0100d", uint64(i)) }
	entry := func(i juno.Index) *journal.Pending {
		payer := journal.Posting{Account: fmt.Sprint(uint64(i % 3))}
		return &journal.Pending{Index: i, Postings: []journal.Posting{payer, {Account: "shop"}}}
	}
	for i := juno.Index(1); i <= last; i++ {
		x.add([]byte(key(i)), entry(i))
		if i > 10 && i%1000 != 10 {
			x.end(key(i-10), entry(i-10), i)
		}
	}
	if len(x.links) > 400 || x.endedBytes > endedBytesMax || x.from == 0 || x.from > last/2 {
		t.Fatalf("%d links, and %d bytes for the views from %d", len(x.links), x.endedBytes, x.from)
	}
	for _, at := range []juno.Index{x.from, last - 5000, last} {
		for _, account := range []string{"", "shop", "1"} {
			var want []string
			for i := juno.Index(1); i <= last; i++ {
				open := i%1000 == 0 || i+10 > last || i <= at && at < i+10
				if open && (account != "1" || i%3 == 1) {
					want = append(want, key(i))
				}
			}
			got := slices.Compact(slices.Sorted(x.keysOf(account, at)))
			if !slices.Equal(got, want) {
				t.Errorf("%q at %d: %d keys, want %d others", account, at, len(got), len(want))
			}
		}
	}
}
