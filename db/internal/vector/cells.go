package vector

import (
	"slices"

	"juno/db/internal/columns"
)

// A table without stored blocks has its columns in Batch.Cells, as plain values. They are numbered
// from firstCell on, in the order of the table, and cellsMax of them fit into a columns.Set.
const (
	firstCell = columns.Count
	cellsMax  = 64 - int(firstCell)
)

// Cells returns the positions of the columns of such a table that the fragment reads, except
// log_index, which every batch has.
func (f *Fragment) Cells() (positions []int) {
	set := uses(slices.Concat(f.conditions, f.keys, f.aggregates)...)
	for _, e := range f.aggregates {
		set |= uses(e.Aggregate.Currency)
	}
	for i := range cellsMax {
		if set.Has(firstCell + columns.Column(i)) {
			positions = append(positions, i)
		}
	}
	return positions
}

// cellsOf returns the values of such a column in the chunk's block, and the codes of the chunk.
func (c *chunk) cellsOf(column columns.Column) columns.Cells {
	all := &c.cells[column-firstCell]
	return columns.Cells{Values: all.Values, Codes: all.Codes[uint32(c.position):]}
}

// byCell caches the results by the codes of such a column, which hold for one block.
func (w *worker) byCell(c columns.Column, compute func(row) uint32) numbering {
	// known has the result for each code plus one, or 0 if it is not computed yet.
	var known []uint32
	block := -1
	return func(rows []row, out *ids) {
		cells := w.cellsOf(c)
		if current := int(w.position >> 32); current != block {
			known, block = grown(w, known[:0], len(cells.Values)), current
			clear(known)
		}
		for _, r := range rows {
			n := &known[cells.Codes[r]]
			if *n == 0 {
				*n = compute(r) + 1
			}
			out[r] = *n - 1
		}
	}
}
