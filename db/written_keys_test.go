package db

import (
	"fmt"
	"testing"

	"juno/internal/command/journal"
)

func TestWrittenKeysLackOnlyWhatWasNotWritten(t *testing.T) {
	const sums = 10_000
	key := func(n int) []byte {
		return journal.AppendDailyKey(nil,
			journal.BalanceDay{Account: fmt.Sprint("a", n), Currency: "USD", Date: 2026_01_31})
	}
	w := newWrittenKeys(1 << 20)
	if new(writtenKeys).lacks(key(0)) || !w.lacks(key(0)) {
		t.Error("a filter must rule out keys, but only if it has seen every entry")
	}
	for n := range sums {
		w.add(key(n))
	}
	passed := 0
	for n := range sums {
		if w.lacks(key(n)) {
			t.Fatalf("sum %d is lost", n)
		}
		if !w.lacks(key(sums + n)) {
			passed++
		}
	}
	if passed > sums/50 {
		t.Errorf("%d of %d other keys pass", passed, sums)
	}
}
