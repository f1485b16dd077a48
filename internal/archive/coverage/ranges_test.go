package coverage

import (
	"slices"
	"testing"

	"juno"
)

// Every pair of sets of the entries 1 to 7 is compared with its bits.
func TestRangesAreSets(t *testing.T) {
	of := func(bits int) (rs Ranges) {
		for i := juno.Index(1); i < 8; i++ {
			if bits>>(i-1)&3 == 3 {
				rs[len(rs)-1].Last = i
			} else if bits>>i&1 == 1 {
				rs = append(rs, Range{i, i})
			}
		}
		return rs
	}
	for a := 0; a < 256; a += 2 {
		for b := 0; b < 256; b += 2 {
			x, y := of(a), of(b)
			if !slices.Equal(x.With(y...), of(a|b)) || !slices.Equal(x.Without(y), of(a&^b)) ||
				!slices.Equal(x.Within(y), of(a&b)) {
				t.Fatalf("%s and %s: %s, %s, %s", x, y, x.With(y...), x.Without(y), x.Within(y))
			}
		}
	}
}
