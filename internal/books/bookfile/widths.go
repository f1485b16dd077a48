package bookfile

import (
	"slices"
	"strings"

	"juno/internal/text/lazy"
)

// splitNumber matches two cells, joined by a comma, that look like one number, such as 1,234.50 or
// 12,50.
var splitNumber = lazy.Regexp(`^\D{0,4}\d{1,3},(\d{3}(\.\d+)?|\d\d)\)?$`)

// splitThousands is like splitNumber, but matches only if the second cell, such as 234.50, cannot
// plausibly be a text.
var splitThousands = lazy.Regexp(`^\D{0,4}\d{1,3},\d{3}\.\d\d\)?$`)

// checkWidths refuses a row of a text file that has more fields than the header and the narrowest
// row, even if the last fields are empty. An unquoted separator in a cell has then moved the cells
// after it.
func (f *File) checkWidths() error {
	if f.workbook || len(f.order) == 0 {
		return nil
	}
	narrowest, header := uint16(columnsMax), uint16(columnsMax)
	for _, i := range f.order {
		narrowest = min(narrowest, f.widths[i])
	}
	if f.header != nil {
		header = f.widths[f.first-1]
	}
	var r row
	for _, i := range f.order {
		width := f.widths[i]
		if width <= min(narrowest, header) {
			continue
		}
		if err := f.rows.read(int(i), &r); err != nil {
			return err
		}
		// A row that is wider than only one of the two, the header or the narrowest row, is refused
		// only if an amount seems to have been split at its comma. at is the index in f.money of
		// the column that reads as one number with the cell after it, which must be ignored or a
		// text.
		at := slices.IndexFunc(f.money, func(c int) bool {
			return f.separator == ',' && c+1 < len(f.columns) && !slices.Contains(f.money, c+1) &&
				(f.columns[c+1].role == roleNone || f.columns[c+1].role >= rolePayee) &&
				r.raw(c+1) != "" && splitNumber().MatchString(r.raw(c)+","+r.raw(c+1))
		})
		column := int(width) - 1
		if at >= 0 {
			column = f.money[at]
		} else if width <= max(narrowest, header) {
			continue
		}
		return f.fault(&r, column, "the row has %d cells and others %d: a cell that contains "+
			"the separator needs quotation marks", width, min(narrowest, header))
	}
	f.widths = nil
	return f.checkThousands()
}

// checkThousands refuses an amount that was split at its comma, so that its end is in the text
// column after it. checkWidths misses such a row if the row also leaves out its last cell.
func (f *File) checkThousands() error {
	// before lists the money columns that are followed by a text column whose role was not given.
	before := slices.DeleteFunc(slices.Clone(f.money), func(c int) bool {
		return c+1 == len(f.columns) || f.columns[c+1].role < rolePayee || f.columns[c+1].given
	})
	if f.separator != ',' || len(before) == 0 {
		return nil
	}
	return f.eachRow(func(r *row) error {
		for _, c := range before {
			cell, next := r.raw(c), r.raw(c+1)
			if !strings.Contains(cell, ".") && splitThousands().MatchString(cell+","+next) {
				return f.fault(r, c, "the next cell may be the end of this amount: put both in "+
					"one pair of quotation marks, or give %s", f.roleFlag(c+1, f.columns[c+1].role))
			}
		}
		return nil
	})
}
