package vector

import (
	"cmp"
	"slices"

	"juno/internal/sql/numbers"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// sortKey has an integer for each row, which ascends in the order of a term of ORDER BY.
type sortKey []int64

// sortKey returns the key of cells for a term.
func (c *cells) sortKey(o tree.Order) sortKey {
	counts := c.bare && c.dictionary == nil
	if counts && !o.Descending {
		return c.words
	}
	key := grown[int64](c.w, nil, len(c.words))
	switch {
	case counts:
		copy(key, c.words)
	case c.dictionary != nil:
		c.rankCodes(key, o)
	case !c.asIntegers(key):
		c.rank(key, c.w.positions(len(key)), o)
	}
	for i := 0; i < len(key) && o.Descending; i++ {
		key[i] = ^key[i]
	}
	return key
}

// asIntegers fills a key with the values themselves, if all are integers or short decimals.
func (c *cells) asIntegers(key sortKey) (ok bool) {
	const places = 6
	for row := range key {
		v := c.value(uint32(row))
		key[row], ok = v.Int, v.Class == types.Integer && c.expr.Type != types.Numeric
		if v.Class == types.String && c.expr.Type == types.Numeric {
			d, err := numbers.Of(&c.w.env, v)
			check(cmp.Or(err, c.w.Work(1)))
			key[row], ok = d.Units(places)
		}
		if !ok {
			return false
		}
	}
	return true
}

// rankCodes ranks one row of each code, and gives the others its rank.
func (c *cells) rankCodes(key sortKey, o tree.Order) {
	first := grown[uint32](c.w, nil, c.dictionary.Len()) // the rows plus one
	var rows []uint32
	for row, code := range c.words {
		if first[code] == 0 {
			first[code], rows = uint32(row)+1, appended(c.w, rows, uint32(row))
		}
	}
	c.rank(key, rows, o)
	for row, code := range c.words {
		key[row] = key[first[code]-1]
	}
}

// rank numbers the distinct values of some rows in ascending order.
func (c *cells) rank(key sortKey, rows []uint32, o tree.Order) {
	nullOrder := 1 - 2*oneIf(o.NullsFirst != o.Descending)
	compare := func(i, j uint32) int {
		check(c.w.Work(1))
		a, b := c.value(i), c.value(j)
		if a.IsNull() || b.IsNull() {
			return nullOrder * (oneIf(a.IsNull()) - oneIf(b.IsNull()))
		}
		return c.w.compare(c.expr.Type, a, b)
	}
	slices.SortFunc(rows, compare)
	rank := int64(0)
	for i, row := range rows {
		rank += int64(oneIf(i > 0 && compare(rows[i-1], row) != 0))
		key[row] = rank
	}
}

// positions returns the numbers from 0 to n-1.
func (w *worker) positions(n int) []uint32 {
	all := grown[uint32](w, nil, n)
	for i := range all {
		all[i] = uint32(i)
	}
	return all
}

// firstDifference returns the first key in which two rows differ, or the number of keys.
func firstDifference(keys []sortKey, a, b uint32) (k int) {
	for k < len(keys) && keys[k][a] == keys[k][b] {
		k++
	}
	return k
}

func isSorted(keys []sortKey, rows int) bool {
	for row := uint32(1); int(row) < rows; row++ {
		if k := firstDifference(keys, row-1, row); k < len(keys) && keys[k][row-1] > keys[k][row] {
			return false
		}
	}
	return true
}

// digitBits is how much of a key one pass of the radix sort takes.
const digitBits = 16

// sorted returns the rows in the order of some keys. Ties keep their order, as in SQLite's sorter.
func (w *worker) sorted(keys []sortKey, rows int) []uint32 {
	unsorted := 0
	for !isSorted(keys[unsorted:], rows) { // the last keys are mostly positions in the log
		unsorted++
	}
	order, next := w.positions(rows), grown[uint32](w, nil, rows)
	var starts []uint32
	for _, key := range slices.Backward(keys[:unsorted]) {
		low := slices.Min(key)
		width := uint64(slices.Max(key) - low)
		for shift := 0; width>>shift != 0; shift += digitBits {
			check(w.Work(rows))
			digit := func(n int64) uint64 { return uint64(n-low) >> shift % (1 << digitBits) }
			starts = grown(w, starts[:0], int(min(width>>shift, 1<<digitBits))+2)
			clear(starts)
			for _, n := range key {
				starts[digit(n)+1]++
			}
			for d := 1; d < len(starts); d++ {
				starts[d] += starts[d-1]
			}
			for _, row := range order {
				at := &starts[digit(key[row])]
				next[*at] = row
				*at++
			}
			order, next = next, order
		}
	}
	return order
}
