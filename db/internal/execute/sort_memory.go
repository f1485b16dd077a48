package execute

import (
	"math"
	"math/bits"
	"slices"
)

// radixRowsMin is the number of rows from which a radix sort is faster than comparisons.
const radixRowsMin = 256

// sorted returns the numbers of the rows in the order of the keys. It is stable, and reuses the
// memory of order.
func (m *machine) sorted(rows *matrix[value], keys []sortKey, order []int32) []int32 {
	order = slices.Grow(order[:0], rows.rows)[:rows.rows]
	for i := range order {
		order[i] = int32(i)
	}
	by := keys
	compare := func(a, b int32) int {
		m.tick()
		return compareRows(by, rows.row(int(a)), rows.row(int(b)))
	}
	if len(order) < radixRowsMin {
		slices.SortStableFunc(order, compare)
		return order
	}
	// The last keys are often positions in the log, by which the rows are sorted already. Narrow
	// by, which compare uses, to the longest such suffix of the keys.
	for len(by) > 0 && !slices.IsSortedFunc(order, compare) {
		by = by[1:]
	}
	// Sort by each of the other keys, from the last to the first. Each row's value is mapped to a
	// word, an integer with the same order, for the radix sort.
	words, spare := make([]int64, len(order)), make([]int32, len(order))
	for _, k := range slices.Backward(keys[:len(keys)-len(by)]) {
		m.checkContext()
		if !k.units(rows, words) {
			m.rank(k, rows, words)
		}
		order, spare = radixSort(words, k.normalize(words), order, spare)
	}
	return order
}

// nullWord stands for NULL among the words of a key.
const nullWord = math.MinInt64

// units sets the word of each row to its value, at a common scale. It returns false unless the
// values other than NULL are all decimals that are short at that scale, all short integers, or all
// dates.
func (k *sortKey) units(rows *matrix[value], words []int64) (ok bool) {
	least, most := uintptr(tagText), uintptr(0)
	for i := 0; i < len(words) && most < tagFloat; i++ {
		if v := rows.row(i)[k.column]; !v.isNull() {
			least, most = min(least, v.tag()), max(most, v.tag())
		}
	}
	// Tags below tagInteger are the scales of decimals, which may differ. Integers and dates must
	// all have the same tag.
	ok = most < tagInteger || most == least && most < tagFloat
	for i := 0; i < len(words) && ok; i++ {
		if v := rows.row(i)[k.column]; v.isNull() {
			words[i] = nullWord
		} else {
			words[i], ok = product(v.n, powersOfTen[most-v.tag()])
		}
	}
	return ok
}

// rank sets the word of each row to the rank of its value. Only distinct values are compared.
func (m *machine) rank(k sortKey, rows *matrix[value], words []int64) {
	// firsts is a hash table of the first row with each value, plus 1.
	firsts := make([]int32, 1<<bits.Len(uint(len(words)*5/4)))
	type distinct struct {
		value
		row int
	}
	var all []distinct
	for i := range words {
		v := rows.row(i)[k.column]
		if v.isNull() {
			words[i] = nullWord
			continue
		}
		at := int(k.hash(0, v)>>32) & (len(firsts) - 1)
		for firsts[at] != 0 && !k.same(rows.row(int(firsts[at] - 1))[k.column], v) {
			m.tick()
			at = (at + 1) & (len(firsts) - 1)
		}
		if firsts[at] == 0 {
			firsts[at], all = int32(i+1), append(all, distinct{v, i})
		}
		words[i] = int64(firsts[at] - 1)
	}
	slices.SortFunc(all, func(a, b distinct) int {
		m.tick()
		return k.compare(a.value, b.value)
	})
	// The hash table is no longer needed, so its memory now maps each first row to its rank.
	ranks := firsts
	for rank, d := range all {
		ranks[d.row] = int32(rank)
	}
	for i, first := range words {
		if first != nullWord {
			words[i] = int64(ranks[first])
		}
	}
}

// normalize changes the words so that they are not negative and ascend in the order of the key,
// including its direction and its place for NULL. It returns an upper bound on them.
func (k *sortKey) normalize(words []int64) int64 {
	low, high := int64(unitsMax), int64(-unitsMax)
	for _, w := range words {
		if w != nullWord {
			low, high = min(low, w), max(high, w)
		}
	}
	last := max(high-low, 0) + 2
	for i, w := range words {
		switch {
		case w == nullWord && k.nullsFirst:
			words[i] = 0
		case w == nullWord:
			words[i] = last
		case k.descending:
			words[i] = high - w + 1
		default:
			words[i] = w - low + 1
		}
	}
	return last
}

// radixSort sorts the row numbers in order by their words, which are from 0 to most. It uses spare
// as scratch space, and returns both slices, the sorted one first.
func radixSort(words []int64, most int64, order, spare []int32) (_, _ []int32) {
	const digitBits, digits = 11, 1 << 11
	for shift := 0; most>>shift != 0; shift += digitBits {
		var starts [digits + 1]int32
		for _, w := range words {
			starts[w>>shift&(digits-1)+1]++
		}
		for i := range digits {
			starts[i+1] += starts[i]
		}
		for _, row := range order {
			at := &starts[words[row]>>shift&(digits-1)]
			spare[*at] = row
			*at++
		}
		order, spare = spare, order
	}
	return order, spare
}
