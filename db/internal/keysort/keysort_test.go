package keysort

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"testing"
)

// The keys share prefixes, repeat, and end in zeros.
func TestOrderIsThatOfAStableSort(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for _, n := range []int{0, 1, comparedMax, comparedMax + 1, radixMin - 1, radixMin, 5000} {
		keys, want := make([][]byte, n), make([]uint32, n)
		for i := range keys {
			keys[i], want[i] = []byte("a common beginning"[:9*r.IntN(3)]), uint32(i)
			for range r.IntN(12) {
				keys[i] = append(keys[i], "\x00\x00a\xff"[r.IntN(4)])
			}
		}
		slices.SortStableFunc(want, func(a, b uint32) int {
			return bytes.Compare(keys[a], keys[b])
		})
		if got := Order(0, n, func(i uint32) []byte { return keys[i] }); !slices.Equal(got, want) {
			t.Errorf("%d keys are in another order", n)
		}
	}
}
