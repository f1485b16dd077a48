package bookfile

import (
	"slices"
	"strings"
)

// checkStrayQuotes refuses a row in which a stray quotation mark may have joined or split cells. A
// stray mark is one inside a cell that is not doubled, as in a memo about a 5" pipe. Only the
// number of the row's cells can show that the marks were taken as they were meant.
func (f *File) checkStrayQuotes() error {
	if !f.strayQuotes {
		return nil
	}
	var suspects []int32
	// A suspect row is compared with the narrowest and the widest of the ordinary dated rows, or
	// else with the header. Joined cells make it too narrow, and a split cell too wide.
	narrowest, widest := uint16(columnsMax), uint16(0)
	err := f.rows.each(f.first, func(r *row) error {
		if joined, split := f.strayCells(r); max(joined, split) >= 0 && len(r.cells) > 1 {
			suspects = append(suspects, int32(r.index))
		} else if slices.ContainsFunc(r.cells, isWrittenDate) && len(r.cells) > 2 {
			narrowest, widest = min(narrowest, f.widths[r.index]), max(widest, f.widths[r.index])
		}
		return nil
	})
	if err != nil {
		return err
	}
	if widest == 0 && f.header != nil {
		narrowest, widest = uint16(len(f.header)), uint16(len(f.header))
	}
	return f.rows.eachOf(suspects, func(r *row) error {
		at := noColumn
		if joined, split := f.strayCells(r); f.widths[r.index] < widest {
			at = joined
		} else if f.widths[r.index] > narrowest {
			at = split
		}
		if at != noColumn {
			return f.fault(r, at, "a quotation mark inside a cell is not doubled, and the row "+
				`has other cells than the rest: write it as ""`)
		}
		return nil
	})
}

// strayCells returns the columns in which a stray quotation mark may have had an effect. joined is
// a cell that may really be several cells, and split is a cell that may be only the beginning of
// one. Each is -1 if there is none.
func (f *File) strayCells(r *row) (joined, split int) {
	joined = slices.IndexFunc(r.cells, func(cell string) bool {
		return strings.Contains(cell, `"`) && strings.ContainsRune(cell, f.separator)
	})
	// A split cell has a mark, and a later cell ends with the unpaired mark that should have closed
	// it.
	split = slices.IndexFunc(r.cells, func(cell string) bool { return strings.Contains(cell, `"`) })
	if split < 0 || !slices.ContainsFunc(r.cells[split+1:], func(cell string) bool {
		return strings.HasSuffix(cell, `"`) && strings.Count(cell, `"`)%2 == 1
	}) {
		split = noColumn
	}
	return joined, split
}

// checkJoinedRows refuses a row with a cell of several lines if the first line would complete the
// row, and the second would begin another row with a date. Two stray quotation marks have then
// joined two rows into one valid row, and a payment would be lost.
func (f *File) checkJoinedRows(r *row) error {
	for column, cell := range r.cells {
		first, rest, spans := strings.Cut(cell, "\n")
		if !spans || f.workbook {
			continue
		}
		separator := string(f.separator)
		second, _, _ := strings.Cut(rest, "\n")
		// next has the cells that the second line would have as a row of its own. The first line
		// must supply the cells that the row still lacks, and the second those before the joined
		// cell.
		next := slices.Concat(strings.Split(second, separator), r.cells[column+1:])
		if date := f.at[roleDate]; column+1+strings.Count(first, separator) >= len(r.cells) &&
			strings.Count(second, separator) >= column && 0 <= date && date < len(next) &&
			isWrittenDate(cleanCell(next[date])) && strings.Contains(first+second, separator) {
			return f.fault(r, column, "the cell spans lines that are rows of their own: write a "+
				`quotation mark inside a cell as ""`)
		}
	}
	return nil
}
