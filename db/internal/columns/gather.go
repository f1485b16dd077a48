package columns

import "slices"

// Gather fills b with the given rows of the batch from, for the columns in set. It reuses b's
// memory, and shares the bytes of texts with from.
func (b *Batch) Gather(from *Batch, set Set, rows []uint32) {
	b.Rows = len(rows)
	for c := range Count {
		// Only the array that belongs to the type of a column is ever filled, so the one that is
		// not nil tells the type.
		switch t := &from.Texts[c]; {
		case !set.Has(c):
		case from.Ints[c] != nil:
			gatherInto(&b.Ints[c], from.Ints[c], rows)
		case from.Codes[c] != nil:
			gatherInto(&b.Codes[c], from.Codes[c], rows)
		case t.Starts != nil:
			b.Texts[c].Bytes = t.Bytes
			gatherInto(&b.Texts[c].Starts, t.Starts, rows)
			gatherInto(&b.Texts[c].Ends, t.Ends, rows)
		case c == Amount && from.Amounts.Units != nil:
			b.Amounts.Reset()
			for _, row := range rows {
				b.Amounts.Add(&from.Amounts, row)
			}
		}
	}
}

func gatherInto[T integer](dst *[]T, values []T, rows []uint32) {
	*dst = resize(*dst, len(rows))
	gather(*dst, values, rows)
}

// Bytes returns the memory of a batch, without the bytes of its texts.
func (b *Batch) Bytes() int {
	n := b.Amounts.memory()
	for c := range Count {
		n += 8*cap(b.Ints[c]) + 4*cap(b.Codes[c]) + b.Texts[c].memory()
	}
	return n
}

// Reset removes all rows. Use it only on amounts that were filled with Add, which own their memory.
func (a *Amounts) Reset() { *a = Amounts{0, a.Units[:0], a.ExactRows[:0], a.Exact[:0]} }

// Add appends one row of from. All added rows must come from one block, so that they have one
// scale.
func (a *Amounts) Add(from *Amounts, row uint32) {
	if from.Units[row] == 0 {
		if i, found := slices.BinarySearch(from.ExactRows, row); found {
			a.ExactRows = append(a.ExactRows, uint32(len(a.Units)))
			a.Exact = append(a.Exact, from.Exact[i])
		}
	}
	a.Scale, a.Units = from.Scale, append(a.Units, from.Units[row])
}
