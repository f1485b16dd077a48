package references

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"juno"
)

// countingSource counts how often a cursor moves it.
type countingSource struct {
	source
	steps *int
}

func (c countingSource) next(r *Record) (bool, error) {
	*c.steps++
	return c.source.next(r)
}

// The keys have long common beginnings, trailing zeros and many records each.
func TestScansBetweenWritesSkipOldRecords(t *testing.T) {
	const keys = 12
	b, rng := newBuffer(&contents{}), rand.New(rand.NewPCG(1, 2))
	var all []Record
	for index := juno.Index(1); index <= 3*newerMax; index++ {
		n := rng.IntN(keys)
		key := append(fmt.Append(nil, "a common beginning ", n/3), make([]byte, n%3)...)
		all = append(all, Record{key, []byte{1}, index})
		b.add(&all[index-1])
		if rng.IntN(200) > 0 {
			continue
		}
		c, steps := &Cursor{newest: true, at: 1 + juno.Index(rng.IntN(len(all)))}, 0
		c.addBuffer(b.inOrder(b.contents))
		for _, in := range c.inputs {
			in.source = countingSource{in.source, &steps}
		}
		want := slices.Clone(all[:c.at])
		slices.SortFunc(want, func(a, b Record) int { return a.compare(b.Key, b.Index) })
		want = slices.CompactFunc(want, func(a, b Record) bool {
			return slices.Equal(a.Key, b.Key)
		})
		var got []Record
		for r, _ := c.Next(); r != nil; r, _ = c.Next() {
			got = append(got, *r)
		}
		if fmt.Sprint(got) != fmt.Sprint(want) || steps > 4*keys*skippedMax {
			t.Fatalf("at %d of %d, in %d steps: got %v, want %v", c.at, index, steps, got, want)
		}
	}
}
