package hopper

import (
	"math"
	"testing"
)

func TestDecimalsOfSmallNumbersAgreeWithLargeOnes(t *testing.T) {
	const edge = math.MaxInt64 / 1_000_000
	for _, den := range []int64{1, 2, 3, 8, 10, 64, 100, 128, 15625, 1_000_000, 10_000_000} {
		for _, num := range []int64{0, 1, 7, 10, 100, 101, 12300, edge - 1, edge, math.MaxInt64} {
			for _, r := range []Rat{smallRat(num, den), smallRat(-num, den)} {
				if got, want := r.decimal(), (Rat{large: r.Big()}).decimal(); got != want {
					t.Errorf("%s: got %s, want %s", r, got, want)
				}
			}
		}
	}
}
