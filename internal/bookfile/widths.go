package bookfile

import (
	"regexp"
	"slices"
)

// splitNumber matches two cells that are one number with a comma in it.
var splitNumber = regexp.MustCompile(`^\D{0,4}\d{1,3},(\d{3}(\.\d+)?|\d\d)\)?$`)

// checkWidths refuses a row of a text file that has more fields than the header and the other rows,
// even if the last ones are empty: a separator in a cell has moved the cells after it.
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
		at := slices.IndexFunc(f.money, func(c int) bool {
			return f.separator == ',' && c+1 < len(f.columns) && !slices.Contains(f.money, c+1) &&
				(f.columns[c+1].role == roleNone || f.columns[c+1].role >= rolePayee) &&
				r.raw(c+1) != "" && splitNumber.MatchString(r.raw(c)+","+r.raw(c+1))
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
	return nil
}
